import Controllers
import Resources
import Tree

/// The course's example operator. For each Website, it maintains a ConfigMap, a Deployment and a
/// Service.
struct WebsiteOperator: ControllerProgram {
  private static let websites: String = "websites.kubestep.example"

  static let name: String = "website-operator"
  static let watched: [String] = [websites, "configmaps", "deployments.apps", "services"]

  /// The keys of all Websites. Changes to any object with such a key trigger a reconcile, even if
  /// the Website does not own it, because that object blocks the Website's own until it is deleted.
  private var websiteKeys: Set<ObjectKey> = []

  init(_ home: ControllerContainer) {}

  func isConcerned(by record: any Record) -> Bool {
    record is CustomObject || websiteKeys.contains(record.key)
  }

  mutating func reconcile(_ context: inout ReconcileContext) {
    guard let kind = context.kinds[Self.websites] else { return }
    websiteKeys = Set(context.all(Self.websites).map(\.key))
    for website in context.all(Self.websites) where !website.metadata.isBeingDeleted {
      let objects = WebsiteObjects(website: website)
      let deployment: Object<Deployment>? = context.cache.get(Deployment.self, website.key)
      ensure(
        context.cache.get(ConfigMap.self, website.key), is: objects.configMap,
        at: ("data", "index.html"),
        Catalog.configMaps, for: website, &context)
      ensure(
        deployment, is: objects.deployment, at: ("spec", "replicas"), Catalog.deployments,
        for: website, &context)
      ensure(
        context.cache.get(Service.self, website.key), is: objects.service, at: ("spec", "selector"),
        Catalog.services, for: website, &context)
      let ready: Value? = deployment?.tree[path: ["status", "readyReplicas"]]
      context.setStatus(website, to: ["readyReplicas": ready ?? 0], kind)
    }
  }

  /// Creates a missing object, or restores the one field of it that the Website determines.
  /// An object that the Website does not own is left alone.
  private func ensure(
    _ found: (any Record)?, is desired: Value, at path: (String, String), _ kind: Int,
    for website: CustomObject, _ context: inout ReconcileContext
  ) {
    let subject: String = "\(desired["kind"]?.string ?? "") \(website.namespace)/\(website.name)"
    guard let found else {
      context.log("Creating " + subject)
      return context.create(desired, kind)
    }
    var tree: Value = found.tree
    guard found.metadata.ownerReferences.contains(where: { $0.uid == website.uid }),
      let value = desired[path.0]?[path.1], tree[path.0]?[path.1] != value
    else { return }
    tree.set(path.0, path.1, to: value)
    context.log("Updating " + subject)
    context.update(found, to: tree, kind)
  }
}
