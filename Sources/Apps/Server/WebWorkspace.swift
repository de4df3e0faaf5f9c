import AppSupport
import Assignments
import Classroom
import Console
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Lessons
import Messages
import Scoring
import Terminal
import TranscriptFormat
import Tree
import Web

/// The options of a new quiz, interview, exam or sandbox. These are all that a page can choose.
struct PracticeChoice {
  /// For a sandbox, the name of a built-in world.
  var topics: [String] = []
  var count: Int?
  var isReview: Bool = false
  /// As `interview --reached`.
  var onlyReached: Bool = false
  /// A finished session to repeat. The topics are then the IDs of its tasks or questions.
  var earlier: SessionStart?
}

/// A learner's lessons, assignments and practice in `kubestep web`, by session key. They are stored
/// in the same files that the terminal uses.
@MainActor
struct WebWorkspace {
  private typealias Opener = SessionOpener<WebFrontEnd>

  /// Where a key's attempts are kept.
  private struct Work {
    let factory: SessionFactory
    let progress: ProgressFiles
    /// The first part of the file names.
    let name: String
    let title: Text
    var window: AssignmentWindow?
    var assignment: AssignmentFile? { window?.file }
  }

  let settings: WebSettings
  let factory: SessionFactory
  let assignments: AssignmentFolder
  let files: FileStore

  init(_ settings: WebSettings) throws {
    self.settings = settings
    factory = SessionFactory(lessons: settings.lessons)
    _ = try factory.loadedCourse()
    assignments = AssignmentFolder(
      settings.assignments, course: factory, isTrial: settings.classFolder != nil)
    files = FileStore(folder: ProgressFiles(learner: settings.learner).folder + "/files")
  }

  func progress(of assignment: AssignmentFolder.Assignment) -> ProgressFiles {
    ProgressFiles(learner: settings.learner ?? "", assignment: assignment.file)
  }

  private func work(_ key: SessionKey) throws -> Work {
    switch key {
    case .lesson(let name):
      let course: Course = try factory.loadedCourse().course
      let id = String(name.prefix { $0 != "@" })
      guard let item = course.present.first(where: { $0.id == id }) else { throw WebError.notFound }
      return Work(
        factory: factory, progress: ProgressFiles(learner: settings.learner, course: course),
        name: name, title: item.title)
    case .practice(let kind):
      return Work(
        factory: factory, progress: ProgressFiles(learner: settings.learner), name: kind.rawValue,
        title: kind.title)
    case .assignment(let id):
      let assignment: AssignmentFolder.Assignment = try assignments.find(id)
      let window: AssignmentWindow = window(of: assignment)
      return Work(
        factory: assignment.factory, progress: progress(of: assignment),
        name: assignment.file.mode.rawValue,
        title: window.title, window: window)
    }
  }

  /// False if a terminal has continued the session or begun another attempt, or if the teacher has
  /// edited a lesson that has no input yet, or withheld its solutions again.
  func isCurrent(_ session: WebSession) -> Bool {
    let isUntouched: Bool =
      session.driver.recording.isEmpty && session.driver.session.mode == .lesson
    if isUntouched, (try? work(session.key))?.factory !== session.factory { return false }
    if session.showsSolutions, (try? window(of: session.key))?.solutionsRelease != nil {
      return false
    }
    return session.driver.recording.isUnchanged
      && session.siblings == Self.siblings(of: session.path)
  }

  /// The file names of all attempts at the same work.
  private static func siblings(of path: String) -> [String] {
    let name: String = (path.split(separator: "/").last ?? "").prefix { $0 != "." } + "."
    return (Disk.list(Disk.folder(of: path)) ?? []).filter {
      $0.hasPrefix(name) && $0.hasSuffix(".cast")
    }
  }

  /// A key's latest attempt, unless its solutions are withheld.
  private func releasedAttempt(of key: SessionKey) throws -> ProgressFiles.Attempt {
    try checkSolutions(of: key)
    let work: Work = try work(key)
    guard let attempt = work.progress.latestAttempt(work.name) else { throw WebError.notFound }
    return attempt
  }

