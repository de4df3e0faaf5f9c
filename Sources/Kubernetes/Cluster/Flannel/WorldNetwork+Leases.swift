import Machines
import Resources
import Simulation
import Store
import Tree
import Wire

/// The Node annotations by which flanneld announces its machine (flannel's
/// pkg/subnet/kube/annotations.go).
package enum FlannelAnnotation {
  package static let backendData = "flannel.alpha.coreos.com/backend-data"
  package static let backendType = "flannel.alpha.coreos.com/backend-type"
  package static let isManaged = "flannel.alpha.coreos.com/kube-subnet-manager"
  package static let publicAddress = "flannel.alpha.coreos.com/public-ip"
}

// The subnet leases that flanneld derives from Node objects.
extension WorldNetwork {
  /// Records each machine's address and VTEP, for nodes whose annotations omit them.
  mutating func noteMachineLeases(of nodes: [String]) {
    for (index, name) in nodes.enumerated() {
      guard let machine = fabric.machine(named: name),
        let address = fabric.address(of: "eth0", on: machine)
      else { continue }
      machineLeases[name] = MachineLease(address: address, vtep: Fabric.vtep(index))
    }
  }

  /// Gives each host's flanneld its initial list of leases, when the network is built.
  mutating func recordAllLeases(in store: Store, for hosts: [String]) {
    let revision = Int(store.revision)
    for case let node as Object<Node> in store.tables[Catalog.nodes].sorted() {
      guard let lease = lease(of: node), let subnet = subnet(of: node) else { continue }
      fabric.announceLease(subnet, node: lease.address, vtep: lease.vtep, at: revision)
    }
    for name in hosts {
      if let machine = fabric.machine(named: name) { fabric.flanneldSees(revision, on: machine) }
    }
  }

  /// Records the lease changes from a history index on. Each flanneld learns of them through its
  /// watch.
  mutating func recordLeases(in store: Store, since historyIndex: Int) {
    for index in historyIndex..<store.history.endIndex {
      let change = store.history[index]
      guard change.kind == Catalog.nodes else { continue }
      let revision = Int(change.revision)
      if change.new == nil, let old = change.old as? Object<Node> {
        guard isManaged(old), let subnet = subnet(of: old) else { continue }
        fabric.withdrawLease(subnet, at: revision)
        continue
      }
      guard let node = change.new as? Object<Node>, let subnet = subnet(of: node),
        let lease = lease(of: node)
      else { continue }
      let current = fabric.leases.current(subnet)
      if let current, current.node == lease.address, current.vtep == lease.vtep { continue }
      fabric.announceLease(subnet, node: lease.address, vtep: lease.vtep, at: revision)
    }
  }

  private func subnet(of node: Object<Node>) -> CIDR? {
    node.spec.podCIDR.isEmpty ? nil : CIDR(parsing: node.spec.podCIDR)
  }

  private func isManaged(_ node: Object<Node>) -> Bool {
    let mark = node.metadata.annotations[FlannelAnnotation.isManaged]
    return mark == "true" || mark == nil && machineLeases[node.name] != nil
  }

  /// The lease that a Node describes (`nodeToLease`); nil if flanneld would skip the Node.
  private func lease(of node: Object<Node>) -> MachineLease? {
    guard isManaged(node) else { return nil }
    let annotations = node.metadata.annotations
    let fallback = machineLeases[node.name]
    if let type = annotations[FlannelAnnotation.backendType], type != "vxlan" { return nil }
    var address = fallback?.address
    if let text = annotations[FlannelAnnotation.publicAddress] {
      guard let annotated = IPv4Address(parsing: text) else { return nil }
      address = annotated
    }
    var vtep = fallback?.vtep
    if let text = annotations[FlannelAnnotation.backendData] {
      guard let data = try? Value(json: text), let mac = data["VtepMAC"]?.string,
        let annotated = MACAddress(parsing: mac)
      else { return nil }
      vtep = annotated
    }
    guard let address, let vtep else { return nil }
    return MachineLease(address: address, vtep: vtep)
  }

  /// Applies a Node's watch event on a host, or queues it while that host's flanneld is suspended.
  mutating func applyLease(
    of node: Object<Node>?, named name: String, revision: Int64, on host: String, _ store: Store
  ) {
    guard let machine = fabric.machine(named: host) else { return }
    guard fabric.isFlanneldAwake(on: machine) else {
      unread.append(UnreadLease(host: host, node: name, revision: revision))
      return
    }
    let node = node ?? store.get(Node.self, ObjectKey("", name))
    if let subnet = node.flatMap({ subnet(of: $0) }) {
      fabric.flanneldTakes(subnet, at: Int(revision), on: machine)
    } else {
      fabric.flanneldSees(Int(revision), on: machine)
    }
  }
}
