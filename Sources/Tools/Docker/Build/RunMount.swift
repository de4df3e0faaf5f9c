import Flags
import Resources

/// One `--mount` of a RUN instruction.
struct RunMount {
  enum Kind: String, CaseIterable { case bind, cache, tmpfs, secret, ssh }

  private(set) var kind: Kind = .bind
  private var options: [String: String] = [:]

  private static let keys: [String] = [
    "env", "from", "gid", "id", "mode", "required", "ro", "rw", "sharing", "size", "source",
    "target", "type", "uid",
  ]
  private static let aliases: [String: String] = [
    "src": "source", "dst": "target", "destination": "target", "readonly": "ro", "readwrite": "rw",
  ]

  init(_ text: String) throws(DockerfileError) {
    for field in text.split(separator: ",").map(String.init) {
      let (rawKey, value) = RunFlags.splitAssignment(field)
      let key = Self.aliases[rawKey.lowercased()] ?? rawKey.lowercased()
      let isSwitch = ["ro", "rw", "required"].contains(key)
      guard isSwitch || field != rawKey else {
        throw DockerfileError("invalid field '\(field)' must be a key=value pair")
      }
      guard Self.keys.contains(key) else {
        throw DockerfileError(
          "unexpected key '\(key)' in '\(field)'"
            + DockerfileInstruction.suggestion(for: key, among: Self.keys))
      }
      options[key] = field == rawKey ? "true" : value
    }
    let type = options["type"] ?? "bind"
    guard let kind = Kind(rawValue: type.lowercased()) else {
      throw DockerfileError(
        "unsupported mount type \(quoted(type))"
          + DockerfileInstruction.suggestion(for: type, among: Kind.allCases.map(\.rawValue)))
    }
    self.kind = kind
    if kind == .secret, source == nil, target == nil, options["id"] == nil {
      throw DockerfileError("invalid secret mount. one of source, target required")
    }
  }

  var from: String? { options["from"] }
  var source: String? { options["source"] }
  var target: String? { options["target"] }
  /// The variable that receives a secret.
  var variable: String? { options["env"] }
  var isRequired: Bool { flag("required") ?? false }
  var isReadOnly: Bool { flag("ro") ?? flag("rw").map { !$0 } ?? (kind == .bind) }
  var user: Int64 { options["uid"].flatMap { Int64($0) } ?? 0 }
  var group: Int64 { options["gid"].flatMap { Int64($0) } ?? 0 }
  var mode: UInt16? { options["mode"].flatMap { UInt16($0, radix: 8) } }
  var hasSize: Bool { options["size"] != nil }

  /// The name of a secret or a cache.
  var id: String {
    if kind == .cache { return options["id"] ?? target ?? "" }
    return options["id"] ?? source ?? String(target?.split(separator: "/").last ?? "")
  }

  private func flag(_ key: String) -> Bool? { options[key].flatMap(FlagText.bool) }
}
