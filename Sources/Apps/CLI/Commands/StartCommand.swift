import AppSupport
import ArgumentParser
import Assignments
import DiskReading
import Driver
import Lessons
import LiveView
import Messages
import Scoring
import Terminal
import TerminalUI
import TranscriptFormat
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
  @Flag(help: .localized("Start another attempt.", "重新作答。")) var fresh: Bool = false
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var encoding: EncodingOption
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
    try refusePlaceholder(for: file)
    guard !fresh || file.mode == .lesson || file.window(for: learner).attempts != 1 else {
      throw ExitError(Text("this assignment has only one attempt", "这份作业只有 1 次作答机会"))
    }
    guard !view.isEnabled || file.mode != .exam else {
      throw ExitError(Text("the live view is not available in an exam", "考试中不能使用实时视图"))
    }
    let profile = TerminalProfile.current()
    let start: SessionStart = try SessionPlanner(
      factory: factory, profile: profile,
      language: try Languages.chosen(lang, lessons: factory.folder), learner: learner
    ).assignment(file, path: assignment)
    try view.start(start.settings.language)
    var driver: TerminalDriver = try run(file, start, factory, profile, isFresh: fresh)
    // A lesson's ending offers `open` and `interview`.
    while profile.isInputTerminal, let handover = driver.session.asLesson?.handover {
      let session: any Session = driver.session
      if case .practise(let kind, let words) = handover {
        NestedCommand.run([kind] + words + driver.courseOptions, session.language)
      } else if handover != .open(start.lesson) {
        break
      }
      let isRetry: Bool =
        handover == .open(start.lesson) && session.isComplete && !session.hasPassed
      guard driver.recording.isSaved else { break }
      driver = try run(file, start, factory, profile, isFresh: isRetry)
    }
    let hasPassed: Bool = conclude(file, driver)
    if profile.isInputTerminal, case .open(let next)? = driver.session.asLesson?.handover,
      next != start.lesson
    {
      NestedCommand.run(["learn", next] + driver.courseOptions, driver.session.language)
    }
    if !hasPassed { throw ExitError(status: 1) }
  }

  /// Refuses the word that the guides print for the ID, unless it only resumes work under that word.
  private func refusePlaceholder(for file: AssignmentFile) throws {
    guard ["STUDENT_ID", "学号"].contains(learner.uppercased()) else { return }
    if !fresh, Disk.isFolder(ProgressFiles(learner: learner, assignment: file).folder) { return }
    throw ExitError(
      Text("replace \(learner) with your own student ID", "请把“\(learner)”换成你自己的学号"))
  }

  @MainActor private func run(
    _ file: AssignmentFile, _ start: SessionStart, _ factory: SessionFactory,
    _ profile: TerminalProfile, isFresh: Bool
  ) throws -> TerminalDriver {
    var opener = TerminalOpener(
      start, factory, profile, progress: ProgressFiles(learner: learner, assignment: file),
      record: record)
    opener.assignment = file
    opener.keepsLanguage = lang == nil && !isFresh
    opener.reload = { try? AssignmentFile(AssignmentFile.text(at: assignment), path: assignment) }
    let opened: TerminalOpener.Opened = try isFresh ? opener.restart() : opener.open()
    let driver: TerminalDriver = opened.driver
    if let note = opened.note { say(note, driver.session) }
    if isFresh, opened.isResumed, file.mode != .lesson {
      say(Text("Finish this attempt before you start another.", "请先完成本次作答，再重新作答。"), driver.session)
    }
    driver.followExtension()
    introduce(file, driver.session)
    guard !driver.session.isOver else {
      _ = driver.end()
      return driver
    }
    if opened.isResumed { driver.greet() }
    if file.mode == .quiz { keepForReview(driver) }
    if driver.isOutOfTime { driver.take("submit") }
    driver.run(
      historyName: "assignment.history",
      endsWith: file.mode == .exam && !profile.isInputTerminal ? "submit" : nil)
    return driver
  }

  /// Adds the quiz's new answers to the review history, because its ending recommends `kubestep
  /// review`.
  @MainActor private func keepForReview(_ driver: TerminalDriver) {
    let memory = ReviewFile(learner, isKept: true)
    let earlier: Int = driver.session.reviewScores.count
    driver.afterLine = { memory.record(Array($0.reviewScores.dropFirst(earlier))) }
  }
}
