import Resources
import Tree

/// Serializes the API server's responses, with fields in the same order as the real server.
package enum APIDocument {
  /// JSON on one line with a trailing newline, or on several lines without one, as for browsers and curl.
  package static func text(
    _ response: Response, _ types: [any KindType], release: Release = .defaultRelease,
    isPretty: Bool = false
  ) -> String {
    // Plain text and documents without a kind (`/`, `/version`) look the same for every client.
    if case .tree(let tree) = response.body, tree["kind"] == nil {
      return text(response, types, indent: 2)
    }
    let json = text(response, types, release: release, indent: isPretty ? 2 : 0)
    return isPretty ? json : json + "\n"
  }

  /// JSON without a trailing newline, on several lines if `indent` is not zero.
  package static func text(
    _ response: Response, _ types: [any KindType], release: Release = .defaultRelease, indent: Int
  ) -> String {
    switch response.body {
    case .record(let record):
      DeclaredOrder.json(
        release.serialized(record.tree), type(of: record.resource, types), indent: indent)
    case .list(let list): text(of: list, types, release, indent)
    case .tree(.string(let text)): text
    case .tree(let tree):
      DeclaredOrder.json(release.serialized(tree), shape(of: tree, types), indent: indent)
    case .failure(let status): DeclaredOrder.json(status.document, status.shape, indent: indent)
    case .table, .watching: ""
    }
  }

  private static func type(of resource: Resource, _ types: [any KindType]) -> (any KindType)? {
    types.first { $0.resource == resource }
  }

  private static func text(
    of list: ObjectList, _ types: [any KindType], _ release: Release, _ indent: Int
  ) -> String {
    let items = list.records.map { record -> Value in
      var tree = release.serialized(record.tree)
      tree["kind"] = nil
      tree["apiVersion"] = nil
      return tree
    }
    var metadata = Value.emptyObject
    if !list.resourceVersion.isEmpty { metadata["resourceVersion"] = .string(list.resourceVersion) }
    let tree: Value = [
      "kind": .string(list.resource.kind + "List"),
      "apiVersion": list.records.first?.tree["apiVersion"] ?? .string(list.resource.apiVersion),
      "metadata": metadata, "items": .array(items),
    ]
    let item = DeclaredOrder.shape(of: type(of: list.resource, types))
    return DeclaredOrder.json(
      tree, .names("kind", "apiVersion", "metadata", "items", with: ["items": .list(item)]),
      indent: indent)
  }

  private static func shape(of tree: Value, _ types: [any KindType]) -> Shape {
    let kind = tree["kind"]?.string ?? ""
    let version: Shape = .names("groupVersion", "version")
    let group: [String: Shape] = ["versions": .list(version), "preferredVersion": version]
    let groupNames = ["kind", "apiVersion", "name", "versions", "preferredVersion"]
    switch kind {
    case "": return .names("major", "minor", "gitVersion", "gitTreeState", "compiler", "platform")
    case "APIVersions": return .names("kind", "versions", "serverAddressByClientCIDRs")
    case "APIGroup": return .names(groupNames, with: group)
    case "APIGroupList":
      return .names(
        "kind", "apiVersion", "groups", with: ["groups": .list(.names(groupNames, with: group))])
    case "APIResourceList":
      let resource: Shape = .names(
        "name", "singularName", "namespaced", "group", "version", "kind", "verbs", "shortNames",
        "categories", "storageVersionHash")
      return .names(
        "kind", "apiVersion", "groupVersion", "resources", with: ["resources": .list(resource)])
    default:
      let version = tree["apiVersion"]?.string
      return DeclaredOrder.shape(
        of: types.first { $0.resource.kind == kind && $0.resource.apiVersion == version })
    }
  }
}

extension Shape {
  /// A shape that only fixes the order of fields, for documents that are not of a stored kind.
  static func names(_ names: String..., with inner: [String: Shape] = [:]) -> Shape {
    .names(names, with: inner)
  }

  static func names(_ names: [String], with inner: [String: Shape] = [:]) -> Shape {
    let structure = Structure("", .none, names.map { FieldShape($0, inner[$0] ?? .any) })
    return .structure { structure }
  }
}

extension Status {
  /// The Status as JSON. A Forbidden status has `details` even if they are empty.
  fileprivate var document: Value {
    var tree = tree
    if reason == "Forbidden", tree["details"] == nil { tree["details"] = .emptyObject }
    return tree
  }

  fileprivate var shape: Shape {
    .names(
      "kind", "apiVersion", "metadata", "status", "message", "reason", "details", "code",
      with: [
        "details": .names(
          "name", "group", "kind", "causes", "retryAfterSeconds",
          with: ["causes": .list(.names("reason", "message", "field"))])
      ])
  }
}
