import Markdown
import Scoring

/// What the current step keeps `ask` and `glossary` from answering. By default, that is nothing.
package struct HelpPolicy {
  /// The visible text of a scored question that is open. Until it is answered, only other terms are defined.
  package var question: String?
  /// The steps whose solutions are withheld, and with them the entries that name these steps.
  package var closedSteps: [StudyLink]
  /// The ID of the lesson whose answers come first.
  package var lesson: String?

  package init(question: String? = nil, closedSteps: [StudyLink] = []) {
    self.question = question
    self.closedSteps = closedSteps
  }

  package func allows(_ term: Glossary.Term) -> Bool {
    guard let question else { return true }
    let text: String = Self.words(of: question)
    return !term.names.map(Self.words).contains { name in
      name.hasHan
        ? text.contains(name.trimmed) : text.contains(name) || text.contains(name.dropLast() + "s ")
    }
  }

  func allows(_ entry: SearchEntry) -> Bool {
    if let term = entry.term { return allows(term) }
    let steps: [StudyLink] = entry.spoiledSteps + [entry.link].compactMap(\.self)
    return entry.source == .tutor || question == nil && !steps.contains(where: closedSteps.contains)
  }

  /// Lowercase words with a space on both sides.
  private static func words(of text: String) -> String {
    " " + text.lowercased().split { !$0.isLetter && !$0.isNumber }.joined(separator: " ") + " "
  }
}

extension [Block] {
  package var wording: String { flatMap(\.inlines).map(\.words).joined(separator: " ") }
}
