import AppSupport
import ArgumentParser
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Terminal
import Tree

/// `kubestep lessons [--json]`: lists the lessons with the learner's progress.
struct LessonsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lessons", abstract: localized("List the lessons.", "列出所有课程。"))

  @Flag(help: .localized("Print JSON.", "以 JSON 格式输出。")) var json = false
  @Flag(help: .localized("Show every lesson's details, even on a terminal.", "在终端中也显示每一课的详情。"))
  var all: Bool = false
  @Option(help: .localized("Learner ID.", "学习者 ID。", valueName: "id")) var learner: String?
  @Option(help: .language) var lang: String?
  @Option(help: .lessons) var lessons: String?
  @OptionGroup var encoding: EncodingOption

  mutating func run() throws {
    let language = try Languages.chosen(lang, lessons: lessons)
    let report = try ProgressReport(SessionFactory(lessons: lessons), learner, language)
    let course = report.course
    let progress = report.overview.progress
    let verdicts: [String: ScenarioVerdicts.Verdict] = Self.verdicts(in: report.loaded)
    guard json else {
      let profile = TerminalProfile.current()
      if profile.showsSummaries, !all {
        let screen = LessonsScreen(report: report, verdicts: verdicts)
        return profile.show(screen.spans(on: Screen(profile, language)))
      }
      return Output.write(
        report.lessonList(
          columns: profile.isOutputTerminal ? profile.columns : .max,
          verdicts: verdicts.mapValues(\.text)))
    }
    let summaries: [Value] = try course.present.map { item in
      var summary: Value = try report.loaded.lesson(item.id).listEntry
      summary["progress"] = progress[item.id]?.tree
      summary["verdict"] = verdicts[item.id]?.tree
      return summary
    }
    let tree: Value = ["lessons": .array(summaries)]
    Output.write(tree.json(escapingHTML: false) + "\n")
  }

  /// Determines, for each imported scenario, whether it runs in the simulator.
  private static func verdicts(in loaded: LoadedCourse) -> [String: ScenarioVerdicts.Verdict] {
    let source = ScenarioVerdicts(loaded: loaded)
    let ids: [String] = source.scenarios.map(\.id)
    var progress = Progress(profile: .current())
    defer { progress.finish() }
    var verdicts: [String: ScenarioVerdicts.Verdict] = [:]
    for (done, id) in ids.enumerated() {
      progress.report(
        localized("Trying the scenarios: \(done) of \(ids.count)", "正在试运行场景：\(done)/\(ids.count)"))
      verdicts[id] = source.verdict(of: id, mayRun: true)
    }
    return verdicts
  }
}
