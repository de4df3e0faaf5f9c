import CourseFormat
import Tree

/// What a teacher decided about one student's grade.
package struct Decision: Sendable {
  /// The ID as written.
  package let learner: String
  /// The flags that no longer hold the grade, such as `late`.
  package let accepted: [String]
  /// A grade that replaces the replayed one, in thousandths of a percent.
  package let percent: Int?
  /// True if the assignment counts neither for nor against the student.
  package let isExcused: Bool
  /// For the student.
  package let comment: String
  /// Identifies the work and the deadline that the teacher saw. Only the teacher's page writes it.
  package let basis: String?
  /// The line of `accept`, for errors.
  package let line: Int?

  /// False for a comment alone.
  package var affectsGrade: Bool { percent != nil || !accepted.isEmpty || isExcused }

  init(_ entry: Entry) throws(LessonProblem) {
    try entry.only("learner", "accept", "percent", "excused", "comment", "basis")
    learner = try entry.required("learner").word()
    accepted = try entry["accept"]?.words() ?? []
    line = entry["accept"]?.line
    percent = try entry["percent"].mapping(Self.percent)
    isExcused = try entry["excused"]?.flag() ?? false
    comment = try entry["comment"]?.word() ?? ""
    basis = try entry["basis"]?.word()
    guard comment.count <= 1_000 else {
      throw try entry.required("comment").problem("expected at most 1000 characters")
    }
    guard !isExcused || percent == nil else {
      throw try entry.required("percent").problem("an excused student has no percent")
    }
    guard affectsGrade || !comment.isEmpty else {
      throw entry.problem("expected accept, percent, excused or comment")
    }
  }

  private static func percent(_ entry: Entry) throws(LessonProblem) -> Int {
    guard case .decimal(let text) = entry.value else {
      return try entry.integer(in: 0...100) * 1_000
    }
    guard let number = Double(text), (0...100).contains(number) else {
      throw entry.problem("expected a number from 0 to 100")
    }
    return Int((number * 100).rounded()) * 10
  }
}
