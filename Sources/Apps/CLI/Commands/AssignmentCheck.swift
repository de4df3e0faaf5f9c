import AppSupport
import Assignments
import Classroom
import DiskReading
import Driver
import Grades
import Messages
import Terminal

/// `kubestep check` for assignment files.
struct AssignmentCheck {
  let lessons: String?

  /// The assignment files that an argument names, directly or by their folder.
  static func files(named argument: String) -> [String] {
    if Disk.isFolder(argument) {
      let folder = String(argument.dropLast(argument.hasSuffix("/") ? 1 : 0))
      let paths: [String] = (AssignmentFile.names(in: folder) ?? []).map { folder + "/" + $0 }
      return !CourseFolder.hasIndex(folder) && paths.contains(where: isAssignment) ? paths : []
    }
    guard AssignmentFile.hasExtension(argument) else { return [] }
    // Inside a course, a YAML file that is not an assignment selects its lesson for checking.
    let isInCourse: Bool = (try? CourseFolder.path(named: argument, lessons: nil)) != nil
    return !isInCourse || isAssignment(argument) ? [argument] : []
  }

  private static func isAssignment(_ path: String) -> Bool {
    let text: String = "\n" + ((try? AssignmentFile.text(at: path)) ?? "")
    return text.contains("\nid:")
      && ["\nlesson:", "\nquiz:", "\nexam:"].contains { text.contains($0) }
  }

  /// Prints a line for each file and returns the exit code.
  func run(_ paths: [String]) -> Int32 {
    let course = SessionFactory(lessons: lessons)
    var pathByID: [String: String] = [:]
    var status: Int32 = 0
    for path in paths {
      // A file that cannot be parsed exits with 2, and one that fails validation with 1.
      var failureStatus: Int32 = 2
      do {
        let text: String = try AssignmentFile.text(at: path)
        let id: String = try AssignmentFile(text, path: path).id
        failureStatus = 1
        let firstPath: String = pathByID[id] ?? path
        pathByID[id] = firstPath
        guard Disk.realPath(firstPath) == Disk.realPath(path) else {
          throw ExitError(path: path, sameIDAs: firstPath)
        }
        report(
          try .validated(
            text, path: path, SessionFactory(sharing: try? course.loadedCourse(), folder: lessons)),
          path: path)
      } catch {
        let error = ExitError(error)
        let location: String = error.location.path == path ? "" : path + ": "
        Output.write("FAIL  \(location)\(error.reason)\n")
        status = max(status, error.status == 3 ? 3 : failureStatus)
      }
    }
    return status
  }

  private func report(_ parsed: AssignmentFile, path: String) {
    var file: AssignmentFile = parsed
    file.enrollment = (try? ClassRoster(besideAssignment: path))?.enrollment ?? Enrollment()
    let warnings: [Text] =
      [file.timeZoneWarning, undeliveredTime(in: file, path: path)].compactMap(\.self)
      + file.ineffectiveEntries
    for warning in warnings { Output.write("warn  \(path): \(warning[CLIMessages.language])\n") }
    let work: String =
      if case .lesson(let id) = file.work { "lesson " + id } else { file.mode.rawValue }
    Output.write("ok    \(path): \(file.id), \(work)\n")
  }

  /// `kubestep start` reads no roster, so only a class server gives a student the roster's extra time.
  private func undeliveredTime(in file: AssignmentFile, path: String) -> Text? {
    let ids: [String] = file.enrollment.students.filter { $0.extraTime > 0 }.map(\.id)
    guard file.mode == .exam, !ids.isEmpty, ReplayCache(besideAssignment: path) == nil else {
      return nil
    }
    let names: String = (ids.prefix(5) + (ids.count > 5 ? ["…"] : [])).joined(separator: ", ")
    return Text(
      "\(ClassRoster.fileName) gives extra time to \(names.inOneLine), but only a class server reads it during the exam; otherwise, add an accommodation with extraMinutes to each of their copies",
      "\(ClassRoster.fileName) 给了 \(names.inOneLine) 额外时间，但只有班级服务器会在考试时读取它；不使用服务器时，请在发给这些学生的作业文件中加入带 extraMinutes 的特殊安排"
    )
  }
}
