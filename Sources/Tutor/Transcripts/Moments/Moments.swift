import Console
import LessonContent
import Typography

/// The steps, mistakes and help of a transcript, for the player, the report and the replay page.
///
/// They come from the recording, so they need no replay and have the words that the learner saw.
package struct Moments {
  /// In order.
  package private(set) var all: [Moment] = []
  private var step: String?
  /// The choices that were on the screen last, by letter.
  private var choices: [Substring: String] = [:]
  private var withholdsSolutions: Bool = false
  private var items: [String: ScoredItem] = [:]
  private var titles: [String: String] = [:]
  private var lastTask: Int?
  private let mistakes: Mistakes

  /// - Parameters:
  ///   - replayedItems: the items that each input changed, for release 0.2.0, which recorded none.
  ///   - replayedSteps: the lesson's step IDs, for the same release.
  package init(
    _ transcript: Transcript, turns: [Transcript.Turn], replayedItems: [[ScoredItem]] = [],
    replayedSteps: [String] = [], lessons: [Lesson]
  ) {
    mistakes = Mistakes(transcript, lessons: lessons, replayedItems: replayedItems)
    let asked: [Moment] = transcript.questions.map {
      Moment(.help, at: $0.position, $0.text, id: $0.step)
    }
    let help = [Int: [Moment]](
      grouping: transcript.freeHelp(lessons: lessons) + asked, by: \.position)
    for (number, part) in transcript.parts.enumerated() {
      let start = part.start
      let ids = [start.chosen, start.provenance.steps, transcript.items(in: part).map(\.id)]
      let steps = ids.first { !$0.isEmpty } ?? replayedSteps
      withholdsSolutions = start.surroundings.withholdsSolutions
      if number == 0 {
        addTasks(in: turns[0].output, at: 0, steps)
        for moment in help[0] ?? [] { add(moment.kind, at: 0, moment.text) }
      }
      for index in part.range where index + 1 < turns.count {
        var record = transcript.lines[index].record
        if transcript.format == 1, index < replayedItems.count {
          record.items = replayedItems[index]
        }
        addTasks(in: turns[index + 1].before, at: index, steps)
        addEvents(of: record, at: index + 1, mode: start.kind)
        addTasks(in: turns[index + 1].output, at: index + 1, steps)
        for moment in help[index + 1] ?? [] { add(moment.kind, at: index + 1, moment.text) }
      }
    }
  }

  private mutating func add(
    _ kind: Moment.Kind, at position: Int, _ text: String, id: String? = nil
  ) {
    all.append(Moment(kind, at: position, text, id: id ?? step))
  }

  private mutating func addTasks(in screen: String, at position: Int, _ steps: [String]) {
    for row in screen.utf8.split(separator: 10) where row.count < 2_000 {
      let text = String(decoding: row, as: UTF8.self)
      if text.hasPrefix("  "), text.dropFirst(2).first?.isLowercase == true,
        text.dropFirst(3).hasPrefix("  ")
      {
        choices[text.dropFirst(2).prefix(1)] = String(text.dropFirst(5)).squeezed
      }
      guard let (number, title) = Self.heading(text),
        number != lastTask, number > 0
      else { continue }
      lastTask = number
      let id = number <= steps.count ? steps[number - 1] : nil
      if let id { titles[id] = title }
      (step, choices) = (id, [:])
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
        add(.skipped, at: position, titles[item.id] ?? item.id, id: item.id)
      } else if ["exam", "interview"].contains(mode), item.outcome == .failed, item.maximum > 0 {
        add(.lost, at: position, titles[item.id] ?? item.id, id: item.id)
      }
    }
    let word = mode == "sandbox" ? nil : ControlWord.find(record.line)?.word
    if word == .hint, mode != "exam" { add(.hint, at: position, "") }
    if word == .solution, mode != "exam" { add(.solution, at: position, "") }
    let answered: ScoredItem? = record.items.first { $0.answer != nil }
    if let guess = record.missedGuess {
      addWrong(guess.answer, truth: guess.truth, record, at: position)
    } else if mistakes.kinds[position - 1] == .wrong, let item = answered, let answer = item.answer
    {
      addWrong(
        answer, truth: withholdsSolutions && item.maximum > 0 ? nil : item.truth, record,
        at: position)
    } else if let kind = mistakes.kinds[position - 1] {
      add(kind == .wrong ? .wrong : .failed, at: position, record.line)
    } else if word == nil, mistakes.excused[position - 1] != nil {
      add(.hint, at: position, record.line)
    }
  }

  private mutating func addWrong(
    _ answer: String, truth: String?, _ record: LineRecord, at position: Int
  ) {
    func words(_ answer: String) -> String {
      choices[answer[...]].map { ".。".contains($0.suffix(1)) ? String($0.dropLast()) : $0 }
        ?? answer
    }
    let own: String = record.ownWords.last.map { " (\"\($0)\")" } ?? ""
    var moment = Moment(.wrong, at: position, words(answer) + own, id: step)
    moment.answer = Moment.shortened(words(answer))
    moment.truth = truth.map(words).map(Moment.shortened)
    all.append(moment)
  }
}
