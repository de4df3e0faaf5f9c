import Assignments
import Classroom
import Grades
import Messages
import Platform
import Scoring
import TranscriptFormat
import Tree

/// The teacher's overview of one assignment: `TeacherOverview` in `types/teacher.d.ts`.
@MainActor
struct ClassOverview {
  let file: AssignmentFile
  let students: [ClassProgress.Student]
  /// In the order of `students`.
  let entries: [ClassGrades.Entry]
  let outline: StepOutline
  let language: Language
  private let now: Int64 = SystemClock.unixTime

  var tree: Value {
    var report = ClassReport(language: language)
    var firstAttempts = ClassReport(language: language)
    var counts: [[String]: Int] = [:]
    for student in students {
      if let attempt = student.attempt { report.add(grade(student.id, attempt)) }
      guard let first = student.first else { continue }
      firstAttempts.add(grade(student.id, first))
      for (id, answers) in first.mistakes {
        for answer in answers { counts[[id, answer[language]], default: 0] += 1 }
      }
    }
    let wrong: [Value] = counts.sorted {
      ($1.value, $0.key[0], $0.key[1]) < ($0.value, $1.key[0], $1.key[1])
    }
    .prefix(30).map { key, count in
      ["step": title(of: key[0]), "answer": .string(key[1]), "students": .int(Int64(count))]
    }
    return [
      "now": .int(now),
      "students": .array(
        zip(students, entries.map(\.record)).sorted { $0.0.id < $1.0.id }.map(row)),
      "similar": .array(similarRuns), "unmatchedDecisions": .array(unmatchedDecisions),
      "wrongAnswers": .array(wrong),
      "report": report.tree(assignment: file.id, due: file.schedule.due?.text),
      "firstAttempts": firstAttempts.tree(assignment: file.id, due: nil),
    ]
  }

  /// The pairs of students with similar work, each pair once and the most similar first.
  private var similarRuns: [Value] {
    var seen: Set<[String]> = []
    let pairs: [(learners: [String], match: Grade.Resemblance)] = entries.compactMap { entry in
      entry.resemblance.map { ([entry.learner, $0.file].sorted(), $0) }
    }
    return pairs.filter { seen.insert($0.learners).inserted }
      .sorted { $0.match.shared * $1.match.total > $1.match.shared * $0.match.total }
      .map { learners, match in
        [
          "learners": .array(learners.map(Value.string)), "shared": .int(Int64(match.shared)),
          "total": .int(Int64(match.total)),
        ]
      }
  }

  private var unmatchedDecisions: [Value] {
    let gradebook = Gradebook(roster: nil, assignment: file)
    gradebook.signedIn = Set(students.map(\.id))
    return gradebook.unmatchedDecisions.map {
      ["learner": .string($0.learner), "summary": .string($0.summary[language])]
    }
  }

  private func title(of id: String) -> Value {
    .string(outline.titles[id]?[language] ?? id)
  }

  private func grade(_ id: String, _ attempt: RecordedAttempt) -> Grade {
    var grade = Grade("")
    grade.learner = id
    grade.kind = file.mode
    grade.assignment = file.id
    grade.items = attempt.items
    grade.passMark = file.passMark
    grade.isCompleted = attempt.transcript.isFinished
    grade.lines = attempt.transcript.lines.count
    grade.time = attempt.transcript.lines.last?.record.time ?? 0
    grade.outline = outline
    grade.outline?.wrongPredictions = attempt.wrongPredictions
    if !grade.isCompleted, file.mode != .exam {
      grade.outline?.stoppedAt = attempt.items.first { $0.outcome == .open }?.id
    }
    return grade
  }

  private func row(_ student: ClassProgress.Student, _ record: GradeRecord) -> Value {
    let window: StudentWindow = file.window(for: student.id)
    let attempt: RecordedAttempt? = student.attempt
    let end: Int64? = attempt.flatMap { window.end(of: $0.transcript.clock) }
    let items: [ScoredItem] = attempt?.items ?? []
    let isExam: Bool = file.mode == .exam
    let isRunning: Bool = end ?? 0 > now
    let state: String =
      if attempt == nil {
        "new"
      } else if end == nil {
        "finished"
      } else if isRunning {
        "in-progress"
      } else {
        "expired"
      }
    let number: Int = items.isEmpty ? 0 : (attempt?.position ?? 0) + 1
    let difficulty: Text? = isRunning ? attempt?.difficulty(at: now) : nil
    // An exam is scored only when it is submitted.
    let hasScore: Bool = attempt != nil && (end == nil || !isExam)
    return [
      "id": .string(student.id), "state": .string(state),
      "name": .string(file.enrollment.student(student.id)?.name ?? ""),
      "grade": record.teacherTree(in: language),
      "step": number > 0 ? title(of: items[number - 1].id) : "",
      "stepNumber": .int(Int64(number)), "stepCount": .int(Int64(items.count)),
      "stuck": difficulty.map { .string($0[language]) } ?? .null,
      "lastInput": attempt.map { .int($0.transcript.lastDate) } ?? .null,
      "ends": isExam && isRunning ? .int(end ?? 0) : .null,
      "score": hasScore ? .decimal(Points(items).score.points) : .null,
      "maximum": .decimal(Points(items).maximum.points), "attempt": .int(Int64(student.number)),
      "attempts": window.attempts.map { .int(Int64($0)) } ?? .null,
      "remark": .string(Text(joining: remarks(on: student, window))[language]),
    ]
  }

  private func remarks(on student: ClassProgress.Student, _ window: StudentWindow) -> [Text] {
    let standard: [Text] = file.standardWindow.clauses
    let isDamaged: Bool = student.path != nil && student.attempt == nil
    return (isDamaged ? [Text("the transcript is damaged", "记录已损坏")] : [])
      + window.clauses.filter { !standard.contains($0) }
  }
}
