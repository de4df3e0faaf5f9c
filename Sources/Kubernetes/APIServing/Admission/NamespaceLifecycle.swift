import ClusterAPI
import Messages
import Resources
import Store

/// Rejects new objects in a namespace that does not exist or is terminating.
enum NamespaceLifecycle {
  static func admit(
    _ record: any Record, old: (any Record)?, _ store: Store, _ resource: Resource
  ) throws(Status) {
    guard resource.isNamespaced, old == nil else { return }
    let stored = store.get(Catalog.namespaces, ObjectKey("", record.namespace))
    guard let namespace = stored as? Object<Namespace> else {
      throw .notFound(Namespace.resource, record.namespace)
    }
    if namespace.body.status.phase == "Terminating" {
      var status = Status.forbidden(
        resource, record.name,
        "unable to create new content in namespace \(record.namespace) because it is being terminated"
      )
      status.causes = [
        Status.Cause(
          reason: "NamespaceTerminating",
          message: "namespace \(record.namespace) is being terminated",
          field: "metadata.namespace")
      ]
      let sentence = Text("\(namespace.title) is being deleted", "\(namespace.title) 正在删除")
      throw status.because(
        Reason(.command, .unavailable(Setting(namespace)), sentence).blocked(by: .init(namespace)))
    }
  }
}
