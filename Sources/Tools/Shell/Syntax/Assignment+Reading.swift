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
    let parts: [Word.Part] = (text.isEmpty ? [] : [.text(String(text), isQuoted: false)]) + rest
    value = Word(parts: parts.indices.flatMap { Self.expandingTildes(at: $0, in: parts) })
  }

  /// Replaces `~` with the home directory at the start of a value and after each unquoted colon.
  private static func expandingTildes(at index: Int, in parts: [Word.Part]) -> [Word.Part] {
    guard case .text(let text, false) = parts[index], text.contains("~") else {
      return [parts[index]]
    }
    let home = Parameter(
      name: "HOME", operator: "-", word: Word(parts: [.text("~", isQuoted: true)]))
    let items: [Substring] = text.split(separator: ":", omittingEmptySubsequences: false)
    return items.enumerated().flatMap { position, item -> [Word.Part] in
      let colon: String = position < items.count - 1 ? ":" : ""
      let endsItem: Bool = !colon.isEmpty || index == parts.count - 1
      guard position > 0 || index == 0, item.hasPrefix("~/") || item == "~" && endsItem else {
        return [.text(item + colon, isQuoted: false)]
      }
      return [.parameter(home, isQuoted: true), .text(item.dropFirst() + colon, isQuoted: false)]
    }
  }
}
