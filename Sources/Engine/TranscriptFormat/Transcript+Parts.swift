import Scoring
import Tree

extension Transcript {
  /// Consecutive inputs that ran in one session. A new part begins when a learner resumes a lesson
  /// or a quiz that has changed too much to replay.
  package struct Part: Sendable {
    /// The start record, with the engine and content that last replayed or extended this part.
    package var start: SessionStart
    /// Indices into `lines`.
    package var range: Range<Int>
  }

  /// The scored items at the end of the session, as recorded.
  package var items: [ScoredItem] { parts.last.map(items(in:)) ?? [] }

  /// True for an exam that has inputs, and was left without being submitted.
  package var isUnsubmittedExam: Bool { start?.kind == .exam && !lines.isEmpty && !isFinished }

  /// The scored items that the record claims; nil for an unsubmitted exam without provisional points.
  package var claimedItems: [ScoredItem]? { isUnsubmittedExam ? provisionalItems : items }

  /// The scored items at the end of a part, as recorded, in the order in which they first appear.
  package func items(in part: Part) -> [ScoredItem] {
    guard !part.range.isEmpty else { return part.start.carried ?? [] }
    var items: [ScoredItem] = []
    var indices: [String: Int] = [:]
    for line in lines[part.range] {
      for item in line.record.items {
        if let index = indices[item.id] {
          items[index] = item
        } else {
          indices[item.id] = items.count
          items.append(item)
        }
      }
    }
    return items
  }

  /// When the session began, in Unix seconds on the learner's clock.
  package var startDate: Int64 { Self.validDate(header.timestamp) }

  /// An exam's time limit at its last input.
  package var minutes: Int? {
    start?.minutes.map { lines.compactMap(\.record.minutes).reduce($0, max) }
  }

  package var isFinished: Bool { lines.last?.record.isFinished ?? false }
  package var lastDate: Int64 { lines.last.map(date) ?? startDate }

  /// The attempt's timing, for comparison with an assignment's schedule.
  package var clock: AttemptClock {
    AttemptClock(
      start: startDate, lastInput: lastDate, minutes: minutes, tasks: start?.chosen.count ?? 0,
      isFinished: isFinished)
  }

  /// Limits a date to the years 1970 to 9999.
  private static func validDate(_ seconds: Int64) -> Int64 { min(max(seconds, 0), 253_402_000_000) }

  /// When an input was entered, in Unix seconds on the learner's clock.
  package func date(of line: Line) -> Int64 {
    Self.validDate(max(line.record.date ?? 0, startDate + line.record.time / 1_000))
  }

  /// The ID of the lesson step at which each input of a part was typed.
  ///
  /// Releases before 0.5.0 did not record it. Their prompts show the step's number, and the
  /// recorded items (format 2) or the lesson itself (format 1) supply the IDs.
  package func stepIDs(in part: Part, lessonSteps: [String]) -> [String?] {
    let ids = format == 1 ? lessonSteps : items(in: part).map(\.id)
    let prefix = part.start.lesson + " "
    let isNumbered = format == 1 || part.start.setup["earlier"] == nil
    var reached = 0
    return lines[part.range].map { line in
      if let step = line.record.step { return step }
      guard isNumbered, line.screen.hasPrefix(prefix),
        let number = Int(line.screen.dropFirst(prefix.count).prefix(while: \.isNumber))
      else { return nil }
      // While the learner revisits an earlier step, the prompt shows that step's number.
      reached = max(reached, number)
      return ids.indices.contains(reached - 1) ? ids[reached - 1] : nil
    }
  }
}

extension Transcript.Line {
  /// The screen output before the prompt's row, and the output after the echoed input.
  package var splitScreen: (before: String, output: String) {
    let echo = record.line + "\n"
    // The input's text can also occur in earlier output, so prefer an occurrence after a prompt.
    let prompts: [String] = ["> ", "? ", "？ ", ": ", "：", "# ", "$ "]
    guard let first = screen.firstRange(of: echo) else { return ("", screen) }
    let echoes = sequence(first: first) {
      screen[$0.lowerBound...].dropFirst().firstRange(of: echo)
    }
    let range: Range<String.Index> =
      echoes.first { prompts.contains(where: screen[..<$0.lowerBound].hasSuffix) } ?? first
    let before = screen[..<range.lowerBound].lastIndex(of: "\n").map { screen[...$0] } ?? ""
    return (String(before), String(screen[range.upperBound...]))
  }
}
