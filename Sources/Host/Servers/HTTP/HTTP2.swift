import TLS

// Converts requests and responses for connections that negotiated HTTP/2.
extension HTTPRequest {
  static func readHTTP2(_ bytes: [UInt8]) -> Reading {
    guard let message = HTTP2Message(bytes) else { return .incomplete }
    guard let method = message[":method"], let path = message[":path"] else {
      return .malformed("")
    }
    var headers = HTTPHeaders()
    if let host = message[":authority"] { headers.add("Host", host) }
    for field in message.fields where !field.name.hasPrefix(":") {
      headers.add(field.name, field.value)
    }
    return .request(
      HTTPRequest(method, path, version: "HTTP/2.0", headers: headers, body: message.body),
      length: bytes.count)
  }
}

extension HTTPResponse {
  /// Encodes the response without the connection-specific headers, which HTTP/2 forbids.
  func http2Bytes(toHead: Bool) -> [UInt8] {
    let forbidden = ["connection", "keep-alive", "transfer-encoding"]
    let lines = headers.lines.filter { !forbidden.contains($0.name.lowercased()) }
    return HTTP2Message(
      [(":status", "\(status)")] + lines.map { ($0.name, $0.value) }, body: toHead ? [] : body
    ).bytes
  }
}
