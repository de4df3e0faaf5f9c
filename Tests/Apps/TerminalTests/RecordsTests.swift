import Foundation
import Testing

/// Recordings and progress that last whatever happens, with the program itself on a pseudo-terminal.
@Suite(.serialized) struct RecordsTests {
  @Test(
    .enabled(if: SessionTests.isRunnable, SessionTests.missing),
    arguments: [
      "killed", "stopped_line", "abandoned_line", "two_windows", "named_file", "next_lesson",
      "bounded", "forged", "descriptors", "links",
    ])
  func records(_ name: String) throws {
    let binary = try #require(Python.program("kubestep"), "kubestep is not beside the tests")
    let run = try #require(Python.run([Python.script("records.py"), binary, name]))
    #expect(run.status == 0, "\(run.output)")
  }

  static let canTrace: Bool =
    Python.run(["-c", "import os; os.execvp('strace', ['strace', 'true'])"])?.status == 0

  @Test(
    .enabled(if: SessionTests.isRunnable, SessionTests.missing),
    .enabled(if: canTrace, "strace is missing or is not allowed to trace"))
  func synced() throws { try records("synced") }
}
