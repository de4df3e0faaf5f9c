import AppSupport
import Assignments
import Classroom
import Driver
import Lessons
import Platform
import TranscriptFormat

/// The open sessions of `kubestep web`. The transcripts are the source of truth: a session can be
/// dropped at any time between inputs, and is then replayed when a request needs it.
@MainActor
final class WebSessions {
  private static let limit: Int = 3
  private static let idleMilliseconds: Int64 = 30 * 60_000
  /// A practice exam's clock stops when its page has been silent for this long.
  private static let idleExamMilliseconds: Int64 = 3 * 60_000

  let workspace: WebWorkspace
  private var sessions: [WebSession] = []
  /// The assigned exam that a student on a class server is taking, and its end in Unix seconds.
  private var exam: (key: SessionKey, end: Int64)?
  /// The versions of the assigned exams when `exam` was determined.
  private var examFiles: [String]?

  init(_ workspace: WebWorkspace) { self.workspace = workspace }

  /// Finds the running exam in the transcripts, at first and whenever an exam's file changes.
  func restoreExam() {
    guard workspace.settings.isHosted else { return }
    let exams: [AssignmentFolder.Assignment] = workspace.assignments.current().valid.filter {
      $0.file.mode == .exam
    }
    guard exams.map(\.version) != examFiles else { return }
    exam = nil
    examFiles = exams.map(\.version)
    for assignment in exams {
      let window: AssignmentWindow = workspace.window(of: assignment)
      guard window.phase == .open,
        let attempt = workspace.progress(of: assignment).latestAttempt("exam"),
        let end = window.studentWindow.end(of: attempt.transcript.clock), end > SystemClock.unixTime
      else { continue }
      exam = (.assignment(assignment.file.id), end)
    }
  }

  /// The assigned exam in progress, during which the student can open nothing else.
  var examInProgress: SessionKey? {
    restoreExam()
    return exam.flatMap { $0.end > SystemClock.unixTime ? $0.key : nil }
  }

  /// Checks only the exam lock: throws during an exam, unless the key is that exam's. Pass nil for
  /// a request without a session.
  func checkAccess(to key: SessionKey?) throws(WebError) {
    if let examInProgress, examInProgress != key { throw .examInProgress }
  }

  /// Checks the exam lock, as `checkAccess` does, and also the assignment's schedule.
  func checkReading(_ key: SessionKey) throws {
    try checkAccess(to: key)
    try workspace.checkReading(key, items: find(key)?.itemIDs)
  }

  /// The session, if it is in memory.
  func find(_ key: SessionKey) -> WebSession? { sessions.first { $0.key == key } }

  /// The latest attempt, which begins now if there is none.
  func open(_ key: SessionKey, for request: WebRequest) throws -> WebSession {
    try checkReading(key)
    // Reload a session that has changed elsewhere, unless it is waiting in the middle of a line.
    if let known = find(key), !known.isSuspended, !workspace.isCurrent(known) { close(key) }
    let session: WebSession = try find(key) ?? add(workspace.open(key, for: request))
    session.lastUsed = SystemClock.monotonic.milliseconds
    session.driver.frontEnd.columns = request.columns
    try followClock(session)
    return session
  }

  /// Applies extensions, the assignment's schedule and an exam's time limit to a session.
  private func followClock(_ session: WebSession) throws(WebError) {
    let window: AssignmentWindow? =
      workspace.settings.isHosted ? try? workspace.window(of: session.key) : nil
    try update(session) { () throws(WebError) in
      session.followExtension()
      if let window { session.follow(window) }
      try session.endIfOutOfTime()
    }
  }

  /// Begins another attempt, or the first one of an assignment.
  func start(_ key: SessionKey, _ choice: PracticeChoice, for request: WebRequest) throws {
    try checkAccess(to: key)
    if case .lesson = key { try checkReading(key) }
    try workspace.window(of: key)?.checkInput()
    guard let session = try workspace.start(key, choice, for: request) else { return }
    close(key)
    _ = try add(session)
  }

  /// Runs work that writes to a session's transcript. If that fails, the session is dropped, so the
  /// next request restores it from the disk.
  func update<Result>(_ session: WebSession, _ work: () throws(WebError) -> Result)
    throws(WebError) -> Result
  {
    do {
      let result: Result = try work()
      if session.driver.session.isOver, exam?.key == session.key { exam = nil }
      return result
    } catch {
      close(session.key)
      throw error
    }
  }

  func close(_ key: SessionKey) {
    find(key)?.leave()
    sessions.removeAll { $0.key == key }
  }

  var hasRunningExam: Bool { sessions.contains { $0.deadline != nil } }

  func closeAll() { for session in sessions { close(session.key) } }

  /// Submits exams whose time has run out, and drops idle sessions.
  func tick() {
    let now: Int64 = SystemClock.monotonic.milliseconds
    for session in sessions {
      if session.deadline != nil { try? followClock(session) }
      let isPracticeExam: Bool = session.key == .practice(.exam) && session.deadline != nil
      let limit: Int64 = isPracticeExam ? Self.idleExamMilliseconds : Self.idleMilliseconds
      if now - session.lastUsed > limit { close(session.key) }
    }
  }

  private func add(_ session: WebSession) throws(WebError) -> WebSession {
    if let problem = session.driver.recording.problem {
      session.driver.recording.release()
      throw .notSaved(problem)
    }
    if sessions.count >= Self.limit, let oldest = sessions.min(by: { $0.lastUsed < $1.lastUsed }) {
      close(oldest.key)
    }
    sessions.append(session)
    // A timed session may be a new exam, so make `restoreExam` search again.
    if session.deadline != nil { examFiles = nil }
    return session
  }
}
