import Console
import Foundation
import Messages
import Scenarios
import Snapshots
import Testing

@Suite struct PapersTests {
  /// The sandbox sessions in the learner's guide are what the program prints.
  @Test(arguments: [("docs/learning.md", Language.english), ("docs/learning.zh-Hans.md", .chinese)])
  func sessionsAreReal(path: String, language: Language) throws {
    let guide = TextFixture(path)
    try #require(guide.text().contains("\n    kubestep> "))
    try guide.check { Self.replayed($0, in: language) }
  }

  /// The text with the lines behind each prompt as they come out now.
  private static func replayed(_ text: String, in language: Language) -> String {
    var result: [String] = []
    var world = ""
    var console: Console?
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      guard line.hasPrefix("    ") else {
        console = nil
        if let name = line.firstMatch(of: /--world ([a-z-]+)`/) { world = String(name.1) }
        result.append(String(line))
        continue
      }
      guard let typed = line.firstMatch(of: /^    (?:\(past\) |（过去）)?kubestep[^ ]*> (.+)/) else {
        if console == nil { result.append(String(line)) }
        continue
      }
      var session = console ?? sandbox(world, in: language)
      result.append("    " + session.prompt + typed.1)
      let outcome = session.run(String(typed.1)) { _ in (nil, "no such file or directory") }
      for printed in (outcome.out + outcome.err).split(separator: "\n") {
        result.append("    " + printed)
      }
      console = session
    }
    return result.joined(separator: "\n")
  }

  /// As `kubestep sandbox` begins on a terminal.
  private static func sandbox(_ world: String, in language: Language) -> Console {
    var console = Console(Worlds.named(world) ?? .standard, language: language)
    console.settings.typingTime = Console.sandboxTypingTime
    console.settings.readsTakeNoTime = true
    console.settings.isTerminal = true
    return console
  }
}
