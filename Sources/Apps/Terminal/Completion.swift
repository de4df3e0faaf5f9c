import Typography

/// One way to complete the word before the cursor.
package struct Completion: Equatable, Sendable {
  /// The text that replaces the whole word.
  package var text: String
  /// A description, shown beside the text in the listing.
  package var summary: String?
  /// The number of UTF-8 bytes before the cursor to replace. Nil replaces the text after the last
  /// whitespace.
  package var replacedBytes: Int?

  package init(_ text: String, summary: String? = nil, replacedBytes: Int? = nil) {
    self.text = text
    self.summary = summary
    self.replacedBytes = replacedBytes
  }
}

/// The effect of one TAB: the text to insert, or the candidates to list.
struct CompletionStep {
  struct Insertion: Equatable {
    var replaced: String
    var text: String
    /// True if a space already follows the completed word, so the cursor only moves past it.
    var skipsBlank = false
  }

  /// The line's text before and after the cursor.
  let before: String
  let after: String
  let candidates: [Completion]
  let insertion: Insertion?

  init(before: String, after: String, candidates: [Completion]) {
    self.before = before
    self.after = after
    self.candidates = candidates
    insertion = Self.insertion(before: before, after: after, candidates: candidates)
  }

  var isUnique: Bool { candidates.allSatisfy { $0.text == candidates.first?.text } }

  private static func insertion(
    before: String, after: String, candidates: [Completion]
  ) -> Insertion? {
    guard let first = candidates.first else { return nil }
    let word = Self.word(before, replacedBytes: first.replacedBytes)
    let isUnique = candidates.allSatisfy { $0.text == first.text }
    if isUnique {
      // No space follows a path, flag or field that can continue, or a word inside quotes.
      let canContinue: Bool =
        ["/", "=", "."].contains(first.text.last) || ["'", "\""].contains(after.first)
      if canContinue {
        return first.text == word ? nil : Insertion(replaced: word, text: first.text)
      }
      let hasBlank = after.first == " "
      return Insertion(
        replaced: word, text: first.text + (hasBlank ? "" : " "), skipsBlank: hasBlank)
    }
    let common = candidates.dropFirst().reduce(first.text) { $0.commonPrefix(with: $1.text) }
    guard common.utf8.count > word.utf8.count else { return nil }
    return Insertion(replaced: word, text: common)
  }

  private static func word(_ before: String, replacedBytes: Int?) -> String {
    if let replacedBytes {
      return String(decoding: before.utf8.suffix(replacedBytes), as: UTF8.self)
    }
    guard let blank = before.lastIndex(where: { " \t\n".contains($0) }) else { return before }
    return String(before[before.index(after: blank)...])
  }

  /// Lists at most 200 candidates in columns that read downward. If they have summaries and fit the
  /// screen, each gets its own line.
  func listing(columns: Int, rows: Int) -> String {
    let shown: ArraySlice<Completion> = abbreviated.prefix(200)
    var lines =
      shown.count < rows && shown.contains { $0.summary != nil }
      ? summaries(shown, columns: columns) : grid(shown.map(\.text), columns: columns)
    if shown.count < candidates.count { lines.append("… \(candidates.count - shown.count)") }
    return lines.map { $0 + "\n" }.joined()
  }

  /// The candidates with a long common prefix, such as `pod.spec.containers.`, shortened to `…`.
  private var abbreviated: [Completion] {
    let common: String = candidates.reduce(candidates.first?.text ?? "") {
      $0.commonPrefix(with: $1.text)
    }
    let length: Int = common.lastIndex { "/=.,".contains($0) }.map { common[...$0].count } ?? 0
    guard length > 12 else { return candidates }
    return candidates.map { Completion("…" + $0.text.dropFirst(length), summary: $0.summary) }
  }

  private func summaries(_ shown: ArraySlice<Completion>, columns: Int) -> [String] {
    let width = min(shown.map(\.text.displayWidth).max() ?? 0, max(columns / 2, 10))
    return shown.map { candidate in
      guard let summary = candidate.summary else { return candidate.text }
      return (candidate.text.padded(to: width) + "  " + summary).truncated(to: columns - 1)
    }
  }

  private func grid(_ texts: [String], columns: Int) -> [String] {
    let width = (texts.map(\.displayWidth).max() ?? 0) + 2
    let columnCount = max(1, (columns + 1) / width)
    let rowCount = (texts.count + columnCount - 1) / columnCount
    return (0..<rowCount).map { row in
      let cells = stride(from: row, to: texts.count, by: rowCount).map { texts[$0] }
      return cells.dropLast().map { $0.padded(to: width) }.joined() + (cells.last ?? "")
    }
  }
}

extension String {
  func commonPrefix(with other: String) -> String {
    var end = startIndex
    var otherIndex = other.startIndex
    while end < endIndex, otherIndex < other.endIndex, self[end] == other[otherIndex] {
      formIndex(after: &end)
      other.formIndex(after: &otherIndex)
    }
    return String(self[..<end])
  }
}
