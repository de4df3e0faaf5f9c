/// The start line and the header lines of an HTTP/1 message, exactly as they are sent (RFC 9112).
package struct HTTPHead: Sendable {
  /// Without line endings and without the empty line that ends the head.
  package private(set) var lines: [String] = []
  /// The size in bytes of a received head, including its empty line; nil while it is incomplete.
  package private(set) var length: Int?

  /// Nothing is validated, so a client can send whatever its user typed.
  package init(lines: [String]) { self.lines = lines }

  /// Reads as much of a head as has arrived. A line may end in CRLF or LF.
  package init(_ bytes: [UInt8]) {
    var rest: ArraySlice<UInt8> = bytes[...]
    while !rest.isEmpty, length == nil {
      let line: ArraySlice<UInt8> = rest.prefix { $0 != 10 }
      let text = String(decoding: line.last == 13 ? line.dropLast() : line, as: UTF8.self)
      if !text.isEmpty {
        lines.append(text)
      } else if line.endIndex < bytes.count {
        length = line.endIndex + 1
      }
      rest = rest.dropFirst(line.count + 1)
    }
  }

  package var startLine: String { lines.first ?? "" }

  /// The status line of a response; nil for anything else.
  package var status: (version: String, code: Int, reason: String)? {
    let words: [String] = startLine.split(separator: " ", maxSplits: 2).map(String.init)
    guard words.count >= 2, words[0].hasPrefix("HTTP/"), let code = Int(words[1]) else {
      return nil
    }
    return (words[0], code, words.count > 2 ? words[2] : "")
  }

  /// Lines without a colon are skipped.
  package var headers: HTTPHeaders {
    var headers = HTTPHeaders()
    for line in lines.dropFirst() {
      guard let colon = line.firstIndex(of: ":") else { continue }
      headers.add(String(line[..<colon]), String(line[colon...].dropFirst()).trimmingSpaces)
    }
    return headers
  }

  package var text: String { lines.map { $0 + "\r\n" }.joined() + "\r\n" }

  /// Filters a client's default header lines, removing those that the user has overridden.
  package static func defaults(_ lines: [String], notIn given: [String]) -> [String] {
    func name(_ line: String) -> String { line.prefix { $0 != ":" }.lowercased() }
    return lines.filter { !given.map(name).contains(name($0)) }
  }
}
