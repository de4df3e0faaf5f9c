import ArgumentParser
import Console
import Lessons
import Resources
import Terminal
import Transcripts
import Tree

/// `kubestep start ASSIGNMENT --learner ID`.
struct StartCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "start", abstract: localized("Start or resume an assignment.", "开始或继续一份作业。"),
    discussion: localized(
      "Run the same command again to resume. An exam's clock keeps running while kubestep is closed. Exit code: 0 passed, 1 not passed or not finished, 2 the transcript was not saved.",
      "再次运行同一条命令即可继续。考试在 kubestep 关闭期间照常计时。退出码：0 通过，1 未通过或未完成，2 记录未能保存。"))

  @Argument(help: .localized("The assignment file from your teacher.", "老师提供的作业文件。"))
  var assignment: String
  @Option(help: .localized("Your student ID.", "你的学号。")) var learner: String
  @Option(help: .record) var record: String?
  @Flag(help: .localized("Start an assigned lesson over.", "从头重做布置的课程。")) var fresh: Bool = false
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @Option(help: .lessons) var lessons: String?
  @OptionGroup var view: ViewOptions

  mutating func run() throws {
    learner = learner.trimmed
    let command = self
    try MainActor.assumeIsolated { try command.start() }
  }

  @MainActor private func start() throws {
    try reading.apply()
    guard (1...80).contains(learner.utf8.count) else {
      throw ExitError(Text("--learner takes an ID of 1 to 80 bytes", "--learner 应为 1 到 80 字节的学号"))
    }
    let factory = SessionFactory(lessons: lessons)
    let file = try AssignmentFile(
      AssignmentFile.text(at: assignment), path: assignment, factory, isGrading: false)
    guard !fresh || file.mode == "lesson" else {
      throw ExitError(Text("an assigned quiz or exam has only one attempt", "布置的测验和考试只有一次作答机会"))
    }
    guard !view.isEnabled || file.mode != "exam" else {
      throw ExitError(Text("the live view is not available in an exam", "考试中不能使用实时视图"))
    }
    let profile = TerminalProfile.current()
    let start: SessionStart = try SessionPlanner(
      factory: factory, profile: profile, language: try Languages.chosen(lang), learner: learner
    ).assignment(file, path: assignment)
    let opening = PracticeOpening(factory: factory, profile: profile, start: start, record: record)
    try view.start(start.surroundings.language)
    var driver: TerminalDriver = try run(file, opening, isFresh: fresh)
    // A lesson's ending offers `open` and `interview`.
    while profile.isInputTerminal, let handover = driver.session.handover {
      let session: any Session = driver.session
      if case .practise(let kind, let words) = handover {
        NestedCommand.run([kind] + words + opening.courseOptions, session.language)
      } else if handover != .open(start.lesson) {
        break
      }
      let isRetry: Bool =
        handover == .open(start.lesson) && session.isComplete && !session.hasPassed
      guard driver.recording.isSaved else { break }
      driver = try run(file, opening, isFresh: isRetry)
    }
    let hasPassed: Bool = conclude(file, driver)
    if profile.isInputTerminal, case .open(let next)? = driver.session.handover,
      next != start.lesson
    {
      NestedCommand.run(["learn", next] + opening.courseOptions, driver.session.language)
    }
    if !hasPassed { throw ExitError(status: 1) }
  }

  @MainActor private func run(_ file: AssignmentFile, _ opening: PracticeOpening, isFresh: Bool)
    throws -> TerminalDriver
  {
    let progress = ProgressFiles(learner: learner, assignment: file)
    if isFresh, let last = progress.latestAttempt(file.mode) { try file.checkRestart(after: last) }
    let resumed = isFresh ? nil : try resume(opening, progress)
    let driver =
      try resumed ?? opening.begin(keeping: progress, restart: isFresh ? .requested : .unavailable)
    guard !driver.recording.paths.isEmpty else {
      throw ExitError(
        Text(
          "your work cannot be saved anywhere; free some space, or pass --record with a file on a writable disk",
          "作答无处保存；请释放磁盘空间，或用 --record 指定可写磁盘上的文件"))
    }
    // The clock starts now, so the transcript is kept even if nothing is typed.
    driver.ownFile = nil
    driver.isAssignment = true
    introduce(file, driver.session)
    guard !driver.session.isOver else {
      _ = driver.end()
      return driver
    }
    if resumed != nil { driver.greet() }
    if file.mode == "quiz" { keepForReview(driver) }
    if driver.isOutOfTime { driver.take("submit") }
    driver.run(
      historyName: "assignment.history",
      endsWith: file.mode == "exam" && !opening.profile.isInputTerminal ? "submit" : nil)
    return driver
  }

  /// The quiz's ending recommends `kubestep review`, which needs its answers.
  @MainActor private func keepForReview(_ driver: TerminalDriver) {
    let memory = MemoryFile(learner, isKept: true)
    let earlier: Int = driver.session.reviewResults.count
    driver.afterLine = { memory.take(Array($0.reviewResults.dropFirst(earlier))) }
  }

  @MainActor private func resume(
    _ opening: PracticeOpening, _ progress: ProgressFiles
  ) throws -> TerminalDriver? {
    var surroundings = opening.start.surroundings
    guard
      let attempt = progress.attempts(like: opening.start, record: record, evenEmpty: true)
        .first
    else { return nil }
    guard let resumption = Resumption(attempt, opening.factory, surroundings.language) else {
      throw ExitError(
        path: attempt.path,
        Text(
          "this attempt needs questions that the course no longer has; hand it in as it is, or use --lessons with the course that you started it on",
          "课程中已没有这次作答所用的题目；请直接提交此文件，或用 --lessons 指定开始作答时的课程"))
    }
    guard let file = resumption.reopen(in: progress) else {
      throw ExitError(Text("this assignment is open in another window", "这份作业已在另一个窗口中打开"))
    }
    if lang == nil { surroundings.language = resumption.session.surroundings.language }
    let driver: TerminalDriver = try opening.driver(continuing: resumption, in: file, surroundings)
    if let note = resumption.note { say(note, driver.session) }
    return driver
  }
}
