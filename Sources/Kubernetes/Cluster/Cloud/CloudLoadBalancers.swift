import Machines
import Resources
import Store
import Wire

/// The cloud's load balancers on the packet-level network.
struct CloudLoadBalancers {
  let cloud: Cloud
  let store: Store

  /// Configures the LAN's router from the cloud's load balancers. An internal one needs nothing there: kube-proxy
  /// handles its address for nodes and pods, and no other machine has a route to it.
  func configure(_ router: MachineID, in fabric: inout Fabric) {
    let balancers = cloud.loadBalancers.filter { !$0.isInternal }
      .flatMap { ports(of: $0, router, fabric) }
    let frontends = cloud.httpLoadBalancers.compactMap {
      $0.address.flatMap { IPv4Address(parsing: $0) }
    }
    fabric.setBalancers(balancers, on: router)
    fabric.setHTTPBalancers(frontends, on: router)
  }

  private func ports(of balancer: Cloud.LoadBalancer, _ router: MachineID, _ fabric: Fabric)
    -> [Balancer]
  {
    guard let address = balancer.address.flatMap({ IPv4Address(parsing: $0) }),
      let settings = balancer.settings
    else { return [] }
    let nodes = healthyNodes(of: balancer, router, fabric)
    return settings.ports.filter { $0.nodePort != 0 }.map { port in
      Balancer(
        name: balancer.service.text, kind: ProxyPort.kind(port.transport), address: address,
        port: UInt16(truncatingIfNeeded: port.port),
        nodePort: UInt16(truncatingIfNeeded: port.nodePort),
        sources: settings.sourceRanges.compactMap { CIDR(parsing: $0) }, nodes: nodes)
    }
  }

  /// The nodes that pass the health check: those that are reachable and, with `externalTrafficPolicy: Local`, have a
  /// ready endpoint. The result changes at once, without a check's interval and thresholds.
  private func healthyNodes(of balancer: Cloud.LoadBalancer, _ router: MachineID, _ fabric: Fabric)
    -> [IPv4Address]
  {
    var nodes = balancer.nodes
    if balancer.settings?.isLocal == true {
      let endpoints = store.get(Service.self, balancer.service).map {
        store.slices(of: $0).flatMap(\.body.endpoints)
      }
      let ready = Set((endpoints ?? []).filter { $0.conditions.ready != false }.map(\.nodeName))
      nodes.removeAll { !ready.contains($0) }
    }
    return nodes.compactMap { fabric.machine(named: $0) }.filter { fabric.reaches(router, $0) }
      .compactMap { fabric.address(of: "eth0", on: $0) }
  }
}
