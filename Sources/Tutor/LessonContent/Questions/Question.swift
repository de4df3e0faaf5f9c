import Answers
import Console
import Judging

/// The answer form and grading data of a lesson's or a quiz's question. The right answer is usually
/// computed by running commands in the simulation.
package struct Question: Sendable {
  /// Where the right answer comes from, after the experiment.
  package enum AnswerSource: Sendable {
    /// How many lines a command prints.
    case count(String)
    /// The output of a command.
    case output(String)
    /// The words that a command prints, in any order.
    case words(String)
    /// The choices whose checks hold.
    case choices([(id: String, checks: [Check])])
    /// The choices whose commands make the checks hold. Each choice runs on its own copy of the
    /// world.
    case commandChoices([(id: String, lines: [String])], to: [Check])
    /// The items, sorted by when their events occur or where their lines appear in an output.
    case order([(id: String, moment: Moment)])
    /// A fixed answer that the simulation cannot compute. The file cites its source.
    case known(String)
  }

  /// What determines an item's position in an ordering question.
  package enum Moment: Sendable {
    case event(EventPattern)
    /// The first line of a command's output that has all these words. `*` is a wildcard.
    case line([String], of: String)
  }

  package let form: AnswerForm
  /// The commands that reveal the answer.
  package let experiment: [String]
  package let answerSource: AnswerSource
  /// Common wrong answers.
  package let wrong: [String]
  /// The number of lettered options.
  package var options = 8
  /// The number of items to be matched with a letter each.
  package var places = 0
  /// Synonyms of the right answer.
  package var synonyms: [String] = []
  /// Grades an imported question by Moodle's rules.
  package var key: AnswerKey?
}

extension Question.AnswerSource {
  package var commands: [CheckedCommand] {
    switch self {
    case .count(let line): [CheckedCommand(text: line.forCounting, isCounted: true)]
    case .words(let line): [CheckedCommand(text: line, isCounted: true)]
    case .output(let line): [CheckedCommand(text: line)]
    case .choices(let choices): choices.flatMap(\.checks).flatMap(\.commands)
    case .commandChoices(_, let goal): goal.flatMap(\.commands)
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
