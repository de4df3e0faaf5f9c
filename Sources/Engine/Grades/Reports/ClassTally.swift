import Messages

/// The totals of an assignment's report, which count students and their grades.
package struct ClassTally: Sendable {
  private var states: [GradeRecord.State: Int] = [:]
  private var students: Int = 0
  private var passed: Int = 0
  /// Files that count for nobody in the class.
  private var strays: Int = 0
  /// The grades that wait for the teacher, including those of `strays`.
  package private(set) var held: Int = 0

  package init() {}

  package mutating func add(_ row: Grade) {
    guard row.isCounted, let summary = row.summary else { return }
    if summary.state == .held { held += 1 }
    guard summary.hasStudent else { return strays += 1 }
    students += 1
    states[summary.state, default: 0] += 1
    if row.hasStudentPassed == true { passed += 1 }
  }

  /// The report's first line; empty for one student's grade that needs no decision.
  package var headline: Text {
    switch held {
    case 0 where students + strays <= 1: .none
    case 0: Text("No grade waits for your decision.\n", "没有需要你决定的成绩。\n")
    case 1: Text("1 grade waits for your decision.\n", "有 1 份成绩等待你决定。\n")
    default: Text("\(held) grades wait for your decision.\n", "有 \(held) 份成绩等待你决定。\n")
    }
  }

  var total: Text {
    let order: [GradeRecord.State] = [
      .final, .held, .excused, .inProgress, .grading, .notStarted, .missing,
    ]
    let counts: [Text] = order.compactMap { state in
      states[state].map { Text("\($0) \(state.label.english)", "\(state.label.chinese) \($0) 人") }
    }
    let english: String = counts.map(\.english).joined(separator: ", ")
    let chinese: String = counts.map(\.chinese).joined(separator: "，")
    let rest: Text =
      strays == 0
      ? .none
      : Text(
        " Without a student: \(Text(counting: strays, "file").english).", "另有 \(strays) 个文件无法对应到学生。"
      )
    return Text(
      "\n\(passed) of \(students) passed (\(english)).\(rest.english)\n",
      "\n共 \(students) 名学生，通过 \(passed) 人（\(chinese)）。\(rest.chinese)\n")
  }
}
