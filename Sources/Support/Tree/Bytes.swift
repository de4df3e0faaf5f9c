/// The content of a file, a pipe or a message body. Only a program that reads text decodes it.
public typealias Bytes = [UInt8]

/// Variables, arguments and the screen are text, but must carry any byte. In text, a byte that is
/// not valid UTF-8 is therefore the private-use scalar U+10FF00 plus its value, as in PEP 383.
/// Transcripts store files in this form.
enum ByteEscape {
  static let base: UInt32 = 0x10FF00
  /// The first byte of an escape in UTF-8.
  static let lead: UInt8 = 0xF4

  static func byte(of scalar: Unicode.Scalar) -> UInt8? {
    scalar.value >= base + 0x80 ? UInt8(scalar.value - base) : nil
  }
}

extension Bytes {
  /// The text in UTF-8, with an escape for each invalid byte. `String.bytes` is the inverse.
  public var text: String {
    if let text = withUnsafeBufferPointer({ String(validating: $0, as: UTF8.self) }),
      text.isValidUTF8
    {
      return text
    }
    var escaped: Bytes = []
    var index: Int = 0
    while index < count {
      var rest = self[index...].makeIterator()
      var decoder = UTF8()
      if case .scalarValue(let scalar) = decoder.decode(&rest), ByteEscape.byte(of: scalar) == nil {
        escaped += self[index..<index + UTF8.width(scalar)]
        index += UTF8.width(scalar)
      } else {
        escaped += (Unicode.Scalar(ByteEscape.base + UInt32(self[index])) ?? "\u{FFFD}").utf8
        index += 1
      }
    }
    return String(decoding: escaped, as: UTF8.self)
  }

  /// The lines with their newlines. The last one may have none.
  public var lines: [ArraySlice<UInt8>] {
    var lines: [ArraySlice<UInt8>] = []
    var start: Int = 0
    while start < count {
      let end: Int = self[start...].firstIndex(of: 10).map { $0 + 1 } ?? count
      lines.append(self[start..<end])
      start = end
    }
    return lines
  }

  /// Two lowercase digits for each byte.
  public var hex: String {
    let digits: Bytes = Bytes("0123456789abcdef".utf8)
    return flatMap { [digits[Int($0 >> 4)], digits[Int($0 & 15)]] }.text
  }
}

extension ArraySlice<UInt8> {
  public var text: String { Bytes(self).text }
}

extension String {
  /// The text in UTF-8, with each escape turned back into its byte.
  public var bytes: Bytes {
    if isValidUTF8 { return Bytes(utf8) }
    var bytes: Bytes = []
    for scalar in unicodeScalars {
      if let byte = ByteEscape.byte(of: scalar) {
        bytes.append(byte)
      } else {
        bytes += scalar.utf8
      }
    }
    return bytes
  }

  /// False for text that was decoded from another encoding, such as UTF-16 or GBK.
  public var isValidUTF8: Bool {
    var text: String = self
    return !text.withUTF8 { $0.contains(ByteEscape.lead) }
      || unicodeScalars.allSatisfy { ByteEscape.byte(of: $0) == nil }
  }
}
