import Machines
import Resources
import Servers
import Simulation
import Store
import TLS
import Tree
import Wire

// Routes connections to the servers that answer them.
extension World: ConnectionEnvironment {
  mutating func serve(_ question: ServiceRequest, answers: [UpstreamResponse] = [], cause: EventID?)
  {
    if let open = apiListener(for: question) { return serve(question, by: open, cause: cause) }
    if serveInternet(question, cause: cause) { return }
    if serveGKEIngress(question, cause: cause) || serveUnit(question, cause: cause) { return }
    if let page = proxyPage(for: question) {
      return reply(page.bytes(), to: question, closes: true, cause: cause)
    }
    guard let (place, port) = namespaceServer(for: question) ?? target(of: question) else { return }
    noteServer(of: question, at: place, port: port, nil)
    if ConnectionHandler.refusesPublished(question, at: place, port, self) {
      return reply([], to: question, closes: true, cause: cause)
    }
    if let open = serverListener(at: place, port) { return serve(question, by: open, cause: cause) }
    if runtime.servers[place]?.contains(where: \.isFrozen) == true {
      return faults.keep(question, for: place)
    }
    if question.isDatagram,
      CoreDNSHandler.serve(question, at: place, port: port, cause: cause, &self)
    {
      return
    }
    ConnectionHandler.serve(question, at: place, port: port, answers: answers, cause: cause, &self)
  }

  mutating func finishExchange(_ number: Int, cause: EventID?) {
    ConnectionHandler.finishExchange(number, cause: cause, &self)
  }

  mutating func open(
    _ question: ServiceRequest, greet: (inout World, ClientHello) -> TLSHandshakeReply
  ) -> TLSTermination.Opened {
    TLSTermination.open(question, now: now) { greet(&self, $0) }
  }

  package mutating func answer(
    _ question: UpstreamRequest, from place: ProcessContext.Place, depth: Int = 0
  ) -> UpstreamResponse {
    var sent: SentRequest = request(from: place)
    let answer = DirectConnection.answer(question, from: place, depth: depth, &self) {
      sent.server = ($0, $1)
      sent.refusal = $2.refusal
    }
    switch question {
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
      servers(at: .container(node: pod.spec.nodeName, pod: pod.uid, name: container.name))
    }
  }

  /// The container whose server a question was put to, and its port there.
  private func target(
    of question: ServiceRequest
  ) -> (place: ProcessContext.Place, port: UInt16)? {
    let host = question.request.host
    let port = question.request.localPort
    if let target = DockerNetworking.backend(
      host: host, port: port, turn: Int(question.socket.number), self)
    {
      return target
    }
    // The learner's machine and Docker's networks are not wired by a kubelet.
    for id in runtime.standalone.keys.sortedByBytes() {
      guard let order = runtime.standalone[id]?.spec, order.network == host else { continue }
      let place = order.place
      if servers(at: place).contains(where: { $0.serves(port) }) { return (place, port) }
    }
    var node = host
    if let slash = host.firstIndex(of: "/") {
      let key = ObjectKey(String(host[..<slash]), String(host[host.index(after: slash)...]))
      node = pod(key)?.spec.nodeName ?? ""
    }
    for pod in network?.wired[node] ?? []
    where pod.name == host || node == host && pod.usesHostNetwork {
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
