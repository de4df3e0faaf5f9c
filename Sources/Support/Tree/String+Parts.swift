extension String {
  /// The text without white space at its ends.
  public var trimmed: String { self[...].trimmed }

  /// The trimmed text, with each run of white space replaced by one space.
  public var squeezed: String { split(whereSeparator: \.isWhitespace).joined(separator: " ") }
}

extension Substring {
  /// The text without white space at its ends.
  public var trimmed: String {
    var text = drop(while: \.isWhitespace)
    while text.last?.isWhitespace == true { text = text.dropLast() }
    return String(text)
  }

  /// Splits at an ASCII character and omits empty parts. It scans bytes for speed, because large
  /// tables are parsed at startup.
  public func parts(between separator: Unicode.Scalar) -> [Substring] {
    var parts: [Substring] = []
    var rest: Substring.UTF8View = utf8
    while !rest.isEmpty {
      let end = rest.firstIndex(of: UInt8(ascii: separator)) ?? rest.endIndex
      if end != rest.startIndex { parts.append(Substring(rest[..<end])) }
      rest = rest[end...].dropFirst()
    }
    return parts
  }
}
