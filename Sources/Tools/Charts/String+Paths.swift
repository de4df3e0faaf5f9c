import Tree

extension String {
  /// Splits at an ASCII character, and keeps empty parts.
  func components(_ separator: Unicode.Scalar) -> [String] {
    // A plain loop, because generic algorithms are slow in this unoptimized module.
    var text: String = self
    var parts: [String] = []
    let byte = UInt8(ascii: separator)
    text.withUTF8 { bytes in
      var start: Int = 0
      var index: Int = 0
      let count: Int = bytes.count
      while index <= count {
        if index == count || bytes[index] == byte {
          parts.append(
            String(decoding: UnsafeBufferPointer(rebasing: bytes[start..<index]), as: UTF8.self))
          start = index + 1
        }
        index += 1
      }
    }
    return parts
  }

  var baseName: String { components("/").last ?? self }

  var withoutFinalNewline: String {
    utf8.last == UInt8(ascii: "\n") ? String(Substring(utf8.dropLast())) : self
  }

  /// The string as a log attribute's value, quoted where Go's structured logger would quote it.
  var logValue: String {
    isEmpty || contains { $0.isWhitespace || $0 == "=" || $0 == "\"" } ? goQuoted(self) : self
  }
}
