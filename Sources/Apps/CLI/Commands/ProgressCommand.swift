import AppSupport
import ArgumentParser
import DiskReading
import Driver
import Terminal
import Tree

/// `kubestep progress`: results so far, and what to do next.
struct ProgressCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "progress",
    abstract: localized("Show your results and what to do next.", "查看成绩和下一步建议。"))

  @Option(help: .localized("Follow a track, such as cka.", "选择学习路线，如 cka。")) var track: String?
  @Option(help: .localized("Learner ID.", "学习者 ID。", valueName: "id")) var learner: String?
  @Flag(help: .localized("Show the full report, even on a terminal.", "在终端中也显示完整报告。")) var all:
    Bool = false
  @Flag(help: .localized("Print JSON.", "以 JSON 格式输出。")) var json: Bool = false
  @Option(help: .language) var lang: String?
  @Option(help: .lessons) var lessons: String?

  func run() throws {
    let factory = SessionFactory(lessons: lessons)
    let report = try ProgressReport(
      factory, learner, Languages.chosen(lang, lessons: lessons), choice: track)
    let profile = TerminalProfile.current()
    if profile.showsSummaries, !all, !json {
      let screen = Screen(profile, report.language)
      return profile.show(ProgressScreen(report, on: screen, isAtPrompt: false).spans)
    }
    Output.write(
      json ? report.tree.json(escapingHTML: false) + "\n" : report.text(columns: profile.columns))
  }
}
