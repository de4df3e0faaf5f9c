import Platform
import Tree

/// Compares the simulation's functions with tables of results recorded from the real ones.
package struct OracleRunner {
  /// The tables that can be checked. A file without a table is reported as not covered.
  package var tables: [OracleTable]
  /// How many disagreements of each table are printed.
  package var shownDisagreements: Int

  package init(tables: [OracleTable] = OracleRunner.known, shownDisagreements: Int = 0) {
    self.tables = tables
    self.shownDisagreements = shownDisagreements
  }

  package static let known: [OracleTable] =
    quantityTables + durationTables + selectorTables + pathTables + workloadTables
    + patchTables + schedulingTables + ingressTables + proxyTables

  /// The results of a run.
  package struct Report: Sendable {
    /// One line `FILE N of M` for each table, in order of name, followed by any disagreements
    /// shown.
    package var lines: [String] = []
    /// True when any table is unreadable or empty, or differs from its known exceptions.
    package var failed = false
  }

  /// Checks every `.json` file in a folder.
  package func run(folder: String) -> Report {
    let files = (try? FileSystem.names(in: folder)) ?? []
    var report = Report()
    for file in files where file.hasSuffix(".json") {
      compare(file: file, folder: folder, into: &report)
    }
    if report.lines.isEmpty {
      report.lines.append("no tables in \(folder)")
      report.failed = true
    }
    return report
  }

  private func compare(file: String, folder: String, into report: inout Report) {
    let name = String(file.dropLast(".json".count))
    guard let table = tables.first(where: { $0.name == name }) else {
      report.lines.append("\(file) not covered")
      return
    }
    guard let data = try? FileDescriptor.open("\(folder)/\(file)").readAll(),
      let document = try? Value(json: data), let cases = document["cases"]?.array,
      !cases.isEmpty
    else {
      report.lines.append("\(file) cannot be read")
      report.failed = true
      return
    }
    var unexpected: [String] = []
    var expected: [String] = []
    var obsolete: [String] = []
    for testCase in cases {
      let exception: KnownException? = table.exceptions.first { $0.matches(testCase) }
      switch (table.disagreement(testCase, document), exception) {
      case (nil, nil): break
      case (let difference?, nil): unexpected.append(difference)
      case (let difference?, let known?):
        expected.append("known exception (\(known.reason)): \(difference)")
      case (nil, let known?):
        obsolete.append("known exception now agrees: \(known.field) \(known.value.json())")
      }
    }
    let disagreements: [String] = unexpected + expected
    report.lines.append("\(file) \(cases.count - disagreements.count) of \(cases.count)")
    report.lines += disagreements.prefix(shownDisagreements).map { "  \($0)" }
    // Always shown, because the count alone would look like a success.
    report.lines += obsolete.map { "  \($0)" }
    if !unexpected.isEmpty || !obsolete.isEmpty { report.failed = true }
  }
}
