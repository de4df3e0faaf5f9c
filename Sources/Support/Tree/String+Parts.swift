extension String {
  /// The text without white space at its ends.
  public var trimmed: String { self[...].trimmed }

  /// The text with one blank where there were several.
  public var squeezed: String { split(whereSeparator: \.isWhitespace).joined(separator: " ") }
}

extension Substring {
  /// The text without white space at its ends.
  public var trimmed: String {
    var text = drop(while: \.isWhitespace)
    while text.last?.isWhitespace == true { text = text.dropLast() }
    return String(text)
  }

  /// The non-empty parts between an ASCII character. It goes by bytes, for long tables that are read at the start.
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
