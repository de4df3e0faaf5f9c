/// The headers of a request or response, in order. Names are case-insensitive.
package struct HTTPHeaders: Hashable, Sendable {
  package private(set) var lines: [Line] = []

  package struct Line: Hashable, Sendable {
    package let name: String
    package let value: String
  }

  package init(_ lines: [(String, String)] = []) {
    self.lines = lines.map { Line(name: $0.0, value: $0.1) }
  }

  /// The value of the first header with this name. Setting it replaces all headers with the name,
  /// at the position of the first. Setting nil removes them.
  package subscript(name: String) -> String? {
    get { lines.first { $0.name.isSameHeader(as: name) }?.value }
    set {
      let index = lines.firstIndex { $0.name.isSameHeader(as: name) }
      lines.removeAll { $0.name.isSameHeader(as: name) }
      guard let newValue else { return }
      lines.insert(Line(name: name, value: newValue), at: min(index ?? lines.count, lines.count))
    }
  }

  package mutating func add(_ name: String, _ value: String) {
    lines.append(Line(name: name, value: value))
  }

  package static func + (first: HTTPHeaders, last: HTTPHeaders) -> HTTPHeaders {
    var all = first
    all.lines += last.lines
    return all
  }

  package func all(_ name: String) -> [String] {
    lines.filter { $0.name.isSameHeader(as: name) }.map(\.value)
  }

  /// Nil if the header is missing or invalid.
  package var contentLength: Int? {
    self["Content-Length"].flatMap { Int($0) }.flatMap { $0 >= 0 ? $0 : nil }
  }

  package var isChunked: Bool { self["Transfer-Encoding"]?.lowercased() == "chunked" }

  package func head(after startLine: String) -> HTTPHead {
    HTTPHead(lines: [startLine] + lines.map { "\($0.name): \($0.value)" })
  }
}

extension String {
  /// True when two header names are equal, ignoring case.
  package func isSameHeader(as other: String) -> Bool {
    guard utf8.count == other.utf8.count else { return false }
    return zip(utf8, other.utf8).allSatisfy { $0.lowercasedASCII == $1.lowercasedASCII }
  }
}

extension UInt8 {
  var lowercasedASCII: UInt8 { (65...90).contains(self) ? self + 32 : self }
}
