import CEvent

/// Checks a parsed request and writes the response.
struct Responder {
  typealias Request = OpaquePointer

  private static let closedPolicy: String = "default-src 'none'; frame-ancestors 'none'"
  private static let commonHeaders: KeyValuePairs<String, String> = [
    "Cache-Control": "no-store", "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin", "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff", "X-Frame-Options": "DENY",
  ]

  let policy: AccessPolicy
  let handler: HTTPServer.Handler

  /// Returns true if the request was authorized.
  func respond(to request: Request, on connection: Connection) -> Bool {
    let input = evhttp_request_get_input_headers(request)
    let header = { (name: String) in evhttp_find_header(input, name).map { String(cString: $0) } }
    let target = evhttp_request_get_evhttp_uri(request)
    let path = evhttp_uri_get_path(target).map { String(cString: $0) } ?? ""
    let segments = path.split(separator: "/", omittingEmptySubsequences: false)
    guard segments.count > 1, evhttp_uri_get_host(target) == nil,
      policy.allows(host: header("Host"), origin: header("Origin"), token: segments[1])
    else {
      add("Connection", "close", to: request)
      send(403, "Forbidden. Use the whole address that the program printed.\n", to: request)
      return false
    }
    let method = evhttp_request_get_command(request)
    if method != EVHTTP_REQ_GET, method != EVHTTP_REQ_HEAD {
      add("Allow", "GET, HEAD", to: request)
      add("Connection", "close", to: request)
      send(405, "Method not allowed.\n", to: request)
    } else if segments.count == 2 {
      // Relative URLs need the trailing slash.
      add("Location", "/\(policy.token)/", to: request)
      send(302, "", to: request)
    } else {
      let response = handler(HTTPRequest(path: segments.dropFirst(2).map(Self.decoded)))
      send(response, to: request, on: connection)
    }
    return true
  }

  private static func decoded(_ segment: Substring) -> String {
    var count = 0
    guard let bytes = evhttp_uridecode(String(segment), 0, &count) else { return "" }
    defer { bytes.deallocate() }
    return String(decoding: UnsafeRawBufferPointer(start: bytes, count: count), as: UTF8.self)
  }

  private func send(_ response: HTTPResponse, to request: Request, on connection: Connection) {
    switch response {
    case .notFound: send(404, "Not found.\n", to: request)
    case .content(let body, let type, let policy):
      send(200, body, type: type, policy: policy, to: request)
    case .events where evhttp_request_get_command(request) == EVHTTP_REQ_HEAD:
      send(200, "", type: "text/event-stream", to: request)
    case .events(let next):
      addHeaders(type: "text/event-stream", policy: nil, to: request)
      evhttp_send_reply_start(request, 200, nil)
      connection.stream = (request, next)
      connection.push()
    }
  }

  private func send(
    _ status: Int32, _ body: String, type: String = "text/plain", policy: String? = nil,
    to request: Request
  ) {
    addHeaders(type: type, policy: policy, to: request)
    add("Content-Length", String(body.utf8.count), to: request)
    let isHead = evhttp_request_get_command(request) == EVHTTP_REQ_HEAD
    Connection.withBuffer(isHead ? "" : body) { evhttp_send_reply(request, status, nil, $0) }
  }

  private func addHeaders(type: String, policy: String?, to request: Request) {
    add("Content-Type", type + "; charset=utf-8", to: request)
    add("Content-Security-Policy", policy ?? Self.closedPolicy, to: request)
    for (name, value) in Self.commonHeaders { add(name, value, to: request) }
  }

  private func add(_ name: String, _ value: String, to request: Request) {
    evhttp_add_header(evhttp_request_get_output_headers(request), name, value)
  }
}
