import Machines
import Servers
import Simulation
import TLS
import Tree
import Wire

/// A server's upstream request in flight as frames, and the client that waits for the server's response.
struct PendingExchange: Sendable {
  let incoming: ServiceRequest
  let place: ProcessContext.Place
  /// The responses to the server's earlier upstream requests for this client.
  let answers: [UpstreamResponse]
  /// True for a DNS lookup.
  let isName: Bool
}

/// Handles the requests that reach a container's server, such as nginx, as frames: packets in the
/// simulated network (the fabric). `World.serve` calls it. A server cannot block, so when it needs
/// an upstream response, this starts an exchange (one DNS lookup or connection), and later passes
/// the same request to the server again with the answers so far.
enum ConnectionHandler {
  /// The most concurrent upstream requests of a server: half of nginx's `worker_connections`.
  private static let mostExchanges: Int = 512

  /// Passes a request to a container's server. If the server needs an upstream response, this
  /// starts that request and is called again with the response appended to `answers`.
  static func serve(
    _ incoming: ServiceRequest, at place: ProcessContext.Place, port: UInt16,
    answers: [UpstreamResponse], cause: EventID?, _ env: inout some ConnectionEnvironment
  ) {
    // Terminate TLS. The handshake may need more bytes, or a reply of its own.
    let content: [UInt8]
    let handshakeBytes: [UInt8]
    var session: SecureSession?
    let opened = TLSTermination.open(incoming, now: env.now) { hello in
      ServerRunner.greet(hello, at: place, port: port, cause: cause, &env)
    }
    switch opened {
    case .incomplete: return
    case .reply(let bytes, let session, let closes):
      return env.changeFabric(cause: cause) {
        $0.reply((bytes, closes), to: incoming, session: session, isHandshake: true)
      }
    case .request(let bytes, let established, let pending):
      content = bytes
      session = established
      handshakeBytes = pending
    }
    // Ask the server. Behind docker-proxy, it sees the proxy's address instead of the client's.
    let proxy: String? = env.docker.proxyAddress(acceptedOn: incoming.request.host, for: place)
    let request = ServerRequest(
      connection: UInt64(incoming.socket.number) << 32 | UInt64(incoming.namespace.index),
      port: port, peer: proxy ?? "\(incoming.request.peer)", bytes: content, session: session)
    var decision: ServerDecision?
    let outcome = ServerRunner.ask(place, request, answers: answers, cause: cause, &env) {
      decision = $0
    }
    if decision != nil { env.noteServer(of: incoming, at: place, port: port, decision) }
    switch outcome {
    case .answered(.bytes(let bytes, let closes)):
      var sealed = bytes
      if session != nil {
        sealed = handshakeBytes
        if !bytes.isEmpty { sealed += session?.seal(bytes) ?? [] }
        if closes { sealed += session?.closeNotify() ?? [] }
      }
      env.reply(
        sealed, to: incoming, closes: closes, session: session,
        afterMicroseconds: env.responseDelay(for: place), cause: cause)
    case .answered(.incomplete): break
    case .waits where answers.count >= ServerHost.requestLimit.count:
      ContainerLogging.appendLog([.init(exceeding: ServerHost.requestLimit)], at: place, &env)
      env.reply([], to: incoming, closes: true, cause: cause)
    case .refused:
      env.reply([], to: incoming, closes: true, cause: cause)
    case .waits(let upstream):
      startExchange(upstream, for: incoming, at: place, answers: answers, cause: cause, &env)
    }
  }

  /// True for a connection to a published port whose server is bound to the container's loopback
  /// address. It fails, because docker-proxy connects to eth0.
  static func refusesPublished(
    _ incoming: ServiceRequest, at place: ProcessContext.Place, _ port: UInt16,
    _ env: some RuntimeEnvironment
  ) -> Bool {
    guard let spec = env.runtime.standaloneContainer(at: place)?.spec else { return false }
    return !spec.network.isEmpty && spec.network != incoming.request.host
      && env.servers(at: place).contains { $0.loopbackPorts.contains(port) }
  }

  // MARK: Upstream requests

  private static func startExchange(
    _ upstream: UpstreamRequest, for incoming: ServiceRequest, at place: ProcessContext.Place,
    answers: [UpstreamResponse], cause: EventID?, _ env: inout some ConnectionEnvironment
  ) {
    // A server that proxies to itself opens two connections for each request.
    if let openCount = env.network?.exchanges.values.count(where: { $0.place == place }),
      openCount >= Self.mostExchanges
    {
      return env.serve(incoming, answers: answers + [.tooManyConnections], cause: cause)
    }
    var arguments = ["exchange"]
    var input = ""
    var isName = false
    switch upstream {
    case .name(let name):
      arguments.append(name)
      isName = true
    case .connection(let host, let port, let bytes, let isSecure):
      arguments += [host, String(port)] + (isSecure ? [Exchange.secure] : [])
      input = bytes.text
      env.network?.noteRelay(of: incoming, to: "\(host):\(port)", bytes)
    }
    // A request to a published port arrived on the machine, but the server connects from its own
    // namespace.
    let namespace = env.networkNamespace(at: place) ?? incoming.namespace
    // Most proxies connect to an address and need no resolver files.
    if IPv4Address(parsing: arguments[1]) == nil { env.provideNames(at: place, in: namespace) }
    var id: ProcessID?
    env.changeFabric(cause: cause) {
      id = $0.start(Exchange.tool, arguments: arguments, input: input, in: namespace)
    }
    guard let number = id?.number else { return }
    env.network?.exchanges[number] = PendingExchange(
      incoming: incoming, place: place, answers: answers, isName: isName)
    env.beginRequest(of: number, from: place, by: nil, for: incoming)
    finishExchange(number, cause: cause, &env)
  }

  /// Passes an upstream response to the server that waits for it, if the request has finished.
  static func finishExchange(
    _ number: Int, cause: EventID?, _ env: inout some ConnectionEnvironment
  ) {
    guard let exchange = env.network?.exchanges[number],
      let process = env.network?.fabric.processes[number], let status = process.exitStatus
    else { return }
    env.network?.exchanges[number] = nil
    env.endRequest(of: number)
    env.network?.fabric.reap(process.id)
    // Report a note if the name now resolves to an address that nginx did not see at startup.
    if let address = process.stages.address,
      env.servers(at: exchange.place).contains(where: {
        $0.server.resolvedNames[process.stages.name]?.contains("\(address)") == false
      }), let note = NginxLimitations.upstreams["the old address of an nginx upstream"]
    {
      env.report(note, at: exchange.place, process: nil)
    }
    let text = process.output.text
    let answer: UpstreamResponse =
      switch status {
      case 0: exchange.isName ? .addresses([text]) : .bytes(text.bytes)
      case Exchange.unknownName: exchange.isName ? .addresses([]) : .unknownName
      case Exchange.refused: .refused
      case Exchange.notSecure: .notSecure
      default: .unreachable
      }
    env.serve(exchange.incoming, answers: exchange.answers + [answer], cause: cause)
  }
}

extension WorldNetwork {
  /// Records a proxy's upstream request, if frames are being observed.
  fileprivate mutating func noteRelay(
    of incoming: ServiceRequest, to target: String, _ bytes: [UInt8]
  ) {
    guard isObserved else { return }
    relays.append(
      RequestRecord.Relay(in: incoming.namespace, after: frames.count, request: bytes, to: target))
  }
}
