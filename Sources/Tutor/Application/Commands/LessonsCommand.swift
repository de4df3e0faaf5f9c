import ArgumentParser
import Lessons
import Terminal
import Tree

/// `kubestep lessons [--json]`: the course.
struct LessonsCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lessons", abstract: localized("List the lessons.", "列出所有课程。"))

  @Flag(help: .localized("Print JSON.", "以 JSON 格式输出。")) var json = false
  @Option(help: .language) var lang: String?
  @Option(help: .lessons) var lessons: String?

  mutating func run() throws {
    let language = try Languages.chosen(lang)
    let files = try CourseFiles.find(lessons)
    let course = try CourseFiles.course(files)
    let progress: [String: CourseList.Progress] = ProgressFiles(learner: nil, course: course)
      .overview(course.present.map(\.id), language).progress
    guard json else {
      let profile = TerminalProfile.current()
      let columns = profile.isOutputTerminal ? profile.columns : .max
      return Output.write(CourseList(course, progress: progress).text(language, columns: columns))
    }
    let summaries: [Value] = try course.present.map { item in
      var summary: Value = try CourseFiles.lesson(item.id, course, files).listEntry
      guard let saved = progress[item.id] else { return summary }
      var result: Value = ["state": .string(saved.state.rawValue)]
      result["score"] = saved.score.map { .int(Int64($0.points)) }
      result["maximum"] = saved.score.map { .int(Int64($0.possible)) }
      summary["progress"] = result
      return summary
    }
    let tree: Value = ["lessons": .array(summaries)]
    Output.write(tree.json(escapingHTML: false) + "\n")
  }
}
