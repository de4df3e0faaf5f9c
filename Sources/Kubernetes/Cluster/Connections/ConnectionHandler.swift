import Machines
import Servers
import Simulation
import TLS
import Tree
import Wire

/// A server's upstream request in flight as frames, and the client that waits for the server's response.
struct PendingExchange: Sendable {
  let question: ServiceRequest
  let place: ProcessContext.Place
  /// The answers that it had before.
  let answers: [UpstreamResponse]
  let isName: Bool
}

/// Requests that reach containers' servers as frames, and the upstream requests that those servers make.
enum ConnectionHandler {
  /// The most upstream requests that a server may make before it responds.
  private static let mostQuestions: Int = 200
  /// The most concurrent upstream requests of a server: half of nginx's `worker_connections`.
  private static let mostExchanges: Int = 512

  /// Answers what a server was asked, now or when it has asked others.
  static func serve(
    _ question: ServiceRequest, at place: ProcessContext.Place, port: UInt16,
    answers: [UpstreamResponse], cause: EventID?, _ env: inout some ConnectionEnvironment
  ) {
    let (content, before): ([UInt8], [UInt8])
    var session: SecureSession?
    let opened = TLSTermination.open(question, now: env.now) { hello in
      ServerRunner.greet(hello, at: place, port: port, cause: cause, &env)
    }
    switch opened {
    case .incomplete: return
    case .reply(let bytes, let session, let closes):
      return env.changeFabric(cause: cause) {
        $0.reply((bytes, closes), to: question, session: session, isHandshake: true)
      }
    case .request(let bytes, let opened, let first):
      content = bytes
      session = opened
      before = first
    }
    let proxy: String? = env.docker.proxyAddress(acceptedOn: question.request.host, for: place)
    let request = ServerRequest(
      connection: UInt64(question.socket.number) << 32 | UInt64(question.namespace.index),
      port: port, peer: proxy ?? "\(question.request.peer)", bytes: content, session: session)
    var decision: ServerDecision?
    let outcome = ServerRunner.ask(place, request, answers: answers, cause: cause, &env) {
      decision = $0
    }
    if decision != nil { env.noteServer(of: question, at: place, port: port, decision) }
    switch outcome {
    case .answered(.bytes(let bytes, let closes)):
      var sealed = bytes
      if session != nil {
        sealed = before
        if !bytes.isEmpty { sealed += session?.seal(bytes) ?? [] }
        if closes { sealed += session?.farewell() ?? [] }
      }
      env.reply(
        sealed, to: question, closes: closes, session: session,
        afterMicroseconds: env.wait(for: place), cause: cause)
    case .answered(.more): break
    case .waits where answers.count >= mostQuestions, .refused:
      env.reply([], to: question, closes: true, cause: cause)
    case .waits(let other):
      startExchange(other, for: question, at: place, answers: answers, cause: cause, &env)
    }
  }

  /// True for a connection to a published port whose server is bound to the container's loopback
  /// address. It fails, because docker-proxy connects to eth0.
  static func refusesPublished(
    _ question: ServiceRequest, at place: ProcessContext.Place, _ port: UInt16,
    _ env: some RuntimeEnvironment
  ) -> Bool {
    guard let spec = env.runtime.standaloneContainer(at: place)?.spec else { return false }
    return !spec.network.isEmpty && spec.network != question.request.host
      && env.servers(at: place).contains { $0.loopbackPorts.contains(port) }
  }

  // MARK: Upstream requests

  private static func startExchange(
    _ other: UpstreamRequest, for question: ServiceRequest, at place: ProcessContext.Place,
    answers: [UpstreamResponse], cause: EventID?, _ env: inout some ConnectionEnvironment
  ) {
    // A server that proxies to itself opens two connections for each request.
    if let open = env.network?.exchanges.values.count(where: { $0.place == place }),
      open >= Self.mostExchanges
    {
      return env.serve(question, answers: answers + [.noRoom], cause: cause)
    }
    var words = ["exchange"]
    var input = ""
    var isName = false
    switch other {
    case .name(let name):
      words.append(name)
      isName = true
    case .connection(let host, let port, let bytes, let isSecure):
      words += [host, String(port)] + (isSecure ? [Exchange.secure] : [])
      input = Exchange.text(bytes)
      env.network?.noteRelay(of: question, to: "\(host):\(port)", bytes)
    }
    // A published port's question came to the machine; the server asks from its own network.
    let space = env.networkNamespace(at: place) ?? question.namespace
    // Most proxies ask by address.
    if IPv4Address(parsing: words[1]) == nil { env.provideNames(at: place, in: space) }
    var id: ProcessID?
    env.changeFabric(cause: cause) {
      id = $0.start(Exchange.tool, arguments: words, input: input, in: space)
    }
    guard let number = id?.number else { return }
    env.network?.exchanges[number] = PendingExchange(
      question: question, place: place, answers: answers, isName: isName)
    env.beginRequest(of: number, from: place, by: nil, for: question)
    finishExchange(number, cause: cause, &env)
  }

  /// Tells a server what it has asked for, when that is there.
  static func finishExchange(
    _ number: Int, cause: EventID?, _ env: inout some ConnectionEnvironment
  ) {
    guard let exchange = env.network?.exchanges[number],
      let process = env.network?.fabric.processes[number], let status = process.exitStatus
    else { return }
    env.network?.exchanges[number] = nil
    env.endRequest(of: number)
    env.network?.fabric.reap(process.id)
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
      case 0: exchange.isName ? .addresses([text]) : .bytes(Exchange.bytes(text))
      case Exchange.unknownName: exchange.isName ? .addresses([]) : .unknownName
      case Exchange.refused: .refused
      case Exchange.notSecure: .notSecure
      default: .unreachable
      }
    env.serve(exchange.question, answers: exchange.answers + [answer], cause: cause)
  }
}

extension WorldNetwork {
  /// Notes a proxy's request to another server, when somebody looks at frames.
  fileprivate mutating func noteRelay(
    of question: ServiceRequest, to target: String, _ bytes: [UInt8]
  ) {
    guard isObserved else { return }
    relays.append(
      RequestRecord.Relay(in: question.namespace, after: frames.count, request: bytes, to: target))
  }
}
