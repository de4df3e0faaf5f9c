/// File encodings. All code that reads files decodes them with these functions and those in
/// `String+LineEndings.swift`.
///
/// The simulation stores a file as a `String`. A byte that is not valid UTF-8 is stored as the
/// private-use scalar U+10FF00 plus its value, so a file reaches each simulated tool unchanged, and
/// the tool can decode it as the real one does.
extension String {
  private static let escapeBase: UInt32 = 0x10FF00

  /// The content of a file, without loss.
  public init(fileBytes bytes: [UInt8]) {
    if let text = String(validating: bytes, as: UTF8.self), text.isValidUTF8 {
      self = text
      return
    }
    self = ""
    var index = 0
    while index < bytes.count {
      var rest = bytes[index...].makeIterator()
      var decoder = UTF8()
      if case .scalarValue(let scalar) = decoder.decode(&rest), Self.byte(escapedBy: scalar) == nil
      {
        unicodeScalars.append(scalar)
        index += UTF8.width(scalar)
      } else {
        unicodeScalars.append(Unicode.Scalar(Self.escapeBase + UInt32(bytes[index])) ?? "\u{FFFD}")
        index += 1
      }
    }
  }

  private static func byte(escapedBy scalar: Unicode.Scalar) -> UInt8? {
    scalar.value >= escapeBase + 0x80 ? UInt8(scalar.value - escapeBase) : nil
  }

  /// The inverse of `init(fileBytes:)`.
  public var fileBytes: [UInt8] {
    if isValidUTF8 { return Array(utf8) }
    var bytes: [UInt8] = []
    for scalar in unicodeScalars {
      if let byte = Self.byte(escapedBy: scalar) {
        bytes.append(byte)
      } else {
        bytes += scalar.utf8
      }
    }
    return bytes
  }

  /// False for the content of a file in another encoding, such as UTF-16 or GBK.
  public var isValidUTF8: Bool {
    !utf8.contains(0xF4) || unicodeScalars.allSatisfy { Self.byte(escapedBy: $0) == nil }
  }

  /// The text with U+FFFD in place of each invalid byte, as Go converts it to runes.
  public var replacingInvalidBytes: String {
    if isValidUTF8 { return self }
    return String(
      UnicodeScalarView(unicodeScalars.map { Self.byte(escapedBy: $0) == nil ? $0 : "\u{FFFD}" }))
  }

  /// True if the file starts with a UTF-16 byte order mark, as PowerShell's `>` writes.
  public var isUTF16: Bool {
    let start = unicodeScalars.prefix(2).map(Self.byte)
    return start == [0xFF, 0xFE] || start == [0xFE, 0xFF]
  }

  /// The text without a leading UTF-8 byte order mark.
  public var withoutByteOrderMark: String {
    unicodeScalars.first == "\u{FEFF}" ? String(Substring(unicodeScalars.dropFirst())) : self
  }

  /// The text decoded as its byte order mark says, without the mark. Text without a mark is unchanged.
  public var decodingByteOrderMark: String {
    guard isUTF16 else { return withoutByteOrderMark }
    let bytes = fileBytes
    return String(utf16Bytes: bytes, isLittleEndian: bytes[0] == 0xFF)
  }

  /// Decodes UTF-16, dropping a byte order mark and an odd final byte. An unpaired surrogate becomes U+FFFD.
  public init(utf16Bytes bytes: [UInt8], isLittleEndian: Bool) {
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
