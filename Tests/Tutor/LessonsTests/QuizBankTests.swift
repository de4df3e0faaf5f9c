import Answers
import Foundation
import LessonContent
import Messages
import PracticeSessions
import Scenarios
import Testing

/// The built-in questions: how answers to them are read, and what their choices give away.
@Suite struct QuizBankTests {
  private static let practice = Result<Practice, any Error> {
    try Practice(SmallLesson.course, for: .quiz)
  }
  private static let bank = Result<[QuizQuestion], any Error> {
    let all: Practice = try practice.get()
    return try all.questions(all.questions.map(\.id), seed: 7)
  }
  private static let console = PracticeContext(language: .english).console

  private struct Row {
    let id: String
    let line: String
    let expected: String
    /// Nil when the line is not taken as an answer.
    let reading: String?
  }

  private func read(
    _ line: String, _ asked: QuizQuestion, _ language: Language
  ) -> String? {
    guard case .question(let question) = asked.content else { return nil }
    return asked.reader(for: question, in: language)
      .read(line: line, on: Self.console) { _ in false }.words?.joined(separator: " ")
  }

  private func rows(_ name: String) throws -> [Row] {
    let text = try TextFixture("Tests/Tutor/LessonsTests/Scenarios/quiz-\(name).tsv").text()
    let lines: [String] = text.components(separatedBy: "\n")
    return try lines.filter { !$0.isEmpty && !$0.hasPrefix("#") }.map { row -> Row in
      let fields: [String] = row.components(separatedBy: "\t")
      try #require(fields.count == 5)
      let asked = try #require(try Self.bank.get().first { $0.id == fields[0] })
      let language = try #require(Language(rawValue: fields[1]))
      func reading() throws -> String? {
        guard ["word", "list"].contains(asked.form) else {
          return read(fields[4], asked, language)
        }
        // The right word comes from the model.
        let stage = PracticeContext(language: language)
        var quiz = try Quiz(Self.practice.get(), asking: [asked.id], seed: 7, on: stage)
        quiz.submit(fields[4])
        return quiz.results.first.map { $0.score == 1_000 ? "right" : "wrong" }
      }
      return Row(id: asked.id, line: fields[4], expected: fields[3], reading: try reading())
    }
  }

  @Test(
    arguments: [("held-out", 34), ("required", 0), ("traps", Int.max)]
      + (TestRun.isFull ? [("tuning", 33)] : []))
  func noneIsMisreadAndFewAreAskedAgain(_ name: String, mostAskedAgain: Int) throws {
    let rows = try rows(name)
    #expect(rows.count >= 10)
    #expect(rows.filter { $0.reading ?? $0.expected != $0.expected }.map(\.line) == [])
    #expect(rows.count { $0.reading == nil } <= mostAskedAgain)
  }

  @Test(arguments: Language.allCases) func aChoiceIsNamedByItsText(_ language: Language) throws {
    var count = 0
    for asked in try Self.bank.get() where ["choice", "choices", "order"].contains(asked.form) {
      guard case .question(let question) = asked.content else { continue }
      let reader = asked.reader(for: question, in: language)
      let all: [Int] = Array(reader.wordings.indices)
      var groups: [[Int]] = all.map { [$0] }
      if asked.form == "order" { groups = [all, Array(all.reversed())] }
      if asked.form == "choices" { groups += [all, Array(all.suffix(2))] }
      for group in groups {
        let texts: [String] = group.map { reader.wordings[$0] }
        let expected: String = group.map { reader.letters[$0] }.joined(separator: " ")
        var lines: [String] = [texts.joined(separator: ", ")]
        for separator in [" and ", "、"] where group.count > 1 {
          lines.append(texts.joined(separator: separator))
        }
        for gap in [" ", ". ", ") ", " - "] {
          let labeled: [String] = group.map { "\(reader.letters[$0])\(gap)\(reader.wordings[$0])" }
          lines.append(labeled.joined(separator: "; "))
        }
        for line in lines {
          let reading: String? = read(line, asked, language)
          #expect(reading == expected, "\(asked.id): \(line)")
          count += 1
        }
      }
    }
    #expect(count > 2_000)
  }

  @Test func theNumberOfCorrectChoicesVaries() throws {
    let bank: [QuizQuestion] = try Self.bank.get()
    let counts: [Int] = bank.filter { $0.form == "choices" }.map { $0.stated.count }
    #expect(!counts.contains(0), "mark the correct choices with right: true")
    for number in 1...4 {
      let questions: Int = counts.count { $0 == number }
      #expect(questions >= 3, "\(number) correct")
      #expect(questions <= counts.count / 2, "\(number) correct")
    }
  }

  @Test(arguments: Language.allCases) func lengthIsNoCue(_ language: Language) throws {
    var longest = 0.0
    var chance = 0.0
    for asked in try Self.bank.get() where asked.form == "choice" {
      guard case .question(let question) = asked.content else { continue }
      let reader = asked.reader(for: question, in: language)
      guard let right = reader.letters.firstIndex(where: { asked.stated == [$0] }) else { continue }
      let lengths: [Int] = reader.wordings.map { $0.count }
      if lengths[right] == lengths.max() {
        longest += 1 / Double(lengths.count { $0 == lengths[right] })
      }
      chance += 1 / Double(lengths.count)
    }
    let ratio: Double = longest / chance
    #expect(ratio > 0.8)
    #expect(ratio < 1.2)
  }
}
