import Machines
import Resources
import Servers
import Simulation
import Store
import TLS
import Tree
import Wire

// Routes connections to the servers that answer them. A server is a built-in program, such as nginx.
// Requests arrive either from the packet-level network (`serve`), or as direct calls that skip the
// packets (`answer`, `roundTrip`). An upstream request is one that a server makes, as a proxy does.
extension World: ConnectionEnvironment {
  /// Passes a request that has arrived on the packet-level network to whatever listens on its port.
  /// - Parameter answers: the responses to the upstream requests made so far for this request.
  mutating func serve(_ incoming: ServiceRequest, answers: [UpstreamResponse] = [], cause: EventID?)
  {
    // First try the listeners outside containers. Each `serve…` returns true if it took the request.
    if let listener = apiListener(for: incoming) {
      return serve(incoming, by: listener, cause: cause)
    }
    if serveInternet(incoming, cause: cause) { return }
    if serveGKEIngress(incoming, cause: cause) || serveUnit(incoming, cause: cause) { return }
    if let page = proxyPage(for: incoming) {
      return reply(page.bytes(), to: incoming, closes: true, cause: cause)
    }
    // Otherwise a server in a named network namespace or in a container answers.
    guard let (place, port) = namespaceServer(for: incoming) ?? target(of: incoming) else { return }
    noteServer(of: incoming, at: place, port: port, nil)
    if ConnectionHandler.refusesPublished(incoming, at: place, port, self) {
      return reply([], to: incoming, closes: true, cause: cause)
    }
    if let listener = serverListener(at: place, port) {
      return serve(incoming, by: listener, cause: cause)
    }
    // A suspended server gets the request when it continues.
    if runtime.servers[place]?.contains(where: \.isFrozen) == true {
      return faults.keep(incoming, for: place)
    }
    if incoming.isDatagram,
      CoreDNSHandler.serve(incoming, at: place, port: port, cause: cause, &self)
    {
      return
    }
    ConnectionHandler.serve(incoming, at: place, port: port, answers: answers, cause: cause, &self)
  }

  mutating func finishExchange(_ number: Int, cause: EventID?) {
    ConnectionHandler.finishExchange(number, cause: cause, &self)
  }

  /// Terminates TLS for a request, if it uses TLS. `greet` answers the ClientHello.
  mutating func open(
    _ incoming: ServiceRequest, greet: (inout World, ClientHello) -> TLSHandshakeReply
  ) -> TLSTermination.Opened {
    TLSTermination.open(incoming, now: now) { greet(&self, $0) }
  }

  /// Performs a server's upstream request as a direct call, and records it for `why`.
  package mutating func answer(
    _ upstream: UpstreamRequest, from place: ProcessContext.Place, depth: Int = 0
  ) -> UpstreamResponse {
    var sent: SentRequest = request(from: place)
    let answer = DirectConnection.answer(upstream, from: place, depth: depth, &self) {
      sent.server = ($0, $1)
      sent.refusal = $2.refusal
    }
    switch upstream {
    case .name(let name): sent.stages.name = name
    case .connection(let host, let port, _, _):
      sent.stages.name = host
      sent.stages.port = port
    }
    if [.unknownName, .addresses([])].contains(answer) { sent.stages.failure = .unknownName }
    if answer == .refused {
      let addresses: [String] = EndpointResolver.addresses(of: sent.stages.name, from: place, self)
      sent.stages.address = addresses.first.flatMap { IPv4Address(parsing: $0) }
      sent.stages.failure = .connection(.connectionRefused)
    }
    requests.keep(sent, isTyped: false)
    return answer
  }

  package mutating func roundTrip(
    _ address: String, _ port: UInt16, _ bytes: [UInt8], from place: ProcessContext.Place,
    peer: String? = nil, isSecure: Bool = false, depth: Int = 0
  ) -> [UInt8]? {
    DirectConnection.roundTrip(
      address, port, bytes, from: place, peer: peer, isSecure: isSecure, depth: depth, &self)
  }

  /// The ports on which the servers in a pod's containers listen.
  package func listeningPorts(of pod: Object<Pod>) -> [UInt16] { servers(of: pod).flatMap(\.ports) }

  func servers(of pod: Object<Pod>) -> [RunningServer] {
    (pod.spec.containers + pod.spec.initContainers).flatMap { container in
      servers(at: .container(node: pod.spec.nodeName, pod: pod.runtimeUID, name: container.name))
    }
  }

  /// The container that a request is for, and the port inside it.
  private func target(
    of incoming: ServiceRequest
  ) -> (place: ProcessContext.Place, port: UInt16)? {
    let host = incoming.request.host
    let port = incoming.request.localPort
    if let target = DockerNetworking.backend(
      host: host, port: port, turn: Int(incoming.socket.number), self)
    {
      return target
    }
    // No kubelet connects the containers of the workstation or of Docker's networks.
    for id in runtime.standalone.keys.sortedByBytes() {
      guard let spec = runtime.standalone[id]?.spec, spec.network == host else { continue }
      let place = spec.place
      if servers(at: place).contains(where: { $0.serves(port) }) { return (place, port) }
    }
    // `host` names a network namespace: a node's by its name, or a pod's as `NAMESPACE/NAME`.
    var node = host
    if let slash = host.firstIndex(of: "/") {
      let key = ObjectKey(String(host[..<slash]), String(host[host.index(after: slash)...]))
      node = pod(key)?.spec.nodeName ?? ""
    }
    for pod in network?.wired[node] ?? []
    where pod.name == host || node == host && pod.usesHostNetwork {
      // A server on the exact port wins over one that accepts any port.
      if let server = pod.servers.first(where: { $0.port == port })
        ?? pod.servers.first(where: {
          $0.port == SocketService.anyPort && !$0.reservedPorts.contains(port)
        })
      {
        return (.container(node: node, pod: pod.uid, name: server.container), port)
      }
    }
    return nil
  }
}
