import Scoring
import TranscriptFormat
import Tree

/// A transcript's distinct inputs, classified by how suspicious it is for two students to share
/// one. Each entry is a normalized input, a tab, and the step's ID.
package struct InputProfile: Hashable, Codable, Sendable {
  /// The limit on the entries of each kind, and on the characters of each input.
  static let limit: Int = 200
  /// A command counts as suggested if it was on the screen within this many inputs.
  private static let screenLookback: Int = 30

  /// The inputs that the lesson or the screen suggested, which any student might type.
  private(set) var expected: [String] = []
  /// The student's own commands, other than mistakes.
  private(set) var detours: [String] = []
  /// The student's own commands that were rejected or undone.
  private(set) var mistakes: [String] = []

  /// The entries of any kind that failed.
  private(set) var failures: [String] = []

  package init() {}

  package init(_ transcript: Transcript, _ invitations: Invitations) {
    let offered: [CommandWords] = invitations.lines.map { CommandWords($0) }
    let lines: [Transcript.Line] = transcript.lines
    var screens: [Int: [CommandWords]] = [:]
    var seen: Set<String> = []
    for (index, line) in lines.enumerated() where seen.count < 3 * Self.limit {
      let record: LineRecord = line.record
      let text: String = Self.normalized(
        record.line + record.edits.map { " " + ($0.text ?? "") }.joined())
      let entry: String = text + "\t" + (record.step ?? "")
      guard !text.isEmpty, seen.insert(entry).inserted else { continue }
      let command = CommandWords(text)
      let isRejected: Bool = record.exit != 0 && !invitations.blamelessFailures.contains(index)
      func wasShown() -> Bool {
        (max(0, index - Self.screenLookback)...index).reversed().contains { earlier in
          let rows: [CommandWords] = screens[earlier] ?? Self.rows(before: earlier, in: lines)
          screens[earlier] = rows
          return rows.contains { command.words.isSubset(of: $0.words) }
        }
      }
      // An input is no evidence of copying if it is trivial, answers or solves an item, only waits
      // or asks for help, or was suggested by the course or the screen.
      let isInvited: Bool =
        invitations.inputs.contains(index) || text.count < 3 || !text.contains(" ") && !isRejected
        || record.items.contains { $0.answer != nil || $0.outcome == .passed }
        || ["sleep ", "kubectl explain "].contains(where: text.hasPrefix)
        || command.words.contains("--help") || offered.contains { $0.offers(command) } || wasShown()
      let isUndone: Bool = lines.dropFirst(index + 1).first?.record.line.trimmed == "undo"
      let kind: WritableKeyPath<InputProfile, [String]> =
        if isInvited {
          \.expected
        } else if isRejected || isUndone {
          \.mistakes
        } else {
          \.detours
        }
      if self[keyPath: kind].count < Self.limit { self[keyPath: kind].append(entry) }
      if record.exit != 0 { failures.append(entry) }
    }
  }

  /// True if the course content lists the input, so that `init` will classify it as expected.
  package static func isListed(_ record: LineRecord, in invitations: Invitations) -> Bool {
    record.edits.isEmpty && invitations.lines.contains(record.line)
      && CommandWords(record.line).offers(CommandWords(normalized(record.line)))
  }

  var all: [String] { expected + personal }
  /// The student's own commands, which nothing suggested.
  var personal: [String] { mistakes + detours }

  /// A copy in which the entries in `invited` are reclassified as expected.
  func expecting(_ invited: Set<String>) -> InputProfile {
    var profile: InputProfile = self
    profile.expected += personal.filter(invited.contains)
    profile.detours.removeAll(where: invited.contains)
    profile.mistakes.removeAll(where: invited.contains)
    return profile
  }

  /// An entry without its step.
  static func input(of entry: String) -> String { String(entry.prefix { $0 != "\t" }) }

  /// Removes the differences that are easy to introduce when copying: spaces, quotes, `=` after a
  /// flag, the alias `k` and generated Pod names.
  package static func normalized(_ line: String) -> String {
    var words: [Substring] = line.prefix(4 * limit).filter { $0 != "'" && $0 != "\"" }
      .split(whereSeparator: \.isWhitespace)
    if words.first == "k" { words[0] = "kubectl" }
    words = words.flatMap { $0.hasPrefix("--") ? $0.split(separator: "=", maxSplits: 1) : [$0] }
      .map { word in
        NameShape.of(word).flatMap { $0.contains("-*") ? $0[...] : nil } ?? word
      }
    return String(words.joined(separator: " ").prefix(limit))
  }

  /// The screen rows between an input and the previous one. For an archived revision of a lesson,
  /// the screen is the only source of its text. Each row is joined with the next, because a command
  /// may wrap.
  private static func rows(before index: Int, in lines: [Transcript.Line]) -> [CommandWords] {
    let text: String =
      (index > 0 ? lines[index - 1].splitScreen.output : "") + lines[index].splitScreen.before
    let rows: [String] = Array(text.utf8.suffix(6_000)).split(separator: 0x0A)
      .map { String(decoding: $0, as: UTF8.self) }
    return zip(rows, rows.dropFirst() + [""]).map { CommandWords($0 + " " + $1) }
  }
}

extension InputProfile {
  var tree: Value {
    .array([expected, detours, mistakes, failures].map { .array($0.map(Value.string)) })
  }

  init(_ tree: Value) {
    let lists: [[String]] = (tree.array ?? []).map { ($0.array ?? []).compactMap(\.string) }
    guard lists.count == 4 else { return }
    expected = lists[0]
    detours = lists[1]
    mistakes = lists[2]
    failures = lists[3]
  }
}
