import CourseFormat
import LessonContent
import Messages

/// The questions of a GIFT, Aiken or YAML file, and those that were skipped.
package struct QuestionBank: Sendable {
  package private(set) var cards: [QuestionCard] = []
  package private(set) var omissions: [Omission] = []

  init() {}

  /// Detects the format from the content. Throws only for a YAML file that is unusable as a whole:
  /// invalid syntax, an unknown `format`, or `questions` that is not a list.
  package init(_ text: String, file: String, language: Language) throws(LessonProblem) {
    let lines = Self.lines(of: text)
    if lines.contains(where: { $0.hasPrefix("questions:") }),
      lines.contains(where: { $0.hasPrefix("format:") })
    {
      self = try Self.yaml(lines.joined(separator: "\n"), file: file, language: language)
    } else {
      self = Self.isAiken(lines) ? Aiken.read(lines) : GIFT.read(lines)
    }
  }

  /// Adds a card, or the reason why it cannot be asked.
  mutating func add(_ card: QuestionCard, line: Int) {
    guard let problem = card.problem else { return cards.append(card) }
    skip(Omission(line: line, name: card.name, reason: problem))
  }

  mutating func skip(_ omission: Omission) { omissions.append(omission) }

  /// The name of a question without a title.
  static func defaultName(line: Int) -> String { "question-\(line)" }

  /// Splits at LF, CRLF and CR.
  private static func lines(of text: String) -> [String] {
    text.withUnixLineEndings.utf8.split(omittingEmptySubsequences: false) { $0 == 10 || $0 == 13 }
      .map { String(decoding: $0, as: UTF8.self).withoutControlCharacters }
  }

  /// Either format can contain the other's markers as text, so the majority of the questions decides.
  private static func isAiken(_ lines: [String]) -> Bool {
    var aiken = 0
    var gift = 0
    for block in lines.map(\.trimmed).split(whereSeparator: \.isEmpty) {
      let isBraced = { (line: String) in line.utf8.contains(UInt8(ascii: "{")) }
      let answers = block.count { Aiken.answer(in: $0) != nil && !isBraced($0) }
      if answers > 0, block.last?.hasSuffix("}") == false {
        aiken += answers
      } else if block.contains(where: isBraced), !block.contains(where: Aiken.isChoice) {
        gift += 1
      }
    }
    return aiken > 0 && aiken >= gift
  }

  private static func yaml(_ text: String, file: String, language: Language) throws(LessonProblem)
    -> QuestionBank
  {
    let root = try DataFile(file, text: text).root
    try root.checkFormat()
    let decoder = CardDecoder(language: language)
    var bank = QuestionBank()
    for entry in try root.required("questions").list() {
      do throws(LessonProblem) {
        bank.cards.append(try entry["grading"] == nil ? decoder.card(entry) : decoder.graded(entry))
      } catch {
        bank.skip(
          Omission(
            line: error.line, name: entry["id"]?.value.string ?? "",
            reason: Text(error.message, error.message)))
      }
    }
    return bank
  }
}
