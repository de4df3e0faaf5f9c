import CEvent

/// Checks a parsed request and writes the response.
struct Responder {
  typealias Request = OpaquePointer

  /// The Content-Security-Policy of a response that specifies none. It allows nothing.
  private static let closedPolicy: String = "default-src 'none'; frame-ancestors 'none'"
  private static let commonHeaders: KeyValuePairs<String, String> = [
    "Cache-Control": "no-store", "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin", "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff", "X-Frame-Options": "DENY",
  ]

  private(set) var policy: AccessPolicy
  let handler: HTTPServer.Handler
  private var rateLimit = RateLimit()

  init(policy: AccessPolicy, handler: @escaping HTTPServer.Handler) {
    self.policy = policy
    self.handler = handler
  }

  /// Returns true if the request was authorized.
  mutating func respond(to request: Request, on connection: Connection) -> Bool {
    let input = evhttp_request_get_input_headers(request)
    let header = { (name: String) in evhttp_find_header(input, name).map { String(cString: $0) } }
    let target = evhttp_request_get_evhttp_uri(request)
    let path = evhttp_uri_get_path(target).map { String(cString: $0) } ?? ""
    let method = evhttp_request_get_command(request)
    let isPost: Bool = method == EVHTTP_REQ_POST && policy.acceptsPosts
    if method == EVHTTP_REQ_GET, policy.allows(header, isPost: false),
      let location = policy.redeem(path)
    {
      send(.redirect(location), to: request, on: connection)
      return true
    }
    guard evhttp_uri_get_host(target) == nil, let segments = policy.route(of: path),
      policy.allows(header, isPost: isPost)
    else {
      add("Connection", "close", to: request)
      send(403, "Forbidden. Use the whole address that the program printed.\n", to: request)
      return false
    }
    if let first = segments.first, Self.decoded(first) == policy.forbidden {
      add("Connection", "close", to: request)
      send(403, "Forbidden. Your account has no access to this page.\n", to: request)
    } else if method != EVHTTP_REQ_GET, method != EVHTTP_REQ_HEAD, !isPost {
      add("Allow", policy.acceptsPosts ? "GET, HEAD, POST" : "GET, HEAD", to: request)
      add("Connection", "close", to: request)
      send(405, "Method not allowed.\n", to: request)
    } else if policy.acceptsPosts, !rateLimit.admit() {
      add("Retry-After", "1", to: request)
      send(429, "Too many requests.\n", to: request)
    } else if segments.isEmpty {
      // Relative URLs need the trailing slash.
      send(.redirect((policy.token ?? ".") + "/"), to: request, on: connection)
    } else {
      let body: [UInt8]? = isPost ? Self.body(of: request) : nil
      let response = handler(ServerRequest(path: segments.map(Self.decoded), body: body))
      send(response, to: request, on: connection)
    }
    return true
  }

  /// Sends the response that a connection waits for, if the handler has it now.
  func sendIfReady(on connection: Connection) {
    guard let (request, poll) = connection.waiting, let response = poll() else { return }
    connection.waiting = nil
    send(response, to: request, on: connection)
  }

  private static func body(of request: Request) -> [UInt8] {
    let buffer: OpaquePointer? = evhttp_request_get_input_buffer(request)
    var bytes: [UInt8] = Array(repeating: 0, count: evbuffer_get_length(buffer))
    evbuffer_remove(buffer, &bytes, evbuffer_get_length(buffer))
    return bytes
  }

  private static func decoded(_ segment: Substring) -> String {
    var count = 0
    guard let bytes = evhttp_uridecode(String(segment), 0, &count) else { return "" }
    defer { bytes.deallocate() }
    return String(decoding: UnsafeRawBufferPointer(start: bytes, count: count), as: UTF8.self)
  }

  private func send(_ response: ServerResponse, to request: Request, on connection: Connection) {
    switch response {
    case .notFound: send(404, "Not found.\n", to: request)
    case .json(let body, let status): send(status, body, type: "application/json", to: request)
    case .redirect(let location):
      add("Location", location, to: request)
      send(302, "", to: request)
    case .later(let poll): connection.waiting = (request, poll)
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
