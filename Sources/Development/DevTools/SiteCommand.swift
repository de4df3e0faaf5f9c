import AppSupport
import ArgumentParser
import Console
import DiskReading
import Lessons
import Messages
import Scoring
import Terminal
import Tree
import Web

/// `kubestep-dev site [LESSON]`, which `make site` runs.
struct SiteCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "site",
    abstract: localized("Print the data of a page of the static site.", "输出静态网站中某个页面的数据。"))

  @Argument(help: .localized("Language of the page: en or zh-Hans.", "页面的语言：en 或 zh-Hans。"))
  var languageTag: String
  @Argument(help: .localized("Lesson. Without one, the failing node.", "课程。省略时输出节点故障的演示。"))
  var lesson: String?

  mutating func run() throws {
    guard let language = Language(rawValue: languageTag) else {
      throw ValidationError("unknown language " + languageTag)
    }
    let tree: Value =
      try lesson.map { try Self.script(of: $0, language) } ?? Self.failures(language)
    Output.write(tree.json(escapingHTML: true) + "\n")
  }

  private static func script(of name: String, _ language: Language) throws -> Value {
    let course = try LoadedCourse(nil)
    var settings = SessionSettings()
    settings.language = language
    settings.isTerminal = true
    settings.completed = course.course.present.map(\.id)
    return ReaderScript(course.begin(try course.lesson(name), seed: 1, settings)).tree
  }

  /// The stops of the demonstration, by the node that fails.
  private static func failures(_ language: Language) -> Value {
    MainActor.assumeIsolated {
      let runs: [(String, Value)] = NodeFailureReplay.nodes.map {
        ($0, NodeFailureReplay.tree(unplugging: $0, in: language) ?? .null)
      }
      return .object(Fields(runs))
    }
  }
}
