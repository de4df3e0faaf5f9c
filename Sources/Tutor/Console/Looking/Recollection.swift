import Cluster

/// The output of typed lines, kept so that a line can mark its changes when it is typed again.
struct Recollection: Sendable {
  /// What follows a changed line, and the sentence that explains it the first time.
  struct Mark: Sendable {
    let sign: String
    let legend: String
  }

  private struct Sight: Sendable {
    let line: String
    let lines: [Substring]
  }

  private static let most = 100
  private var sights: [Sight] = []
  private var hasShownLegend: Bool = false

  /// True when the line has been typed before.
  func knows(_ line: String) -> Bool { sights.contains { $0.line == line } }

  /// The output with a mark after each line that differs, in more than its ages, from the command's last run.
  mutating func marked(_ text: String, of line: String, with mark: Mark) -> String {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    let before = sights.first { $0.line == line }?.lines
    sights.removeAll { $0.line == line }
    sights.append(Sight(line: line, lines: lines))
    if sights.count > Self.most { sights.removeFirst() }
    guard let before else { return text }
    let known = Set(before.map(Ages.removed))
    let isNew = lines.map { !$0.isEmpty && !known.contains(Ages.removed(from: $0)) }
    // Where everything is new, marks would tell nothing.
    guard isNew.contains(true), zip(lines, isNew).contains(where: { !$0.isEmpty && !$1 }) else {
      return text
    }
    let marked: String = zip(lines, isNew).map { line, isNew in
      isNew ? "\(line)  \(mark.sign)" : String(line)
    }
    .joined(separator: "\n")
    guard !hasShownLegend, text.last == "\n" else { return marked }
    hasShownLegend = true
    return marked + mark.legend
  }
}
