import AppSupport
import Classroom
import Console
import CourseFormat
import DiskReading
import Driver
import HTTPServer
import LessonContent
import Lessons
import LiveView
import Platform
import Scoring
import Tree

/// Answers the requests of the tutor's page, one at a time on the main thread.
///
/// While a line runs, it responds with the output so far instead of streaming it, because
/// JupyterHub's proxies buffer streams.
@MainActor
package final class WebTutor {
  /// The milliseconds that a request waits for a running line before it gets the output so far.
  private static let responseTimeout: Int64 = 400

  package let queue: RequestQueue
  let sessions: WebSessions
  private let desk: TeacherDesk?
  private let preview: LessonPreview?
  private var notify: @Sendable () -> Void = {}

  package init(_ settings: WebSettings) throws {
    queue = try Disk.at("socketpair") { try RequestQueue() }
    if settings.isHosted { try StudentFolder.mark(for: settings.learner ?? "") }
    sessions = WebSessions(try WebWorkspace(settings))
    desk = TeacherDesk(settings, course: sessions.workspace.factory)
    preview =
      settings.preview == nil ? nil : LessonPreview(folder: settings.lessons ?? "", sessions)
  }

  package func serve(notifying server: HTTPServer) -> Never {
    notify = server.notifier
    sessions.restoreExam()
    while true {
      while let request = queue.take() {
        respond(to: request) {
          // An open exam records its points before the server stops.
          defer { CurrentProcess.deferExit(sessions.hasRunningExam) }
          return try result(of: request)
        }
      }
      sessions.tick()
      desk?.grading.tick()
      if let code = CurrentProcess.signalExitCode {
        sessions.closeAll()
        CurrentProcess.exitAtOnce(code)
      }
      queue.wait(milliseconds: 1_000)
    }
  }

  private func respond(to request: WebRequest, with result: () throws -> Value?) {
    do {
      if let value = try result() {
        request.respond(.json(value.json(escapingHTML: true), status: 200))
      }
    } catch {
      request.respond(WebError(error).response(in: request.language))
    }
    notify()
  }

  /// Nil if another thread answers the request.
  private func result(of request: WebRequest) throws -> Value? {
    switch request.action {
    case .teacher:
      guard let desk else { throw WebError.teachersOnly }
      return try desk.result(of: request)
    case .course:
      return try CourseOverview(sessions: sessions, language: request.language)
        .tree(choice: request.fields["track"]?.string)
    case .replay:
      try sessions.checkAccess(to: nil)
      let node: String? = request.fields["node"]?.string
      guard let stops = NodeFailureReplay.tree(unplugging: node, in: request.language) else {
        throw WebError.invalid("the replay has no such node")
      }
      return stops
    case .start:
      let choice = PracticeChoice(
        topics: request.strings("topics"), count: request.integer("count"),
        isReview: request.fields["review"] == true,
        earlier: try request.fields["retry"]?.string.flatMap(SessionKey.init)
          .map(sessions.workspace.finishedStart))
      try sessions.start(request.key(), choice, for: request)
      return .emptyObject
    case .open, .state:
      let target: SessionKey = sessions.workspace.target(of: try request.key())
      guard try target == request.key() else {
        try sessions.checkAccess(to: target)
        return ["go": .string(target.text)]
      }
      let session: WebSession = try sessions.open(request.key(), for: request)
      if request.action == .open { session.use(request.language) }
      return session.state(for: request, session.suspension ?? .done())
    case .verdict:
      try sessions.checkAccess(to: nil)
      // On a class server, the students' dry runs would slow everyone down.
      let verdict = ScenarioVerdicts(loaded: try sessions.workspace.factory.loadedCourse())
        .verdict(of: try request.string("id"), mayRun: !sessions.workspace.settings.isHosted)
      return ["text": .string(verdict?.text[request.language] ?? "")]
    case .preview:
      guard let preview else { throw WebError.notFound }
      return try preview.status(for: request)
    case .input: return try input(request)
    case .complete: return try completions(request)
    case .check: return try problems(request)
    case .view:
      try sessions.checkReading(request.key())
      guard let frames = sessions.find(try request.key())?.frames else { throw WebError.notFound }
      try ViewWorker.shared.answer(
        request, from: frames, yields: sessions.workspace.settings.isHosted, notify: notify)
      return nil
    case .close:
      // Only a practice exam needs to be closed, which stops its clock.
      if sessions.find(.practice(.exam))?.isSuspended == false { sessions.close(.practice(.exam)) }
      return .emptyObject
    // The line that the interrupt was meant for has already ended.
    case .interrupt: return .emptyObject
    case .page:
      try sessions.checkAccess(to: nil)
      try startPage(request)
      return nil
    case .transcript, .files, .upload, .download, .delete:
      try sessions.checkAccess(to: nil)
      return try fileResult(of: request)
    }
  }

  private func input(_ request: WebRequest) throws -> Value {
    let input = try WebInput(request)
    let session: WebSession = try sessions.open(request.key(), for: request)
    if sessions.workspace.settings.isHosted, !session.isSuspended, !session.has(input) {
      if !session.driver.session.isOver {
        try sessions.workspace.window(of: session.key)?.checkInput()
      }
      try HostedLimits.check(transcriptAt: session.path)
    }
    session.driver.frontEnd.whileRunning = { [unowned self, unowned session] in
      serve(during: request, in: session)
    }
    defer { session.driver.frontEnd.whileRunning = {} }
    let outcome: WebSession.Outcome = try sessions.update(session) { () throws(WebError) in
      try session.receive(input)
    }
    session.destination =
      (try destination(of: session, for: request)).map { (input.id, $0) }
      ?? session.destination
    var state: Value = session.state(for: request, outcome)
    if let (id, key) = session.destination, id == input.id { state["go"] = .string(key) }
    return state
  }

  /// Handles requests while a line runs, so that the pages stay responsive. It must not read the
  /// running session, only its cached state.
  private func serve(during running: WebRequest, in session: WebSession) {
    let now: Int64 = SystemClock.monotonic.milliseconds
    let isOverdue = { (request: WebRequest) in now - request.received > Self.responseTimeout }
    if running.response == nil, isOverdue(running) {
      respond(to: running) { session.state(for: running, nil) }
    }
    while let request = queue.take(where: {
      [.interrupt, .course, .view, .teacher].contains($0.action) || isOverdue($0)
    }) {
      let isSameSession: Bool = (try? request.key()) == session.key
      if request.action == .interrupt, isSameSession { session.driver.frontEnd.hasInterrupt = true }
      respond(to: request) {
        switch request.action {
        case .course where request.fields["track"] != nil: throw WebError.busy
        case .interrupt, .course, .view, .teacher: try result(of: request)
        case .open where isSameSession, .state where isSameSession, .input where isSameSession:
          session.state(for: request, nil)
        default: throw WebError.busy
        }
      }
    }
  }

  /// The key of the session that the last input asked to open: "" for the course page, or nil if it
  /// asked for none.
  private func destination(of session: WebSession, for request: WebRequest) throws -> String? {
    let driver: SessionDriver<WebFrontEnd> = session.driver
    var target: (subcommand: String, arguments: [String])? = driver.frontEnd.destination.take()
    switch driver.session.asLesson?.handover {
    case .open(let id)?: target = ("learn", [id])
    case .practise(let kind, let words)?: target = (kind, words)
    case .quit?: target = ("lessons", [])
    case nil: if driver.ending.take() != nil { target = ("lessons", []) }
    }
    guard let (subcommand, arguments) = target else { return nil }
    session.stay()
    do {
      let topics: [String] = arguments.filter { $0 != "--topic" }
      return try open(subcommand, topics, from: session, for: request)?.text ?? ""
    } catch {
      driver.frontEnd.say(WebError(error).text[request.language], .error)
      return nil
    }
  }

  /// Opens the session for a subcommand; nil for the course page. Only topics or one lesson are
  /// accepted as arguments, because an option such as `--lessons` could name a file on the server.
  private func open(
    _ subcommand: String, _ arguments: [String], from session: WebSession, for request: WebRequest
  ) throws -> SessionKey? {
    let kind: SessionKey.Practice? = .init(rawValue: subcommand == "review" ? "quiz" : subcommand)
    let onlyReached: Bool = kind == .interview && arguments.contains("--reached")
    let isShort: Bool = kind == .quiz && arguments.contains(Handover.shortQuiz)
    let arguments: [String] = arguments.filter {
      (!onlyReached || $0 != "--reached") && (!isShort || $0 != Handover.shortQuiz)
    }
    let limit: Int =
      if kind != nil {
        .max
      } else if subcommand == "learn" {
        1
      } else {
        0
      }
    if let extra = arguments.first(where: { $0.hasPrefix("-") }) ?? arguments.dropFirst(limit).first
    {
      throw WebError(
        400,
        "In the browser, this command does not take \(extra). The course page has more options.",
        "在浏览器中，此命令不接受 \(extra)。更多选项见课程页面。")
    }
    if let kind {
      let choice = PracticeChoice(
        topics: arguments, count: isShort ? 3 : nil, isReview: subcommand == "review",
        onlyReached: onlyReached)
      try sessions.start(.practice(kind), choice, for: request)
      return .practice(kind)
    }
    guard subcommand == "learn", let name = arguments.first else { return nil }
    let current: any Session = session.driver.session
    guard name == current.asLesson?.lessonPosition?.lesson.id, current.asLesson?.isStudying != true
    else {
      let id = String(name.prefix { $0 != "@" })
      let step = name.drop { $0 != "@" }
      let course: Course = try sessions.workspace.factory.loadedCourse().course
      let key: SessionKey = sessions.workspace.target(
        of: .lesson(try CourseFiles.item(id, in: course).id + step))
      try sessions.checkReading(key)
      if case .lesson = key, !step.isEmpty {
        try sessions.start(key, PracticeChoice(), for: request)
      }
      return key
    }
    // The ending of a failed lesson offers `open` as the way to start over.
    if current.isComplete, !current.hasPassed {
      try sessions.start(session.key, PracticeChoice(), for: request)
    }
    return session.key
  }

  /// The mistakes in an editor's text. In an exam, only syntax errors are reported.
  private func problems(_ request: WebRequest) throws -> Value {
    try sessions.checkAccess(to: request.key())
    guard let session = sessions.find(try request.key())?.driver.session else { return [] }
    let check = DraftCheck(try request.string("text"))
    let path = try request.string("path")
    let console: Console? = session.mode.isRestricted ? nil : session.promptConsole
    let isYAML: Bool = request.fields["format"] != "dockerfile"
    let found = isYAML ? check.yamlProblems(at: path, in: console) : check.dockerfileProblems()
    return .array(
      found.map { line, reason in
        let texts = [reason.sentence, reason.fix].map { Value.string($0?[request.language] ?? "") }
        return ["line": .int(Int64(line)), "message": texts[0], "fix": texts[1]]
      })
  }

  private func completions(_ request: WebRequest) throws -> Value {
    let line: String = try request.string("text")
    guard line.utf8.count <= 4_096 else { return [] }
    let session: any Session = try sessions.open(request.key(), for: request).driver.session
    return .array(
      session.completions(line, cursor: line.utf8.count, builtIn: CourseFiles.builtInGlossary)
        .prefix(200).map {
          ["text": .string($0.text), "summary": .string($0.summary)]
        })
  }
}
