import Answers
import CourseFormat
import Messages
import Scoring
import Simulation

/// A multiple-choice question that tests a common misconception about an interview question.
package struct FollowUp: Sendable {
  package let ask: Prose
  package let right: Prose
  package let wrong: [Prose]
  package let explanation: Prose
  package let line: Int?
  /// Its position among the question's follow-ups in the file, from 1.
  package let number: Int
  /// The lesson step that teaches the answer; nil if it is the same as the interview question's.
  package let link: StudyLink?
  /// For each letter, the index of its choice in `[right] + wrong`.
  private var order: [Int]
  /// Other phrasings of the choices, from `phrases.yaml`.
  var listed: [ListedPhrases] = []

  init(_ entry: Entry, number: Int, lesson: String?) throws(LessonProblem) {
    try entry.only("ask", "right", "wrong", "explain", "lesson", "step", "study")
    ask = try Prose(entry.required("ask"))
    right = try Prose(entry.required("right"))
    let listed: Entry = try entry.required("wrong")
    wrong = try listed.list().mapping(Prose.init)
    guard (1...7).contains(wrong.count) else {
      throw listed.problem("expected 1 to 7 wrong choices, found \(wrong.count)")
    }
    explanation = try entry["explain"].mapping(Prose.init) ?? .empty
    line = entry.line
    self.number = number
    link = try StudyLink.named(in: entry, lesson: lesson)
    if link == nil, let step = entry["step"] {
      try step.report("needs a lesson, here or in the question")
    }
    order = Array(0...wrong.count)
  }

  package var choices: [Prose] { order.map { $0 == 0 ? right : wrong[$0 - 1] } }
  package var rightLetter: String { AnswerReader.letter(at: order.firstIndex(of: 0) ?? 0) }

  package func reader(in language: Language) -> AnswerReader {
    var reader = AnswerReader.atPrompt(
      .choice, letters: order.indices.map(AnswerReader.letter),
      wordings: choices.map { $0.inlines(in: language).map(\.words).joined() })
    reader.prompts = Language.allCases.map(ask.plainLine)
    reader.translations = choices.map { Language.allCases.map($0.plainLine) }
    reader.listed = listed
    reader.codeLetters = zip(reader.letters, choices).filter {
      $1.inlines(in: language).isCodeExpression
    }.map(\.0)
    return reader
  }

  fileprivate mutating func shuffle(using random: inout Random) {
    var rest: [Int] = order
    order = rest.indices.map { _ in rest.remove(at: random.below(rest.count)) }
  }
}

extension InterviewQuestion {
  /// The follow-ups with their choices shuffled. The order depends only on the seed and the ID.
  package func followUps(seed: UInt64) -> [FollowUp] {
    var random: Random = Random(seed: seed).derived(id.utf8.reduce(5) { $0 &* 31 &+ UInt64($1) })
    return followUps.map { followUp in
      var shuffled: FollowUp = followUp
      shuffled.shuffle(using: &random)
      return shuffled
    }
  }

  /// The reader of a follow-up, with the right choice first; nil if this question does not have it.
  package func reader(ofFollowUp id: String, in language: Language) -> AnswerReader? {
    followUps.indices.first { followUpID(at: $0) == id }.map { followUps[$0].reader(in: language) }
  }

  /// The ID of a follow-up in reports and the review history, such as `three-probes/1`.
  package func followUpID(at index: Int) -> String { "\(id)/\(followUps[index].number)" }
}
