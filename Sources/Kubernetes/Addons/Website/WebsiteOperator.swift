import Controllers
import Resources
import Tree

/// The course's own operator. For each Website, it keeps a ConfigMap, a Deployment and a Service.
struct WebsiteOperator: ControllerProgram {
  private static let websites: String = "websites.kubestep.example"

  static let name: String = "website-operator"
  static let watched: [String] = [websites, "configmaps", "deployments.apps", "services"]

  /// A Website's objects have its name. Another object with that name blocks it until that one is deleted.
  private var websiteKeys: Set<ObjectKey> = []

  init(_ home: ControllerContainer) {}

  func isConcerned(by record: any Record) -> Bool {
    record is CustomObject || websiteKeys.contains(record.key)
  }

  mutating func reconcile(_ look: inout ReconcileContext) {
    guard let kind = look.kinds[Self.websites] else { return }
    websiteKeys = Set(look.all(Self.websites).map(\.key))
    for website in look.all(Self.websites) where !website.metadata.isBeingDeleted {
      let objects = WebsiteObjects(website: website)
      let deployment: Object<Deployment>? = look.cache.get(Deployment.self, website.key)
      ensure(
        look.cache.get(ConfigMap.self, website.key), is: objects.configMap,
        at: ("data", "index.html"),
        Catalog.configMaps, for: website, &look)
      ensure(
        deployment, is: objects.deployment, at: ("spec", "replicas"), Catalog.deployments,
        for: website, &look)
      ensure(
        look.cache.get(Service.self, website.key), is: objects.service, at: ("spec", "selector"),
        Catalog.services, for: website, &look)
      let ready: Value? = deployment?.tree[path: ["status", "readyReplicas"]]
      look.setStatus(website, to: ["readyReplicas": ready ?? 0], kind)
    }
  }

  /// Creates a missing object, or restores the one field of it that the Website determines.
  /// An object that the Website does not own is left alone.
  private func ensure(
    _ found: (any Record)?, is desired: Value, at path: (String, String), _ kind: Int,
    for website: CustomObject, _ look: inout ReconcileContext
  ) {
    let subject: String = "\(desired["kind"]?.string ?? "") \(website.namespace)/\(website.name)"
    guard let found else {
      look.log("Creating " + subject)
      return look.create(desired, kind)
    }
    var tree: Value = found.tree
    guard found.metadata.ownerReferences.contains(where: { $0.uid == website.uid }),
      let value = desired[path.0]?[path.1], tree[path.0]?[path.1] != value
    else { return }
    tree.set(path.0, path.1, to: value)
    look.log("Updating " + subject)
    look.update(found, to: tree, kind)
  }
}
