/// The output of typed lines, kept so that a line can mark its changes when it is typed again.
struct Recollection: Sendable {
  private struct Sight: Sendable {
    let line: String
    let lines: [Substring]
    /// The same line's output before the last change.
    let before: [Substring]?
  }

  private static let most = 100
  private var sights: [Sight] = []

  /// True when the line has been typed before.
  func knows(_ line: String) -> Bool { sights.contains { $0.line == line } }

  /// The output with a mark after each line that is new since the same command last showed something else. Repeating
  /// the command shows the same marks.
  mutating func marked(_ text: String, of line: String, with mark: String) -> String {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    let last = sights.first { $0.line == line }
    var before = last?.lines
    if let last, last.lines.map(Self.core) == lines.map(Self.core) { before = last.before }
    sights.removeAll { $0.line == line }
    sights.append(Sight(line: line, lines: lines, before: before))
    if sights.count > Self.most { sights.removeFirst() }
    guard let before else { return text }
    let known = Set(before.map(Self.core))
    let isNew = lines.map { !$0.isEmpty && !known.contains(Self.core($0)) }
    // Where everything is new, marks would tell nothing.
    guard isNew.contains(true), zip(lines, isNew).contains(where: { !$0.isEmpty && !$1 }) else {
      return text
    }
    return zip(lines, isNew).map { line, isNew in
      isNew ? "\(line)  \(mark)" : String(line)
    }
    .joined(separator: "\n")
  }

  /// A line without its ages, such as `5s` and `2m30s`.
  private static func core(_ line: Substring) -> String {
    line.split(separator: " ").filter { word in
      guard let unit = word.last, "smhd".contains(unit) else { return true }
      return !word.allSatisfy { $0.isNumber || "smhd".contains($0) }
    }
    .joined(separator: " ")
  }
}
