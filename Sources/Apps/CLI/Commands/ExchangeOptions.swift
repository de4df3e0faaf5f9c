import AppSupport
import ArgumentParser
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Messages
import PracticeSessions
import Terminal

/// The `--import` and `--export` options of `kubestep quiz`.
struct ExchangeOptions: ParsableArguments {
  @Option(
    name: .customLong("export"),
    help: .localized(
      "Export the questions as gift, aiken, anki, json or yaml.",
      "导出题目，格式为 gift、aiken、anki、json 或 yaml。", valueName: "format"))
  var format: String?
  @Option(
    name: .customLong("import"),
    help: .localized(
      "Read the questions from a GIFT, Aiken or exported YAML file.",
      "从 GIFT、Aiken 或导出的 YAML 文件读取题目。", valueName: "file"))
  var imported: String?

  /// The questions of `--import`, with the text that a transcript stores; nil without the option.
  @MainActor func importedQuestions(
    _ language: Language
  ) throws -> (practice: Practice, text: Admitted<String>)? {
    guard let imported else { return nil }
    let text: Admitted<String> = try ReadPolicy.questions(at: imported, language)
    return (
      try PracticeFiles.reading { () throws(LessonProblem) in try Practice(imported: text.content)
      }, text
    )
  }

  /// Exports the questions and returns true, or returns false if `--export` was not given.
  @MainActor func export(
    topics: [String], seed: UInt64?, from factory: SessionFactory, _ language: Language
  ) throws -> Bool {
    guard let format else { return false }
    guard QuestionExchange.formats.contains(format) else { throw QuestionExchange.unknown(format) }
    if let imported, topics.isEmpty, !["anki", "json"].contains(format) {
      try QuestionExchange.write(try QuestionExchange.read(imported, language), as: format)
      return true
    }
    let practice = try importedQuestions(language)?.practice ?? factory.loadedCourse().practice()
    let seed = seed ?? (TerminalProfile.current().isInputTerminal ? PracticeFiles.randomSeed : 1)
    guard let chosen = practice.choose(topics: topics, count: .max, seed: seed) else {
      throw ExitError(
        unknown: Text("topic", "主题"), topics.joined(separator: " "), choices: practice.subjects)
    }
    let questions = try PracticeFiles.reading { () throws(LessonProblem) in
      try practice.questions(chosen, seed: seed)
    }
    try QuestionExchange.write(questions, as: format, seed: seed, language)
    return true
  }
}
