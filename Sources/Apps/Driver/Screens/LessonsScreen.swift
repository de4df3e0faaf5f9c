import Console
import CourseFormat
import DiskReading
import LessonContent
import Lessons
import Messages
import Typography

/// The course on one screen. A section with too many lessons for a row each becomes a grid.
package struct LessonsScreen {
  package let report: ProgressReport
  /// The session at whose prompt the list is shown.
  var session: (any Session)?
  /// For each imported scenario, by ID: whether it runs in the simulator.
  package var verdicts: [String: ScenarioVerdicts.Verdict] = [:]

  package init(
    report: ProgressReport, session: (any Session)? = nil,
    verdicts: [String: ScenarioVerdicts.Verdict] = [:]
  ) {
    self.report = report
    self.session = session
    self.verdicts = verdicts
  }

  /// The open lesson, or else the one to take next.
  private var current: String? {
    session?.asLesson?.lessonPosition?.lesson.id ?? report.overview.last
      ?? report.course.next(on: report.track, passed: report.overview.completed)?.id
  }

  package func spans(on empty: Screen) -> [Span] {
    var screen: Screen = empty
    let others: [CourseItem] =
      report.track.lessons.isEmpty ? [] : report.course.lessons(off: report.track)
    let footer: [Screen.Row] = footer(screen)
    screen.line(report.trackHeading(screen))
    let room: Int = screen.room - footer.count
    let reserved: Int = others.isEmpty ? 0 : 1 + screen.gridHeight(others.count)
    let minimumRows: Int = min(
      screen.gridHeight(report.trackLessons.count), room - min(2, reserved))
    screen.add(rows(report.trackLessons, limit: max(minimumRows, room - reserved), screen))
    if !others.isEmpty {
      screen.blank()
      screen.line([Span(.emphasis, report.track.titleOfOthers[screen.language])])
      screen.add(rows(others, limit: screen.room - footer.count, screen))
    }
    screen.blank()
    screen.add(footer)
    return screen.spans
  }

  private func footer(_ screen: Screen) -> [Screen.Row] {
    let isOpen: Bool = session?.mode == .lesson
    let meanings: [(mark: Screen.Mark, text: String)] = [
      (.current, isOpen ? screen.tr("current", "当前") : screen.tr("next", "下一课")),
      (.passed, screen.tr("done", "已完成")), (.partial, screen.tr("in progress", "进行中")),
      (.failed, screen.tr("not passed", "未通过")),
    ]
    let used: [Screen.Mark] = report.course.present.map(mark)
    let legend: Screen.Row = meanings.filter { used.contains($0.mark) }
      .flatMap { [screen.mark($0.mark), Span(.note, $0.text + "  ")] }
    let open: String = session == nil ? report.line("learn NAME") : "open NAME"
    let advice: String =
      session == nil
      ? screen.tr(
        "Add --all for details. To start a lesson: \(open)", "加上 --all 查看详情。开始一课：\(open)")
      : screen.tr(
        "Type \(open) to start one, or lessons --all for details.",
        "输入 \(open) 开始一课，lessons --all 查看详情。")
    return [screen.truncated(legend, to: screen.width)] + screen.wrapped(.note, advice)
  }

  private func mark(_ item: CourseItem) -> Screen.Mark {
    if item.id == current { return .current }
    return switch report.overview.progress[item.id]?.state {
    case .passed?: .passed
    case .notPassed?: .failed
    case .started?: .partial
    case nil: .untouched
    }
  }

  private func rows(_ items: [CourseItem], limit: Int, _ screen: Screen) -> [Screen.Row] {
    let isGrid: Bool = items.count > limit
    let idWidth: Int = report.course.present.map(\.id.displayWidth).max() ?? 0
    let titleWidth: Int = items.map { $0.title[screen.language].displayWidth }.max() ?? 0
    let rows: [Screen.Row] = items.map { item -> Screen.Row in
      let title: String = item.title[screen.language]
      var row: Screen.Row = [
        screen.mark(mark(item)), Span(item.id == current ? .emphasis : .text, item.id),
      ]
      if let verdict = verdicts[item.id] {
        let word: String =
          ["works": screen.tr("works", "可用"), "stops": screen.tr("stops", "中断")][verdict.kind]
          ?? "?"
        let gap = String(repeating: " ", count: isGrid ? 1 : idWidth - item.id.displayWidth + 2)
        return row + [Span(.note, gap + (isGrid ? word : verdict.text[screen.language]))]
      }
      // An ID describes its lesson only in English.
      if isGrid, screen.language != .english {
        return row + [Span(.note, (" " + title).replacing(" " + item.id, with: ""))]
      }
      let minutes: Int? = report.loaded.outline(of: item).minutes
      let length: String = minutes.map { Text(minutes: $0)[screen.language] } ?? ""
      row.append(
        Span(.note, length.padded(to: idWidth - item.id.displayWidth + 9, alignment: .right)))
      if isGrid { return row }
      // An unfinished attempt knows only the points of the steps that it has reached.
      guard let progress = report.overview.progress[item.id], progress.state != .started,
        let score = progress.score, score.possible > 0
      else {
        return row + [Span(.text, "  " + title)]
      }
      row.append(
        Span(.text, "  " + screen.column(title, min(titleWidth, screen.width - idWidth - 20))))
      return row + [
        Span(.note, "\(score.points)/\(score.possible)".padded(to: 7, alignment: .right))
      ]
    }
    return isGrid
      ? screen.grid(rows, limit: limit) : rows.map { screen.truncated($0, to: screen.width) }
  }
}
