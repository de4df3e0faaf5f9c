import AppSupport
import ArgumentParser
import DiskReading
import Driver
import Lessons
import Messages
import PracticeSessions
import Terminal
import TerminalUI
import TranscriptFormat
import Tree

/// `kubestep interview`: a mock interview, or a list or revision sheet of its questions.
struct InterviewCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "interview", abstract: localized("Practice interview questions.", "练习面试题。"),
    discussion: localized(
      "Answer each question and its multiple-choice follow-ups, and then compare your answer with the key points. Only the follow-ups are scored. On a terminal, a round has 5 questions, and those that are due for review come first. With piped input, all questions are asked in a fixed order, without follow-ups unless you add --follow-ups.",
      "先回答问题和选择题形式的追问，再对照要点自评，只有追问计分。在终端中每轮 5 题，到期需要复习的题优先。通过管道输入时按固定顺序提问全部题目，加上 --follow-ups 才有追问。"
    )
  )

  @Argument(
    help: .localized(
      "Lessons (ID or number), question IDs or topics (default: the steps that you have done, or all without a terminal).",
      "课程（ID 或编号）、题目 ID 或主题（默认为学过的步骤；没有终端时为全部）。", valueName: "subject"))
  var subjects: [String] = []
  @Option(
    name: .customLong("id"),
    help: .localized(
      "Select this question, even if a lesson has the same ID. Repeatable.",
      "按 ID 选题，即使有同名的课程。可以重复使用。", valueName: "question"))
  var ids: [String] = []
  @Flag(help: .localized("List the questions and exit.", "列出题目后退出。")) var list: Bool = false
  @Flag(
    help: .localized(
      "Ask every matching question, including those about steps that you have not done.",
      "提问所有符合条件的题目，包括尚未学到的步骤。"))
  var all: Bool = false
  @Flag(
    help: .localized(
      "Ask only about the steps that you have done, even with a subject or piped input.",
      "只问学过的步骤，指定了主题或通过管道输入时也是如此。"))
  var reached: Bool = false
  @Flag(
    help: .localized(
      "Ask the marked follow-ups with piped input too, after the key points.",
      "通过管道输入时也提出计分的追问（在要点之后）。"))
  var followUps: Bool = false
  @Flag(
    help: .localized(
      "With --list or --follow-ups, print JSON.", "与 --list 或 --follow-ups 一起使用，输出 JSON。"))
  var json: Bool = false
  @Option(
    help: .localized(
      "Print a revision sheet and exit. The format is markdown.", "输出复习提纲后退出，格式为 markdown。",
      valueName: "format"))
  var export: String?
  @Option(help: .localized("Maximum number of questions.", "题目数量上限。")) var count: Int?
  @Option(
    help: .localized(
      "Shuffle the questions and choices with this random seed.", "用此随机种子打乱题目和选项的顺序。"))
  var seed: UInt64?
  @Option(help: .learner) var learner: String?
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var encoding: EncodingOption
  @Option(help: .record) var record: String?
  @Option(help: .lessons) var lessons: String?

  mutating func run() throws {
    let command = self
    try MainActor.assumeIsolated { try command.start() }
  }

  @MainActor private func start() throws {
    try reading.apply()
    let language = try Languages.chosen(lang, lessons: lessons)
    if let export, !["markdown", "md"].contains(export) {
      throw ExitError(unknown: Text("export format", "导出格式"), export, choices: ["markdown"])
    }
    if export != nil, list || json {
      throw ExitError(
        Text(
          "--export cannot be combined with --list or --json", "--export 不能与 --list 或 --json 同时使用"))
    }
    if json, !list, !followUps {
      throw ExitError(
        Text("--json needs --list or --follow-ups", "--json 需要与 --list 或 --follow-ups 一起使用"))
    }
    let factory = SessionFactory(lessons: lessons)
    let loaded = try factory.loadedCourse()
    let profile = TerminalProfile.current()
    let printsSheet = list || export != nil
    let memory = ReviewFile(
      learner, isKept: !printsSheet && (profile.isInputTerminal || learner != nil))
    let isPaced: Bool = profile.isInputTerminal && !json && !printsSheet
    let sessionSeed: UInt64 = seed ?? (isPaced ? PracticeFiles.randomSeed : 1)
    let choice = InterviewChoice(
      subjects: subjects, ids: ids, all: all, count: count, learner: learner, onlyReached: reached)
    let (questions, note) = try choice.questions(
      in: loaded, memory.schedule, seed: seed, pacedBy: isPaced ? sessionSeed : nil, language)
    if printsSheet {
      let sheet = InterviewSheet(questions, course: loaded.course, language: language)
      if json { return Output.write(sheet.tree.json(escapingHTML: false) + "\n") }
      return Output.write(list ? sheet.list : sheet.markdown)
    }
    if let note, questions.isEmpty {
      let text: String = note[language] + "\n"
      return json ? Output.message(text) : Output.write(CLIMessages.fitted(text))
    }
    if let note, isPaced {
      Output.write(profile.styled(CLIMessages.fitted(note[language] + "\n\n"), .dim))
    }
    let start: SessionStart = SessionPlanner(
      factory: factory, profile: profile, language: language, learner: learner
    ).interview(
      questions, marking: followUps || isPaced ? .followUps : .selfAssessed, isPaced: isPaced,
      seed: sessionSeed)
    let driver = try TerminalOpener(start, factory, profile, record: record).begin().driver
    let report: InterviewReport? = json ? InterviewReport() : nil
    if let report {
      driver.frontEnd.sink = { _ in }
      report.update(driver.session)
    }
    driver.afterLine = { session in
      memory.record(session.reviewScores)
      report?.update(session)
    }
    driver.run(historyName: "interview.history")
  }
}
