import Answers
import Cluster

/// A quiz question instantiated for one learner, with its variables picked and its choices
/// shuffled.
package struct QuizQuestion: Sendable {
  package enum Content: Sendable {
    case question(Question)
    /// The learner must bring the cluster into a given state.
    case task(TaskSpec)
  }

  package let id: String
  package let lesson: String
  /// The lesson's step where the answer can be found.
  package let step: String
  package let ask: Prose
  package let content: Content
  /// The options, in the order of their letters.
  package let options: [Prose]
  /// The explanation of why each option is right or wrong, in the same order.
  package let reasons: [Prose?]
  /// The right letters according to the file, to compare with the answer that the simulation gives.
  /// Empty if the file states none.
  package let stated: [String]
  /// The items of a matching question, each of which needs a letter.
  package let places: [Prose]
  /// Common wrong answers, each with its explanation.
  package let corrections: [(answer: String, words: Prose)]
  package let hints: [Prose]
  package let explanation: Prose
  package let sources: [String]
  package let world: LessonStart?
  package let line: Int?
  /// The card of a question with `grading: moodle`.
  package var imported: QuestionCard?
  /// The release of the empty cluster that a quiz starts with if its first question has no world.
  package var release: Release = .defaultRelease
  /// Other wordings of each option, in the order of their letters.
  var synonyms: [[String]] = []
  /// Other phrasings of the answers, from `phrases.yaml`.
  var listed: [ListedPhrases] = []

  /// True if the learner must predict the result of running some commands.
  package var isPrediction: Bool {
    if case .question(let question) = content { !question.experiment.isEmpty } else { false }
  }

  /// `number`, `choice` … or `task`.
  package var form: String {
    if case .question(let question) = content { question.form.rawValue } else { "task" }
  }
}
