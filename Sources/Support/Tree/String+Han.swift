extension String {
  public var hasHan: Bool { contains(where: \.isHan) }
}

extension Character {
  /// True for a Chinese character (not punctuation).
  public var isHan: Bool {
    guard let first = unicodeScalars.first else { return false }
    // CJK Extension A through the Unified Ideographs, and the ideographic planes 2 and 3.
    return (0x3400...0x9FFF).contains(first.value) || (0x2_0000...0x3_FFFF).contains(first.value)
  }
}
