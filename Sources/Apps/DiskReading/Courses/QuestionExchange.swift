import AppSupport
import CourseFormat
import LessonContent
import Messages
import PracticeSessions
import Terminal
import Tree

/// Imports and exports quiz questions in the formats of other programs, such as GIFT and Anki.
package enum QuestionExchange {
  package static let formats = ["gift", "aiken", "anki", "json", "yaml"]

  /// Reads the questions of a GIFT, Aiken or YAML file. Skipped questions are reported on standard
  /// error.
  package static func read(_ path: String, _ language: Language) throws -> [QuestionCard] {
    let text: String = try TextFile.read(path, limit: 256 << 20)
    guard !text.drop(while: \.isWhitespace).hasPrefix("<?xml") else {
      throw ExitError(
        path: path,
        Text(
          "Moodle XML is not supported; export the questions as GIFT", "不支持 Moodle XML；请导出为 GIFT 格式"
        ))
    }
    let bank = try PracticeFiles.reading { () throws(LessonProblem) in
      try QuestionBank(text, file: path, language: language)
    }
    for omission in bank.omissions { CLIMessages.warn(path: path, omission.message) }
    guard !bank.cards.isEmpty else {
      throw ExitError(
        path: path, Text("no GIFT, Aiken or YAML questions found", "没有找到 GIFT、Aiken 或 YAML 格式的题目"))
    }
    return bank.cards
  }

  /// Writes cards to standard output. Anything that the format cannot express is reported on
  /// standard error.
  package static func write(_ cards: [QuestionCard], as format: String) throws {
    let result: (text: String, omissions: [Omission])
    switch format {
    case "gift": result = GIFT.text(of: cards)
    case "aiken": result = Aiken.text(of: cards)
    case "yaml": result = (Practice.text(of: cards), [])
    default: throw unknown(format)
    }
    for omission in result.omissions { CLIMessages.warn(omission.message) }
    Output.write(result.text)
  }

  /// Writes the variants of the questions that a seed selects.
  package static func write(
    _ questions: [QuizQuestion], as format: String, seed: UInt64, _ language: Language
  ) throws {
    switch format {
    case "anki": Output.write(AnkiNotes.text(of: questions.map { $0.note(seed: seed, language) }))
    case "json":
      let tree: Value = ["questions": .array(questions.map { $0.tree(seed: seed, language) })]
      Output.write(tree.json(escapingHTML: false) + "\n")
    default:
      var cards: [QuestionCard] = []
      for question in questions {
        guard let card = question.card(seed: seed, language) else {
          CLIMessages.warn(
            Text(
              "skipped \(question.id): the question needs a cluster", "已跳过 \(question.id)：这道题需要集群"))
          continue
        }
        cards.append(card)
      }
      try write(cards, as: format)
    }
  }

  package static func unknown(_ format: String) -> ExitError {
    ExitError(unknown: Text("export format", "导出格式"), format, choices: formats)
  }
}
