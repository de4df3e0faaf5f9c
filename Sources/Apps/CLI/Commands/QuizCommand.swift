import AppSupport
import ArgumentParser
import DiskReading
import Driver
import Messages

/// `kubestep quiz [TOPIC…]`: runs a quiz, or imports and exports its questions.
struct QuizCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "quiz", abstract: localized("Take a quiz, or export its questions.", "做测验，或导出题目。"),
    discussion: localized(
      "Questions that are due for review come first, then new ones. Without a terminal, answers are read from standard input, one per line, and the exit code is 0 for a perfect score and 1 otherwise.",
      "先出到期需要复习的题，再出新题。没有终端时从标准输入读取答案，每行一个；满分时退出码为 0，否则为 1。")
  )

  @Argument(
    help: .localized(
      "Lessons (ID or number), steps or question IDs (default: the steps that you have done, or all without a terminal).",
      "课程（ID 或编号）、步骤或题目 ID（默认为学过的步骤；没有终端时为全部）。"))
  var topics: [String] = []
  @Flag(help: .localized("Include steps that you have not done.", "也从尚未学到的步骤中出题。"))
  var all: Bool = false
  @Flag(help: .localized("Ask only questions that are due for review.", "只出到期需要复习的题。"))
  var review: Bool = false
  @OptionGroup var options: QuizOptions
  @OptionGroup var exchange: ExchangeOptions

  mutating func run() throws {
    let command = self
    try MainActor.assumeIsolated { try command.start() }
  }

  @MainActor private func start() throws {
    let language = try Languages.chosen(options.lang, lessons: options.lessons)
    let factory = SessionFactory(lessons: options.lessons)
    if try exchange.export(topics: topics, seed: options.seed, from: factory, language) {
      guard options.count != nil else { return }
      return CLIMessages.warn(
        Text(
          "--export ignores --count, and wrote every question of the topics",
          "--export 会忽略 --count，已导出这些主题的全部题目"))
    }
    let scope: QuizOptions.Scope = if review { .due } else if all { .all } else { .reached }
    try options.start(
      topics: topics, scope: scope,
      imported: try exchange.importedQuestions(language))
  }
}

/// `kubestep review [TOPIC…]`: the quiz questions that are due.
struct ReviewCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "review",
    abstract: localized("Repeat the quiz questions that are due.", "复习到期的测验题。"),
    discussion: localized(
      "A missed question is due at once. A correct one returns after 1 day, then 6, then at growing intervals.",
      "答错的题立即到期；答对的题先隔 1 天、再隔 6 天，之后间隔逐渐拉长。"))

  @Argument(
    help: .localized(
      "Lessons (ID or number), steps or question IDs (default: all).", "课程（ID 或编号）、步骤或题目 ID（默认为全部）。"
    ))
  var topics: [String] = []
  @OptionGroup var options: QuizOptions

  mutating func run() throws {
    let command = self
    try MainActor.assumeIsolated { try command.options.start(topics: command.topics, scope: .due) }
  }
}
