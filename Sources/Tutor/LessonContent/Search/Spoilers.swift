import Markdown
import Resources

/// What an answer must not give away at the moment.
package struct Spoilers {
  /// The open question with its choices, or a task's paid hints.
  package var text: String
  /// True if explanations are closed, and only unrelated commands may be looked up.
  package var isTestingKnowledge: Bool
  package var isQuestionOpen: Bool
  /// The steps whose answer is open or withheld.
  package var steps: [StudyLink]
  package var solutions: [String]
  /// The steps of this lesson that have text which the learner has not seen yet.
  package var unread: [StudyLink]

  package init(
    text: String = "", isTestingKnowledge: Bool = false, isQuestionOpen: Bool = false,
    steps: [StudyLink] = [], solutions: [String] = [], unread: [StudyLink] = []
  ) {
    self.text = text
    self.isTestingKnowledge = isTestingKnowledge
    self.isQuestionOpen = isQuestionOpen
    self.steps = steps
    self.solutions = solutions
    self.unread = unread
  }

  func isAhead(_ entry: SearchEntry) -> Bool {
    entry.source == .step && entry.link.map(unread.contains) == true
  }

  func isRevealed(by number: Int, in index: SearchIndex) -> Bool {
    let entry: SearchEntry = index.entries[number]
    guard entry.source != .tutor else { return false }
    if isTestingKnowledge, entry.commands.isEmpty { return true }
    if entry.spoiledSteps.contains(where: steps.contains) { return true }
    if let link = entry.link {
      // A task's own text is on the screen.
      if steps.contains(link) { return entry.source != .step }
      if isQuestionOpen, entry.commands.isEmpty, steps.contains(where: { $0.lesson == link.lesson })
      {
        return true
      }
    }
    let commands: [String] = entry.commands + entry.text.split(separator: "`").map(String.init)
    let solved: [Shape] = solutions.flatMap { $0.split(whereSeparator: ";&|\n".contains) }
      .compactMap { Shape(String($0)) }
    if commands.compactMap(Shape.init).contains(where: { solved.contains(where: $0.resembles) }) {
      return true
    }
    if entry.commands.contains(where: solutions.contains) { return true }
    guard !text.isEmpty, isQuestionOpen || entry.commands.isEmpty else { return false }
    return index.entries(about: text).prefix(isQuestionOpen ? 40 : 12).contains(number)
  }

  /// A term that is asked for by name is defined, unless the open question turns on it.
  func isRevealed(byDefining terms: [SearchEntry], in index: SearchIndex) -> Bool {
    isQuestionOpen && !terms.isEmpty
      && index.entries(about: text).compactMap { index.entries[$0].term?.id }.prefix(4)
        .contains { id in terms.contains { $0.term?.id == id } }
  }

  package func isRevealed(byFlagsIn words: [String]) -> Bool {
    isTestingKnowledge
      || isQuestionOpen && words.contains { $0.hasPrefix("-") && text.contains($0) }
  }

  /// A command without its names and values.
  private struct Shape {
    let path: [Substring]
    let flags: Set<Substring>

    /// Subcommands that have subcommands of their own.
    private static let groups: Set<Substring> = [
      "create", "set", "rollout", "config", "network", "volume", "compose", "snapshot", "certs",
    ]
    /// Subcommands that say nothing about a solution, except by their flags.
    private static let routine: Set<Substring> = [
      "get", "describe", "logs", "apply", "delete", "exec", "ps", "rm", "build",
    ]

    init?(_ command: String) {
      var words: [Substring] = command.split(separator: " ").filter { $0 != "sudo" }
      if words.first == "ssh" || words.first == "on" { words = Array(words.dropFirst(2)) }
      guard words.count > 1 else { return nil }
      path = Array(words.prefix(Self.groups.contains(words[1]) ? 3 : 2))
      flags = Set(words.filter { $0.hasPrefix("-") }.map { $0.prefix { $0 != "=" } })
        .subtracting(["--", "-f", "-n", "-o", "-t", "-d", "--name"])
    }

    func resembles(_ other: Shape) -> Bool {
      path == other.path
        && (!flags.isDisjoint(with: other.flags)
          || !Self.routine.contains(path[1]) && (flags.isEmpty || other.flags.isEmpty))
    }
  }
}

extension [Block] {
  package var wording: String { flatMap(\.inlines).map(\.words).joined(separator: " ") }
}
