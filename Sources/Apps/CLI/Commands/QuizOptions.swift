import AppSupport
import ArgumentParser
import DiskReading
import Driver
import LessonContent
import Lessons
import Messages
import PracticeSessions
import Scoring
import Terminal
import TerminalUI
import TranscriptFormat
import Tree

/// The options that `quiz` and `review` share, and the session that both run.
struct QuizOptions: ParsableArguments {
  /// The questions to draw from.
  enum Scope { case all, reached, due }

  @Option(
    help: .localized(
      "Number of questions (default: \(PracticeDefaults.questionCount)).",
      "题目数量（默认为 \(PracticeDefaults.questionCount)）。"))
  var count: Int?
  @Option(
    help: .localized("Random seed for question order, names and numbers.", "随机种子，决定出题顺序及题中的名称和数字。"))
  var seed: UInt64?
  @Option(help: .learner) var learner: String?
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var encoding: EncodingOption
  @Option(help: .record) var record: String?
  @Flag(
    help: .localized(
      "Print one JSON object for each question and each result.", "每道题和每个作答结果各输出一个 JSON 对象。"))
  var json: Bool = false
  @Option(help: .lessons) var lessons: String?

  @MainActor func start(
    topics: [String], scope: Scope, imported: (practice: Practice, text: Admitted<String>)? = nil
  ) throws {
    try reading.apply()
    let language = try Languages.chosen(lang, lessons: lessons)
    let factory = SessionFactory(lessons: lessons)
    let practice = try imported?.practice ?? factory.loadedCourse().practice(for: .quiz)
    let profile = TerminalProfile.current()
    let isPaced = profile.isInputTerminal && !json
    let seed = seed ?? (profile.isInputTerminal ? PracticeFiles.randomSeed : 1)
    let planner = SessionPlanner(
      factory: factory, profile: profile, language: language, learner: learner)
    let memory = ReviewFile(
      learner,
      isKept: imported == nil && (profile.isInputTerminal || learner != nil || scope == .due))
    var source: QuestionSource = .everything
    if topics.isEmpty, scope == .reached, isPaced, imported == nil {
      source = try planner.source(for: practice)
    }
    let chosen: [String] = try planner.questions(
      of: source.questions(of: practice), topics: topics,
      count: count ?? PracticeDefaults.questionCount, seed: seed, memory.schedule,
      onlyDue: scope == .due)
    let note: Text? = source.note(isEmpty: chosen.isEmpty)
    guard !chosen.isEmpty else {
      let ids = practice.choose(topics: topics, count: .max, seed: seed) ?? []
      let reason: Text =
        practice.questions.isEmpty
        ? Text("This course has no quiz questions.", "此课程没有测验题。")
        : note ?? nothingDue(next: memory.schedule.nextDue(among: ids))
      let text = reason[language] + "\n"
      return json ? Output.message(text) : Output.write(CLIMessages.fitted(text))
    }
    if let note { Output.write(profile.styled(CLIMessages.fitted(note[language] + "\n\n"), .dim)) }
    var start: SessionStart = planner.start(
      .quiz, SessionFactory.setup(chosen: chosen, isPaced: isPaced), seed: seed)
    if let imported { start.embed(questions: imported.text) }
    // An imported quiz is not saved, because its transcript would contain the whole imported file.
    let progress: ProgressFiles? =
      isPaced && imported == nil ? ProgressFiles(learner: learner) : nil
    let driver = try TerminalOpener(start, factory, profile, progress: progress, record: record)
      .begin().driver
    if progress != nil, !driver.recording.paths.isEmpty { driver.say(Greeting.recordingNotice) }
    let report = json ? QuizReport(seed: seed) : nil
    if let report {
      driver.frontEnd.sink = { _ in }
      report.take(driver.session)
    }
    driver.afterLine = { session in
      memory.record(session.reviewScores)
      report?.take(session)
    }
    driver.run(historyName: "quiz.history")
    if progress != nil, !driver.recording.isEmpty, let path = driver.recording.paths.last {
      Output.write(Greeting.transcriptLocation(path, language))
    }
    if !profile.isInputTerminal || json {
      throw ExitError(status: driver.session.hasPassed ? 0 : 1)
    }
  }

  @MainActor private func nothingDue(next day: Int?) -> Text {
    guard let days = day.map({ $0 - ReviewFile.today }) else {
      return Text(
        "Nothing is due today. Questions come back here after you answer them in kubestep quiz.",
        "今天没有需要复习的题。在 kubestep quiz 中答过的题，到期后会出现在这里。")
    }
    return days == 1
      ? Text("Nothing is due today. The next review is tomorrow.", "今天没有需要复习的题，下次复习在明天。")
      : Text(
        "Nothing is due today. The next review is in \(days) days.", "今天没有需要复习的题，下次复习在 \(days) 天后。")
  }
}

/// Prints a quiz as JSON, one object per line: each question, each result and the final score.
@MainActor
private final class QuizReport {
  private let seed: UInt64
  private var printedResultCount = 0
  private var printedQuestionID: String?

  init(seed: UInt64) { self.seed = seed }

  func take(_ session: any Session) {
    let results = session.items.filter { $0.outcome != .open }
    for result in results[printedResultCount...] {
      write(["result": result.tree])
      printedQuestionID = nil
    }
    printedResultCount = results.count
    if session.isComplete {
      let points = Points(session.items)
      write(["score": .decimal(points.score.points), "maximum": .decimal(points.maximum.points)])
    } else if let question = session.quizQuestion, printedQuestionID != question.id {
      printedQuestionID = question.id
      write(["question": question.tree(seed: seed, session.language, isOpen: true)])
    }
  }

  private func write(_ tree: Value) { Output.write(tree.json(escapingHTML: false) + "\n") }
}
