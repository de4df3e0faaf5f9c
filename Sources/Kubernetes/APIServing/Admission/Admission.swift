import ClusterAPI
import Resources
import Simulation
import Store

/// The admission plugins that a new cluster runs, in the API server's order.
extension APIServer {
  /// Runs the mutating admission plugins, and returns the changed object.
  mutating func admitMutating(
    _ record: any Record, old: (any Record)?, _ request: Request, _ moment: Moment
  ) throws(Status) -> any Record {
    if plugins.has("NamespaceAutoProvision", byDefault: false) {
      provideNamespace(of: record, moment)
    }
    try NamespaceLifecycle.admit(record, old: old, store, types[request.kind].resource)
    switch record {
    case let pod as Object<Pod>: return try admit(pod, old: old as? Object<Pod>, request)
    case let node as Object<Node> where old == nil:
      var body = node.body
      TaintNodesByCondition.admit(&body)
      return Object(node.metadata, body)
    case let claim as Object<PersistentVolumeClaim>
    where old == nil && plugins.has("DefaultStorageClass"):
      var body = claim.body
      DefaultClasses.admit(
        &body, claim.metadata, classes: store.tables[Catalog.storageClasses].sorted())
      return Object(claim.metadata, body)
    case let ingress as Object<Ingress> where old == nil && plugins.has("DefaultIngressClass"):
      var body = ingress.body
      try DefaultClasses.admit(&body, ingress.metadata, store)
      return Object(ingress.metadata, body)
    default: return record
    }
  }

  private mutating func provideNamespace(of record: any Record, _ moment: Moment) {
    guard !record.namespace.isEmpty,
      store.get(Catalog.namespaces, ObjectKey("", record.namespace)) == nil
    else { return }
    var request = Request(.create, Catalog.namespaces)
    request.body = .record(Object(Metadata(name: record.namespace), Namespace()))
    _ = handle(request, at: moment.now, cause: moment.cause)
  }

  private mutating func admit(
    _ pod: Object<Pod>, old: Object<Pod>?, _ request: Request
  ) throws(Status) -> Object<Pod> {
    var metadata = pod.metadata
    var body = pod.body
    if metadata.namespace.isEmpty { metadata.namespace = request.namespace }
    if let old {
      // Fields that admission has set are kept, even when the manifest omits them.
      if body.spec.priority == nil { body.spec.priority = old.spec.priority }
      if body.spec.preemptionPolicy == nil {
        body.spec.preemptionPolicy = old.spec.preemptionPolicy
      }
    } else {
      body.spec.setPodDefaults()
      if plugins.has("LimitRanger") { LimitRanger.fill(&body, &metadata, store) }
      if plugins.has("ServiceAccount") {
        try ServiceAccountAdmission.admit(&body, metadata, store, &random)
      }
      if plugins.has("DefaultTolerationSeconds") { DefaultTolerationSeconds.admit(&body) }
      try PriorityAdmission.admit(&body, metadata, store)
      if plugins.has("RuntimeClass") { try RuntimeClassAdmission.admit(&body, metadata, store) }
      if plugins.has("AlwaysPullImages", byDefault: false) {
        for index in body.spec.containers.indices {
          body.spec.containers[index].imagePullPolicy = "Always"
        }
        for index in body.spec.initContainers.indices {
          body.spec.initContainers[index].imagePullPolicy = "Always"
        }
      }
    }
    if old == nil || old?.podResources != nil { preparePodResources(&body.spec) }
    return Object(metadata, body)
  }

  /// Runs the validating admission plugins, which follow validation.
  mutating func admitValidating(
    _ record: any Record, old: (any Record)?, _ request: Request, _ moment: Moment
  ) throws(Status) {
    if old == nil, plugins.has("LimitRanger") { try LimitRanger.check(record, store) }
    if old == nil, plugins.has("PodSecurity"), let pod = record as? Object<Pod> {
      try PodSecurityAdmission.admit(pod, store)
    }
    if let claim = record as? Object<PersistentVolumeClaim>,
      let old = old as? Object<PersistentVolumeClaim>
    {
      try ClaimResize.admit(claim, old: old, store)
    }
    if let namespace = record as? Object<Namespace> {
      try PodSecurityAdmission.validate(namespace)
    }
    if let priorityClass = record as? Object<PriorityClass> {
      try PriorityAdmission.admit(priorityClass, store)
    }
    if plugins.has("ResourceQuota") { try admitQuota(record, old: old, moment) }
  }
}

/// The plugins that `--enable-admission-plugins` and `--disable-admission-plugins` name.
package struct AdmissionPlugins: Sendable {
  let enabled: [String]
  let disabled: [String]

  package init(enabled: [String] = [], disabled: [String] = []) {
    self.enabled = enabled
    self.disabled = disabled
  }

  func has(_ name: String, byDefault isDefault: Bool = true) -> Bool {
    isDefault ? !disabled.contains(name) : enabled.contains(name)
  }
}
