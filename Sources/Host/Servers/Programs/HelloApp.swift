import Tree

/// Google's hello-app, which responds with its version and host name.
struct HelloApp: HTTPHandler {
  private let version: String

  init(_ host: inout ServerHost) throws(ServerHalt) {
    version = host.variables["HELLO_VERSION"] ?? "1.0.0"
    let port = host.variables["PORT"] ?? "8080"
    host.print(
      "\(HTTPDate(host.time.seconds).slashed) Server listening on port \(port)", isError: true)
    try host.open(UInt16(port) ?? 8080, "listen tcp :\(port): bind: address already in use")
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    host.print(
      "\(HTTPDate(host.time.seconds).slashed) Serving request: \(request.path)", isError: true)
    return HTTPResponse(
      200, "Hello, world!\nVersion: \(version)\nHostname: \(host.hostName)\n")
  }
}
