import Machines
import Resources
import Simulation
import Tree

/// Calico's state on a node. It survives a restart of the agent, as files and iptables rules do.
package struct CalicoNode: Sendable {
  /// When Calico was installed. Older pods stay on flannel's bridge, where Calico's rules do not
  /// apply.
  package let since: Instant
  package var rules: PolicyRules?
  /// The UIDs of the pods that `announcements` has already handled.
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

  /// Builds the patches with which the CNI plugin annotates each new pod with its IP address
  /// (cni-plugin/pkg/k8s). Felix thus learns the address before the kubelet reports it. Otherwise,
  /// a program that sends traffic at once would have no rules yet.
  ///
  /// - Returns: The new value of `announced` and the patches to send; nil if nothing has changed.
  package func announcements(for kubelet: Kubelet, on node: String) -> (
    pods: [String], patches: [Request]
  )? {
    let networked = kubelet.workers.values.filter { worker in
      worker.hasSandbox && !worker.address.isEmpty && !worker.pod.spec.hostNetwork
    }.sorted { $0.uid.precedes($1.uid) }
    guard networked.map(\.uid) != announced else { return nil }
    let added = networked.filter { !announced.contains($0.uid) && routes($0.pod) }
    return (networked.map(\.uid), added.map { Self.patch($0.pod, address: $0.address, on: node) })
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
  /// The pod's IP address as Calico sees it; empty if the pod has none, has terminated or uses the
  /// host network.
  var calicoAddress: String {
    if spec.hostNetwork || body.isTerminal { return "" }
    if !status.podIP.isEmpty { return status.podIP }
    return String((metadata.annotations["cni.projectcalico.org/podIP"] ?? "").prefix { $0 != "/" })
  }
}
