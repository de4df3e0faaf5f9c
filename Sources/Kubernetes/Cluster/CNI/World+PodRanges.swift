import Resources
import Tree
import Wire

// The effect of the node IPAM controller. Each machine's pod range is fixed when the world is
// built, so the controller only decides whether the range appears in the Node.
extension World {
  mutating func setAllocation(ofPodRanges isOn: Bool) {
    for name in kubelets.names {
      kubelets.change(name) { $0.registersPodRange = isOn }
      guard isOn, api.store.get(Node.self, ObjectKey("", name))?.spec.podCIDR == "",
        let network = kubelets[name]?.podNetwork
      else { continue }
      let range = Value.string(CIDR(IPv4Address(network), 24).description)
      var request = Request(.patch, Catalog.nodes, name: name)
      request.client = .controller("node-controller")
      request.manager = "kube-controller-manager"
      request.body = .tree(["spec": ["podCIDR": range, "podCIDRs": [range]]])
      schedule(.request(request, Ticket(0)), afterMicroseconds: Effects.messageDelay, cause: nil)
    }
  }

  /// The range in a Node's `spec.podCIDR`; nil if there is no such Node.
  func assignedPodRange(of node: String) -> String? {
    api.store.get(Node.self, ObjectKey("", node))?.spec.podCIDR
  }
}
