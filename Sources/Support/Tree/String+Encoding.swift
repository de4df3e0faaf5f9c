/// How the simulated tools decode the text of a file. See `Bytes.text` for invalid bytes.
extension String {
  /// The text with U+FFFD in place of each invalid byte, as Go converts it to runes.
  public var replacingInvalidBytes: String {
    if isValidUTF8 { return self }
    return String(
      UnicodeScalarView(unicodeScalars.map { ByteEscape.byte(of: $0) == nil ? $0 : "\u{FFFD}" }))
  }

  /// True if the file starts with a UTF-16 byte order mark, as PowerShell's `>` writes.
  public var isUTF16: Bool {
    let start = unicodeScalars.prefix(2).map(ByteEscape.byte)
    return start == [0xFF, 0xFE] || start == [0xFE, 0xFF]
  }

  /// The text without a leading UTF-8 byte order mark.
  public var withoutByteOrderMark: String {
    unicodeScalars.first == "\u{FEFF}" ? String(Substring(unicodeScalars.dropFirst())) : self
  }

  /// The text decoded as its byte order mark says, without the mark. Text without a mark is unchanged.
  public var decodingByteOrderMark: String {
    guard isUTF16 else { return withoutByteOrderMark }
    let bytes: Bytes = bytes
    return String(utf16Bytes: bytes, isLittleEndian: bytes[0] == 0xFF)
  }

  /// Decodes UTF-16, dropping a byte order mark and an odd final byte. An unpaired surrogate becomes U+FFFD.
  private init(utf16Bytes bytes: [UInt8], isLittleEndian: Bool) {
    let units: [UInt16] = (0..<bytes.count / 2).map {
      let unit = UInt16(bytes[2 * $0]) | UInt16(bytes[2 * $0 + 1]) << 8
      return isLittleEndian ? unit : unit.byteSwapped
    }
    self = String(decoding: units, as: UTF16.self).withoutByteOrderMark
  }

  /// The lines as Go's `bufio.ScanLines` returns them: split at LF, each without one trailing CR.
  public var scannedLines: [String] {
    var lines = utf8Lines
    if lines.last?.isEmpty == true { lines.removeLast() }
    return lines.map { String(decoding: $0.dropLast($0.last == 13 ? 1 : 0), as: UTF8.self) }
  }
}
