import Answers
import Console
import Lessons
import Scoring
import TranscriptFormat

/// Preserves the meaning that an input had in the release that recorded it, although the answer
/// reader and the control words have changed since.
///
/// `Replay` calls it for inputs of a transcript from another build. A *control word* is a command
/// such as `hint` or `skip`. A record's `items` are the questions or tasks whose state the input
/// changed, and `answer = TEXT` submits an answer verbatim.
enum EarlierReading {
  /// An input that no session acts on.
  private static let ignored: String = "answer"

  /// The English commands that quizzes and exams had before 0.5.0; they had no others.
  private static let quizVerbs: [String] = ["hint", "skip", "done", "lang", "next"]
  private static let examVerbs: [String] = ["next", "task", "flag", "submit", "lang"]

  /// The input to replay instead of the recorded one; nil if the recorded one still has the same
  /// meaning.
  static func replacement(
    for record: LineRecord, in session: some Session, provenance: Provenance?
  ) -> String? {
    let answer = session.answer(in: record.line)
    let isControlWord = ControlWord.find(record.line) != nil
    if let item = record.items.first, item.kind == "interview" {
      return selfAssessment(scoring: item, as: record.line, in: session)
    }
    if let item = record.items.first {
      // A line that was scored keeps the interpretation that it was scored with.
      guard record.items.count == 1, item.outcome != .skipped, let recorded = item.answer,
        !isControlWord || session.mode == .quiz,
        answer.map({ !AnswerReader.isLiteral(record.line, $0) }) ?? isControlWord,
        answer?.joined(separator: " ") != recorded.replacing(", ", with: " ")
      else { return nil }
      return "answer = " + recorded
    }
    // A prediction at a pause leaves no item in the record, but it is an answer.
    if answer != nil, session.asLesson?.isPredictingAtPause == true { return nil }
    // The line now reads as an answer, but it was not an attempt when it was typed.
    if answer != nil { return ignored }
    // Releases before 0.5.0 recorded no build, and ignored most of today's control words.
    guard isControlWord, provenance?.build.isEmpty == true else { return nil }
    let verb = String(record.line.narrowed.lowercased().prefix { $0 != " " })
    let isVerb =
      record.line.narrowed.split(separator: " ").count == 1 || ["task", "lang"].contains(verb)
    if session.mode == .exam { return isVerb && examVerbs.contains(verb) ? nil : ignored }
    guard session.mode == .quiz else { return nil }
    // In those releases, `next` dismissed an explanation but did not skip a question.
    var copy = session
    copy.submit(record.line)
    return isVerb && quizVerbs.contains(verb) && copy.items == session.items ? nil : ignored
  }

  /// A list of key points that earns a recorded self-assessment; nil if the recorded line does. Up to
  /// 0.10.0, a line could also accept or correct a proposed list.
  private static func selfAssessment(
    scoring item: ScoredItem, as line: String, in session: some Session
  ) -> String? {
    let lists: [String] = [line, "none"] + (1...9).map { "1-\($0)" }
    let list: String? = lists.first {
      var copy = session
      copy.submit($0)
      return copy.items.contains(item)
    }
    return list == line ? nil : list
  }
}
