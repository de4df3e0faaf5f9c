/// A server that handles parsed HTTP requests. The default implementation does the framing for
/// HTTP/1 and HTTP/2.
package protocol HTTPHandler: Server {
  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse
}

extension HTTPHandler {
  package mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer {
    let isHTTP2 = request.session?.application == "h2"
    switch isHTTP2 ? HTTPRequest.readHTTP2(request.bytes) : HTTPRequest.read(request.bytes) {
    case .incomplete: return .incomplete
    case .malformed:
      return .bytes(HTTPResponse(400, "400 Bad Request\n").bytes(), closes: true)
    case .request(let parsed, _):
      var response = try self.answer(to: parsed, request, &host)
      if isHTTP2 {
        response.headers["Content-Length"] = "\(response.body.count)"
        return .bytes(response.http2Bytes(toHead: parsed.method == "HEAD"), closes: false)
      }
      if response.headers["Content-Length"] == nil, response.headers["Transfer-Encoding"] == nil,
        response.status != 304
      {
        response.headers.add("Content-Length", "\(response.body.count)")
      }
      let connectionHeader = parsed.headers["Connection"]?.lowercased() ?? ""
      let closes = response.closes || parsed.version != "HTTP/1.1" || connectionHeader == "close"
      if closes, response.headers["Connection"] == nil {
        response.headers.add("Connection", "close")
      }
      return .bytes(response.bytes(toHead: parsed.method == "HEAD"), closes: closes)
    }
  }
}

extension HTTPResponse {
  /// Creates a response with a text body and a Content-Type header.
  package init(_ status: Int, _ text: String, type: String = "text/plain; charset=utf-8") {
    self.init(status, headers: HTTPHeaders([("Content-Type", type)]), body: text.bytes)
  }
}

extension HTTPRequest {
  /// The target without its query.
  package var path: String { target.prefixed(upTo: "?") }
  package var query: String { String(target.drop { $0 != "?" }.dropFirst()) }

  /// The decoded query parameters.
  package var queryItems: [(name: String, value: String)] {
    query.split(separator: "&").map { pair in
      let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      func text(_ part: Substring) -> String {
        String(part).replacing("+", with: " ").percentDecoded
      }
      return (text(parts[0]), parts.count > 1 ? text(parts[1]) : "")
    }
  }
}
