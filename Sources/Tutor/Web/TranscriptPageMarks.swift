import Console
import LessonContent
import Transcripts
import Tree
import Typography

/// The places that a transcript page can jump to: tasks, mistakes and hints.
///
/// They come from the recording, so they need no replay and have the titles that the learner saw.
struct PageMarks {
  private enum Kind: String {
    case task, hint, solution, skipped
    /// A wrong answer, or an attempt that did not solve a task.
    case wrong
    /// A command that exited with an error.
    case failed
    /// An exam task or an interview answer that lost points.
    case lost
  }

  private(set) var marks: [Value] = []
  private var items: [String: ScoredItem] = [:]
  private var titles: [String: String] = [:]
  private var lastTask: Int?
  private let mistakes: Mistakes

  /// - Parameters:
  ///   - replayedItems: the items that each input changed, for release 0.2.0, which recorded none.
  ///   - replayedSteps: the lesson's step IDs, for the same release.
  init(
    _ transcript: Transcript, turns: [Transcript.Turn], replayedItems: [[ScoredItem]],
    replayedSteps: [String], lessons: [Lesson]
  ) {
    mistakes = Mistakes(transcript, lessons: lessons, replayedItems: replayedItems)
    for (number, part) in transcript.parts.enumerated() {
      let start = part.start
      let ids = [start.chosen, start.provenance.steps, transcript.items(in: part).map(\.id)]
      let steps = ids.first { !$0.isEmpty } ?? replayedSteps
      if number == 0 { addTasks(in: turns[0].output, at: 0, steps) }
      for index in part.range where index + 1 < turns.count {
        var record = transcript.lines[index].record
        if transcript.format == 1, index < replayedItems.count {
          record.items = replayedItems[index]
        }
        addTasks(in: turns[index + 1].before, at: index, steps)
        addEvents(of: record, at: index + 1, mode: start.kind)
        addTasks(in: turns[index + 1].output, at: index + 1, steps)
      }
    }
  }

  private mutating func add(_ kind: Kind, at position: Int, _ text: String, id: String? = nil) {
    var mark: Value = [
      "kind": .string(kind.rawValue), "at": .int(Int64(position)),
      "text": .string(TerminalSanitizer.line(String(text.unicodeScalars.prefix(120)))),
    ]
    mark["id"] = id.map(Value.string)
    marks.append(mark)
  }

  private mutating func addTasks(in screen: String, at position: Int, _ steps: [String]) {
    for row in screen.utf8.split(separator: 10) where row.count < 2_000 {
      guard let (number, title) = Self.heading(String(decoding: row, as: UTF8.self)),
        number != lastTask, number > 0
      else { continue }
      lastTask = number
      let id = number <= steps.count ? steps[number - 1] : nil
      if let id { titles[id] = title }
      add(.task, at: position, "\(number). \(title)", id: id)
    }
  }

  /// Reads the heading that `Page.rule` prints, in its usual or its accessible form.
  private static func heading(_ styledRow: String) -> (number: Int, title: String)? {
    let pieces = styledRow.split(separator: "\u{1B}", omittingEmptySubsequences: false)
    let row = (pieces.prefix(1) + pieces.dropFirst().map { $0.drop { $0 != "m" }.dropFirst() })
      .joined()
    let forms = [
      ("── ", "  ", "/", "  "), ("", ", step ", " of ", ": "), ("", "，第 ", " 步，共 ", " 步："),
    ]
    for (prefix, beforeNumber, beforeCount, beforeTitle) in forms where row.hasPrefix(prefix) {
      var rest = row.dropFirst(prefix.count).drop { !beforeNumber.hasPrefix(String($0)) }
      var numbers: [Int] = []
      for separator in [beforeNumber, beforeCount] where rest.hasPrefix(separator) {
        let digits = rest.dropFirst(separator.count).prefix(while: \.isNumber)
        if let number = Int(digits) { numbers.append(number) }
        rest = rest[digits.endIndex...]
      }
      guard numbers.count == 2, rest.hasPrefix(beforeTitle) else { continue }
      var title = rest.dropFirst(beforeTitle.count)
      while title.last == "─" || title.last == " " { title.removeLast() }
      return (numbers[0], String(title))
    }
    return nil
  }

  private mutating func addEvents(of record: LineRecord, at position: Int, mode: String) {
    for item in record.items {
      let old = items.updateValue(item, forKey: item.id)
      if item.outcome == .earlier || item == old { continue }
      if item.outcome == .skipped {
        add(.skipped, at: position, titles[item.id] ?? item.id)
      } else if ["exam", "interview"].contains(mode), item.outcome == .failed, item.maximum > 0 {
        add(.lost, at: position, titles[item.id] ?? item.id)
      }
    }
    let word = mode == "sandbox" ? nil : ControlWord.find(record.line)?.word
    if word == .hint, mode != "exam" { add(.hint, at: position, "") }
    if word == .solution, mode != "exam" { add(.solution, at: position, "") }
    if let kind = mistakes.kinds[position - 1] {
      add(kind == .wrong ? .wrong : .failed, at: position, record.line)
    } else if word == nil, mistakes.excused[position - 1] != nil {
      add(.hint, at: position, record.line)
    }
  }
}
