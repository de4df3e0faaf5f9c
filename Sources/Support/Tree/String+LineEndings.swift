extension String {
  /// The text without a byte order mark, and with LF in place of CRLF.
  public var withUnixLineEndings: String {
    let hasMark = unicodeScalars.first == "\u{FEFF}"
    guard hasMark || utf8.contains(13) else { return self }
    var bytes: [UInt8] = []
    bytes.reserveCapacity(utf8.count)
    for byte in utf8.dropFirst(hasMark ? 3 : 0) {
      if byte == 10, bytes.last == 13 { bytes.removeLast() }
      bytes.append(byte)
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  public var withoutCarriageReturns: String {
    String(decoding: Array(utf8).filter { $0 != 13 }, as: UTF8.self)
  }

  /// The text split at LF bytes, empty lines included.
  public var utf8Lines: [[UInt8]] {
    Array(utf8).split(separator: 10, omittingEmptySubsequences: false).map(Array.init)
  }
}
