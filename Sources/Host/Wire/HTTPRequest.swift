/// A request as it stands on the wire (RFC 9112).
package struct HTTPRequest: Hashable, Sendable {
  package var method: String
  /// Path and query as they were sent.
  package var target: String
  /// `HTTP/1.1`, `HTTP/1.0`; `HTTP/0.9` for a bare `GET /`.
  package var version: String
  package var headers: HTTPHeaders
  package var body: [UInt8]

  package init(
    _ method: String, _ target: String, version: String = "HTTP/1.1",
    headers: HTTPHeaders = HTTPHeaders(), body: [UInt8] = []
  ) {
    self.method = method
    self.target = target
    self.version = version
    self.headers = headers
    self.body = body
  }

  /// The placeholder for bytes that are not a valid request.
  package static let malformed = HTTPRequest("", "", version: "")

  /// The state of reading from a connection.
  package enum Reading: Hashable, Sendable {
    /// More bytes have to come.
    case incomplete
    /// A whole request, and how many bytes it took.
    case request(HTTPRequest, length: Int)
    /// No request: the first line, or what there is of it.
    case malformed(String)
  }

  /// Reads the first request of what a connection has brought.
  package static func read(_ bytes: [UInt8]) -> Reading {
    // Reject a TLS handshake on a plain port at once, or the client would wait for ever.
    if bytes.starts(with: [22, 3]) { return .malformed("") }
    let head = HTTPHead(bytes)
    let words = head.startLine.split(separator: " ", omittingEmptySubsequences: false)
      .map(String.init)
    // A request without a version has one line.
    guard let end = words.count == 2 ? bytes.firstIndex(of: 10).map({ $0 + 1 }) : head.length else {
      return bytes.count > 32_768 ? .malformed("") : .incomplete
    }
    guard (2...3).contains(words.count), let method = words.first, !method.isEmpty,
      method.utf8.allSatisfy({ (65...90).contains($0) || $0 == 95 || $0 == 45 }),
      words.count == 2 || words[2].hasPrefix("HTTP/"),
      words[1].hasPrefix("/") || words[1] == "*" || words[1].contains("://")
    else { return .malformed(head.startLine) }
    var request = HTTPRequest(method, words[1], version: words.count == 3 ? words[2] : "HTTP/0.9")
    if words.count == 3 { request.headers = head.headers }
    if request.headers.isChunked {
      guard let (body, length) = chunks(bytes[end...]) else { return .incomplete }
      request.body = body
      return .request(request, length: end + length)
    }
    let length = min(1 << 30, request.headers.contentLength ?? 0)
    guard bytes.count - end >= length else { return .incomplete }
    request.body = Array(bytes[end..<(end + length)])
    return .request(request, length: end + length)
  }

  /// The data of a chunked body and the bytes that it took; nil while some are missing.
  /// With `isPartial`, it returns the complete chunks of a body that has not ended.
  package static func chunks(_ bytes: ArraySlice<UInt8>, isPartial: Bool = false) -> (
    data: [UInt8], length: Int
  )? {
    var data: [UInt8] = []
    var place: Int = bytes.startIndex
    while let newline = bytes[place...].firstIndex(of: 10) {
      let digits = String(decoding: bytes[place..<newline], as: UTF8.self)
        .prefix { $0.isHexDigit }
      guard let count = Int(digits, radix: 16), count < 1 << 30 else { return nil }
      guard newline + 1 + count + 2 <= bytes.endIndex else { break }
      data += bytes[(newline + 1)..<(newline + 1 + count)]
      place = newline + 1 + count + 2
      if count == 0 { return (data, place - bytes.startIndex) }
    }
    return isPartial ? (data, place - bytes.startIndex) : nil
  }

  /// As it goes over the wire.
  package var bytes: [UInt8] {
    Array(headers.head(after: "\(method) \(target) \(version)").text.utf8) + body
  }
}

extension String {
  /// Without spaces and tabs at both ends.
  package var trimmingSpaces: String {
    let bytes = utf8.drop { $0 == 32 || $0 == 9 }
    let end = bytes.lastIndex { $0 != 32 && $0 != 9 }
    return end.map { String(self[bytes.startIndex...$0]) } ?? ""
  }
}
