import Console
import Lessons
import Platform
import Resources
import Transcripts
import Tree

/// The lessons' outlines, kept because parsing every `lesson.yaml` takes most of a request's time.
final class OutlineCache {
  typealias Outline = (needs: [Course.Item], minutes: Int?, summary: Text?)
  var byID: [String: Outline] = [:]
}

/// The data of the course page: `CourseData` in `Web/Data/js/types-tutor.d.ts`.
@MainActor
struct CourseOverview {
  let workspace: WebWorkspace
  let language: Language
  /// While this is set, the page lists nothing else.
  let examInProgress: SessionKey?

  func tree() throws -> Value {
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
      "lessons": [], "practice": [], "dueReviews": 0,
    ]
    guard examInProgress == nil else { return tree }
    tree["lessons"] = lessons(of: classroom.course)
    let kinds: [SessionKey.Practice] =
      Practice.exists(in: classroom.files) ? SessionKey.Practice.allCases : [.sandbox]
    tree["practice"] = .array(kinds.map { row(for: $0, classroom) })
    let memory: ReviewSchedule = MemoryFile(workspace.settings.learner, isKept: true).memory
    guard kinds.contains(.quiz), !memory.due(on: MemoryFile.today).isEmpty else { return tree }
    let due: [String]? = try classroom.practice(for: "quiz").choose(
      topics: [], count: .max, seed: 1, memory: memory, today: MemoryFile.today, onlyDue: true)
    tree["dueReviews"] = .int(Int64(due?.count ?? 0))
    return tree
  }

  private func lessons(of course: Course) -> Value {
    let overview: ProgressFiles.Overview = ProgressFiles(
      learner: workspace.settings.learner, course: course
    ).overview(course.present.map(\.id), language)
    let next: String? = course.next(passed: overview.completed)?.id
    return .array(
      course.present.map { item in
        let progress: CourseList.Progress? = overview.progress[item.id]
        let score: (points: Int, possible: Int)? = progress?.score
        let outline: OutlineCache.Outline =
          workspace.outlines.byID[item.id] ?? course.outline(of: item)
        workspace.outlines.byID[item.id] = outline
        let (needs, minutes, summary): OutlineCache.Outline = outline
        return [
          "session": .string(SessionKey.lesson(item.id).text), "id": .string(item.id),
          "title": .string(item.title[language]), "summary": .string(summary?[language] ?? ""),
          "group": .string(item.group?[language] ?? ""), "minutes": .int(Int64(minutes ?? 0)),
          "isCurrent": .bool(item.id == overview.last),
          "isCore": .bool(item.isCore), "isNext": .bool(item.id == next),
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
    let learner: String = workspace.settings.learner ?? ""
    let last: ProgressFiles.Attempt? = workspace.progress(of: assignment).latestAttempt(file.mode)
    let isFinished: Bool = last?.transcript.lines.last?.record.isFinished ?? false
    let points = Points(last?.transcript.items ?? [])
    let hasPassed: Bool = file.passMark.isReached(by: points.score, of: points.maximum)
    let isExpired: Bool = last?.transcript.examEnd ?? .max <= SystemClock.unixTime
    let state: String =
      if last == nil { "new" } else if isFinished { hasPassed ? "passed" : "not-passed" } else {
        isExpired ? "expired" : "in-progress"
      }
    var row: Value = [
      "session": .string(SessionKey.assignment(file.id).text), "title": .string(file.id),
      "summary": .string(summary(of: assignment)[language]), "state": .string(state),
      "score": .string(isFinished ? points.text : ""), "isTimed": .bool(file.mode == "exam"),
      "pass": .int(Int64(file.passMark.percent)), "attempt": .int(Int64(last?.number ?? 0)),
      "canRestart": .bool(
        last.map { !$0.isUntouched && file.allowsAttempt(after: $0) } ?? false),
    ]
    row["attempts"] = file.attempts.map { .int(Int64($0)) }
    row["due"] = file.due(for: learner).map { .int($0.unixSeconds) }
    row["isOverdue"] = file.due(for: learner).map { .bool($0.unixSeconds < SystemClock.unixTime) }
    return row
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

  private func row(for kind: SessionKey.Practice, _ classroom: LoadedCourse) -> Value {
    let progress = ProgressFiles(learner: workspace.settings.learner)
    let last: ProgressFiles.Attempt? = progress.latestAttempt(kind.rawValue)
    // An exam that is under way does not hide the score of the one before it.
    let scored: ProgressFiles.Attempt? =
      kind != .exam
      ? nil
      : last?.isComplete == true
        ? last : progress.attempts("exam", language).first(where: \.isComplete)
    let percent: Int? = Points(scored?.transcript.items ?? []).percent
    let lessons: [(id: String, name: Text)] = classroom.course.present.map { ($0.id, $0.title) }
    let topics: [(id: String, name: Text)] =
      switch kind {
      case .quiz, .interview: [("", Text("Lessons that you have studied", "学过的课程"))] + lessons
      case .exam:
        [("", Text("All topics", "全部主题"))]
          + (classroom.isBuiltIn
            ? [
              ("cka", Text("CKA", "CKA")), ("ckad", Text("CKAD", "CKAD")),
              ("break-fix", Text("Break and fix", "故障修复")),
            ] : [])
      case .sandbox:
        Worlds.all.map {
          ($0.name, Text("\($0.name): \($0.summary.english)", "\($0.name)：\($0.summary.chinese)"))
        }
      }
    let counts: [Int64] = kind == .exam ? [16, 8, 4] : kind == .quiz ? [10, 5, 20] : []
    return [
      "session": .string(kind.rawValue), "title": .string(kind.title[language]),
      "canResume": .bool(last.map { !$0.isComplete && !$0.isUntouched } ?? false),
      "topics": .array(topics.map { ["id": .string($0.id), "name": .string($0.name[language])] }),
      "lastPercent": percent.map { .int(Int64($0 / 1_000)) } ?? .null,
      "counts": .array(counts.map(Value.int)),
    ]
  }
}
