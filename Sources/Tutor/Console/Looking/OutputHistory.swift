import Cluster

/// The last output of recent commands, kept so that a repeated command can mark what has changed.
struct OutputHistory: Sendable {
  /// The sign that follows a changed line, and the legend that explains it the first time.
  struct Mark: Sendable {
    let sign: String
    let legend: String
  }

  private struct Entry: Sendable {
    let command: String
    let output: [Substring]
  }

  private static let capacity = 100
  /// Least recently run first.
  private var entries: [Entry] = []
  private var hasShownLegend: Bool = false

  /// True if there is saved output for the command.
  func knows(_ command: String) -> Bool { entries.contains { $0.command == command } }

  /// Saves a command's output, and returns it with a mark after each line that differs from the
  /// last run. Differences in ages, such as kubectl's AGE column, are ignored.
  mutating func marked(_ text: String, of command: String, with mark: Mark) -> String {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    let before = entries.first { $0.command == command }?.output
    entries.removeAll { $0.command == command }
    entries.append(Entry(command: command, output: lines))
    if entries.count > Self.capacity { entries.removeFirst() }
    guard let before else { return text }
    let known = Set(before.map(Ages.removed))
    let isNew = lines.map { !$0.isEmpty && !known.contains(Ages.removed(from: $0)) }
    // Marks are useless if every line has changed.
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
