import AppSupport
import CourseFormat
import LessonContent
import Scoring

/// The files of questions and tasks.
package enum PracticeFiles {
  package static func practice(_ files: LessonFiles, for mode: SessionMode? = nil) throws
    -> Practice
  {
    try reading { () throws(LessonProblem) in try Practice(files, for: mode) }
  }

  /// Runs `read`; an error in a file ends the program with the error's location.
  package static func reading<Result>(_ read: () throws(LessonProblem) -> Result) throws -> Result {
    do throws(LessonProblem) { return try read() } catch {
      throw ExitError(status: 3, message: "kubestep: \(error.description)")
    }
  }

  /// A random seed for when the user gives none. It is short, so that it is easy to type again.
  package static var randomSeed: UInt64 { UInt64.random(in: 1...999_999) }
}
