import Cluster
import Console
import Lessons
import Platform
import Resources
import Terminal
import Transcripts
import Tree

/// What a new quiz, interview, exam or sandbox is about. A page can choose nothing else.
struct PracticeChoice {
  /// For a sandbox, the name of a built-in world.
  var topics: [String] = []
  var count: Int?
  var isReview: Bool = false
}

/// Begins and resumes the sessions of `kubestep web`, in the files that the terminal uses too.
@MainActor
struct WebOpening {
  /// Where a key's attempts are kept.
  private struct Work {
    let factory: SessionFactory
    let progress: ProgressFiles
    /// The first part of the file names.
    let name: String
    let title: Text
    var assignment: AssignmentFile?
  }

  let settings: WebSettings
  let factory: SessionFactory
  let assignments: AssignmentFolder
  let files: FileStore

  init(_ settings: WebSettings) throws {
    self.settings = settings
    factory = SessionFactory(lessons: settings.lessons)
    _ = try factory.classroom()
    assignments = AssignmentFolder(settings)
    files = FileStore(folder: ProgressFiles(learner: settings.learner).folder + "/files")
  }

  func progress(of assignment: AssignmentFolder.Assignment) -> ProgressFiles {
    ProgressFiles(learner: settings.learner ?? "", assignment: assignment.file)
  }

  private func work(_ key: SessionKey) throws -> Work {
    switch key {
    case .lesson(let id):
      let course: Course = try factory.classroom().course
      guard let item = course.present.first(where: { $0.id == id }) else { throw WebError.notFound }
      return Work(
        factory: factory, progress: ProgressFiles(learner: settings.learner, course: course),
        name: id, title: item.title)
    case .practice(let kind):
      return Work(
        factory: factory, progress: ProgressFiles(learner: settings.learner), name: kind.rawValue,
        title: kind.title)
    case .assignment(let id):
      let assignment: AssignmentFolder.Assignment = try assignments.find(id)
      return Work(
        factory: assignment.factory, progress: progress(of: assignment), name: assignment.file.mode,
        title: Text(id, id), assignment: assignment.file)
    }
  }

  /// False if a terminal has continued the session or begun another attempt.
  func isCurrent(_ session: WebSession) -> Bool {
    session.driver.recording.isUnchanged && session.siblings == Self.siblings(of: session.path)
  }

  /// The file names of all attempts at the same work.
  private static func siblings(of path: String) -> [String] {
    let name: String = (path.split(separator: "/").last ?? "").prefix { $0 != "." } + "."
    return (Disk.list(Disk.folder(of: path)) ?? []).filter { $0.hasPrefix(name) }
  }

  /// The text of a key's latest transcript.
  func transcript(of key: SessionKey) throws -> String {
    let work: Work = try work(key)
    guard let attempt = work.progress.latestAttempt(work.name) else { throw WebError.notFound }
    return attempt.text
  }

  func open(_ key: SessionKey, for request: WebRequest) throws -> WebSession {
    let work: Work = try work(key)
    let attempt: ProgressFiles.Attempt? = work.progress.latestAttempt(work.name)
    if let attempt, let resumption = Resumption(attempt, work.factory, request.language) {
      return try resume(key, work, resumption, for: request)
    }
    if work.assignment != nil, attempt != nil {
      throw WebError(
        409, "This attempt needs questions that the course no longer has. It can still be graded.",
        "课程中已没有这次作答所用的题目，但仍可评分。")
    }
    // A link must not start an exam's clock.
    guard work.assignment == nil else {
      throw WebError(409, "Start this assignment on the course page.", "请在课程页面开始这份作业。")
    }
    let earlier: (isComplete: Bool, items: [ScoredItem])? = work.progress.before(work.name)
    return try begin(
      key, work, PracticeChoice(), after: earlier?.isComplete == false ? earlier?.items ?? [] : [],
      for: request)
  }

  /// A new attempt; nil if an assignment's present attempt has to do.
  func start(_ key: SessionKey, _ choice: PracticeChoice, for request: WebRequest) throws
    -> WebSession?
  {
    let work: Work = try work(key)
    let last: ProgressFiles.Attempt? = work.progress.latestAttempt(work.name)
    let isUntouched: Bool = last?.transcript.lines.isEmpty == true
    if let file = work.assignment, let last {
      if isUntouched || file.mode != "lesson" { return nil }
      try file.checkRestart(after: last)
    }
    let session: WebSession = try begin(key, work, choice, for: request)
    if isUntouched, let last, let file = try? FileDescriptor.open(last.path), file.lock() {
      FileSystem.removeFile(last.path)
      session.siblings = Self.siblings(of: session.path)
    }
    return session
  }

