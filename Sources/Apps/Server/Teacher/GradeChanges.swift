import Assignments
import Classroom
import Grades
import Messages
import Platform
import Scoring
import Tree

/// The grades that would differ after a change to assignments or to the roster.
@MainActor
struct GradeChanges {
  private typealias Row = (
    learner: String, assignment: String, before: GradeRecord, after: GradeRecord
  )

  private var rows: [Row] = []
  /// The first second in which the change applies.
  private let now: Int64 = SystemClock.unixTime + 1

  mutating func compare(
    _ old: AssignmentFolder.Assignment, _ new: AssignmentFolder.Assignment, in grades: ClassGrades
  ) throws {
    let key: (String) -> String = new.file.enrollment.key
    let after = Dictionary(
      try grades.entries(of: new, now: now).map { (key($0.learner), $0.record) }
    ) { $1 }
    for entry in try grades.entries(of: old, now: now) {
      guard let record = after[key(entry.learner)], record.hasContent || entry.record.hasContent,
        record.label != entry.record.label
      else { continue }
      rows.append((entry.learner, old.file.id, entry.record, record))
    }
  }

  var summary: Text {
    rows.isEmpty
      ? Text("No grade changes.", "没有成绩会改变。")
      : Text(
        "This changes \(Text(counting: rows.count, "grade").english).", "这会改变 \(rows.count) 项成绩。")
  }

  var warnings: [Text] {
    let lowered: [String] = rows.filter {
      $0.after.state != .excused && $0.after.points?.percent ?? 0 < $0.before.points?.percent ?? 0
    }.map(\.learner)
    guard !lowered.isEmpty else { return [] }
    let names = Text(listing: Set(lowered).sorted())
    return [
      Text(
        "These students get a lower grade, or no longer have a final one: \(names.english).",
        "以下学生的成绩会降低，或不再是最终成绩：\(names.chinese)。")
    ]
  }

  /// `grades` of `TeacherSaved` in `types/teacher.d.ts`.
  func tree(in language: Language) -> Value {
    .array(
      rows.map {
        [
          "learner": .string($0.learner), "assignment": .string($0.assignment),
          "before": .string($0.before.label[language]), "after": .string($0.after.label[language]),
        ]
      })
  }
}

extension GradeRecord {
  /// A final percentage, or else the state.
  fileprivate var label: Text {
    points?.percent.map { Text($0.points + "%", $0.points + "%") } ?? state.label
  }
}
