import ClusterAPI
import Resources
import Simulation
import Store
import Tree

/// System objects, which either cannot be deleted or are recreated at once.
extension APIServer {
  func checkProtected(_ record: any Record) throws(Status) {
    let resource = record.resource
    if resource === Namespace.resource,
      ["default", "kube-system", "kube-public"].contains(record.name)
    {
      throw .forbidden(resource, record.name, "this namespace may not be deleted")
    }
    if resource === PriorityClass.resource,
      PriorityClass.builtIn.contains(where: { $0.name == record.name })
    {
      throw .forbidden(
        resource, record.name, "this is a system priority class and cannot be deleted")
    }
  }

  /// Recreates the `kubernetes` Service, its endpoints and `kube-node-lease`. A real API server does so on a timer.
  mutating func restoreSystemObject(_ deleted: any Record, _ kind: Int, _ moment: Moment) {
    var body = deleted
    switch (deleted.name, deleted.namespace) {
    case ("kubernetes", "default")
    where ["Service", "Endpoints", "EndpointSlice"].contains(deleted.resource.kind):
      guard let allocated = try? services.allocate(for: deleted, old: nil) else { return }
      body = allocated
    case ("kube-node-lease", "") where kind == Catalog.namespaces:
      body = types[kind].preparedForCreate(Object(deleted.metadata, Namespace()))
    default: return
    }
    var metadata = Metadata(
      name: deleted.name, namespace: deleted.namespace, labels: deleted.metadata.labels)
    // Use a separate generator, so that names generated later are not affected.
    var generator = random.derived(UInt64(store.revision))
    metadata.uid = generator.uuid()
    metadata.creationTimestamp = Time(moment.now)
    metadata.generation = countsGenerations[kind] ? 1 : 0
    _ = store.create(
      types[kind].withDefaults(body.replacingMetadata(metadata)), kind: kind, at: moment.now,
      cause: moment.cause)
  }
}
