extension String {
  /// The text with each `%XX` replaced by its byte (RFC 3986, section 2.1). Any other `%` stays.
  public var percentDecoded: String {
    guard utf8.contains(UInt8(ascii: "%")) else { return self }
    var decoded: Bytes = []
    var rest: ArraySlice<UInt8> = bytes[...]
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "%"), let escaped = Self.byte(ofHex: rest.prefix(2)) else {
        decoded.append(byte)
        continue
      }
      decoded.append(escaped)
      rest.removeFirst(2)
    }
    return decoded.text
  }

  /// False if a `%` is not followed by two hexadecimal digits.
  public var hasValidPercentEscapes: Bool {
    bytes.split(separator: UInt8(ascii: "%"), omittingEmptySubsequences: false).dropFirst()
      .allSatisfy { Self.byte(ofHex: $0.prefix(2)) != nil }
  }

  private static func byte(ofHex pair: ArraySlice<UInt8>) -> UInt8? {
    let digits: [Int] = pair.compactMap { Character(Unicode.Scalar($0)).hexDigitValue }
    return digits.count == 2 ? UInt8(digits[0] << 4 | digits[1]) : nil
  }

  /// The text for an HTML or XML element, or for an attribute in double quotes.
  public var htmlEscaped: String {
    var escaped: String = ""
    for scalar in unicodeScalars {
      switch scalar {
      case "&": escaped += "&amp;"
      case "<": escaped += "&lt;"
      case ">": escaped += "&gt;"
      case "\"": escaped += "&quot;"
      default: escaped.unicodeScalars.append(scalar)
      }
    }
    return escaped
  }
}
