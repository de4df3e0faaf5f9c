import Tree

/// jmalloc/echo-server and minikube's kicbase/echo-server: the response names the host and repeats the request.
struct RequestEcho: HTTPHandler {
  init(_ host: inout ServerHost) throws(ServerHalt) {
    let port: String = host.variables["PORT"] ?? "8080"
    host.print("Echo server listening on port \(port).")
    try host.open(
      UInt16(port) ?? 8080, "panic: listen tcp :\(port): bind: address already in use", status: 2)
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    host.print("\(call.peer):\(call.peerPort) | \(request.method) \(request.target)")
    let headers: [String] = request.headers.lines.filter { !$0.name.isSameHeader(as: "Host") }
      .map { "\($0.name): \($0.value)\n" }.sortedByBytes()
    let head: String =
      "Request served by \(host.hostName)\n\n\(request.version) \(request.method) \(request.target)\n\nHost: \(request.headers["Host"] ?? "")\n"
    let body: String =
      request.body.isEmpty ? "" : "\n" + request.body.text
    return HTTPResponse(200, head + headers.joined() + body, type: "text/plain")
  }
}
