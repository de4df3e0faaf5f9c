import Machines
import Resources
import Simulation
import Tree

/// Calico's state on a node. It outlives the agent, as files and rules do.
package struct CalicoNode: Sendable {
  /// Pods that came before are on flannel's bridge, where Calico's rules do not see them.
  package let since: Instant
  package var rules: PolicyRules?
  /// The pods whose addresses the plugin has written down.
  package var announced: [String] = []

  package init(since: Instant, rules: PolicyRules? = nil, announced: [String] = []) {
    self.since = since
    self.rules = rules
    self.announced = announced
  }

  /// True when Calico's plugin set up the network of a pod on this node.
  package func routes(_ pod: Object<Pod>) -> Bool {
    since == .zero || pod.metadata.creationTimestamp.map { $0 >= Time(since) } ?? false
  }

  /// The plugin writes a new pod's address into an annotation, from which the agents know it before the kubelet tells of it:
  /// a program that sends at once would have no rules yet (cni-plugin/pkg/k8s).
  ///
  /// - Returns: The new value of `announced` and the patches to send; nil if nothing has changed.
  package func announcements(for kubelet: Kubelet, on node: String) -> (
    pods: [String], patches: [Request]
  )? {
    let wired = kubelet.workers.values.filter { worker in
      worker.hasSandbox && !worker.address.isEmpty && !worker.pod.spec.hostNetwork
    }.sorted { $0.uid.precedes($1.uid) }
    guard wired.map(\.uid) != announced else { return nil }
    let added = wired.filter { !announced.contains($0.uid) && routes($0.pod) }
    return (wired.map(\.uid), added.map { Self.patch($0.pod, address: $0.address, on: node) })
  }

  private static func patch(_ pod: Object<Pod>, address: String, on node: String) -> Request {
    var request = Request(.patch, Catalog.pods, namespace: pod.namespace, name: pod.name)
    request.subresource = "status"
    request.manager = "calico"
    request.client = .controller("calico-cni/" + node)
    request.user = User(
      "system:serviceaccount:kube-system:canal",
      groups: [
        "system:serviceaccounts", "system:serviceaccounts:kube-system", "system:authenticated",
      ])
    let address = Value.string(address + "/32")
    request.body = .tree([
      "metadata": [
        "annotations": [
          "cni.projectcalico.org/podIP": address, "cni.projectcalico.org/podIPs": address,
        ]
      ]
    ])
    return request
  }
}

extension Object where K == Pod {
  /// A pod's address as Calico knows it; empty where it has none, or that of its node.
  var calicoAddress: String {
    if spec.hostNetwork || body.isTerminal { return "" }
    if !status.podIP.isEmpty { return status.podIP }
    return String((metadata.annotations["cni.projectcalico.org/podIP"] ?? "").prefix { $0 != "/" })
  }
}
