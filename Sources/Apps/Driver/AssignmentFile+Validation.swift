import AppSupport
import Assignments
import DiskReading
import Grades
import LessonContent
import Messages
import PracticeSessions

extension AssignmentFile {
  /// Parses an assignment and checks everything that could fail when a student starts it.
  /// If the assignment names a folder, the factory switches to it.
  ///
  /// - Parameter path: names the file in errors, and anchors its relative folders.
  package static func validated(
    _ text: String, path: String, _ factory: SessionFactory, zone: ClassTimeZone? = nil
  ) throws
    -> AssignmentFile
  {
    let file = try AssignmentFile(text, path: path, factory, isGrading: false, zone: zone)
    try file.validate(path: path, factory)
    return file
  }

  package func validate(path: String, _ factory: SessionFactory) throws {
    if let (line, problem) = unacceptableFlags.first {
      throw ExitError(path: path, line: line, problem)
    }
    let loaded: LoadedCourse = try factory.loadedCourse()
    if case .lesson(let id) = work {
      _ = try loaded.lesson(id)
      return
    }
    let practice: Practice = try loaded.practice(for: mode)
    let templates: [Template]
    do { templates = try candidates(in: practice) } catch {
      throw ExitError(path: path, error)
    }
    for template in templates where !loaded.isBuiltIn {
      try loaded.validate(template, for: mode)
    }
  }

  /// Prints the entries that grading ignores or cannot apply.
  package func warnAboutEntries(path: String) {
    for warning in ineffectiveEntries { CLIMessages.warn(path: path, warning) }
    for (line, problem) in unacceptableFlags {
      CLIMessages.message(ExitError(path: path, line: line, problem).message + "\n")
    }
  }
}

extension ExitError {
  /// - Parameter other: the path of the file that already uses the ID.
  package init(path: String, sameIDAs other: String) {
    self.init(path: path, Text("\(other) has the same id", "\(other) 使用了相同的 id"), status: 1)
  }
}
