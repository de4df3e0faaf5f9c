import Resources
import Simulation
import Tree

/// The templates that a DaemonSet or StatefulSet has had, as ControllerRevisions
/// (`pkg/controller/history`).
enum Revisions {
  static let label = "controller-revision-hash"

  /// The data of a revision: a patch that restores the template.
  static func data(_ template: PodTemplate) -> Value {
    var tree = template.tree
    tree["$patch"] = "replace"
    return ["spec": ["template": tree]]
  }

  static func template(of revision: ControllerRevision) -> PodTemplate? {
    guard var tree = revision.data["spec"]?["template"] else { return nil }
    tree["$patch"] = nil
    return try? PodTemplate(tree: tree)
  }

  /// All revisions of an owner, oldest first.
  static func all(of owner: any Record, _ cache: ClusterCache) -> [Object<ControllerRevision>] {
    cache.managed(ControllerRevision.self, by: owner.uid).sorted { left, right in
      left.body.revision == right.body.revision
        ? left.name.precedes(right.name) : left.body.revision < right.body.revision
    }
  }

  /// The revision of the current template; nil while it is being written.
  static func current(
    _ owner: any Record, _ template: PodTemplate, collisions: Int32?,
    _ all: [Object<ControllerRevision>], _ context: inout Reconciliation
  ) -> Object<ControllerRevision>? {
    let data = data(template)
    let latest: Int64 = all.last?.body.revision ?? 0
    let next: Int64 = latest +| 1
    if let known = all.last(where: { $0.body.data == data }) {
      if known.body.revision == latest { return known }
      // A rollback gives the old revision the next revision number.
      var body = known.body
      body.revision = next
      context.update(Object(known.metadata, body))
      return nil
    }
    let hash = TemplateHash.text(template, collisions: collisions)
    let key = ObjectKey(owner.namespace, owner.name + "-" + hash)
    if let orphan = context.cache.get(ControllerRevision.self, key),
      orphan.metadata.controller == nil
    {
      // An earlier owner of this name was deleted with `--cascade=orphan`.
      var metadata = orphan.metadata
      metadata.ownerReferences.append(owner.controllerReference)
      context.update(Object(metadata, orphan.body))
      return nil
    }
    var revision = ControllerRevision()
    revision.data = data
    revision.revision = next
    var metadata = Metadata(
      name: key.name, namespace: owner.namespace,
      labels: template.metadata.labels)
    metadata.labels[label] = hash
    metadata.ownerReferences = [owner.controllerReference]
    metadata.annotations = owner.metadata.annotations
    metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] = nil
    context.create(Object(metadata, revision))
    return nil
  }

  /// Deletes the oldest unused revisions, keeping at most `limit` of them.
  static func prune(
    _ all: [Object<ControllerRevision>], limit: Int32, inUse: (Object<ControllerRevision>) -> Bool,
    _ context: inout Reconciliation
  ) {
    let unused = all.filter { !inUse($0) }
    for revision in unused.dropLast(Int(max(0, limit))) {
      context.delete(revision, kind: Catalog.controllerRevisions)
    }
  }
}
