import AppSupport
import LessonContent
import Lessons
import Messages
import Scoring
import Typography

/// An exam's result on one screen, and each task's details. Both come from the report's scorecard,
/// so they reveal nothing that the report withholds.
package struct ExamScreen {
  private let session: any ScoredSession
  private let exam: ExamStatus
  private let verdict: Text
  private let card: Scorecard
  private let options: [String]
  /// The indexes of the spans that make up the full report.
  let range: ClosedRange<Int>

  /// Nil unless the spans contain the session's exam report.
  ///
  /// - Parameter options: the options that each suggested command needs for this learner and
  ///   course.
  package init?(_ session: any Session, _ spans: [Span], options: [String]) {
    guard let exam = session.asExam?.examStatus, let verdict = exam.verdict else { return nil }
    for (index, span) in spans.enumerated() {
      guard case .endOfPassage(.scorecard(.exam, let card)) = span.source else { continue }
      self.session = session
      self.exam = exam
      self.verdict = verdict
      self.card = card
      self.options = options.map(shellWord)
      range = ((spans[..<index].lastIndex { $0.source != .partOfPassage } ?? -1) + 1)...index
      return
    }
    return nil
  }

  private var isWithheld: Bool { session.sessionSettings.withholdsSolutions }
  private func line(_ command: String) -> String { ([command] + options).joined(separator: " ") }

  /// - Parameter number: the exam's number for `--result`; nil to print every task's details first.
  package func summary(number: Int?, on empty: Screen) -> [Span] {
    var screen: Screen = empty
    let footer: [Screen.Row] = footer(number, screen)
    let style: Span.Style = session.hasPassed ? .right : .wrong
    var heading: Screen.Row = [Span(style, verdict[screen.language])]
    heading += screen.bar(card.score, of: card.maximum, style)
    heading.append(Span(.note, "  " + card.fraction + screen.tr(" points", " 分")))
    screen.line(heading)
    if card.note.isEmpty { screen.blank() } else { screen.line([Span(.note, card.note)]) }
    let hasDomains: Bool = card.domains.count > 1 && card.score < card.maximum
    screen.add(tasks(limit: screen.room - screen.size(of: footer) - (hasDomains ? 1 : 0), screen))
    if hasDomains { addDomains(limit: screen.room - screen.size(of: footer) - 3, to: &screen) }
    if !footer.isEmpty { screen.blank() }
    screen.add(footer)
    guard number == nil, !isWithheld else { return screen.spans }
    return card.rows.indices.flatMap { details(of: $0, on: empty) + [Span(.text, "\n")] }
      + screen.spans
  }

  /// Returns a row for each task, or a grid if the tasks do not fit in `limit` rows.
  private func tasks(limit: Int, _ screen: Screen) -> [Screen.Row] {
    let isGrid: Bool = card.rows.count > limit
    let digits: Int = "\(card.rows.count)".count
    let scoreWidth: Int = 1 + (card.rows.map(\.fraction.count).max() ?? 0)
    let longest: Int = card.rows.map(\.name.displayWidth).max() ?? 0
    let titleWidth: Int = min(
      longest + 1, (isGrid ? screen.cellWidth : screen.width) - digits - scoreWidth - 4)
    let rows: [Screen.Row] = card.rows.enumerated().map { index, task -> Screen.Row in
      let number: String = "\(index + 1). ".padded(to: digits + 2, alignment: .right)
      let score: String = task.fraction.padded(to: scoreWidth, alignment: .right)
      let row: Screen.Row = [
        screen.mark(Screen.Mark(score: task.score, of: task.maximum)),
        Span(.text, number + screen.column(task.name, titleWidth) + score),
      ]
      guard !isGrid, session.items[index].attempts == 0 else { return row }
      return screen.truncated(
        row + [Span(.note, screen.tr("  not opened", "  未打开"))], to: screen.width)
    }
    return isGrid ? screen.grid(rows, limit: limit) : rows
  }

  private func addDomains(limit: Int, to screen: inout Screen) {
    screen.blank()
    guard card.domains.count < limit else {
      let names: [String] = card.domains.filter { $0.score < $0.maximum }
        .map { "\(Screen.short(domain: $0.name)) \($0.percent)%" }
      return screen.line(screen.list(screen.tr("Weakest: ", "薄弱领域："), names))
    }
    screen.line([Span(.emphasis, screen.tr("By domain, weakest first", "各领域成绩（由弱到强）"))])
    for domain in card.domains {
      screen.line(
        screen.domain(domain.name, percent: domain.percent, passMark: exam.passMark.percent))
    }
  }

  private func footer(_ number: Int?, _ screen: Screen) -> [Screen.Row] {
    if isWithheld { return screen.wrapped(.note, Text.solutionsWithheld[screen.language]) }
    guard let number else { return [] }
    let losses: [Int] = card.rows.map { $0.maximum - $0.score }
    let worst: Int = losses.firstIndex(of: losses.max() ?? 0) ?? 0
    let advice: String = screen.tr(
      "To see a task's checks, solution and what to study (or --task all):",
      "查看某题的评分点、解答和学习建议（--task all 查看全部）：")
    return screen.wrapped(.note, advice)
      + screen.command(line("kubestep exam --result \(number) --task \(worst + 1)"))
  }

  /// Returns one task's score, checks, solution and study advice.
  package func details(of index: Int, on empty: Screen) -> [Span] {
    let task: Scorecard = card.rows[index]
    var head: Screen = empty
    head.add(
      head.wrapped(.emphasis, "\(index + 1). \(task.name)\(head.tr(": ", "："))\(task.fraction)"))
    if !task.note.isEmpty { head.add(head.wrapped(.note, task.note)) }
    var tail: Screen = empty
    tail.add(footer(nil, empty))
    for link in task.links.isEmpty ? [task] : task.links {
      guard let lesson = link.lesson else { continue }
      let advice: (title: String, command: String) = StudyLink(lesson: lesson, step: link.step)
        .advice(in: session.course, tail.language)
      tail.add(tail.wrapped(.note, tail.tr("Study: ", "建议学习：") + advice.title))
      tail.add(tail.command(line(advice.command)))
    }
    if !isWithheld, task.score < task.maximum {
      tail.add(
        tail.wrapped(.note, tail.tr("Retry with the same names and numbers:", "重做本题（名称和数字不变）：")))
      tail.add(tail.command(line("kubestep exam --topic \(task.id) --seed \(exam.seed)")))
    }
    return head.spans + task.details + tail.spans
  }
}
