import Resources
import Store
import Tree

/// An etcd key with its value and metadata.
package struct StoredKey: Hashable, Sendable {
  package let key: String
  package let value: String
  package var createRevision: Int64 = 0
  package var modRevision: Int64 = 0
  /// How often it has been written since its creation.
  package var version: Int64 = 1
  /// The ID of the lease that it is attached to, or 0.
  package var lease: Int64 = 0
}

/// One write to a key; `new` is nil for a deletion.
package struct KeyChange: Sendable {
  package let key: String
  let revision: Int64
  package let old: StoredKey?
  package let new: StoredKey?
}

/// The etcd key prefix of a kind, such as `/registry/pods/` in `/registry/pods/default/web`.
///
/// Follows `pkg/registry/registrytest` and `SpecialDefaultResourcePrefixes` in pkg/kubeapiserver.
package struct KeyPrefix: Sendable {
  private static let special: [(resource: String, folder: String)] = [
    ("nodes", "minions"), ("services", "services/specs"), ("endpoints", "services/endpoints"),
    ("replicationcontrollers", "controllers"), ("ingresses.networking.k8s.io", "ingress"),
    (
      "customresourcedefinitions.apiextensions.k8s.io",
      "apiextensions.k8s.io/customresourcedefinitions"
    ),
    ("apiservices.apiregistration.k8s.io", "apiregistration.k8s.io/apiservices"),
  ]

  package let text: String

  package init(_ type: any KindType) {
    let resource = type.resource
    let folder =
      Self.special.first { $0.resource == resource.groupResource }?.folder
      ?? (Catalog.index(resource.groupResource) == nil
        ? "\(resource.group)/\(resource.plural)" : resource.plural)
    text = "/registry/\(folder)/"
  }

  func key(of key: ObjectKey) -> String {
    text + (key.namespace.isEmpty ? "" : key.namespace + "/") + key.name
  }

  /// The namespace and name in a key; nil for a key of another kind.
  func object(of key: String) -> ObjectKey? {
    guard key.hasPrefix(text) else { return nil }
    let parts = key.dropFirst(text.count).split(
      separator: "/", omittingEmptySubsequences: false
    ).map(String.init)
    switch parts.count {
    case 1: return ObjectKey("", parts[0])
    case 2: return ObjectKey(parts[0], parts[1])
    default: return nil
    }
  }
}

/// A single key or a half-open range of keys, as in etcd's API.
package struct KeyRange: Hashable, Sendable {
  package let start: String
  /// The exclusive end. Nil means only `start`, and empty means no upper bound (`\0` in etcd).
  package let end: String?

  package init(_ start: String, until end: String? = nil) {
    self.start = start
    self.end = end
  }

  static let all = KeyRange("", until: "")

  /// The range of all keys with a prefix.
  package static func prefix(_ text: String) -> KeyRange {
    var scalars = Array(text.unicodeScalars)
    while let last = scalars.popLast() {
      if let next = Unicode.Scalar(last.value + 1) {
        var end = String.UnicodeScalarView()
        end.append(contentsOf: scalars + [next])
        return KeyRange(text, until: String(end))
      }
    }
    return all
  }

  func contains(_ key: String) -> Bool {
    guard let end else { return key == start }
    return !key.precedes(start) && (end.isEmpty || key.precedes(end))
  }

  /// True when the range may contain a key with this prefix.
  func mayHold(_ prefix: String) -> Bool {
    guard let end else { return start.hasPrefix(prefix) }
    let isTooLate = !end.isEmpty && !prefix.precedes(end) && !end.hasPrefix(prefix)
    let isTooEarly = prefix.precedes(start) && !start.hasPrefix(prefix)
    return !isTooLate && !isTooEarly
  }
}
