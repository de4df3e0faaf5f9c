import ArgumentParser
import Console
import Lessons
import Resources
import Terminal
import Transcripts
import Tree

import protocol Console.Session

/// `kubestep quiz [TOPIC…]`: questions whose answers the model gives.
struct QuizCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "quiz", abstract: "Questions, asked and judged by the model.",
    discussion:
      "What is due comes first, then what is new. Without a terminal answers come from standard input, a line each; the exit status is 0 when all were wholly right, else 1."
  )

  @Argument(help: "Lessons by id or number, steps, or single questions; all when none is named.")
  var topics: [String] = []
  @Option(help: "How many questions.") var count: Int = 10
  @Option(help: "The seed of names, numbers and order.") var seed: UInt64?
  @Flag(help: "Only what was missed and is due.") var review = false
  @Option(help: "Whose answers they are.") var learner: String?
  @Option(help: "en or zh-Hans.") var lang: String?
  @Option(help: "Record the session to a file.") var record: String?
  @Flag(help: "One JSON object a question and an answer.") var json = false
  @Option(help: "Write the questions out instead: gift, aiken, anki, json or yaml.")
  var export: String?
  @Option(
    name: .customLong("import"), help: "Ask the questions of a GIFT or Aiken file.")
  var imported: String?
  @Option(help: "The folder of the lessons.") var lessons: String?

  mutating func run() throws {
    let asked = self
    try MainActor.assumeIsolated { try asked.start() }
  }

  @MainActor private func start() throws {
    let language = try Languages.chosen(lang)
    if let export, !Exchange.formats.contains(export) {
      throw Leave(
        status: 2,
        message:
          "kubestep: --export takes \(Exchange.formats.joined(separator: ", ")), not \(export)")
    }
    let cards = try imported.map(Exchange.read)
    if let cards, let export, !["anki", "json"].contains(export) {
      return try Exchange.write(cards, as: export)
    }
    let factory = SessionFactory(lessons: lessons)
    let practice =
      try cards.map { cards in
        try PracticeFiles.reading { () throws(LessonProblem) in try Practice(cards) }
      } ?? factory.classroom().practice()
    let profile = TerminalProfile.current()
    let seed = seed ?? (profile.isInputTerminal ? PracticeFiles.chance : 1)
    guard (1...1_000).contains(count) else {
      throw Leave(status: 2, message: "kubestep: --count takes a number from 1 to 1000")
    }
    let memory = MemoryFile(
      learner, isKept: export == nil && cards == nil && (profile.isInputTerminal || learner != nil))
    guard
      let chosen = practice.choose(
        topics: topics, count: export == nil ? count : practice.questions.count, seed: seed,
        memory: memory.memory, today: MemoryFile.today,
        onlyDue: review)
    else {
      throw Leave(
        status: 2,
        message:
          "kubestep: there are no questions about \(topics.joined(separator: " ")); there are about \(practice.subjects.joined(separator: ", "))"
      )
    }
    if let export {
      let questions = try PracticeFiles.reading { () throws(LessonProblem) in
        try practice.questions(chosen, seed: seed)
      }
      return try Exchange.write(questions, as: export, seed: seed, language)
    }
    guard !chosen.isEmpty else {
      return Output.write(Text("Nothing is due today.\n", "今天没有需要复习的题。\n")[language])
    }
    var start = SessionStart(
      kind: "quiz",
      setup: SessionFactory.setup(
        chosen: chosen, isPaced: profile.isInputTerminal && !json,
        imported: cards.map(Practice.text)),
      surroundings: .ofLesson(profile, language, completed: []), seed: seed)
    start.learner = learner ?? ""
    let driver = try PracticeOpening(
      factory: factory, profile: profile, start: start, record: record
    ).begin()
    let report = json ? QuizReport() : nil
    if let report {
      driver.sink = { _, _ in }
      report.take(driver.session)
    }
    driver.afterLine = { session in
      guard let quiz = session as? Quiz else { return }
      memory.take(quiz.results.map { ($0.id, $0.score) })
      report?.take(session)
    }
    driver.run(historyName: "quiz.history")
    guard let last = driver.session as? Quiz, !profile.isInputTerminal || json else { return }
    throw Leave(status: last.isComplete && last.score == last.possible ? 0 : 1)
  }
}

/// A quiz as JSON, an object a line: each question when it is asked, and what came of its answer.
@MainActor
private final class QuizReport {
  private var answered = 0
  private var asked: String?

  func take(_ session: any Session) {
    guard let quiz = session as? Quiz else { return }
    for result in quiz.results[answered...] {
      write(["result": result.item.tree])
      asked = nil
    }
    answered = quiz.results.count
    if quiz.isComplete {
      write(["score": .decimal(quiz.score.points), "maximum": .decimal(quiz.possible.points)])
    } else if asked != quiz.question.id {
      asked = quiz.question.id
      write(["question": quiz.question.tree(seed: quiz.seed, quiz.language, isOpen: true)])
    }
  }

  private func write(_ tree: Value) { Output.write(tree.json(escapingHTML: false) + "\n") }
}
