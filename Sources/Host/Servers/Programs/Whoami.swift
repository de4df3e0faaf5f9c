import Getopt
import Tree

/// traefik/whoami, which responds with its host name, its addresses and the request.
struct Whoami: HTTPHandler {
  private let name: String

  init(_ host: inout ServerHost) throws(ServerHalt) {
    let options = LongOptions(host.arguments)
    name = options["name"] ?? host.variables["WHOAMI_NAME"] ?? ""
    let port = options["port"] ?? host.variables["WHOAMI_PORT_NUMBER"] ?? "80"
    host.print("\(HTTPDate(host.time.seconds).slashed) Starting up on port \(port)", isError: true)
    try host.open(
      UInt16(port) ?? 80, "listen tcp :\(port): bind: address already in use")
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    if request.path == "/health" { return HTTPResponse(200, "") }
    host.report(ServerLimitations.endpoints["whoami " + request.path])
    var lines = name.isEmpty ? [] : ["Name: \(name)"]
    lines += [
      "Hostname: \(host.hostName)", "IP: 127.0.0.1", "IP: ::1", "IP: \(host.address)",
      "RemoteAddr: \(call.peer):\(call.peerPort)",
      "\(request.method) \(request.target) \(request.version)",
      "Host: \(request.headers["Host"] ?? "")",
    ]
    // Go writes headers sorted by name.
    lines += request.headers.lines.filter { !$0.name.isSameHeader(as: "Host") }
      .map { "\($0.name): \($0.value)" }.sortedByBytes()
    return HTTPResponse(200, lines.joined(separator: "\n") + "\n\n")
  }
}
