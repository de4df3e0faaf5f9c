import Answers
import Cluster

/// A question as one learner gets it: its variables are chosen, its choices shuffled.
package struct QuizQuestion: Sendable {
  package enum Content: Sendable {
    case question(Question)
    /// The cluster is to be brought to a state.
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
  /// Why an option is right or wrong, by its letter's place.
  package let reasons: [Prose?]
  /// The letters that the file calls right, to be compared with the model's; empty where it leaves them to the model.
  package let stated: [String]
  /// The items of a matching question, each of which needs a letter.
  package let places: [Prose]
  /// Why an answer that people give is wrong.
  package let corrections: [(answer: String, words: Prose)]
  package let hints: [Prose]
  package let explanation: Prose
  package let sources: [String]
  package let world: LessonStart?
  package let line: Int?
  /// The card of a question with `grading: moodle`.
  package var imported: QuestionCard?
  /// The release of the empty cluster that a quiz starts with if its first question has no world.
  package var release: Release = .usual
  /// Other wordings of each option, in the order of their letters.
  var synonyms: [[String]] = []
  var listed: [ListedPhrases] = []

  /// True when the answer comes from running an experiment on the model.
  package var isPrediction: Bool {
    if case .question(let question) = content { !question.experiment.isEmpty } else { false }
  }

  /// `number`, `choice` … or `task`.
  package var form: String {
    if case .question(let question) = content { question.form.rawValue } else { "task" }
  }
}
