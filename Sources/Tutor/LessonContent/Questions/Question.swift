import Answers
import Console
import Judging

/// A question whose answer the model knows.
package struct Question: Sendable {
  /// Where the right answer comes from, after the experiment.
  package enum Truth: Sendable {
    /// How many lines a command prints.
    case count(String)
    /// The output of a command.
    case output(String)
    /// The words that a command prints, in any order.
    case words(String)
    /// The choices whose checks hold.
    case choices([(id: String, checks: [Check])])
    /// The choices whose lines lead to a state, each tried on a copy of its own.
    case roads([(id: String, lines: [String])], to: [Check])
    /// The items in the order in which they happened, or stand in what a command prints.
    case order([(id: String, moment: Moment)])
    /// A fixed answer that no model can compute; its source is cited beside it.
    case known(String)
  }

  /// When something happened.
  package enum Moment: Sendable {
    case event(EventPattern)
    /// The first line of a command's output that has all these words, with `*` for any letters.
    case line([String], of: String)
  }

  package let form: AnswerForm
  /// The commands that reveal the answer.
  package let experiment: [String]
  package let truth: Truth
  /// The answers that people really give.
  package let wrong: [String]
  /// How many letters are on offer.
  package var options = 8
  /// The number of items to be matched with a letter each.
  package var places = 0
  /// Synonyms of the right answer.
  package var synonyms: [String] = []
  /// Grades an imported question by Moodle's rules.
  package var key: AnswerKey?
}

extension Question.Truth {
  package var commands: [CheckedCommand] {
    switch self {
    case .count(let line): [CheckedCommand(text: line.forCounting, isCounted: true)]
    case .words(let line): [CheckedCommand(text: line, isCounted: true)]
    case .output(let line): [CheckedCommand(text: line)]
    case .choices(let choices): choices.flatMap(\.checks).flatMap(\.commands)
    case .roads(_, let goal): goal.flatMap(\.commands)
    case .order(let items):
      items.compactMap { item -> CheckedCommand? in
        guard case .line(_, let command) = item.moment else { return nil }
        return CheckedCommand(text: command)
      }
    case .known: []
    }
  }

  package var isComputed: Bool { if case .known = self { false } else { true } }
}
