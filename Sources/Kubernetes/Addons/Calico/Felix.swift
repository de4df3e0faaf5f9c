import Resources
import Simulation
import Store

/// Calico's agent on a node. It watches NetworkPolicies, pods and namespaces, and writes the node's
/// iptables rules.
package struct Felix: ControllerProgram {
  package static let watched = ["pods", "namespaces", "networkpolicies.networking.k8s.io"]
  package static let name = "calico-node"

  private let node: String

  package init(_ home: ControllerContainer) { node = home.pod.spec.nodeName }

  package func isConcerned(by record: any Record) -> Bool { true }

  package mutating func reconcile(_ context: inout ReconcileContext) {
    let pods = context.all(Pod.self).filter { !$0.calicoAddress.isEmpty }
    let localEndpoints = pods.filter { $0.spec.nodeName == node }.map { pod in
      (pod: pod, device: CalicoName.device(of: pod.name, in: pod.namespace))
    }
    let policies = context.all(NetworkPolicy.self).map(CalicoPolicy.init)
      .sorted { $0.name.precedes($1.name) }
    var labels: [String: StringMap] = [:]
    for namespace in context.all(Namespace.self) {
      labels[namespace.name] = namespace.metadata.labels
    }
    context.enforce(CalicoTable.rules(for: localEndpoints, policies, among: pods, labels))
  }
}
