import Getopt
import Tree

/// hashicorp/http-echo, which responds to every request with the text of its `-text` option.
struct HTTPEcho: HTTPHandler {
  private let text: String
  private let status: Int

  init(_ host: inout ServerHost) throws(ServerHalt) {
    let options = LongOptions(host.arguments)
    guard options.operands.isEmpty else {
      host.print("Too many arguments!", isError: true)
      host.failure = .rejected("too many arguments")
      throw .exit(127)
    }
    guard let text = options["text"] ?? host.variables["ECHO_TEXT"], !text.isEmpty else {
      host.print("Missing -text option!", isError: true)
      host.failure = .rejected("-text is required")
      throw .exit(127)
    }
    let listenAddress = options["listen"] ?? ":5678"
    let port = listenAddress.split(separator: ":").last.flatMap { UInt16($0) } ?? 5678
    self.text = text
    status = options["status-code"].flatMap { Int($0) } ?? 200
    try host.open(port, "listen tcp \(listenAddress): bind: address already in use")
    host.print(
      "\(HTTPDate(host.time.seconds).slashed) [INFO] server is listening on \(listenAddress)",
      isError: true
    )
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    let now = HTTPDate(host.time.seconds)
    host.print(
      "\(now.slashed) \(host.hostName) \(call.peer):\(call.peerPort) \"\(request.method) \(request.target) \(request.version)\" \(status) \(text.utf8.count + 1) \"\(request.headers["User-Agent"] ?? "")\" 18.541µs"
    )
    var answer = HTTPResponse(status, text + "\n")
    answer.headers = HTTPHeaders([
      ("X-App-Name", "http-echo"), ("X-App-Version", "1.0.0"), ("Date", now.header),
      ("Content-Type", "text/plain; charset=utf-8"),
    ])
    return answer
  }
}
