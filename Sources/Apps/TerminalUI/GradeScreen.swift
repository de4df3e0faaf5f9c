import Driver
import Grades
import Lessons
import Scoring
import TranscriptFormat
import Typography

/// One run on one screen: the verdict, then each step with its mistakes, its help and its time.
package struct GradeScreen {
  private struct Step {
    let start: Moment
    let item: ScoredItem?
    var milliseconds: Int64 = 0
    var moments: [Moment] = []
  }

  private let grade: Grade
  private let moments: [Moment]
  private var steps: [Step] = []
  /// The command that plays the run.
  private let play: String

  /// Nil for a run without a verified score or without steps, which needs the full report.
  package init?(_ grade: Grade, _ transcript: Transcript, _ moments: [Moment], play: String) {
    let starts: [Moment] = moments.filter { $0.kind == .task }
    guard grade.status == .verified, !starts.isEmpty, transcript.format > 1 else { return nil }
    (self.grade, self.moments, self.play) = (grade, moments, play)
    let times: [Int64] = [0] + transcript.lines.map(\.record.time)
    let events = [String?: [Moment]](grouping: moments.filter { $0.kind != .task }, by: \.id)
    var indices: [String?: Int] = [:]
    for (start, end) in zip(starts, starts.dropFirst().map(\.position) + [times.count - 1]) {
      if indices[start.id] == nil {
        indices[start.id] = steps.count
        steps.append(
          Step(
            start: start, item: grade.items.first { $0.id == start.id },
            moments: events[start.id] ?? []))
      }
      steps[indices[start.id] ?? 0].milliseconds += max(0, times[end] - times[start.position])
    }
    steps.removeAll { $0.moments.isEmpty && $0.item?.maximum ?? 0 == 0 }
  }

  package func spans(on empty: Screen) -> [Span] {
    var screen: Screen = empty
    addVerdict(to: &screen)
    let footer: [Screen.Row] =
      screen.wrapped(
        .note,
        screen.tr("To open a moment, add the end of its row to:", "要打开某个时刻，请把该行末尾的参数加在这条命令后："))
      + screen.command(play)
    screen.blank()
    screen.add(table(limit: max(3, screen.room - screen.size(of: footer)), screen))
    screen.blank()
    screen.add(footer)
    return screen.spans
  }

  private func addVerdict(to screen: inout Screen) {
    let (points, mark): (Points, Int) = (grade.points, grade.mark.percent)
    let percent: String = points.percent?.points ?? "0"
    let style: Span.Style = grade.hasPassed.map { $0 ? .right : .wrong } ?? .emphasis
    let word: String? = grade.hasPassed.map {
      $0
        ? screen.tr("Passed", "通过")
        : grade.isCompleted ? screen.tr("Not passed", "未通过") : screen.tr("Not finished", "未完成")
    }
    let score: String = screen.tr(
      ": \(points.text) points (\(percent)%, pass mark \(mark)%)",
      "：\(points.text) 分（\(percent)%，及格线 \(mark)%）")
    screen.line(
      [Span(style, word.map { $0 + score } ?? grade.verdict[screen.language])]
        + screen.bar(points.score, of: points.maximum, style))
    let (mistakes, help): (Int, Int) = (
      moments.count(where: \.isMistake), moments.count(where: \.isHelp)
    )
    let facts: [String] = [
      grade.learner, grade.lesson.isEmpty ? grade.kind : grade.lesson, Self.duration(grade.time),
      screen.tr("mistakes: \(mistakes)", "错误 \(mistakes) 次"),
      screen.tr("help: \(help)", "求助 \(help) 次"),
      screen.tr("verified by replay", "已通过重放验证"),
    ]
    screen.line([Span(.note, facts.filter { !$0.isEmpty }.joined(separator: " · ").inOneLine)])
    if let credit = grade.creditLine {
      screen.add(screen.wrapped(.emphasis, credit[screen.language].inOneLine))
    }
    // The rows have the viewed solutions.
    for remark in grade.remarks where remark.code != .viewedSolution {
      screen.add(screen.wrapped(.hint, remark.message.inOneLine))
    }
  }

  /// Steps without mistakes or help give way first, then all but each step's first moment, then the last steps.
  private func table(limit: Int, _ screen: Screen) -> [Screen.Row] {
    let whole: [Screen.Row] = steps.flatMap { rows(of: $0, most: .max, screen) }
    guard whole.count > limit else { return whole }
    let notable: [Step] = steps.filter { !$0.moments.isEmpty }
    let layouts: [[Screen.Row]] = [.max, 2, 1, 0].map { most in
      (notable.isEmpty ? steps : notable).flatMap { rows(of: $0, most: most, screen) }
    }
    let shown = [Screen.Row]((layouts.first { $0.count < limit } ?? layouts[3]).prefix(limit - 1))
    let count: Int = whole.count - shown.count
    let rest: String = screen.tr(
      "  Rows left out: \(count). Type list in the player for all of them.",
      "  省略了 \(count) 行。在播放器中输入 list 可查看全部。")
    return shown + [[Span(.note, rest)]]
  }

  /// - Parameter most: the moments that get a row. With 0, the first shares the step's row.
  private func rows(of step: Step, most: Int, _ screen: Screen) -> [Screen.Row] {
    func link(_ moment: Moment) -> Span { Span(.command, "  --at \(max(1, moment.position))") }
    let width: Int = screen.width - 13
    let points = Points([step.item].compactMap(\.self))
    var mark: Screen.Mark = step.moments.contains(where: \.isMistake) ? .failed : .untouched
    if points.maximum > 0 {
      mark =
        step.item?.outcome == .open
        ? .current : Screen.Mark(score: points.score, of: points.maximum)
    }
    let ranked: [Moment] = step.moments.filter(\.isMistake) + step.moments.filter(\.isHelp)
    if most == 0, let first = ranked.first {
      let title: String = screen.column(step.start.text, width / 3) + " "
      let room: Int = width - title.displayWidth
      return [
        [
          screen.mark(mark), Span(.emphasis, title),
          Span(.text, screen.column(first.label(screen.language, width: room), room)), link(first),
        ]
      ]
    }
    let figures: String =
      (points.maximum > 0 ? points.text : "")
      + Self.duration(step.milliseconds).padded(to: 7, alignment: .right)
    let title: String = screen.column(step.start.text, width - figures.count)
    return [[screen.mark(mark), Span(.emphasis, title), Span(.text, figures), link(step.start)]]
      + ranked.prefix(most).sorted { $0.position < $1.position }.map {
        [
          Span(
            $0.isMistake ? .text : .hint,
            "    " + screen.column($0.label(screen.language, width: width - 2), width - 2)),
          link($0),
        ]
      }
  }

  private static func duration(_ milliseconds: Int64) -> String {
    let seconds: Int64 = milliseconds / 1_000
    return "\(seconds / 60):" + String(100 + seconds % 60).dropFirst()
  }
}
