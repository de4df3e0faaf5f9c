import Markdown
import Scoring

/// What `ask` and `glossary` must withhold so that they do not give away a solution. Each session
/// provides one for its current step. The default withholds nothing.
package struct HelpPolicy {
  /// The visible text of the open scored question, if any. Until it is answered, the only allowed
  /// results are help about the tutor and definitions of terms that this text does not contain.
  package var question: String?
  /// The steps whose solutions are withheld. Entries that link to them or spoil them are not shown.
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
