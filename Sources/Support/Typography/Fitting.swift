/// The alignment of text within a column.
package enum Alignment: Sendable { case left, right }

extension StringProtocol {
  /// The columns that this text takes on a terminal.
  package var displayWidth: Int { DisplayWidth.of(self) }

  /// Pads the text with spaces to `width` columns. Wider text is unchanged.
  package func padded(to width: Int, alignment: Alignment = .left) -> String {
    let missing = width - displayWidth
    guard missing > 0 else { return String(self) }
    let blanks = String(repeating: " ", count: missing)
    return alignment == .left ? self + blanks : blanks + self
  }

  /// Truncates the text to at most `width` columns, and appends `mark` if anything was removed.
  package func truncated(to width: Int, mark: String = "…") -> String {
    guard displayWidth > width else { return String(self) }
    let room = width - mark.displayWidth
    guard room >= 0 else { return String(prefix(columns: width)) }
    return prefix(columns: room) + mark
  }

  /// The longest prefix that fits in `columns`.
  package func prefix(columns: Int) -> SubSequence {
    var used = 0
    var end = startIndex
    while end < endIndex {
      used += DisplayWidth.of(self[end])
      if used > columns { break }
      end = index(after: end)
    }
    return self[..<end]
  }
}
