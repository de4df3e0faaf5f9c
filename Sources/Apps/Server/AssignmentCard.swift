import AppSupport
import Assignments
import Classroom
import CourseFormat
import DiskReading
import Driver
import Grades
import LessonContent
import Messages
import Platform
import Scoring
import TranscriptFormat
import Tree

/// An assignment on the course page: `CourseAssignment` in `types/tutor.d.ts`.
@MainActor
struct AssignmentCard {
  private let assignment: AssignmentFolder.Assignment
  private let settings: WebSettings
  private let window: AssignmentWindow
  private let last: ProgressFiles.Attempt?
  private let record: GradeRecord
  /// True if the latest attempt still accepts input.
  private let isRunning: Bool

  private var file: AssignmentFile { assignment.file }

  init(
    _ assignment: AssignmentFolder.Assignment, _ workspace: WebWorkspace, _ folder: StudentFolder
  ) {
    let file: AssignmentFile = assignment.file
    let window: AssignmentWindow = workspace.window(of: assignment)
    let progress: ProgressFiles = workspace.progress(of: assignment)
    let learner: String = workspace.settings.learner ?? ""
    let now: Int64 = SystemClock.unixTime
    self.assignment = assignment
    self.window = window
    settings = workspace.settings
    last = progress.latestAttempt(file.mode.rawValue)
    isRunning =
      window.acceptsInput
      && last.flatMap { window.studentWindow.expiry(of: $0.transcript.clock) } ?? 0 > now
    let published = PublishedResults(of: file, in: settings.assignments ?? "")
    let learnerFolder: String = Disk.folder(of: progress.folder) + "/"
    let files: [AttemptFile] = folder.attempts(at: file).filter { $0.path.hasPrefix(learnerFolder) }
    let attempts: [Grade] = files.map { attempt in
      let recorded: Grade = attempt.annotate(
        Grade(recorded: attempt, assignment.factory), mark: file.passMark)
      // A running exam's score would reveal which tasks are solved.
      let isSecret: Bool =
        recorded.history.isExam && window.studentWindow.end(of: recorded.history.clock) ?? 0 > now
      guard !isSecret, let result = published.result(for: recorded),
        result.items.isEmpty || result.history.covers(window.schedule.deadline)
      else { return recorded }
      return attempt.annotate(result, mark: file.passMark)
    }
    var work = GradeRecord.Work(
      learner: learner, attempts: attempts, isHosted: true, decision: file.decision(for: learner))
    work.formerAssignment = folder.formerAssignment(
      of: file, among: workspace.assignments.latestIDs)
    record = GradeRecord(file, work, now: now)
  }

  var isListed: Bool { file.archived == nil || record.hasContent }

  func tree(in language: Language) -> Value {
    let isTrial: Bool = settings.classFolder != nil
    var row: Value = [
      "session": .string(SessionKey.assignment(file.id).text),
      "title": .string(window.title[language]), "summary": .string(summary[language]),
      "state": .string(state),
      "score": .string(score),
      "isTimed": .bool(file.mode == .exam), "isTrial": .bool(isTrial),
      "pass": .int(Int64(file.passMark.percent)), "attempt": .int(Int64(last?.number ?? 0)),
      "canRestart": .bool(window.phase == .open && last.map(file.allowsAttempt) == true),
      "phase": .string(window.phase.rawValue), "isEnforced": .bool(window.isEnforced),
    ]
    if window.isEnforced, !isTrial {
      row["grade"] = record.summary(in: language, forStudent: true).tree
    }
    row["attempts"] = window.studentWindow.attempts.map { .int(Int64($0)) }
    let schedule: Schedule = window.schedule
    row["opens"] = schedule.opens.map { .int($0.unixSeconds) }
    row["due"] = schedule.due.map { .int($0.unixSeconds) }
    row["closes"] = schedule.closes.map { .int($0.unixSeconds) }
    row["solutions"] = window.solutionsRelease.map(Value.int)
    row["isOverdue"] = schedule.due.map { .bool($0.unixSeconds < SystemClock.unixTime) }
    return row
  }

  /// The score to show; empty while the counted attempt is still running, or if there is none.
  private var score: String {
    if let percent = record.points?.percent, record.isAdjusted { return percent.points + "%" }
    let isOver: Bool = !isRunning || record.counted != record.attempts.count - 1
    guard last != nil, record.earned != nil, isOver else { return "" }
    return record.attempt?.points.text ?? ""
  }

  private var state: String {
    guard let last else { return "new" }
    if isRunning { return "in-progress" }
    let isCompleted: Bool = record.attempt?.grade.isCompleted == true
    guard
      last.transcript.isFinished || record.isDecided || isCompleted && record.state == .final
        || isCompleted && file.mode != .exam
    else { return file.mode == .exam ? "expired" : "unfinished" }
    let hasPassed: Bool =
      (record.points ?? record.earned).map { file.passMark.isReached(by: $0.score, of: $0.maximum) }
      ?? (record.attempt?.grade.isCredited == true)
    return hasPassed ? "passed" : "not-passed"
  }

  private var summary: Text {
    switch file.work {
    case .lesson(let id):
      let title: Text = (try? assignment.factory.loadedCourse())?.course.find(id)?.title ?? .none
      return Text("Lesson: \(title.english)", "课程：\(title.chinese)")
    case .quiz(_, let count):
      return count == 1
        ? Text("Quiz: 1 question", "测验：1 题")
        : Text("Quiz: up to \(count) questions", "测验：最多 \(count) 题")
    case .exam(_, let count, _):
      let minutes: Int = window.studentWindow.minutes() ?? 0
      let tasks: Text =
        count == 1 ? Text("1 task", "1 题") : Text("up to \(count) tasks", "最多 \(count) 题")
      return Text(
        "Exam: \(tasks.english) in \(Text(counting: minutes, "minute").english)",
        "考试：\(tasks.chinese)，限时 \(minutes) 分钟")
    }
  }
}
