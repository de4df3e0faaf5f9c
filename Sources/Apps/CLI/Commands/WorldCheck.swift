import AppSupport
import CourseFormat
import DiskReading
import Grades
import LessonContent
import Terminal

/// `kubestep check` for a world file.
enum WorldCheck {
  /// True for a YAML file outside a course that describes a world.
  static func isWorld(_ path: String) -> Bool {
    guard AssignmentCheck.files(named: path) == [path], let text = try? Disk.text(at: path),
      let root = try? DataFile(path, text: text).root, root["id"] == nil
    else { return false }
    return ["base", "nodes", "machines", "objects", "commands", "network"].contains {
      root[$0] != nil
    }
  }

  /// Builds the world, prints a line for it or for each problem, and returns the exit code.
  static func run(_ path: String) throws -> Int32 {
    let world: LessonStart = try ReadPolicy.world(at: path, isRecorded: false).content
    let problems: [String] = world.setUpProblems(seed: world.setup.seed)
    for problem in problems { Output.write("FAIL  \(path): \(problem.inOneLine)\n") }
    if problems.isEmpty { Output.write("ok    \(path)\n") }
    return problems.isEmpty ? 0 : 1
  }
}
