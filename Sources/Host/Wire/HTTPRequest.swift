/// An HTTP/1 request (RFC 9112).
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

  /// The result of parsing the bytes that a connection has received so far.
  package enum Reading: Hashable, Sendable {
    /// More bytes are needed.
    case incomplete
    /// A complete request and its length in bytes.
    case request(HTTPRequest, length: Int)
    /// Not a valid request. The value is its first line, if available.
    case malformed(String)
  }

  /// Parses the first request in a connection's received bytes.
  package static func read(_ bytes: [UInt8]) -> Reading {
    // Reject a TLS handshake on a plaintext port at once, or the client would wait forever.
    if bytes.starts(with: [22, 3]) { return .malformed("") }
    let head = HTTPHead(bytes)
    let words = head.startLine.split(separator: " ", omittingEmptySubsequences: false)
      .map(String.init)
    // An HTTP/0.9 request has no version and ends after its first line.
    guard let end = words.count == 2 ? bytes.firstIndex(of: 10).map({ $0 + 1 }) : head.length else {
      return bytes.count > 32_768 ? .malformed("") : .incomplete
    }
    guard (2...3).contains(words.count), let method = words.first, !method.isEmpty,
      method.utf8.allSatisfy(isMethodCharacter),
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

  /// True for an uppercase ASCII letter, `_` or `-`.
  private static func isMethodCharacter(_ byte: UInt8) -> Bool {
    (65...90).contains(byte) || byte == 95 || byte == 45
  }

  /// Decodes a chunked body, and returns its data and encoded length; nil while it is incomplete
  /// or a chunk size is invalid.
  ///
  /// With `isPartial`, it returns the complete chunks of a body that has not ended.
  package static func chunks(_ bytes: ArraySlice<UInt8>, isPartial: Bool = false) -> (
    data: [UInt8], length: Int
  )? {
    var data: [UInt8] = []
    var offset: Int = bytes.startIndex
    while let newline = bytes[offset...].firstIndex(of: 10) {
      let digits = String(decoding: bytes[offset..<newline], as: UTF8.self)
        .prefix { $0.isHexDigit }
      guard let count = Int(digits, radix: 16), count < 1 << 30 else { return nil }
      guard newline + 1 + count + 2 <= bytes.endIndex else { break }
      data += bytes[(newline + 1)..<(newline + 1 + count)]
      offset = newline + 1 + count + 2
      if count == 0 { return (data, offset - bytes.startIndex) }
    }
    return isPartial ? (data, offset - bytes.startIndex) : nil
  }

  /// The wire encoding.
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
