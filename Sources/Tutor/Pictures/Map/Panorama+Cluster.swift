import Cluster
import Narration
import Resources

// Builds a `Panorama`, the model of what `map` draws, from API objects. Each object becomes a
// `Thing` under its owner, and a `Tie` (an arrow) leads from a Service to each pod that it selects.
extension Panorama {
  /// The objects of a namespace that own, select or run something.
  package init(of world: World, namespace: String) {
    let records = Catalog.workloadKinds.flatMap { kind in
      world.api.store.tables[kind].sorted(namespace: namespace)
    }
    self.init(workloads: records)
    addRoutes(Self.routes(of: world.api).filter { $0.namespace == namespace })
  }

  /// Workloads, pods and Services, with their owners and selections.
  init(workloads: [any Record]) {
    // The API server's own Service is in every cluster, and selects nothing.
    let records = workloads.filter { $0.key != ObjectKey("default", "kubernetes") }
    let selectors = records.compactMap { $0.podSelector }
    keys = Set(selectors.flatMap { $0.requirements.map(\.key) })
    let byUID = Dictionary(records.map { ($0.uid, sceneID(of: $0)) }) { first, _ in first }
    for record in records {
      var thing = Thing(id: sceneID(of: record), kind: record.resource.kind, name: record.name)
      thing.state = record.statusSummary
      thing.parent = record.metadata.controller.flatMap { byUID[$0.uid] }
      if let pod = record as? Object<Pod> {
        thing.place = pod.spec.nodeName.isEmpty ? nil : pod.spec.nodeName
        thing.carried = pod.metadata.labels
        thing.labels = shown(thing.carried)
      } else {
        thing.labels = record.podSelector?.text ?? ""
      }
      things.append(thing)
    }
    let pods = PodIndex(records)
    for case let service as Object<Service> in records {
      guard let selection = service.podSelector else { continue }
      let id = sceneID(of: service)
      for pod in pods.matching(selection, with: service.spec.selector, in: service.namespace) {
        ties.append(Tie(kind: .selects, from: id, to: sceneID(of: pod)))
      }
    }
  }

}

extension Record {
  /// The object's pod selector; nil when it has none.
  var podSelector: Selector? {
    switch self {
    case let policy as Object<NetworkPolicy>: policy.spec.podSelector.requirements
    case let budget as Object<PodDisruptionBudget>: budget.spec.selector?.requirements
    case let set as Object<Deployment>: set.spec.selector?.requirements
    case let set as Object<StatefulSet>: set.spec.selector?.requirements
    case let set as Object<DaemonSet>: set.spec.selector?.requirements
    case let set as Object<ReplicaSet>: set.spec.selector?.requirements
    case let set as Object<ReplicationController>: Selector(labels: set.spec.selector)
    case let service as Object<Service>:
      service.spec.selector.isEmpty ? nil : Selector(labels: service.spec.selector)
    default: nil
    }
  }

  /// A short status for the kind: `2/3` ready or completed, a pod's status such as `Running`, or a
  /// Service's external address.
  var statusSummary: String {
    switch self {
    case let pod as Object<Pod>: pod.body.summary(pod.metadata).reason
    case let set as Object<Deployment>: "\(set.status.readyReplicas)/\(set.spec.replicas ?? 0)"
    case let set as Object<StatefulSet>: "\(set.status.readyReplicas)/\(set.spec.replicas ?? 0)"
    case let set as Object<ReplicaSet>: "\(set.status.readyReplicas)/\(set.spec.replicas ?? 0)"
    case let set as Object<ReplicationController>:
      "\(set.status.readyReplicas)/\(set.spec.replicas ?? 0)"
    case let set as Object<DaemonSet>:
      "\(set.status.numberReady)/\(set.status.desiredNumberScheduled)"
    case let job as Object<Job>: "\(job.status.succeeded)/\(job.spec.completions ?? 1)"
    case let service as Object<Service>: service.externalEndpoint
    default: ""
    }
  }
}
