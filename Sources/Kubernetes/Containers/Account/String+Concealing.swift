import Tree

extension String {
  /// True for the name of a setting that usually holds a credential.
  package var namesSecret: Bool {
    let name: String = lowercased()
    return ["pass", "secret", "token", "key"].contains(where: name.contains)
      || name != "pwd"
        && name.split(separator: "_").contains { ["pw", "pwd", "auth"].contains($0) }
  }

  /// Masks credentials in a variable's value, because an explanation may be shown on a projector.
  package func concealed(asValueOf name: String) -> String {
    if name.namesSecret, !name.hasSuffix("_FILE"), !isEmpty { return "•••" }
    guard let scheme = firstRange(of: "://"),
      let at = self[scheme.upperBound...].lastIndex(of: "@"),
      let colon = self[scheme.upperBound..<at].firstIndex(of: ":")
    else { return self }
    return "\(self[...colon])•••\(self[at...])"
  }

  /// Returns the part of the value before any mask, which can be matched in a command's output.
  package func publicPrefix(asValueOf name: String) -> String {
    String(concealed(asValueOf: name).prefix { $0 != "•" })
  }
}

extension Value {
  /// Masks credentials in a structured setting, such as a Helm value.
  ///
  /// - Parameter path: The keys that lead to this value.
  package func concealed(at path: [String]) -> Value {
    switch self {
    case .object(let fields):
      // An entry of `env` has its name beside its value.
      let name: String? = fields["name"]?.string
      return .object(
        Fields(
          fields.map { key, value in
            (key, value.concealed(at: path + [key == "value" ? name ?? key : key]))
          }))
    case .array(let items): return .array(items.map { $0.concealed(at: path) })
    case .null, .bool: return self
    default:
      let text: String = brief.concealed(asValueOf: path.namesCredential ? "secret" : "")
      return text == brief ? self : .string(text)
    }
  }
}

extension [String] {
  /// True for the path of a credential, but not for a setting that only names a Secret.
  package var namesCredential: Bool {
    guard let name = last?.lowercased() else { return false }
    let isReference: Bool = name.hasSuffix("name") || name.hasPrefix("existing") || name == "key"
    let isInSecrets: Bool = dropLast().contains { ["secrets", "stringData"].contains($0) }
    return !isReference && (name.namesSecret || isInSecrets)
  }
}
