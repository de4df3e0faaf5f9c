import Tree

/// More time or a later deadline for named students.
struct Accommodation: Sendable {
  /// Normalized IDs.
  let learners: [String]
  let minutes: Int?
  let due: Deadline?

  /// - Parameter standardDue: the deadline of everyone else.
  init(
    _ entry: Entry, work: AssignmentFile.Work, standardDue: Deadline?,
    localOffset: (CivilTime) -> Int
  ) throws(LessonProblem) {
    try entry.only("learner", "minutes", "due")
    let names: Entry = try entry.required("learner")
    learners = try names.words().map(Self.key)
    guard !learners.isEmpty else { throw names.problem("expected at least one student ID") }
    minutes = try entry["minutes"].mapping { field throws(LessonProblem) in
      guard case .exam(_, _, let standard) = work else {
        throw field.problem("only an exam has a time limit")
      }
      let minutes: Int = try field.integer(in: 1...1_440)
      if let standard, minutes < standard {
        throw field.problem("expected the total time, at least the exam's \(standard) minutes")
      }
      return minutes
    }
    due = try entry["due"].mapping { field throws(LessonProblem) in
      let deadline = try Deadline(field, localOffset: localOffset)
      guard let standardDue else { throw field.problem("the assignment has no due to extend") }
      guard deadline.unixSeconds >= standardDue.unixSeconds else {
        throw field.problem("is earlier than the assignment's due, \(standardDue.text)")
      }
      return deadline
    }
    guard minutes != nil || due != nil else { throw entry.problem("expected minutes, due or both") }
  }

  func applies(to learner: String) -> Bool { learners.contains(Self.key(learner)) }

  /// Like a roster, this ignores the leading zeros of a numeric ID.
  private static func key(_ learner: String) -> String {
    let id: String = AssignmentFile.normalized(learner: learner)
    return id.allSatisfy { $0.isASCII && $0.isNumber } ? String(id.drop { $0 == "0" }) : id
  }
}
