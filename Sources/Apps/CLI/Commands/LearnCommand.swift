import AppSupport
import ArgumentParser
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Lessons
import LiveView
import Messages
import Scoring
import Terminal
import TerminalUI
import TranscriptFormat
import Tree

/// `kubestep learn [LESSON]`: runs a lesson, and then each lesson or practice session that the
/// learner opens from it.
struct LearnCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "learn",
    abstract: localized("Start or resume a lesson.", "开始或继续学习一课。"),
    discussion: localized(
      "In a terminal, the lesson resumes where you left off. Otherwise it starts from the beginning and reads standard input; the exit code is 0 if you pass and 1 if you do not.",
      "在终端中运行时，从上次的位置继续。否则从头开始并读取标准输入；通过时退出码为 0，未通过为 1。")
  )

  @Argument(
    help: .localized(
      "Lesson ID, number or folder (default: your current lesson).", "课程的 ID、编号或目录（默认为当前正在学习的一课）。"))
  var lesson: String?
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var encoding: EncodingOption
  @Option(help: .localized("Random seed.", "随机数种子。")) var seed: UInt64 = 1
  @Option(help: .localized("Learner ID; each learner has separate progress.", "学习者 ID，每人的进度分别保存。"))
  var learner: String?
  @Option(help: .record) var record: String?
  @Option(help: PassMark.help) var pass: PassMark?
  @Flag(help: .localized("Start the lesson over.", "从头开始这一课。")) var fresh = false
  @Option(
    help: .localized(
      "Study from this step (an ID or a number) without changing your progress.",
      "从指定步骤（ID 或编号）开始学习，不改变已有进度。"))
  var step: String?
  @Option(help: .lessons) var lessons: String?
  @OptionGroup var view: ViewOptions

  mutating func run() throws {
    if let name = lesson, let folder = try CourseFolder.path(named: name, lessons: lessons) {
      lesson = nil
      lessons = folder
    }
    let command = self
    try MainActor.assumeIsolated { try command.start() }
  }

  @MainActor private func start() throws {
    try reading.apply()
    let profile = TerminalProfile.current()
    let language = try Languages.chosen(lang, lessons: lessons)
    let factory = SessionFactory(lessons: lessons)
    let course = try factory.loadedCourse().course
    let lesson = try lesson ?? factory.loadedCourse().namedLesson
    let isInteractive = profile.isInputTerminal
    let progress =
      isInteractive || learner != nil ? ProgressFiles(learner: learner, course: course) : nil
    let readReport = { try progress.map { _ in try ProgressReport(factory, learner, language) } }
    var report: ProgressReport? = try readReport()
    let next: [Value] = lesson == nil ? report.map { $0.next($0.missed) } ?? [] : []
    let lessonAdvice: Value? = next.first { $0.briefText("command").hasPrefix("kubestep learn ") }
    // The next lesson to run, as `ID` or `ID@STEP`. The loop below ends when it is nil.
    var name: String? =
      lesson ?? lessonAdvice?.briefText("target")
      ?? (course.core.lessons + course.present).first?.id
    // Show a greeting only if the learner did not name a lesson.
    var greets = lesson == nil && isInteractive
    if greets, let advice = next.first, !["lesson", "resume"].contains(advice.briefText("kind")) {
      Output.write(CLIMessages.fitted(Greeting.text(for: advice)[language]))
      greets = false
    }
    var status: Int32 = 1
    var record: String? = record
    var step: String? = step
    // True when returning from practice or study mode, which resumes even a finished lesson.
    var isReturning = false
    var isAfterExam: Bool = false
    var isRetrying: Bool = false
    // The lesson from which study mode was opened.
    var origin: (lesson: String, record: String?)?
    try view.start(language)
    while let id = name {
      let found = try factory.loadedCourse().lesson(String(id.prefix { $0 != "@" }))
      step = step ?? id.split(separator: "@").dropFirst().first.map(String.init)
      var start: SessionStart = SessionPlanner(
        factory: factory, profile: profile, language: language, learner: learner
      ).start(.lesson, LoadedCourse.setup(found), seed: seed)
      if let step { try start.begin(at: step, of: found) }
      report?.inform(&start.settings)
      start.settings.passMark = pass ?? .lesson
      var opener = TerminalOpener(
        start, factory, profile, command: "learn \(found.id)", progress: progress, record: record)
      opener.keepsLanguage = lang == nil
      let isFresh: Bool = isRetrying || (fresh || start.firstStep != nil) && !isReturning
      let opened: Opened
      do { opened = try open(found, opener, isFresh: isFresh, isReturning: isReturning) } catch let
        exitError as ExitError
        where record != self.record && !exitError.message.isEmpty
      {
        // Only the first lesson's recording was requested, so a later lesson opens even if it
        // cannot be recorded.
        CLIMessages.message(exitError.message + "\n")
        opener.record = nil
        opened = try open(found, opener, isFresh: isFresh, isReturning: isReturning)
      }
      if greets {
        let isFirstTime: Bool = report?.overview.progress.isEmpty ?? true
        profile.show(
          Greeting.text(
            for: opened.lesson.driver.session, in: course, isFirstTime: isFirstTime,
            columns: profile.columns)
        )
        greets = false
      }
      let session = run(opened, profile, isAfterExam: isAfterExam)
      isAfterExam = false
      isReturning = false
      status = session.hasPassed ? 0 : 1
      name = nil
      // The ending of a failed lesson offers `open` as the way to start over.
      isRetrying =
        session.asLesson?.handover == .open(found.id) && session.isComplete && status != 0
        && step == nil
      if session.asLesson?.handover == .results, let origin {
        name = origin.lesson
        record = origin.record
        step = nil
        isReturning = true
      } else if session.asLesson?.handover == .results {
        runSubcommand("progress", [], session.language)
      } else if case .practise(let kind, let arguments)? = session.asLesson?.handover, isInteractive
      {
        runSubcommand(kind, arguments, session.language)
        isAfterExam = kind == "exam"
        name = found.id
        isReturning = true
      }
      if case .open(let next)? = session.asLesson?.handover, isInteractive {
        if session.asLesson?.isStudying != true { origin = (found.id, record) }
        name = next
        step = nil
        record = record.map { nextRecord($0, found.id, next) }
      }
      if name != nil { report = try readReport() }
    }
    throw ExitError(status: isInteractive ? 0 : status)
  }

  /// `isReview` is true if the learner chose to review a finished lesson.
  private typealias Opened = (lesson: TerminalOpener.Opened, isReview: Bool)

  /// Opens the lesson. Only an interactive session resumes an attempt, and the learner is asked
  /// first if that attempt is finished.
  @MainActor private func open(
    _ lesson: Lesson, _ opener: TerminalOpener, isFresh: Bool, isReturning: Bool
  ) throws -> Opened {
    let settings: SessionSettings = opener.start.settings
    if isFresh { return (try opener.restart(), false) }
    guard settings.isInteractive else { return (try opener.begin(), false) }
    Interrupts.install()
    guard !isReturning, let last = opener.attempts.first, last.isComplete || last.hasPassed else {
      return (try opener.open(), false)
    }
    switch FinishedLesson.ask(lesson, last.progress, settings.language) {
    case .review: return (try opener.open(), true)
    case .restart: return (try opener.restart(), false)
    case .quit: throw ExitError(status: 0)
    }
  }

  @MainActor private func run(_ opened: Opened, _ profile: TerminalProfile, isAfterExam: Bool)
    -> any Session
  {
    let driver: TerminalDriver = opened.lesson.driver
    if let note = opened.lesson.note {
      Output.write(CLIMessages.fitted(note[driver.session.language] + "\n\n"))
    }
    if opened.lesson.isResumed {
      if isAfterExam { driver.greetBriefly() } else { driver.greet() }
      if opened.isReview { driver.say(FinishedLesson.reviewAdvice) }
    } else if driver.session.asLesson?.isStudying != true,
      let advice = driver.session.asLesson?.lessonPosition?.lesson.prerequisiteAdvice(
        completed: driver.session.sessionSettings.completed)
    {
      if profile.isInputTerminal {
        driver.say(advice)
      } else {
        CLIMessages.message(advice[driver.session.language].plain + "\n")
      }
    }
    if driver.session.asLesson?.isStudying == true, profile.isInputTerminal {
      driver.say(Text.studyNotice)
    } else if driver.session.asLesson?.isStudying == true {
      CLIMessages.message(Text.studyNotice[driver.session.language] + "\n")
    } else if profile.isInputTerminal, !driver.recording.paths.isEmpty, !isAfterExam {
      // Show this after the first page, which could otherwise scroll it out of view.
      driver.say(Greeting.recordingNotice)
    }
    var wasComplete = driver.session.isComplete
    driver.afterLine = { [recording = driver.recording] session in
      guard profile.isInputTerminal, !wasComplete, session.asLesson?.isStudying != true,
        session.isComplete
      else {
        return
      }
      wasComplete = true
      if let path = recording.paths.last {
        Output.write(Greeting.transcriptLocation(path, session.language))
      }
    }
    _ = driver.run(historyName: "learn.history")
    let session = driver.session
    if let lesson = session.asLesson?.lessonPosition?.lesson, profile.isInputTerminal,
      session.asLesson?.isStudying != true,
      session.asLesson?.handover == nil || session.asLesson?.handover == .quit
    {
      Output.write(
        Greeting.farewell(
          to: session, driver.recording, command: resumeCommand(lesson, driver.recording)))
    }
    return session
  }

  /// The command line that continues a lesson.
  private func resumeCommand(_ lesson: Lesson, _ recording: Recording) -> String {
    var arguments = ["kubestep", "learn", lesson.id]
    if let learner { arguments += ["--learner", learner] }
    if let lessons { arguments += ["--lessons", lessons] }
    arguments += reading.paths.flatMap { ["--allow-read", $0] }
    if let pass { arguments += ["--pass", String(pass.percent)] }
    if let path = recording.namedPath { arguments += ["--record", path] }
    return arguments.map(shellWord).joined(separator: " ")
  }

  /// Runs a subcommand, such as `quiz` or `exam`, in the middle of a lesson.
  @MainActor private func runSubcommand(_ kind: String, _ arguments: [String], _ language: Language)
  {
    let options: [String] = SessionFactory(lessons: lessons).options(for: learner ?? "")
    NestedCommand.run([kind] + arguments + options, language)
    if kind != "exam" { Output.write("\n") }
  }

  /// Returns and announces the `--record` path for the next lesson. Each lesson has its own file:
  /// `anna.cast`, then `anna-flannel.cast`.
  private func nextRecord(_ path: String, _ lesson: String, _ next: String) -> String {
    var stem = path.hasSuffix(".cast") ? String(path.dropLast(5)) : path
    if stem.hasSuffix("-" + lesson) { stem.removeLast(lesson.count + 1) }
    let name = stem + "-" + next + ".cast"
    CLIMessages.message(
      localized("kubestep: recording \(next) to \(name)\n", "kubestep：\(next) 将记录到 \(name)\n"))
    return name
  }
}
