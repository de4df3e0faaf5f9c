import AppSupport
import ArgumentParser
import Oracle
import Terminal

/// `kubestep-dev oracle DIR`, which `make oracle` runs.
struct OracleCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "oracle",
    abstract: localized(
      "Compare the model with results recorded from Kubernetes.", "将模型与真实 Kubernetes 的结果对照。"))

  @Argument(help: .localized("Folder of result tables.", "存放结果表的目录。")) var folder: String
  @Option(help: .localized("Maximum number of mismatches to show per table.", "每张表最多显示多少处不一致。"))
  var shown = 0

  mutating func run() throws {
    let report = OracleRunner(shownDisagreements: shown).run(folder: folder)
    for line in report.lines { Output.write(line + "\n") }
    if report.failed { throw ExitError(status: 1) }
  }
}
