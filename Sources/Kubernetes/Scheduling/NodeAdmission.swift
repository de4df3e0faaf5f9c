import ClusterAPI
import Resources
import Simulation

/// The scheduler's filters that a kubelet repeats before it runs a pod (`AdmissionCheck` in
/// pkg/scheduler/eventhandlers.go, `generalFilter` in pkg/kubelet/lifecycle/predicate.go).
package struct NodeAdmission {
  private let node: Object<Node>
  private var requested = Amounts()
  private var hostPorts: [HostPort] = []
  private var count: Int64 = 0

  package init(_ node: Object<Node>) { self.node = node }

  /// Counts a pod that the node runs.
  package mutating func add(_ pod: Object<Pod>) {
    requested.add(Amounts(pod.requests))
    hostPorts += HostPort.all(of: pod.spec)
    count += 1
  }

  /// The first filter that a new pod fails; nil if it passes all of them.
  package func rejection(of pod: Object<Pod>) -> (reason: String, message: String)? {
    if let shortage = shortage(for: pod) { return shortage }
    let spec: PodSpec = pod.spec
    func failed(_ plugin: String, _ message: String) -> (String, String) {
      (plugin, "Predicate \(plugin) failed: \(message)")
    }
    if !RequiredNodeAffinity(spec).match(node) {
      return failed(NodeAffinity.name, "node(s) didn't match Pod's node affinity/selector")
    }
    if HostPort.all(of: spec).contains(where: { hostPorts.contains(where: $0.conflicts) }) {
      return failed(NodePorts.name, "node(s) didn't have free ports for the requested pod ports")
    }
    if node.spec.taints.contains(where: {
      $0.effect == "NoExecute" && !spec.tolerations.tolerate($0)
    }) {
      return failed(TaintToleration.name, "node(s) had taints that the pod didn't tolerate")
    }
    return nil
  }

  /// The failure for the first resource that is insufficient for a new pod.
  package func shortage(for pod: Object<Pod>) -> (reason: String, message: String)? {
    let allocatable = Amounts(node.status.allocatable)
    let needed = Amounts(pod.requests)
    var rows: [(name: String, needed: Int64, used: Int64, capacity: Int64)] = [
      ("pods", 1, count, node.status.allocatable["pods"]?.value ?? 0),
      ("cpu", needed.cpu, requested.cpu, allocatable.cpu),
      ("memory", needed.memory, requested.memory, allocatable.memory),
      ("ephemeral-storage", needed.storage, requested.storage, allocatable.storage),
    ]
    // An extended resource that the node does not list may be a cluster-level resource.
    for scalar in needed.scalars where node.status.allocatable[scalar.name] != nil {
      rows.append((scalar.name, scalar.amount, requested[scalar.name], allocatable[scalar.name]))
    }
    return rows.first { $0.needed > 0 && $0.needed > $0.capacity -| $0.used }.map {
      (
        "OutOf" + $0.name,
        "Node didn't have enough resource: \($0.name), requested: \($0.needed), used: \($0.used), capacity: \($0.capacity)"
      )
    }
  }
}
