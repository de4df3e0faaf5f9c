extension String {
  /// True for the name of a setting that usually holds a credential.
  package var namesSecret: Bool {
    let name: String = lowercased()
    return ["pass", "secret", "token", "key"].contains(where: name.contains)
      || name != "pwd"
        && name.split(separator: "_").contains { ["pw", "pwd", "auth"].contains($0) }
  }

  /// A variable's value for an explanation, which may be on a projector.
  package func concealed(asValueOf name: String) -> String {
    if name.namesSecret, !name.hasSuffix("_FILE"), !isEmpty { return "•••" }
    guard let scheme = firstRange(of: "://"),
      let at = self[scheme.upperBound...].lastIndex(of: "@"),
      let colon = self[scheme.upperBound..<at].firstIndex(of: ":")
    else { return self }
    return "\(self[...colon])•••\(self[at...])"
  }

  /// The start of the value that a command's output can be searched for.
  package func publicPrefix(asValueOf name: String) -> String {
    String(concealed(asValueOf: name).prefix { $0 != "•" })
  }
}
