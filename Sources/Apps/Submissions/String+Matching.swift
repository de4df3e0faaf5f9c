import Tree

extension StringProtocol {
  var isDigits: Bool { !isEmpty && allSatisfy { $0.isASCII && $0.isNumber } }

  /// The text without surrounding white space, including the zero-width kinds.
  var trimmed: String {
    func isVisible(_ character: Character) -> Bool {
      !character.isWhitespace && character != "\u{200B}" && character != "\u{FEFF}"
    }
    guard let start = firstIndex(where: isVisible), let end = lastIndex(where: isVisible) else {
      return ""
    }
    return String(self[start...end])
  }

  /// The text trimmed and lowercased, with full-width forms replaced by ASCII.
  var folded: String { trimmed.narrowed.lowercased() }

  /// The folded letters and digits, for comparisons that ignore spacing and punctuation.
  var alphanumericKey: String { folded.filter { $0.isLetter || $0.isNumber } }
}
