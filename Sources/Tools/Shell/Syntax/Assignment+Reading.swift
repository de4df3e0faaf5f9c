extension Assignment {
  /// Reads `NAME=VALUE`, `NAME+=VALUE` and `NAME[INDEX]=VALUE`; nil for any other word.
  init?(_ word: Word) {
    guard case .text(let first, false)? = word.parts.first else { return nil }
    let name = String(first.unicodeScalars.prefix(while: isNamePart))
    guard isName(name) else { return nil }
    self.init(name: name)
    var text = Substring(first.unicodeScalars.drop(while: isNamePart))
    var rest = word.parts.dropFirst()
    if text.hasPrefix("[") {
      var parts: [Word.Part] = []
      text.removeFirst()
      while !text.contains("]") {
        parts.append(.text(String(text), isQuoted: true))
        text = ""
        guard let next = rest.popFirst() else { return nil }
        if case .text(let more, false) = next { text = more[...] } else { parts.append(next) }
      }
      index = Word(parts: parts + [.text(String(text.prefix { $0 != "]" }), isQuoted: true)])
      text = text.drop { $0 != "]" }.dropFirst()
    }
    isAppending = text.hasPrefix("+=")
    guard isAppending || text.hasPrefix("=") else { return nil }
    text = text.dropFirst(isAppending ? 2 : 1)
    value = Word(parts: (text.isEmpty ? [] : [.text(String(text), isQuoted: false)]) + rest)
  }
}
