import Console
import Lessons
import Platform
import Resources
import Transcripts
import Tree

/// The data of the course page: `CourseData` in `Web/Data/js/types-tutor.d.ts`.
@MainActor
struct CourseOverview {
  let sessions: WebSessions
  let language: Language
  private var workspace: WebWorkspace { sessions.workspace }

  /// - Parameter choice: the track that the learner has just chosen.
  func tree(choice: String?) throws -> Value {
    // While this is set, the page lists nothing else.
    let examInProgress: SessionKey? = sessions.examInProgress
    let classroom: LoadedCourse = try workspace.factory.classroom()
    let (valid, broken): ([AssignmentFolder.Assignment], [String]) = workspace.assignments.current()
    let assignments: [AssignmentFolder.Assignment] = valid.filter {
      examInProgress == nil || examInProgress == .assignment($0.file.id)
    }
    var tree: Value = [
      "title": .string(classroom.course.title[language]),
      "isExamInProgress": .bool(examInProgress != nil),
      "assignments": .array(assignments.map(row)),
      "brokenAssignments": .array(broken.map(Value.string)),
      "lessons": [], "practice": [], "progress": .null, "now": .int(SystemClock.unixTime),
    ]
    guard examInProgress == nil else { return tree }
    var report: ProgressReport = try workspace.progressReport(language, choice: choice)
    report.options = []
    for item in report.course.present where choice != nil {
      sessions.find(.lesson(item.id))?.driver.follow(report)
    }
    (tree["lessons"], tree["progress"]) = (lessons(in: report), report.tree)
    let kinds: [SessionKey.Practice] =
      Practice.exists(in: classroom.files) ? SessionKey.Practice.allCases : [.sandbox]
    tree["practice"] = .array(kinds.map { row(for: $0, report) })
    return tree
  }

  private func lessons(in report: ProgressReport) -> Value {
    let (course, overview, track) = (report.course, report.overview, report.track)
    let next: String? = course.next(on: track, passed: overview.completed)?.id
    let assigned: [AssignmentFolder.Assignment] = workspace.courseAssignments
    return .array(
      (track.lessons + course.lessons(off: track)).map { item in
        let progress: CourseList.Progress? = overview.progress[item.id]
        let score: (points: Int, possible: Int)? = progress?.score
        let (needs, minutes, summary, parts): Course.Outline = report.classroom.outline(of: item)
        return [
          "session": .string(SessionKey.lesson(item.id).text), "id": .string(item.id),
          "title": .string(item.title[language]), "summary": .string(summary?[language] ?? ""),
          "group": .string(item.group?[language] ?? ""), "minutes": .int(Int64(minutes ?? 0)),
          "assignment": workspace.assignment(ofLesson: item.id, among: assigned)
            .map { .string(SessionKey.assignment($0.file.id).text) } ?? .null,
          "parts": .array(parts.map(\.json)),
          "isOnTrack": .bool(track.has(item.id)), "isNext": .bool(item.id == next),
          "state": .string(progress?.state.rawValue ?? "new"),
          "score": .string(
            score.flatMap { $0.possible > 0 ? "\($0.points)/\($0.possible)" : nil } ?? ""),
          "needs": .array(
            needs.filter { !overview.completed.contains($0.id) }.map { .string($0.title[language]) }
          ),
        ]
      })
  }

  private func row(_ assignment: AssignmentFolder.Assignment) -> Value {
    let file: AssignmentFile = assignment.file
    let window: AssignmentWindow = workspace.window(of: file)
    let progress: ProgressFiles = workspace.progress(of: assignment)
    let last: ProgressFiles.Attempt? = progress.latestAttempt(file.mode)
    let isFinished: Bool = last?.transcript.isFinished ?? false
    let points: Points? = last.map { self.points(of: $0, assignment) }
    let hasPassed: Bool =
      points.map { file.passMark.isReached(by: $0.score, of: $0.maximum) } ?? false
    let isCut: Bool = !window.acceptsInput && file.mode != "exam"
    let isExpired: Bool =
      !window.acceptsInput
      || last.flatMap { file.examEnd(of: $0.transcript) } ?? .max <= SystemClock.unixTime
    let state: String =
      if last == nil { "new" } else if isFinished { hasPassed ? "passed" : "not-passed" } else {
        isCut ? "unfinished" : isExpired ? "expired" : "in-progress"
      }
    var row: Value = [
      "session": .string(SessionKey.assignment(file.id).text),
      "title": .string(window.title[language]),
      "summary": .string(summary(of: assignment)[language]), "state": .string(state),
      "score": .string(isFinished || isCut ? points?.text ?? "" : ""),
      "isTimed": .bool(file.mode == "exam"),
      "pass": .int(Int64(file.passMark.percent)), "attempt": .int(Int64(last?.number ?? 0)),
      "canRestart": .bool(window.phase == .open && last.map(file.allowsAttempt) == true),
      "phase": .string(window.phase.rawValue), "isEnforced": .bool(window.isEnforced),
    ]
    row["attempts"] = file.attempts(for: workspace.settings.learner ?? "").map { .int(Int64($0)) }
    let schedule: Schedule = window.schedule
    row["opens"] = schedule.opens.map { .int($0.unixSeconds) }
    row["due"] = schedule.due.map { .int($0.unixSeconds) }
    row["closes"] = schedule.closes.map { .int($0.unixSeconds) }
    row["solutions"] = window.release.map(Value.int)
    row["isOverdue"] = schedule.due.map { .bool($0.unixSeconds < SystemClock.unixTime) }
    if let points, last?.number != 1 {
      let best: Points? = progress.attempts(file.mode, language, isBrief: true)
        .map { self.points(of: $0, assignment) }.max { $0.score < $1.score }
      if let best, best.score > points.score { row["best"] = .string(best.text) }
    }
    return row
  }

