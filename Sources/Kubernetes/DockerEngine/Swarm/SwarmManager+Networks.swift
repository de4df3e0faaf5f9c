import Machines
import Resources
import Simulation
import Wire

/// A network that all machines of a swarm share (the driver `overlay`).
package struct SwarmNetwork: Hashable, Sendable {
  package let id: String
  package let name: String
  /// The VXLAN ID.
  let vxlanID: UInt32
  package let subnet: String
  package let labels: StringMap
  /// True when `docker run --network` may use the network too.
  let isAttachable: Bool
}

extension Swarm {
  /// Creates an overlay network. Returns the error, or nil on success.
  mutating func makeNetwork(
    _ name: String, subnet requested: String, labels: StringMap, isAttachable: Bool
  ) -> DockerResponse? {
    guard !networks.contains(where: { $0.name == name }) else {
      return .failure(409, "network with name \(name) already exists")
    }
    let subnet = requested.isEmpty ? freeSubnet : requested
    guard CIDR(parsing: subnet) != nil else {
      return .failure(400, "invalid subnet \(subnet): invalid CIDR block notation")
    }
    networks.append(
      SwarmNetwork(
        id: newID(), name: name, vxlanID: (networks.map(\.vxlanID).max() ?? 4096) + 1,
        subnet: subnet,
        labels: labels, isAttachable: isAttachable))
    return nil
  }

  /// The first unused /24. 10.0.0.0/24 is reserved for the ingress network.
  private var freeSubnet: String {
    let taken = networks.map(\.subnet)
    return (1...255).lazy.map { "10.0.\($0).0/24" }.first { !taken.contains($0) } ?? "10.1.0.0/24"
  }

  mutating func removeNetwork(_ name: String) -> DockerResponse? {
    guard let index = networks.firstIndex(where: { $0.name == name || $0.id.hasPrefix(name) })
    else { return .failure(404, "network \(name) not found") }
    let network = networks[index]
    if let user = services.first(where: { $0.spec.template.networks.contains(network.name) }) {
      return .failure(
        400,
        "rpc error: code = FailedPrecondition desc = network \(network.id) is in use by service \(user.id)"
      )
    }
    networks.remove(at: index)
    return nil
  }
}

// Implements overlay networks with a bridge on each machine and VXLAN tunnels between them.
extension SwarmManager {
  /// Syncs the overlay networks to the engines. Managers have every network, and a worker gets one
  /// with the first task that needs it.
  static func spreadNetworks(
    ofSwarm swarmIndex: Int, cause: EventID, _ env: inout some DockerEnvironment
  ) {
    let swarm = env.docker.swarms[swarmIndex]
    for node in swarm.nodes where !node.hasLeft {
      guard let engine = env.docker.engineIndex(on: node.host) else { continue }
      let gone = env.docker.engines[engine].networks.filter { network in
        network.vxlanID > 0 && !swarm.networks.contains { $0.name == network.name }
      }
      for network in gone {
        env.docker.engines[engine].networks.removeAll { $0.id == network.id }
        DockerNetworking.removeBridge(network, on: node.host, cause: cause, &env)
      }
      for network in swarm.networks where node.isManager {
        ensureNetwork(network, to: node.host, cause: cause, &env)
      }
    }
  }

  /// Creates an overlay network on a machine, unless it is already there.
  static func ensureNetwork(
    _ network: SwarmNetwork, to host: String, cause: EventID?, _ env: inout some DockerEnvironment
  ) {
    guard let engine = env.docker.engineIndex(on: host),
      !env.docker.engines[engine].networks.contains(where: { $0.name == network.name }),
      let range = CIDR(parsing: network.subnet), let swarm = env.docker.swarm(of: host)
    else { return }
    var local = DockerNetwork(id: network.id, name: network.name, driver: "overlay")
    local.scope = "swarm"
    local.subnet = network.subnet
    local.gateway = range.host(1).description
    local.labels = network.labels
    local.created = env.now
    local.vxlanID = network.vxlanID
    local.isAttachable = network.isAttachable
    local.swarmNodeIndex =
      env.docker.swarms[swarm].nodes.firstIndex { $0.host == host && !$0.hasLeft } ?? 0
    env.docker.engines[engine].networks.append(local)
    DockerNetworking.makeBridge(local, on: host, cause: cause, &env)
  }

  /// Adds the forwarding and neighbor entries for each remote container, which real engines
  /// exchange by gossip.
  static func connectTunnels(
    ofSwarm swarmIndex: Int, cause: EventID, _ env: inout some DockerEnvironment
  ) {
    for network in env.docker.swarms[swarmIndex].networks {
      guard let first = env.docker.swarms[swarmIndex].nodes.first(where: { !$0.hasLeft })?.host
      else {
        continue
      }
      let all = env.docker.members(of: network.name, around: first)
      for (host, container, endpoint) in all {
        let others = all.filter { $0.host != host }
        let device = container.endpoints.firstIndex { $0.network == endpoint.network } ?? 0
        let space = container.networkNamespace
        env.changeFabric(cause: cause) { fabric in
          guard let machine = fabric.machine(named: host) else { return }
          let here = fabric.machines[machine.index].namespace
          for other in others {
            guard let mac = MACAddress(parsing: other.endpoint.mac),
              let address = IPv4Address(parsing: other.endpoint.address),
              let there = fabric.machine(named: other.host),
              let remote = fabric.address(of: "eth0", on: there)
            else { continue }
            _ = fabric.apply(
              .setForwarding(
                mac, DockerNetworking.tunnelName(network.vxlanID), .remote(remote),
                isPermanent: true, .replace
              ),
              in: here)
            guard let inner = fabric.namespace(named: space) else { continue }
            _ = fabric.apply(
              .setNeighbour(address, "eth\(device)", mac, .permanent, .replace), in: inner)
          }
        }
      }
    }
  }
}
