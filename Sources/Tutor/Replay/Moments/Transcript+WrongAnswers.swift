import Grades
import Messages
import Scoring
import TranscriptFormat

// Collects wrong answers for the class report, which counts the mistakes that students share. A
// `Moment` is a notable event in a transcript, at an input that is counted from 1. Its `truth` is
// the correct answer. A record's `missedGuess` is a wrong prediction of what the cluster would do
// next.
extension Transcript {
  /// The first wrong answer or prediction at each step of a lesson, by step ID, in the lesson's
  /// wording.
  package func firstWrongAnswers(in moments: [Moment]) -> [String: FirstTry.Mistake] {
    var answers: [String: FirstTry.Mistake] = [:]
    for moment in moments where moment.kind == .wrong && lines.indices.contains(moment.position - 1)
    {
      let record: LineRecord = lines[moment.position - 1].record
      // `moment.text` is not used, because it has the learner's own words, which could identify
      // them.
      guard let id = moment.id, answers[id] == nil, let wording = moment.answer,
        let recordedAnswer = record.missedGuess?.answer
          ?? record.items.lazy.compactMap(\.answer).first
      else { continue }
      // The wording is known only in the session's language, so the other language stays empty.
      let text: Text =
        start?.settings.language == .chinese
        ? Text("", wording + (moment.truth.map { "（正确答案：\($0)）" } ?? ""))
        : Text(wording + (moment.truth.map { " (right answer: \($0))" } ?? ""), "")
      // The key groups the same mistake across students and languages, so it uses the recorded
      // answer, such as a choice's letter.
      answers[id] = FirstTry.Mistake(
        key: recordedAnswer + " " + (record.missedGuess?.truth ?? ""), text: text)
    }
    return answers
  }
}