  /// The text of a key's latest transcript.
  func transcript(of key: SessionKey) throws -> String { try releasedAttempt(of: key).text }

  /// The transcript and the course folder for a replay page. An exam must be over, because the page
  /// has the pictures and the answers of `why` that an exam refuses.
  func pageSource(of key: SessionKey) throws -> (String, String?) {
    let attempt: ProgressFiles.Attempt = try releasedAttempt(of: key)
    if attempt.transcript.start?.kind == .exam, !attempt.isComplete {
      throw WebError.examInProgress
    }
    return (attempt.text, try work(key).factory.folder)
  }

  /// The start record of a key's latest attempt. The attempt must be complete, so that an exam in
  /// progress cannot be rehearsed.
  func finishedStart(of key: SessionKey) throws -> SessionStart {
    let attempt: ProgressFiles.Attempt = try releasedAttempt(of: key)
    guard attempt.isComplete, let start = attempt.transcript.start else { throw WebError.notFound }
    return start
  }

  func open(_ key: SessionKey, for request: WebRequest) throws -> WebSession {
    let work: Work = try work(key)
    var opener: Opener = try opener(key, work, PracticeChoice(), for: request)
    if let file = work.assignment, file.mode != .lesson {
      // A link must not start an exam's clock.
      opener.plan = {
        try work.window?.checkInput()
        throw WebError(409, "Start this assignment on the course page.", "请在课程页面开始这份作业。")
      }
    }
    return session(key, work, try opener.open())
  }

  /// Starts a new attempt; nil if the learner must continue an assignment's current attempt.
  func start(_ key: SessionKey, _ choice: PracticeChoice, for request: WebRequest) throws
    -> WebSession?
  {
    let work: Work = try work(key)
    return try opener(key, work, choice, for: request).beginAnother().map { session(key, work, $0) }
  }

  private func opener(
    _ key: SessionKey, _ work: Work, _ choice: PracticeChoice, for request: WebRequest
  ) throws -> Opener {
    let planner = SessionPlanner(
      factory: work.factory, profile: Self.profile(request), language: request.language,
      learner: settings.learner)
    let kind: SessionMode = if case .practice(let practice) = key { practice.mode } else { .lesson }
    var start: SessionStart =
      work.assignment.map(planner.start) ?? planner.start(kind, .emptyObject, seed: 1)
    if case .lesson(let name) = key {
      let loaded: LoadedCourse = try work.factory.loadedCourse()
      let lesson: Lesson = try loaded.lesson(String(name.prefix { $0 != "@" }))
      start = planner.start(.lesson, LoadedCourse.setup(lesson), seed: 1)
      if let at = name.firstIndex(of: "@") {
        try start.begin(at: String(name[at...].dropFirst()), of: lesson)
      }
      if settings.preview != nil { start.setup["preview"] = true }
      guard start.progressName == work.name else { throw WebError.notFound }
      try ProgressReport(factory, settings.learner, request.language).inform(&start.settings)
    }
    start.settings.withholdsSolutions = work.window?.solutionsRelease != nil
    let isProctored: Bool = settings.isHosted && work.assignment?.mode == .exam
    let frontEnd = WebFrontEnd(settings, files: isProctored ? nil : files)
    frontEnd.columns = request.columns
    var header = CastHeader(planner.profile, command: "kubestep web")
    header.terminal = ""
    var opener = Opener(
      frontEnd: frontEnd, factory: work.factory, header: header, start: start,
      progress: work.progress, assignment: work.assignment)
    if let id = work.assignment?.id { opener.reload = { try? assignments.find(id).file } }
    opener.plan = { [start] in
      // A full folder must not keep a student from assigned work.
      if settings.isHosted,
        work.assignment == nil || Disk.list(work.progress.folder)?.isEmpty == false
      {
        try HostedLimits.check(folder: ProgressFiles(learner: settings.learner).folder)
      }
      if case .practice(let kind) = key {
        return try planner.practice(kind, choice, without: closedItems(kind))
      }
      // Each attempt number has its own seed, so that an earlier attempt's solutions do not answer
      // the next one.
      let earlier: Int? = settings.isHosted ? work.progress.latestAttempt(work.name)?.number : nil
      var planned: SessionStart =
        try work.assignment.map {
          try planner.assignment($0, path: $0.id, attempt: (earlier ?? 0) + 1)
        } ?? start
      planned.settings = start.settings
      return planned
    }
    return opener
  }

