extension StringProtocol {
  /// Breaks one line into lines of at most `width` columns, between words or by the rules for
  /// Chinese. Unlike `wrapped`, which fills paragraphs, it preserves runs of spaces for columns and
  /// indentation.
  package func folded(width: Int, continuation: String = "") -> [String] {
    guard displayWidth > width else { return [String(self)] }
    let characters = Array(self)
    var lines: [String] = []
    var start = 0
    while start < characters.count {
      let lead = lines.isEmpty ? "" : continuation
      let room = Swift.max(2, width - lead.displayWidth)
      var used = 0
      var end = start
      var lastBreak = nil as Int?
      while end < characters.count {
        used += DisplayWidth.of(characters[end])
        if used > room, end > start { break }
        if end > start, Wrapping.canBreak(characters[end - 1], characters[end]) { lastBreak = end }
        end += 1
      }
      if end < characters.count {
        let endsAtSpace = characters[end] == " "
        if endsAtSpace || Wrapping.canBreak(characters[end - 1], characters[end]) {
          lastBreak = end
        }
        // Avoid a break that leaves only indentation on the line.
        let isBlank = characters[start..<(lastBreak ?? start)].allSatisfy { $0 == " " }
        // A word wider than the line may be a list, such as `a|b` or `a,b`, so break after a
        // separator.
        let afterSeparator = characters[start..<end].lastIndex { "|,".contains($0) }.map { $0 + 1 }
        end = (isBlank ? afterSeparator : lastBreak) ?? end
      }
      var line = lead + String(characters[start..<end])
      while line.last == " " { line.removeLast() }
      lines.append(line)
      start = end
      while start < characters.count, characters[start] == " " { start += 1 }
    }
    return lines
  }

  /// Appends this text to `head` as a row's last cell, and returns newline-terminated lines.
  /// Continuation lines align with the cell if that leaves enough room.
  package func hanging(behind head: String, width: Int) -> String {
    let indent = width - head.displayWidth < 20 ? 6 : head.displayWidth
    return (head + self).folded(width: width, continuation: String(repeating: " ", count: indent))
      .map { $0 + "\n" }.joined()
  }
}

extension String {
  /// Like `folded`, but never breaks within one of the phrases. One that is too wide is left for the terminal to wrap.
  package func folded(width: Int, continuation: String, keeping phrases: [String]) -> [String] {
    let rows: [String] = folded(width: width, continuation: continuation)
    guard rows.count > 1 else { return rows }
    let broken: [String] = phrases.filter { phrase in
      contains(phrase) && !rows.contains { $0.contains(phrase) }
    }
    guard let phrase = broken.max(by: { $0.count < $1.count }), let range = firstRange(of: phrase)
    else { return rows }
    // Punctuation stays with the phrase.
    var head: Substring = self[..<range.lowerBound]
    while head.last == "(" || head.last == "（" { head.removeLast() }
    let tail: Substring = self[range.upperBound...].drop(while: \.isPunctuation)
    let kept = String(self[head.endIndex..<tail.startIndex])
    let rest = String(tail.drop { $0 == " " })
    let after: [String] =
      rest.isEmpty
      ? []
      : (continuation + rest).folded(width: width, continuation: continuation, keeping: phrases)
    guard let last = head.lastIndex(where: { $0 != " " }) else {
      return [String(head) + kept] + after
    }
    let before: [String] = String(head[...last]).folded(
      width: width, continuation: continuation, keeping: phrases)
    return before + [continuation + kept] + after
  }
}

extension Wrapping {
  /// True when a line may break between the two characters.
  static func canBreak(_ left: Character, _ right: Character) -> Bool {
    if left == " " || right == " " { return right != " " }
    return !forbidsBreak(left, right)
  }
}
