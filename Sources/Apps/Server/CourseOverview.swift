import AppSupport
import Assignments
import Classroom
import Console
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Messages
import Platform
import Scoring
import TranscriptFormat
import Tree

/// The data of the course page: `CourseData` in `Web/Data/js/types/tutor.d.ts`.
@MainActor
struct CourseOverview {
  let sessions: WebSessions
  let language: Language
  private var workspace: WebWorkspace { sessions.workspace }

  /// - Parameter choice: the track that the learner has just chosen.
  func tree(choice: String?) throws -> Value {
    // While an exam is in progress, the page lists nothing else.
    let examInProgress: SessionKey? = sessions.examInProgress
    let loaded: LoadedCourse = try workspace.factory.loadedCourse()
    let (valid, broken): ([AssignmentFolder.Assignment], [String]) = workspace.assignments.current()
    let assignments: [AssignmentFolder.Assignment] = valid.filter {
      examInProgress == nil || examInProgress == .assignment($0.file.id)
    }
    let folder = StudentFolder(Disk.stateFolder)
    let cards: [AssignmentCard] = assignments.map { AssignmentCard($0, workspace, folder) }
    var tree: Value = [
      "title": .string(loaded.course.title[language]),
      "isExamInProgress": .bool(examInProgress != nil),
      "assignments": .array(cards.filter(\.isListed).map { $0.tree(in: language) }),
      "brokenAssignments": .array(broken.map(Value.string)),
      "lessons": [], "practice": [], "progress": .null, "now": .int(SystemClock.unixTime),
    ]
    guard examInProgress == nil else { return tree }
    var report: ProgressReport = try workspace.progressReport(language, choice: choice)
    report.options = []
    for item in report.course.present where choice != nil {
      sessions.find(.lesson(item.id))?.driver.follow(report)
    }
    tree["lessons"] = lessons(in: report)
    tree["progress"] = report.tree
    let kinds: [SessionKey.Practice] =
      Practice.exists(in: loaded.files) ? SessionKey.Practice.allCases : [.sandbox]
    tree["practice"] = .array(kinds.map { row(for: $0, report) })
    return tree
  }

  private func lessons(in report: ProgressReport) -> Value {
    let course = report.course
    let overview = report.overview
    let track = report.track
    let next: String? = course.next(on: track, passed: overview.completed)?.id
    let assigned: [AssignmentFolder.Assignment] = workspace.courseAssignments
    return .array(
      (track.lessons + course.lessons(off: track)).map { item in
        let progress: CourseList.Progress? = overview.progress[item.id]
        let score: (points: Int, possible: Int)? = progress?.score
        let (needs, minutes, summary, parts, subjects): Course.Outline = report.loaded.outline(
          of: item)
        var kinds: Value = .emptyObject
        for (kind, count) in subjects.counts.sorted(by: { $0.key < $1.key }) {
          kinds[kind] = .int(Int64(count))
        }
        return [
          "session": .string(SessionKey.lesson(item.id).text), "id": .string(item.id),
          "title": .string(item.title[language]), "summary": .string(summary?[language] ?? ""),
          "group": .string(item.group?[language] ?? ""), "minutes": .int(Int64(minutes ?? 0)),
          "assignment": workspace.assignment(ofLesson: item.id, among: assigned)
            .map { .string(SessionKey.assignment($0.file.id).text) } ?? .null,
          "parts": .array(parts.map(\.json)), "subjects": kinds,
          "isScenario": .bool(report.loaded.files.scenarios[item.folder] != nil),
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

  private func row(for kind: SessionKey.Practice, _ report: ProgressReport) -> Value {
    let progress = ProgressFiles(learner: workspace.settings.learner)
    let last: ProgressFiles.Attempt? = progress.latestAttempt(kind.rawValue)
    let scored: ExamResult? = report.exams.last { kind == .exam && $0.start.assignment.isEmpty }
    let lessons: [(id: String, name: Text)] = report.course.present.map { ($0.id, $0.title) }
    let reached: (id: String, name: Text) = ("", Text("Steps that you have done", "学过的步骤"))
    // A new learner has done no steps.
    let isNew: Bool = report.overview.progress.isEmpty && report.loaded.isBuiltIn
    let topics: [(id: String, name: Text)] =
      switch kind {
      case .quiz, .interview: isNew ? lessons + [reached] : [reached] + lessons
      case .exam: examTopics(report)
      case .sandbox:
        Worlds.all.map {
          ($0.name, Text("\($0.name): \($0.summary.english)", "\($0.name)：\($0.summary.chinese)"))
        }
      }
    let closed: Set<String> =
      switch kind {
      case .quiz: report.closed.questions
      case .exam: report.closed.tasks
      case .interview, .sandbox: []
      }
    let isOpen: Bool = closed.isDisjoint(with: last?.transcript.start?.chosen ?? [])
    let tasks = Int64(PracticeDefaults.taskCount)
    let questions = Int64(PracticeDefaults.questionCount)
    // The session lengths to offer, starting with the default.
    let counts: [Int64] =
      switch kind {
      case .exam: [tasks, 8, 4]
      case .quiz: [questions, 5, 20]
      case .interview, .sandbox: []
      }
    let isGoal: Bool = kind == .exam && report.track.goal == .exam
    let preset: String = isGoal ? report.track.id : topics.first?.id ?? ""
    return [
      "session": .string(kind.rawValue), "title": .string(kind.title[language]),
      "canResume": .bool(isOpen && last.map { !$0.isComplete && !$0.isUntouched } ?? false),
      "isLimited": .bool(!closed.isEmpty),
      "topics": .array(topics.map { ["id": .string($0.id), "name": .string($0.name[language])] }),
      "lastPercent": scored.map { .int($0.items.percent) } ?? .null,
      "counts": .array(counts.map(Value.int)), "topic": .string(preset),
    ]
  }

  private func examTopics(_ report: ProgressReport) -> [(id: String, name: Text)] {
    var topics: [(id: String, name: Text)] = [("", Text("All topics", "全部主题"))]
    for id in report.course.tracks.filter({ $0.goal == .exam }).map(\.id).sorted() {
      topics.append((id, Text(id.uppercased(), id.uppercased())))
    }
    if report.loaded.isBuiltIn {
      topics.append(("break-fix", Text("Break and fix", "故障修复")))
      topics.append(("break-fix-hard", Text("Break and fix: two faults", "故障修复：双重故障")))
    }
    return topics
  }
}
