import LessonContent
import Lessons
import Messages
import Scoring
import Tree
import Typography

/// A learner's progress on one screen: in the course, or in the open lesson.
package struct ProgressScreen {
  private let report: ProgressReport
  private let tree: Value
  private var screen: Screen

  package var spans: [Span] { screen.spans }

  package init(_ report: ProgressReport, on empty: Screen, isAtPrompt: Bool) {
    self.report = report
    tree = report.tree
    screen = empty
    addLessons()
    addExams()
    addDomains()
    addAdvice(rows("next"))
    screen.blank()
    if report.course.tracks.count > 1 {
      let names: String = report.course.tracks.map(\.id).joined(separator: tr(", ", "、"))
      let instruction: String =
        isAtPrompt ? tr("Type track", "输入 track") : tr("Add --track", "加上 --track")
      note(
        "\(instruction) NAME to choose a track (\(names)).", "\(instruction) NAME 选择学习路线（\(names)）。"
      )
    }
    let instruction: String = isAtPrompt ? tr("Type progress", "输入 progress") : tr("Add", "加上")
    note("\(instruction) --all for the full report.", "\(instruction) --all 查看完整报告。")
  }

  init(_ report: ProgressReport, on empty: Screen, lesson: Lesson, steps: [StepRow]) {
    self.report = report
    tree = report.tree
    screen = empty
    addSteps(steps, of: lesson)
    screen.blank()
    screen.line(report.trackHeading(screen))
    addAdvice(Array(rows("next").filter { $0.briefText("target") != lesson.id }.prefix(1)))
    screen.blank()
    note(
      "Type progress --all for every step and the full report.", "输入 progress --all 查看所有步骤和完整报告。")
  }

  private func rows(_ key: String) -> [Value] { tree[key]?.array ?? [] }
  private func tr(_ english: String, _ chinese: String) -> String { screen.tr(english, chinese) }

  private mutating func note(_ english: String, _ chinese: String) {
    screen.add(screen.wrapped(.note, tr(english, chinese)))
  }

  // MARK: The course

  private mutating func addLessons() {
    screen.line(report.trackHeading(screen))
    for state in [CourseList.Progress.State.passed, .notPassed, .started] {
      let names: [String] = report.names(of: rows("lessons"), in: state)
      let label: String =
        "  " + CourseList.Progress(state).remarks[0][screen.language].padded(to: 13)
      if !names.isEmpty { screen.line(screen.list(label, names), state == .started ? .high : .low) }
    }
  }

  private mutating func addExams() {
    let exams: [Value] = rows("exams")
    guard !exams.isEmpty else { return }
    let command: String = report.line("exam --result N")
    screen.blank()
    screen.line([
      Span(.emphasis, tr("Latest exams", "最近的考试")),
      Span(.note, tr(" (details: \(command))", "（详情：\(command)）")),
    ])
    for index in exams.indices.reversed().prefix(3) {
      let exam: Value = exams[index]
      let hasPassed: Bool = exam["passed"] == true
      let verdict: String = hasPassed ? tr("passed", "通过") : tr("not passed", "未通过")
      let number: String = "\(index + 1)".padded(to: 2 + "\(exams.count)".count, alignment: .right)
      let row: Screen.Row = [
        Span(.text, "\(number)  \(exam.briefText("date"))\(exam.score)  "),
        Span(hasPassed ? .right : .wrong, verdict.padded(to: 12)),
        Span(.text, exam.briefText("title")),
      ]
      screen.line(row, index == exams.count - 1 ? .required : .low)
    }
  }

  /// Shows one curriculum: the track's, or else that of the latest exam.
  private mutating func addDomains() {
    let known: [String] = rows("domains").map { $0.briefText("exam") }
    // Later entries take precedence.
    let candidates: [String] = known + report.exams.compactMap(\.curriculum) + [report.track.id]
    guard let id = candidates.last(where: { known.contains($0) }) else { return }
    var table: [Screen.Row] = [[Span(.emphasis, id.uppercased() + tr(" domains", " 考试领域"))]]
    for domain in rows("domains") where domain.briefText("exam") == id {
      let tried: String = (domain.briefText("tried") + "/" + domain.briefText("tasks"))
        .padded(to: 5, alignment: .right)
      let percent: Int? = domain["percent"]?.int.map { Int($0) }
      table.append(
        screen.domain(
          domain.briefText("name"), percent: percent, passMark: PracticeDefaults.examPassMark)
          + [Span(.note, tr("  \(tried) tried", "  做过 \(tried)"))])
    }
    screen.blank()
    screen.add(table, .high)
  }

  private mutating func addAdvice(_ advice: [Value]) {
    guard !advice.isEmpty else { return }
    screen.blank()
    screen.line([Span(.emphasis, tr("What to do next", "下一步"))])
    for (number, item) in zip(1..., advice) {
      var title: Screen.Row = [Span(.text, "  \(number). " + item.briefText("title"))]
      let reason: String = " · " + item.briefText("reason")
      if (title[0].text + reason).displayWidth <= screen.width { title.append(Span(.note, reason)) }
      let priority: Screen.Priority =
        switch number {
        case 1: .required
        case 2: .high
        default: .low
        }
      screen.add(
        [screen.truncated(title, to: screen.width)]
          + screen.command(item.briefText("command"), indent: 5),
        priority)
    }
  }

  // MARK: The open lesson

  /// Lists the parts, with the steps of the current one, or of all if there is room.
  private mutating func addSteps(_ steps: [StepRow], of lesson: Lesson) {
    let results: [ScoredItem] = steps.map(\.result)
    let total: (score: Int, maximum: Int) = Self.points(results)
    let score: String = tr(
      ": \(total.score) of \(total.maximum) points", "：\(total.score)/\(total.maximum) 分")
    screen.line(
      [Span(.emphasis, lesson.title[screen.language] + score)]
        + screen.bar(total.score, of: total.maximum))
    let current: Int = steps.firstIndex(where: \.isCurrent) ?? steps.count - 1
    // The track, the advice and the note below take five rows.
    let room: Int = max(1, screen.room - 5 - lesson.parts.count)
    var shown: [Int] = steps.indices.filter {
      steps.count <= room || lesson.part(ofStep: $0) == lesson.part(ofStep: current)
    }
    shown = Array(shown.sorted { abs($0 - current) < abs($1 - current) }.prefix(room))
    for (number, part) in lesson.parts.enumerated() {
      let indexes: [Int] = steps.indices.filter { lesson.part(ofStep: $0) == number }
      if lesson.parts.count > 1 {
        let name: String =
          tr("Part \(number + 1): ", "第 \(number + 1) 部分：") + part.title[screen.language]
        let length: String = Text(minutes: part.minutes)[screen.language]
        screen.line(row("\(name) · \(length)", indexes.map { results[$0] }, indent: 0), .high)
      }
      for index in indexes where shown.contains(index) {
        let name: String =
          "\(index + 1)".padded(to: 2, alignment: .right) + "  " + steps[index].title
        screen.line(row(name, [results[index]], indent: 2, isCurrent: steps[index].isCurrent))
      }
    }
  }

  private func row(_ name: String, _ items: [ScoredItem], indent: Int, isCurrent: Bool = false)
    -> Screen.Row
  {
    let total: (score: Int, maximum: Int) = Self.points(items)
    let isOpen: Bool = items.contains { $0.outcome == .open }
    let mark: Screen.Mark =
      if isCurrent {
        .current
      } else if isOpen {
        .untouched
      } else {
        Screen.Mark(score: total.score, of: total.maximum)
      }
    return [
      Span(.text, "".padded(to: indent)),
      screen.mark(mark),
      Span(isCurrent ? .emphasis : .text, screen.column(name, min(56, screen.width - 9) - indent)),
      Span(.note, total.maximum > 0 ? "  \(total.score)/\(total.maximum)" : ""),
    ]
  }

  /// Sums the items' scores, and converts thousandths to whole points.
  private static func points(_ items: [ScoredItem]) -> (score: Int, maximum: Int) {
    (items.map(\.score).reduce(0, +) / 1_000, items.map(\.maximum).reduce(0, +) / 1_000)
  }
}

extension ProgressReport {
  func trackHeading(_ screen: Screen) -> Screen.Row {
    [Span(.emphasis, headline)] + screen.bar(doneCount, of: trackLessons.count)
  }
}
