import Foundation
import Oracle
import Testing
import Tree

@Suite struct KnownExceptionTests {
  /// Runs a table of numbered cases, of which those in `wrong` disagree.
  private func run(count: Int = 100, wrong: [Value], listed: [Value]) throws -> OracleRunner.Report
  {
    let folder: URL = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    try JSONEncoder().encode(["cases": (0..<count).map { ["n": $0] }])
      .write(to: folder.appending(path: "t.json"))
    let exceptions: [KnownException] = listed.map { .init(where: "n", is: $0, reason: "a test") }
    let table = OracleTable("t", exceptions: exceptions) { oneCase, _ in
      wrong.contains(oneCase["n"] ?? .null) ? "differs" : nil
    }
    return OracleRunner(tables: [table]).run(folder: folder.path)
  }

  @Test func listedMismatchPasses() throws {
    let report: OracleRunner.Report = try run(wrong: [7], listed: [7])
    #expect(!report.failed)
    #expect(report.lines == ["t.json 99 of 100"])
  }

  @Test func unlistedMismatchFails() throws {
    #expect(try run(wrong: [7, 8], listed: [7]).failed)
  }

  @Test func listedMatchFails() throws {
    let report: OracleRunner.Report = try run(wrong: [], listed: [7])
    #expect(report.failed)
    #expect(report.lines == ["t.json 100 of 100", "  known exception now agrees: n 7"])
  }

  @Test func anotherRecordingMayLackTheListedCase() throws {
    #expect(try !run(count: 5, wrong: [], listed: [7]).failed)
  }

  @Test func emptyTableFails() throws {
    #expect(try run(count: 0, wrong: [], listed: []).failed)
  }
}
