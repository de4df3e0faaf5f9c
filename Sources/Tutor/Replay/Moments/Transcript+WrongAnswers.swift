import Grades
import Messages
import Scoring
import TranscriptFormat

extension Transcript {
  /// The first wrong answer or prediction at each step of a lesson, by step ID, in the lesson's
  /// wording.
  package func firstWrongAnswers(in moments: [Moment]) -> [String: FirstTry.Mistake] {
    var answers: [String: FirstTry.Mistake] = [:]
    for moment in moments where moment.kind == .wrong && lines.indices.contains(moment.position - 1)
    {
      let record: LineRecord = lines[moment.position - 1].record
      // Use `answer` rather than `text`, which includes the learner's own words and could identify
      // them.
      guard let id = moment.id, answers[id] == nil, let words = moment.answer,
        let answer = record.missedGuess?.answer ?? record.items.lazy.compactMap(\.answer).first
      else { continue }
      let text: Text =
        start?.settings.language == .chinese
        ? Text("", words + (moment.truth.map { "（正确答案：\($0)）" } ?? ""))
        : Text(words + (moment.truth.map { " (right answer: \($0))" } ?? ""), "")
      answers[id] = FirstTry.Mistake(
        key: answer + " " + (record.missedGuess?.truth ?? ""), text: text)
    }
    return answers
  }
}
