import CourseFormat

/// More time, later deadlines or more attempts for specific students. It never reduces anything.
package struct Accommodation: Sendable {
  /// The YAML fields that grant something. An entry needs at least one.
  package static let fields: [String] = [
    "extraMinutes", "minutes", "due", "closes", "attempts", "resume",
  ]

  /// The student IDs as written in the file, not normalized.
  package let learners: [String]
  /// Added to an exam's time limit, its deadline and its closing time.
  let extraMinutes: Int?
  /// An exam's total time limit. It moves no deadline.
  package let minutes: Int?
  let due: Deadline?
  let closes: Deadline?
  /// The total number of attempts, including those that every student has.
  let attempts: Int?
  /// Reopens an exam that began before `granted`, until this many minutes after `granted`.
  let resume: Int?
  /// When the teacher granted this. If the teacher closes the assignment, only the accommodations
  /// that are granted later still apply.
  let granted: Deadline?

  /// An extension that a learning platform reports.
  init(learners: [String], due: Deadline) {
    self.learners = learners
    self.due = due
    extraMinutes = nil
    minutes = nil
    closes = nil
    attempts = nil
    resume = nil
    granted = nil
  }

  init(_ entry: Entry, isExam: Bool, zone: ClassTimeZone) throws(LessonProblem) {
    try entry.only(["learner", "granted"] + Self.fields)
    let names: Entry = try entry.required("learner")
    learners = try names.words()
    guard !learners.isEmpty else { throw names.problem("expected at least one student ID") }
    func duration(_ name: String) throws(LessonProblem) -> Int? {
      guard let field = entry[name] else { return nil }
      guard isExam else { throw field.problem("only an exam has a time limit") }
      return try field.integer(in: 1...1_440)
    }
    func time(_ name: String) throws(LessonProblem) -> Deadline? {
      guard let field = entry[name] else { return nil }
      return try Deadline(field, zone: zone)
    }
    extraMinutes = try duration("extraMinutes")
    minutes = try duration("minutes")
    resume = try duration("resume")
    due = try time("due")
    closes = try time("closes")
    granted = try time("granted")
    attempts = try entry["attempts"]?.integer(in: 1...100)
    if resume != nil { _ = try entry.required("granted") }
    guard Self.fields.contains(where: { entry[$0] != nil }) else {
      throw entry.problem("expected at least one of " + Self.fields.joined(separator: ", "))
    }
  }
}
