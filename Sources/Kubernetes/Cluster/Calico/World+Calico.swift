import Machines
import Resources
import Simulation
import Tree

/// Calico's state on a node. It outlives the agent, as files and rules do.
struct CalicoNode: Sendable {
  /// Pods that came before are on flannel's bridge, where Calico's rules do not see them.
  let since: Instant
  var rules: PolicyRules?
  /// The pods whose addresses the plugin has written down.
  var announced: [String] = []
}

extension World {
  /// Calico's CNI plugin is there: new pods of the node are wired by it.
  mutating func installCalico(on node: String) {
    if calico[node] == nil { calico[node] = CalicoNode(since: now) }
  }

  /// True when Calico's plugin set up the pod's network.
  package func isRouted(_ pod: Object<Pod>) -> Bool {
    guard let node = calico[pod.spec.nodeName] else { return false }
    return node.since == .zero
      || pod.metadata.creationTimestamp.map { $0 >= Time(node.since) } ?? false
  }

  /// True when an agent on the pod's node enforces NetworkPolicies for the pod.
  package func isPoliced(_ pod: Object<Pod>) -> Bool {
    isRouted(pod) && calico[pod.spec.nodeName]?.rules != nil
  }

  /// True when any node has an agent that enforces NetworkPolicies.
  package var enforcesPolicies: Bool { calico.values.contains { $0.rules != nil } }

  /// The name of a pod's device on its node, where Calico's plugin made it.
  func routedDevice(of pod: Object<Pod>) -> String? {
    isRouted(pod) ? CalicoName.device(of: pod.name, in: pod.namespace) : nil
  }

  /// The plugin writes a new pod's address into an annotation, from which the agents know it before the kubelet tells of it:
  /// a program that sends at once would have no rules yet (cni-plugin/pkg/k8s).
  mutating func announceRoutedPods(on node: String, cause: EventID?) {
    guard let own = calico[node], let kubelet = kubelets[node] else { return }
    let wired = kubelet.workers.values.filter { worker in
      worker.hasSandbox && !worker.address.isEmpty && !worker.pod.spec.hostNetwork
    }.sorted { $0.uid.precedes($1.uid) }
    let known = own.announced
    guard wired.map(\.uid) != known else { return }
    calico[node]?.announced = wired.map(\.uid)
    for worker in wired where !known.contains(worker.uid) && isRouted(worker.pod) {
      var request = Request(
        .patch, Catalog.pods, namespace: worker.pod.namespace, name: worker.pod.name)
      request.subresource = "status"
      request.manager = "calico"
      request.client = .controller("calico-cni/" + node)
      request.user = User(
        "system:serviceaccount:kube-system:canal",
        groups: [
          "system:serviceaccounts", "system:serviceaccounts:kube-system", "system:authenticated",
        ])
      let address = Value.string(worker.address + "/32")
      request.body = .tree([
        "metadata": [
          "annotations": [
            "cni.projectcalico.org/podIP": address, "cni.projectcalico.org/podIPs": address,
          ]
        ]
      ])
      schedule(.request(request, Ticket(0)), afterMicroseconds: Self.messageDelay, cause: cause)
    }
  }

  /// The rules that an agent wants on its node; they are written as soon as there is a network.
  mutating func enforce(_ rules: PolicyRules, on node: String) {
    guard calico[node]?.rules != rules else { return }
    calico[node]?.rules = rules
    writePolicyRules(on: node)
  }

  mutating func writePolicyRules(on node: String) {
    guard let rules = calico[node]?.rules, let machine = network?.fabric.machine(named: node) else {
      return
    }
    change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { $0.install(rules, on: machine) }
    }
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
