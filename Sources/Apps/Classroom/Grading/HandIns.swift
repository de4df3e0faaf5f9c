import Grades
import Submissions

/// The replayed files of a class. They wait until all are known, because the whole collection
/// decides whether its names are Canvas's.
final class HandIns {
  private let grades = GradeSpool()
  /// Each grade's `Submission.pathInCollection`.
  private var paths: [String] = []
  private var skipped: [Submission] = []

  var count: Int { paths.count }

  func append(_ grade: Grade, path: String) throws {
    try grades.append(grade)
    paths.append(path)
  }

  func skip(_ submission: Submission) { skipped.append(submission) }

  func add(to gradebook: Gradebook) throws {
    let canvasCount: Int = paths.count {
      SubmissionPath($0, allowsCanvas: true).isMarkedLate != nil
    }
    let isCanvas: Bool = gradebook.list.roster?.isCanvas == true || canvasCount * 2 > paths.count
    for (position, path) in paths.enumerated() {
      try gradebook.add(
        [grades.grade(at: position)], path: SubmissionPath(path, allowsCanvas: isCanvas),
        assignment: gradebook.assignment)
    }
    for file in skipped {
      gradebook.skip(file.path, at: SubmissionPath(file.pathInCollection, allowsCanvas: isCanvas))
    }
  }
}
