/// A server that answers each HTTP request by itself.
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
    case .incomplete: return .more
    case .malformed:
      return .bytes(HTTPResponse(400, "400 Bad Request\n").bytes(), closes: true)
    case .request(let asked, _):
      var answer = try self.answer(to: asked, request, &host)
      if isHTTP2 {
        answer.headers["Content-Length"] = "\(answer.body.count)"
        return .bytes(answer.http2Bytes(toHead: asked.method == "HEAD"), closes: false)
      }
      if answer.headers["Content-Length"] == nil, answer.headers["Transfer-Encoding"] == nil,
        answer.status != 304
      {
        answer.headers.add("Content-Length", "\(answer.body.count)")
      }
      let wanted = asked.headers["Connection"]?.lowercased() ?? ""
      let closes = answer.closes || asked.version != "HTTP/1.1" || wanted == "close"
      if closes, answer.headers["Connection"] == nil { answer.headers.add("Connection", "close") }
      return .bytes(answer.bytes(toHead: asked.method == "HEAD"), closes: closes)
    }
  }
}

extension HTTPResponse {
  /// A text with its type.
  package init(_ status: Int, _ text: String, type: String = "text/plain; charset=utf-8") {
    self.init(status, headers: HTTPHeaders([("Content-Type", type)]), body: Array(text.utf8))
  }
}

extension HTTPRequest {
  /// The target without its query.
  package var path: String { target.prefixed(upTo: "?") }
  package var query: String { String(target.drop { $0 != "?" }.dropFirst()) }

  /// The pairs of the query, decoded.
  package var queryItems: [(name: String, value: String)] {
    query.split(separator: "&").map { pair in
      let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      func text(_ part: Substring) -> String {
        URLPath.decoded(String(part).replacing("+", with: " "))
      }
      return (text(parts[0]), parts.count > 1 ? text(parts[1]) : "")
    }
  }
}