  private func session(_ key: SessionKey, _ work: Work, _ opened: Opener.Opened) -> WebSession {
    let driver: SessionDriver<WebFrontEnd> = opened.driver
    let frontEnd: WebFrontEnd = driver.frontEnd
    let language: Language = driver.session.language
    let path: String = driver.recording.paths.first ?? ""
    connect(driver)
    if opened.isResumed {
      for turn in opened.recentTurns {
        frontEnd.log.beginTurn(prompt: turn.prompt, input: turn.input)
        turn.spans.forEach(frontEnd.show)
      }
      frontEnd.log.beginTurn()
      if let note = opened.note { frontEnd.say(note[language]) }
      driver.greet()
    } else if driver.session.mode == .sandbox {
      frontEnd.say(
        words: Message(
          "This cluster is yours to experiment with. Type a kubectl or docker command, or `help`.",
          "这个集群可以随意尝试。请输入 kubectl 或 docker 命令，或输入 `help`。")[language])
    } else if work.assignment == nil, driver.session.asLesson?.isStudying != true,
      let advice = driver.session.asLesson?.lessonPosition?.lesson.prerequisiteAdvice(
        completed: driver.session.sessionSettings.completed)
    {
      frontEnd.say(words: advice[language])
    }
    if case .lesson = key, let id = driver.session.asLesson?.lessonPosition?.lesson.id,
      courseAssignments.contains(where: { $0.file.work == .lesson(id) })
    {
      frontEnd.say(
        Text("This is practice. It does not count toward the assignment.", "这是练习，不计入作业成绩。")[
          language], .emphasis)
    }
    let session = WebSession(key, title: work.title, driver, path: path)
    session.siblings = Self.siblings(of: session.path)
    session.factory = work.factory
    if work.assignment != nil, let transcript = work.progress.latestAttempt(work.name)?.transcript {
      session.owesSolutions =
        ([transcript.start?.settings] + transcript.lines.map(\.record.settings))
        .contains { $0?.withholdsSolutions == true }
    }
    return session
  }

  func progressReport(_ language: Language, choice: String?) throws -> ProgressReport {
    var report = try ProgressReport(factory, settings.learner, language, choice: choice)
    report.closed = (Set(closedItems(.quiz).keys), Set(closedItems(.exam).keys))
    return report
  }

  /// Gives a session the learner's progress and review schedule.
  private func connect(_ driver: SessionDriver<WebFrontEnd>) {
    let session: any Session = driver.session
    let recording: Recording = driver.recording
    driver.transcriptNotice = Text(
      "In the browser, every session is recorded. You can download the transcript under Files.",
      "浏览器中的每个会话都会记录。可以在“文件”中下载记录。")
    driver.progressReport = { try progressReport($0, choice: $1) }
    guard [.quiz, .interview].contains(session.mode) else { return }
    var earlier: Int = session.reviewScores.count
    driver.afterLine = { [learner = settings.learner] session in
      let results: [(id: String, score: Int)] = session.reviewScores
      guard results.count > earlier, recording.isSaved else { return }
      ReviewFile(learner, isKept: true).record(Array(results[earlier...]))
      earlier = results.count
    }
  }

  /// The page, described as the terminal that its transcript is recorded for.
  private static func profile(_ request: WebRequest) -> TerminalProfile {
    TerminalProfile(
      isInputTerminal: true, isOutputTerminal: true, isErrorTerminal: false,
      fixedColumns: request.columns
    ) { ["TERM": "xterm", "LANG": "C.UTF-8"][$0] }
  }
}
