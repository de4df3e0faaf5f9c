/// Go's string operations, which work on code points instead of grapheme clusters.
extension String {
  init(scalars: some Sequence<Unicode.Scalar>) { self.init(String.UnicodeScalarView(scalars)) }

  var scalars: [Unicode.Scalar] { Array(unicodeScalars) }

  /// `strings.SplitN`, in linear time (Knuth-Morris-Pratt). A negative limit means no limit.
  func pieces(separatedBy separator: String, limit: Int = -1) -> [String] {
    if limit == 0 { return [] }
    let text: [Unicode.Scalar] = scalars
    let needle: [Unicode.Scalar] = separator.scalars
    if needle.isEmpty {
      if limit < 0 || limit >= text.count { return text.map { String($0) } }
      return text.prefix(limit - 1).map { String($0) } + [String(scalars: text[(limit - 1)...])]
    }
    var borders: [Int] = [0]
    func advanced(_ length: Int, by scalar: Unicode.Scalar) -> Int {
      var length: Int = length
      while length > 0, needle[length] != scalar { length = borders[length - 1] }
      return needle[length] == scalar ? length + 1 : 0
    }
    for scalar in needle.dropFirst() {
      let border: Int = advanced(borders.last ?? 0, by: scalar)
      borders.append(border)
    }
    var pieces: [String] = []
    var start: Int = 0
    var matched: Int = 0
    for (index, scalar) in text.enumerated() where pieces.count + 1 != limit {
      matched = advanced(matched, by: scalar)
      guard matched == needle.count else { continue }
      pieces.append(String(scalars: text[start..<(index + 1 - matched)]))
      start = index + 1
      matched = 0
    }
    return pieces + [String(scalars: text[start...])]
  }

  func trimming(where isTrimmed: (Unicode.Scalar) -> Bool) -> String {
    var rest: ArraySlice<Unicode.Scalar> = scalars.drop(while: isTrimmed)
    while let last: Unicode.Scalar = rest.last, isTrimmed(last) { rest.removeLast() }
    return String(scalars: rest)
  }

  /// Maps each scalar, given the one before it. A space comes before the first.
  func mappingScalars(_ transform: (Unicode.Scalar, Unicode.Scalar) -> Unicode.Scalar?) -> String {
    String(scalars: zip([" "] + scalars, scalars).compactMap(transform))
  }
}

extension Unicode.Scalar {
  var isSpace: Bool { properties.isWhitespace }
  var isUpper: Bool { properties.isUppercase }
  var isDigit: Bool { properties.generalCategory == .decimalNumber }
  var upper: Unicode.Scalar { single(properties.uppercaseMapping) }
  var lower: Unicode.Scalar { single(properties.lowercaseMapping) }

  private func single(_ mapping: String) -> Unicode.Scalar {
    mapping.unicodeScalars.count == 1 ? mapping.unicodeScalars.first ?? self : self
  }
}
