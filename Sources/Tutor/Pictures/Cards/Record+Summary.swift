import Cluster
import Narration
import Resources
import Tree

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

  /// True for the Service `default/kubernetes`, which every cluster has for its API server.
  var isKubernetesService: Bool {
    self is Object<Service> && key == ObjectKey("default", "kubernetes")
  }

  /// What an overview shows beside an object's state: a pod's labels, a selector, a route's hosts or
  /// a binding's subjects.
  ///
  /// - Parameter keys: the keys of the labels to show; empty for all.
  func tags(_ keys: Set<String>) -> [String] {
    if let selector = podSelector { return selector.requirements.map(\.text) }
    switch resource.kind {
    case "Pod": return metadata.labels.tags(keys)
    case "Ingress": return tree.list(at: ".spec.rules").map { $0["host"]?.string ?? "*" }
    case "Gateway":
      return tree.list(at: ".spec.listeners").map {
        ($0["hostname"]?.string ?? "*") + ":" + $0.text(at: ".port")
      }
    case "HTTPRoute": return tree.list(at: ".spec.hostnames").map(\.brief)
    case "RoleBinding":
      let role: Value = tree["roleRef"] ?? .null
      return (role["kind"] == "Role" ? [] : ["ClusterRole " + role.text(at: ".name")])
        + tree.list(at: ".subjects").map { $0.text(at: ".name") }
    default: return []
    }
  }
}

extension [any Record] {
  /// The label keys that the selectors of these objects use.
  var selectorKeys: Set<String> {
    Set(compactMap(\.podSelector).flatMap { $0.requirements.map(\.key) })
  }
}

extension StringMap {
  /// - Parameter keys: the keys of the labels to show; empty for all.
  func tags(_ keys: Set<String>) -> [String] {
    filter { keys.isEmpty || keys.contains($0.key) }.map { $0.key + "=" + $0.value }
  }
}

extension String {
  /// True for the namespaces of Kubernetes itself and of its add-ons.
  package var isSystemNamespace: Bool {
    hasPrefix("kube-") || hasPrefix("gke-") || hasSuffix("-system") || self == "local-path-storage"
  }
}

extension Object where K == Service {
  /// A Service's node ports or load balancer address; empty if it is not exposed externally.
  var externalEndpoint: String {
    switch spec.type {
    case "NodePort": "NodePort " + spec.ports.map { "\($0.nodePort)" }.joined(separator: ",")
    case "LoadBalancer": status.loadBalancer.balancerAddresses.first ?? "<pending>"
    default: ""
    }
  }
}

extension Value {
  /// The addresses or names in a `status.loadBalancer`.
  var balancerAddresses: [String] {
    (self["ingress"]?.array ?? []).compactMap { $0["ip"]?.string ?? $0["hostname"]?.string }
  }
}
