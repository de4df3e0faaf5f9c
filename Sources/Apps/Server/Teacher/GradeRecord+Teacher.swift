import Assignments
import Grades
import Messages
import Scoring
import Tree

extension GradeRecord {
  /// `TeacherGrade` in `types/teacher.d.ts`.
  func teacherTree(in language: Language) -> Value {
    func choice(_ accepted: [String], _ percent: Int?) -> Value {
      ["accept": .array(accepted.map(Value.string)), "percent": percent?.pointsTree ?? .null]
    }
    var tree: Value = summary(in: language).tree
    tree["basis"] = .string(basis)
    tree["decision"] = work.decision.map { choice($0.accepted, $0.percent) } ?? .null
    if work.decision?.isExcused == true { tree["decision"]?["excused"] = true }
    tree["options"] = .array(
      options.map { option in
        var tree: Value = choice(option.accepted, option.percent)
        tree["label"] = .string(option.label[language])
        tree["result"] = option.result.pointsTree
        return tree
      })
    tree["attempts"] = .array(
      attempts.map {
        [
          "score": .string($0.points.maximum > 0 ? $0.points.text : ""), "started": .int($0.start),
          "isLate": .bool($0.isLate),
        ]
      })
    return tree
  }
}
