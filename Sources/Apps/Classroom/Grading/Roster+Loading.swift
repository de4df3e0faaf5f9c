import AppSupport
import Messages
import Submissions

extension Roster {
  /// Reads a roster from the disk, and prints its warnings.
  package init(file path: String) throws {
    self = try Self.reading(path) {
      try Roster(
        bytes: Disk.bytes(path, limit: Self.maximumBytes),
        encoding: .declared)
    }
    for warning in warnings { CLIMessages.warn(path: path, warning) }
  }

  /// Prints the columns and the cells of accommodations that have no effect.
  package func warnAboutUnusedCells(path: String) {
    for warning in ignoredColumns { CLIMessages.warn(path: path, warning) }
    for problem in invalidAccommodations.prefix(20) {
      let text = Text("ignored: " + problem.message.english, "已忽略：" + problem.message.chinese)
      CLIMessages.message(ExitError(path: path, line: problem.line, text).message + "\n")
    }
  }

  /// Reports a `RosterError` with the file's path.
  package static func reading<Result>(_ path: String, _ body: () throws -> Result) throws -> Result
  {
    do { return try body() } catch let error as RosterError {
      throw ExitError(path: path, line: error.line, error.message)
    }
  }
}
