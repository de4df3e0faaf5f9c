import Machines
import Servers
import Wire

// Derives the long-lived connections between cluster components, for netstat, ss and lsof.
extension World {
  /// `count` TCP connections from a client to a control plane component.
  private struct ComponentLink {
    let client: (program: String, node: String)
    let server: ControlPlane.Part
    let target: SocketAddress
    var count: Int = 1
  }

  /// The sockets that a node has for the connections between components.
  func componentSockets(on node: String) -> [Socket] {
    guard let plane = controlPlane else { return [] }
    var sockets: [Socket] = []
    for link in apiLinks(plane) + etcdLinks(plane)
    where link.client.node == node || link.server.node == node {
      guard let clientAddress = nodeAddress(link.client.node) else { continue }
      let seed: Int = "\(link.client.program) \(clientAddress) \(link.target)".utf8.reduce(0) {
        ($0 * 31 + Int($1)) % 28_000
      }
      for index in 0..<link.count {
        let source = SocketAddress(
          link.target.address.isLoopback ? .loopback : clientAddress,
          UInt16(32_768 + (seed + 2 * index) % 28_000))
        if link.client.node == node {
          sockets.append(Socket(of: link.client.program, from: source, to: link.target))
        }
        if link.server.node == node {
          sockets.append(Socket(of: link.server.container, from: link.target, to: source))
        }
      }
    }
    return sockets
  }

  private func nodeAddress(_ node: String) -> IPv4Address? {
    kubelets[node].flatMap { IPv4Address(parsing: $0.address) }
  }

  private func apiLinks(_ plane: ControlPlane) -> [ComponentLink] {
    let servers: [ControlPlane.Part] = plane.parts.filter {
      $0.isUp && $0.container == "kube-apiserver"
    }
    var clients: [(program: String, node: String)] = plane.parts.filter {
      $0.isUp && ["kube-controller-manager", "kube-scheduler"].contains($0.container)
    }.map { ($0.container, $0.node) }
    clients += kubelets.names.filter { !faults.isDown(.kubelet($0)) }.map { ("kubelet", $0) }
    clients += plane.proxies.map { ("kube-proxy", $0) }
    return clients.filter { !faults.cutOff.contains($0.node) }.compactMap { client in
      guard
        let server = servers.first(where: { $0.node == client.node })
          ?? servers.first(where: { $0.node == plane.node }),
        let address = nodeAddress(server.node)
      else { return nil }
      return ComponentLink(
        client: client, server: server, target: SocketAddress(address, Self.serverPort))
    }
  }

  private func etcdLinks(_ plane: ControlPlane) -> [ComponentLink] {
    let running: [ControlPlane.Part] = plane.parts.filter(\.isUp)
    var links: [ComponentLink] = []
    for member in running where member.container == "etcd" {
      for client in running {
        if client.node == member.node,
          let target = clusterProgram(at: plane.place(of: client))?.etcdEndpoint
        {
          // The API server has an etcd client for each resource.
          links.append(
            ComponentLink(
              client: (client.container, client.node), server: member, target: target,
              count: api.types.count))
        } else if client.container == "etcd", client.node != member.node,
          !plane.isolated.contains(client.node), !plane.isolated.contains(member.node),
          let address = nodeAddress(member.node),
          let port = clusterProgram(at: plane.place(of: member))?.etcd?.peers.first?.port
        {
          // Raft has two streams from each peer.
          links.append(
            ComponentLink(
              client: ("etcd", client.node), server: member, target: SocketAddress(address, port),
              count: 2))
        }
      }
    }
    return links
  }
}
