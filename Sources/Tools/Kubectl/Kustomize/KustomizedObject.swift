import Cluster
import Resources
import Tree

/// An object during a kustomize build, with its earlier names and the files that changed it.
struct KustomizedObject {
  var tree: Value
  /// The name in the source manifest, which references to the object use.
  let originalName: String
  /// The names that it had before each layer's prefix and suffix.
  var earlierNames: [String] = []
  /// True when the object's name gets a content hash as its suffix.
  var wantsHash = false
  /// The files that have defined and changed it.
  private(set) var layers: [ManifestLayer] = []

  init(_ tree: Value) {
    self.tree = tree
    originalName = tree["metadata"]?["name"]?.string ?? ""
  }

  /// Attributes the changes since the last layer, if there are any, to a file.
  mutating func attribute(to file: String, _ text: String, as role: ManifestLayer.Role) {
    if layers.last?.tree != tree {
      layers.append(ManifestLayer(role, file: file, text: text, tree: tree))
    }
  }

  var kind: String { tree["kind"]?.string ?? "" }
  var name: String { tree["metadata"]?["name"]?.string ?? "" }
  var group: String {
    let parts = (tree["apiVersion"]?.string ?? "").split(separator: "/")
    return parts.count > 1 ? String(parts[0]) : ""
  }

  var version: String { tree.text("apiVersion").split(separator: "/").last.map(String.init) ?? "" }
  var namespace: String { tree.text("metadata", "namespace") }

  /// `Deployment.v1.apps/web.[noNs]`, as kustomize identifies it.
  var id: String {
    "\(kind).\(version).\(group.isEmpty ? "[noGrp]" : group)/\(name).\(namespace.isEmpty ? "[noNs]" : namespace)"
  }

  func isNamed(_ candidate: String) -> Bool {
    ([name, originalName] + earlierNames).contains(candidate)
  }

  /// The built-in resource for its kind, if any. kustomize does not query the API server.
  private var resource: Resource? {
    Catalog.resources.first { $0.kind == kind && $0.group == group }
  }

  /// True when the object's kind is namespaced; unknown kinds count as namespaced.
  var isNamespaced: Bool { resource?.isNamespaced ?? true }

  /// The field path of its pod spec, or nil if the kind has none.
  var podSpec: [String]? { resource.flatMap(PodSpecLocation.spec) }

  /// kustomize's default output order, which puts dependencies first.
  static func precedes(_ left: KustomizedObject, _ right: KustomizedObject) -> Bool {
    let leftRank = rank(left.kind)
    let rightRank = rank(right.kind)
    if leftRank != rightRank { return leftRank < rightRank }
    let keys = [left, right].map { object in
      [
        object.group, object.tree["apiVersion"]?.string ?? "", object.kind,
        object.tree["metadata"]?["namespace"]?.string ?? "", object.name,
      ]
    }
    for (first, second) in zip(keys[0], keys[1]) where first != second {
      return first.precedes(second)
    }
    return false
  }

  private static func rank(_ kind: String) -> Int {
    if let index = earlyKinds.firstIndex(of: kind) { return index - earlyKinds.count }
    return ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"].contains(kind) ? 1 : 0
  }

  private static let earlyKinds = [
    "Namespace", "ResourceQuota", "StorageClass", "CustomResourceDefinition", "ServiceAccount",
    "PodSecurityPolicy", "Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding", "ConfigMap",
    "Secret", "Endpoints", "Service", "LimitRange", "PriorityClass", "PersistentVolume",
    "PersistentVolumeClaim", "Deployment", "StatefulSet", "CronJob", "PodDisruptionBudget",
  ]
}

extension Value {
  /// Changes the value at a path, in which `[]` matches every element of a list.
  ///
  /// Missing fields are created if `creates` is set, and skipped otherwise.
  mutating func change(
    at path: ArraySlice<String>, creates: Bool = false, _ change: (inout Value) -> Void
  ) {
    guard let step = path.first else { return change(&self) }
    if step == "[]" {
      guard var items = array else { return }
      for index in items.indices {
        items[index].change(at: path.dropFirst(), creates: creates, change)
      }
      self = .array(items)
      return
    }
    guard var member = self[step] ?? (creates ? .emptyObject : nil) else { return }
    member.change(at: path.dropFirst(), creates: creates, change)
    self[step] = member
  }
}