  /// A transcript lists only the items that the learner has reached.
  private func points(of attempt: ProgressFiles.Attempt, _ assignment: AssignmentFolder.Assignment)
    -> Points
  {
    let recorded = Points(attempt.transcript.items)
    guard !attempt.transcript.isFinished else { return recorded }
    let start: SessionStart? = attempt.transcript.start
    let lesson: Lesson? = try? assignment.factory.classroom().lesson(start?.lesson ?? "")
    return Points(
      score: recorded.score, maximum: (lesson?.possible ?? start?.chosen.count ?? 0) * 1_000)
  }

  private func summary(of assignment: AssignmentFolder.Assignment) -> Text {
    switch assignment.file.work {
    case .lesson(let id):
      let title: Text = (try? assignment.factory.classroom())?.course.find(id)?.title ?? .none
      return Text("Lesson: \(title.english)", "课程：\(title.chinese)")
    case .quiz(_, let count): return Text("Quiz: up to \(count) questions", "测验：最多 \(count) 题")
    case .exam(_, let tasks, _):
      let learner: String = workspace.settings.learner ?? ""
      let minutes: Int = assignment.file.minutes(forTasks: tasks, learner: learner)?.upperBound ?? 0
      return Text(
        "Exam: up to \(tasks) tasks in \(minutes) minutes", "考试：最多 \(tasks) 题，限时 \(minutes) 分钟")
    }
  }

  private func row(for kind: SessionKey.Practice, _ report: ProgressReport) -> Value {
    let progress = ProgressFiles(learner: workspace.settings.learner)
    let last: ProgressFiles.Attempt? = progress.latestAttempt(kind.rawValue)
    let scored: ExamResult? = report.exams.last { kind == .exam && $0.start.assignment.isEmpty }
    let lessons: [(id: String, name: Text)] = report.course.present.map { ($0.id, $0.title) }
    let reached: (id: String, name: Text) = ("", Text("Steps that you have done", "学过的步骤"))
    // The first topic is the default, and a new learner has done no steps.
    let isNew: Bool = report.overview.progress.isEmpty && report.classroom.isBuiltIn
    let topics: [(id: String, name: Text)] =
      switch kind {
      case .quiz, .interview: isNew ? lessons + [reached] : [reached] + lessons
      case .exam:
        [("", Text("All topics", "全部主题"))]
          + (report.classroom.isBuiltIn
            ? [
              ("cka", Text("CKA", "CKA")), ("ckad", Text("CKAD", "CKAD")),
              ("break-fix", Text("Break and fix", "故障修复")),
            ] : [])
      case .sandbox:
        Worlds.all.map {
          ($0.name, Text("\($0.name): \($0.summary.english)", "\($0.name)：\($0.summary.chinese)"))
        }
      }
    let closed: Set<String> =
      kind == .quiz ? report.closed.questions : kind == .exam ? report.closed.tasks : []
    let isOpen: Bool = closed.isDisjoint(with: last?.transcript.start?.chosen ?? [])
    let counts: [Int64] = kind == .exam ? [16, 8, 4] : kind == .quiz ? [10, 5, 20] : []
    return [
      "session": .string(kind.rawValue), "title": .string(kind.title[language]),
      "canResume": .bool(isOpen && last.map { !$0.isComplete && !$0.isUntouched } ?? false),
      "isLimited": .bool(!closed.isEmpty),
      "topics": .array(topics.map { ["id": .string($0.id), "name": .string($0.name[language])] }),
      "lastPercent": scored.map { .int($0.items.percent) } ?? .null,
      "counts": .array(counts.map(Value.int)),
    ]
  }
}
