import Messages
import Resources
import Testing
import Typography

@testable import Kubectl

@Suite struct HelpTests {
  /// Every command, every group of commands, and `kubectl` itself.
  private static let paths = Set(
    Kubectl.verbs.flatMap { verb in (0...verb.path.count).map { Array(verb.path.prefix($0)) } })

  @Test(arguments: Language.allCases)
  func everyAcceptedFlagIsListedWithADescription(language: Language) {
    let help = Help(language: language)
    let options = help.options(of: OptionsVerb())
    for verb in Kubectl.verbs {
      let page = help.text(of: verb.path).split(separator: "\n").map(String.init)
      for flag in verb.allFlags {
        let isOwn = verb.flags.contains { $0.name == flag.name }
        let lines = isOwn ? page : options
        let title = lines.firstIndex { $0.hasPrefix("    \(flag.title)=") }
        let description = title.map { lines[$0 + 1] } ?? ""
        #expect(
          description.hasPrefix("\t") && description.count > 5, "\(verb.title) --\(flag.name)")
      }
      for flag in HelpPage.describedFlags(of: verb) {
        #expect(!flag.help[language].isEmpty, "\(verb.title) --\(flag.name)")
      }
    }
  }

  @Test func everyCommandHasExactlyOnePage() {
    let pages = EmbeddedFiles.paths.filter { $0.hasPrefix("help/") }.flatMap {
      EmbeddedFiles.document($0).object?.map(\.key) ?? []
    }
    let commands = Self.paths.map { $0.isEmpty ? "kubectl" : $0.joined(separator: " ") }
    #expect(pages.sorted() == commands.sorted())
    for path in Self.paths {
      let summary = HelpPage(path: path).summary
      #expect(summary.english.hasSuffix(".") && summary.chinese.hasSuffix("。"), "\(path)")
    }
  }

  @Test func pagesDescribeOnlyFlagsThatExist() {
    for (command, entry) in HelpPage.entries {
      let path = command == "kubectl" ? [] : command.split(separator: " ").map(String.init)
      let names = Set(
        Kubectl.verbs.filter { $0.path.starts(with: path) }.flatMap(\.allFlags).map(\.name))
      for (name, _) in entry["flags"]?.object ?? [:] {
        #expect(names.contains(name), "\(command) --\(name)")
      }
    }
  }

  @Test func examplesUseTheirCommandAndItsFlags() {
    for verb in Kubectl.verbs {
      for example in HelpPage(path: verb.path).examples {
        #expect(example.line.contains(verb.title), "\(example.line)")
        for word in example.line.split(separator: " ") where word.hasPrefix("--") && word != "--" {
          let name = word.dropFirst(2).prefix { $0 != "=" }
          #expect(verb.allFlags.contains { $0.name == name }, "\(example.line)")
        }
      }
    }
  }

  /// Example commands stay on one line, so that they can be copied.
  @Test(arguments: Language.allCases)
  func textFitsIn80Columns(language: Language) {
    for path in Self.paths {
      let examples = HelpPage(path: path).examples.map { "  " + $0.line }
      for line in Help(language: language).text(of: path).split(separator: "\n")
      where !examples.contains(String(line)) {
        #expect(line.replacing("\t", with: "        ").displayWidth <= 80, "\(line)")
      }
    }
  }
}
