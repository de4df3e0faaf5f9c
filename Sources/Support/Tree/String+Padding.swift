extension String {
  /// Widths count Unicode scalars. `Typography` pads by display width.
  package func rightPadded(to width: Int) -> String {
    self + String(repeating: " ", count: max(0, width - unicodeScalars.count))
  }

  package func leftPadded(to width: Int, with filler: Character = " ") -> String {
    String(repeating: filler, count: max(0, width - unicodeScalars.count)) + self
  }

  /// The text without leading and trailing spaces and tabs.
  package var withoutBlanks: String {
    var scalars = unicodeScalars[...]
    while let first = scalars.first, first == " " || first == "\t" { scalars.removeFirst() }
    while let last = scalars.last, last == " " || last == "\t" { scalars.removeLast() }
    return String(scalars)
  }

  package var withoutTrailingSpaces: String { String(reversed().drop { $0 == " " }.reversed()) }

  package var paddedForBase64: String {
    self + String(repeating: "=", count: (4 - utf8.count % 4) % 4)
  }
}

extension BinaryInteger {
  /// The digits of a non-negative number, with leading zeros up to a width.
  package func zeroPadded(to width: Int, radix: Int = 10) -> String {
    String(self, radix: radix).leftPadded(to: width, with: "0")
  }
}