  private func begin(
    _ key: SessionKey, _ work: Work, _ choice: PracticeChoice, after earlier: [ScoredItem] = [],
    for request: WebRequest
  ) throws -> WebSession {
    // A full folder must not keep a student from assigned work.
    if settings.isHosted,
      work.assignment == nil || Disk.list(work.progress.folder)?.isEmpty == false
    {
      try HostedLimits.check(folder: ProgressFiles(learner: settings.learner).folder)
    }
    let start: SessionStart = try work.factory.identified(
      sessionStart(key, work, choice, after: earlier, for: request))
    let session: any Session = try work.factory.session(start, "")
    var header = CastHeader(
      Self.profile(request), command: "kubestep web",
      title: session.lessonPosition?.lesson.title.english ?? "")
    header.terminal = ""
    let file: TranscriptFile = work.progress.newFile(work.name, request.language)
    let recording = Recording(header, start, [file])
    if let problem = recording.problem {
      file.remove()
      throw WebError.notSaved(problem)
    }
    let driver: SessionDriver<WebFrontEnd> = driver(session, recording, work, for: request)
    if session.mode == .sandbox {
      driver.frontEnd.say(
        Text(
          "This cluster is yours to experiment with. Type a kubectl or docker command, or help.",
          "这个集群可以随意尝试。请输入 kubectl 或 docker 命令，或输入 help。")[request.language])
    } else if work.assignment == nil,
      let advice = session.lessonPosition?.lesson.prerequisiteAdvice(
        completed: start.surroundings.completed)
    {
      driver.frontEnd.say(advice[request.language])
    }
    return webSession(key, work, driver, path: file.path)
  }

  private func resume(
    _ key: SessionKey, _ work: Work, _ resumption: Resumption, for request: WebRequest
  ) throws -> WebSession {
    guard let file = resumption.reopen(in: work.progress) else { throw WebError.openElsewhere }
    var surroundings: SessionSettings = resumption.session.surroundings
    surroundings.language = request.language
    surroundings.columns = SessionSettings.columns(request.columns, in: resumption.session.mode)
    (surroundings.isTerminal, surroundings.isInteractive) = (true, true)
    (surroundings.isStyled, surroundings.isAccessible) = (true, false)
    surroundings.rules = .current
    let (session, recording): (any Session, Recording) = try resumption.open(
      file, record: nil, surroundings)
    let driver: SessionDriver<WebFrontEnd> = driver(session, recording, work, for: request)
    for turn in resumption.recentTurns {
      driver.frontEnd.log.beginTurn(prompt: turn.prompt, input: turn.input)
      turn.spans.forEach(driver.frontEnd.show)
    }
    driver.frontEnd.log.beginTurn()
    if let note = resumption.note { driver.frontEnd.say(note[request.language]) }
    driver.greet()
    return webSession(key, work, driver, path: file.path)
  }

  private func webSession(
    _ key: SessionKey, _ work: Work, _ driver: SessionDriver<WebFrontEnd>, path: String
  ) -> WebSession {
    let session = WebSession(key, title: work.title, driver, path: path)
    session.siblings = Self.siblings(of: path)
    return session
  }

  private func driver(
    _ session: any Session, _ recording: Recording, _ work: Work, for request: WebRequest
  ) -> SessionDriver<WebFrontEnd> {
    let isProctored: Bool = settings.isHosted && work.assignment?.mode == "exam"
    let frontEnd = WebFrontEnd(settings, files: isProctored ? nil : files)
    frontEnd.columns = request.columns
    let driver = SessionDriver<WebFrontEnd>(
      session, recording: recording, frontEnd: frontEnd)
    driver.isAssignment = work.assignment != nil
    driver.transcriptNotice = Text(
      "In the browser, every session is recorded. You can download the transcript under Files.",
      "浏览器中的每个会话都会记录。可以在“文件”中下载记录。")
    if case .lesson = session.mode, let course = try? work.factory.classroom().course {
      let progress = ProgressFiles(learner: settings.learner, course: course)
      driver.savedProgress = { progress.overview(course.present.map(\.id), .english).progress }
    }
    guard [.quiz, .interview].contains(session.mode) else { return driver }
    var earlier: Int = session.reviewResults.count
    driver.afterLine = { [learner = settings.learner] session in
      let results: [(id: String, score: Int)] = session.reviewResults
      guard results.count > earlier, recording.isSaved else { return }
      // Another session may have written the file since the last answer.
      MemoryFile(learner, isKept: true).take(Array(results[earlier...]))
      earlier = results.count
    }
    return driver
  }

  private func sessionStart(
    _ key: SessionKey, _ work: Work, _ choice: PracticeChoice, after earlier: [ScoredItem],
    for request: WebRequest
  ) throws -> SessionStart {
    let planner = SessionPlanner(
      factory: work.factory, profile: Self.profile(request), language: request.language,
      learner: settings.learner)
    if let file = work.assignment { return try planner.assignment(file, path: file.id) }
    guard case .practice(let kind) = key else {
      let classroom: LoadedCourse = try work.factory.classroom()
      var start: SessionStart = planner.start(
        "lesson", LoadedCourse.setup(try classroom.lesson(work.name), after: earlier), seed: 1)
      start.surroundings.completed =
        work.progress.overview(classroom.course.present.map(\.id), request.language).completed
      return start
    }
    return try planner.practice(kind, choice)
  }

  /// The page, described as the terminal that its transcript is recorded for.
  private static func profile(_ request: WebRequest) -> TerminalProfile {
    TerminalProfile(
      isInputTerminal: true, isOutputTerminal: true, isErrorTerminal: false,
      fixedColumns: request.columns
    ) { ["TERM": "xterm", "LANG": "C.UTF-8"][$0] }
  }
}
