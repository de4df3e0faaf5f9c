import Tree

/// registry.k8s.io/echoserver, which responds with the details of the request and of its pod.
struct EchoServer: HTTPHandler {
  private let pod: [(String, String)]

  init(_ host: inout ServerHost) throws(ServerHalt) {
    let names = [
      ("node name", "NODE_NAME"), ("pod name", "POD_NAME"), ("pod namespace", "POD_NAMESPACE"),
      ("pod IP", "POD_IP"),
    ]
    pod = names.compactMap { name, variable in host.variables[variable].map { (name, $0) } }
    try host.open(8080, "bind() to 0.0.0.0:8080 failed (98: Address already in use)")
    host.print("Generating self-signed cert\nStarting nginx")
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    let headers = request.headers.lines.map { "\t\($0.name.lowercased())=\($0.value)" }
      .sortedByBytes().joined(separator: "\n")
    let podInformation =
      pod.isEmpty
      ? "\t-no pod information available-" : pod.map { "\t\($0): \($1)" }.joined(separator: "\n")
    let authority = request.headers["Host"] ?? ""
    let text = """


      Hostname: \(host.hostName)

      Pod Information:
      \(podInformation)

      Server values:
      \tserver_version=nginx: 1.13.3 - lua: 10008

      Request Information:
      \tclient_address=\(call.peer)
      \tmethod=\(request.method)
      \treal path=\(request.target)
      \tquery=\(request.query)
      \trequest_version=\(request.version.dropFirst(5))
      \trequest_scheme=http
      \trequest_uri=http://\(authority.prefixed(upTo: ":")):8080\(request.target)

      Request Headers:
      \(headers)

      Request Body:
      \(request.body.isEmpty ? "\t-no body in request-" : request.body.text)


      """
    return HTTPResponse(200, text, type: "text/plain")
  }
}
