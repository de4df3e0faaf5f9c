import Flags
import Hashing
import Tree

/// The content hash that is appended to a ConfigMap's or Secret's name
/// (`k8s.io/kubectl/pkg/util/hash`).
enum ContentHash {
  /// kubectl includes the object's name in the hash, but kustomize does not.
  static func suffix(_ tree: Value, countsName: Bool = true) -> String {
    let kind = tree["kind"]?.string ?? ""
    var members = Fields()
    members["kind"] = .string(kind)
    members["name"] = countsName ? tree["metadata"]?["name"] ?? "" : ""
    members["data"] = tree["data"] ?? (countsName ? .null : "")
    if kind == "Secret" { members["type"] = tree["type"] ?? "" }
    if kind == "ConfigMap" { members["binaryData"] = tree["binaryData"] }
    return encoded(SHA256.hex(of: Value.object(members).json()))
  }

  /// Takes ten hex digits and replaces vowels and look-alike digits, so the hash cannot spell a
  /// word.
  static func encoded(_ hex: String) -> String {
    let digits: [Character: Character] = ["0": "g", "1": "h", "3": "k", "a": "m", "e": "t"]
    return String(hex.prefix(10).map { digits[$0] ?? $0 })
  }

  /// Returns the object with the hash appended to its name.
  static func named(_ tree: Value, countsName: Bool = true) -> Value {
    var tree = tree
    let name = tree["metadata"]?["name"]?.string ?? ""
    tree.set("metadata", "name", to: .string(name + "-" + suffix(tree, countsName: countsName)))
    return tree
  }
}

extension FlagSpec {
  static let appendHash = FlagSpec("append-hash", nil, .bool)
}
