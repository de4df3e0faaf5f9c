import Getopt
import Messages
import Tree

/// agnhost, the program of Kubernetes' end-to-end tests, with subcommands such as `netexec`,
/// `serve-hostname`, `pause` and `liveness`.
struct Agnhost: HTTPHandler {
  private enum Mode: Hashable {
    case network, hostName(closes: Bool), nothing, liveness, porter(String)
  }

  private let mode: Mode
  private let start: Int64

  static var isStateful: Bool { true }

  init(_ host: inout ServerHost) throws(ServerHalt) {
    start = host.time.seconds
    let options = LongOptions(host.arguments, flags: ["tcp", "udp", "http", "close"])
    let command = options.operands.first ?? "help"
    func port(_ name: String, _ defaultPort: UInt16) -> UInt16 {
      options[name].flatMap { UInt16($0) } ?? defaultPort
    }
    for name in ["udp", "tcp", "udp-port", "sctp-port"]
    where ![nil, "false", "-1"].contains(options[name]) {
      host.report(ServerLimitations.endpoints["agnhost --" + name])
    }
    switch command {
    case "netexec":
      mode = .network
      let httpPort = port("http-port", 8080)
      let udpPort = port("udp-port", 8081)
      try host.open(httpPort, "listen tcp :\(httpPort): bind: address already in use")
      _ = host.listen(udpPort)
      host.print("Started HTTP server on port \(httpPort)", isError: true)
      host.print("Started UDP server on port  \(udpPort)", isError: true)
    case "serve-hostname":
      mode = .hostName(closes: options["close"] == "true")
      let number = port("port", 9376)
      try host.open(number, "listen tcp :\(number): bind: address already in use")
      host.print("Serving on port \(number).", isError: true)
    case "pause":
      mode = .nothing
      host.print("Paused")
    case "liveness":
      mode = .liveness
      try host.open(8080, "listen tcp :8080: bind: address already in use")
    case "porter":
      mode = .porter(host.variables["SERVE_PORT_80"] ?? "")
      for name in host.variables.keys.sortedByBytes() where name.hasPrefix("SERVE_PORT_") {
        if let number = UInt16(name.dropFirst(11)) { _ = host.listen(number) }
      }
    case "help", "--help":
      host.print(
        "Usage:\n  app [command]\n\nAvailable Commands:\n  liveness netexec pause porter serve-hostname"
      )
      throw .exit(0)
    default:
      let limitation: Limitation? = ServerLimitations.agnhost[command]
      host.report(limitation)
      host.print(
        limitation == nil
          ? "Error: unknown command \"\(command)\" for \"app\""
          : "agnhost \(command): not simulated",
        isError: true)
      if limitation == nil { host.failure = .rejected("unknown command " + command) }
      throw .exit(1)
    }
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    switch mode {
    case .hostName(let closes):
      var answer = HTTPResponse(200, host.hostName)
      answer.closes = closes
      return answer
    case .porter(let text): return HTTPResponse(200, text)
    case .liveness:
      // Healthy for ten seconds, then unhealthy.
      let age = host.time.seconds - start
      return age > 10 ? HTTPResponse(500, "error: \(age).0") : HTTPResponse(200, "ok")
    case .nothing: return HTTPResponse(404, "404 page not found\n")
    case .network: return try network(request, call, &host)
    }
  }

  private func network(
    _ request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    host.print("GET \(request.path)", isError: true)
    let items = request.queryItems
    func item(_ name: String) -> String? { items.first { $0.name == name }?.value }
    switch request.path {
    case "/hostname", "/hostName": return HTTPResponse(200, host.hostName)
    case "/clientip":
      return HTTPResponse(200, "\(call.peer):\(call.peerPort)")
    case "/echo":
      let status = item("code").flatMap { Int($0) } ?? 200
      return HTTPResponse(status, item("msg") ?? "")
    case "/header":
      return HTTPResponse(200, item("key").flatMap { request.headers[$0] } ?? "")
    case "/healthz", "/readyz": return HTTPResponse(200, "")
    case "/exit": throw .exit(item("code").flatMap { Int32($0) } ?? 0)
    case "/redirect":
      var answer = HTTPResponse(item("code").flatMap { Int($0) } ?? 302, "")
      answer.headers.add("Location", item("location") ?? "/")
      return answer
    case "/dial": return try dial(item, &host)
    default:
      if let limitation = ServerLimitations.endpoints["agnhost " + request.path] {
        host.report(limitation)
        return HTTPResponse(404, "404 page not found\n")
      }
      return HTTPResponse(200, "NOW: \(HTTPDate(host.time.seconds).dashed) +0000 UTC")
    }
  }

  /// Serves `/dial`, which sends requests to another server and reports its responses as JSON.
  private func dial(
    _ item: (String) -> String?, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    let target = item("host") ?? ""
    let port = item("port").flatMap { UInt16($0) } ?? 8080
    let request = HTTPRequest(
      "GET", "/" + (item("request") ?? "hostname"),
      headers: HTTPHeaders([("Host", "\(target):\(port)"), ("Connection", "close")]))
    var found: [String] = []
    var problems: [String] = []
    let tries: Int = item("tries").flatMap { Int($0) } ?? 1
    guard tries <= ServerHost.requestLimit.count else {
      return HTTPResponse(400, ServerHost.requestLimit.text.english + "\n")
    }
    for _ in 0..<max(1, tries) {
      if case .bytes(let bytes) = try host.ask(target, port, request.bytes),
        let answer = HTTPResponse(bytes, isClosed: true)
      {
        found.append(answer.body.text)
      } else {
        problems.append("dial tcp \(target):\(port): connect: connection refused")
      }
    }
    func list(_ texts: [String]) -> String { Value.array(texts.map { .string($0) }).json() }
    let errors = problems.isEmpty ? "" : "\"errors\":\(list(problems))"
    let responses = found.isEmpty ? "" : "\"responses\":\(list(found))"
    return HTTPResponse(
      200, "{" + [errors, responses].filter { !$0.isEmpty }.joined(separator: ",") + "}")
  }
}
