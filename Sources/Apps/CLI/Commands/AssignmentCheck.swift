import AppSupport
import Assignments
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
    // Any other file in a course's folder stands for its lesson.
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
    var owners: [String: String] = [:]
    var status: Int32 = 0
    for path in paths {
      var failure: Int32 = 2
      do {
        let text: String = try AssignmentFile.text(at: path)
        let id: String = try AssignmentFile(text, path: path).id
        failure = 1
        let owner: String = owners[id] ?? path
        owners[id] = owner
        guard Disk.realPath(owner) == Disk.realPath(path) else {
          throw ExitError(path: path, sameIDAs: owner)
        }
        report(
          try .validated(
            text, path: path, SessionFactory(sharing: try? course.classroom(), folder: lessons)),
          path: path)
      } catch {
        let error = ExitError(error)
        let place: String = error.place.path == path ? "" : path + ": "
        Output.write("FAIL  \(place)\(error.reason)\n")
        status = max(status, error.status == 3 ? 3 : failure)
      }
    }
    return status
  }

  private func report(_ file: AssignmentFile, path: String) {
    var warnings: [Text] = file.timeZoneWarning.map { [$0] } ?? []
    if let due = file.schedule.due, let closes = file.schedule.closes, closes < due {
      warnings.append(
        Text(
          "closes is earlier than due, so work ends at \(closes.text)",
          "closes 早于 due，因此作答在 \(closes.text) 就会结束"))
    }
    for entry in file.accommodations
    where entry.minutes ?? .max < file.standardWindow.minutes() ?? 0 {
      let names: String = entry.learners.joined(separator: ", ").inOneLine
      warnings.append(
        Text(
          "minutes for \(names) is a total below the exam's, so it has no effect; to add time, use extraMinutes",
          "\(names) 的 minutes 是总时长，且短于考试时限，因此不起作用；要增加时间，请使用 extraMinutes"))
    }
    for warning in warnings { Output.write("warn  \(path): \(warning[CLIMessages.language])\n") }
    let work: String = if case .lesson(let id) = file.work { "lesson " + id } else { file.mode }
    Output.write("ok    \(path): \(file.id), \(work)\n")
  }
}
