import AppSupport
import Assignments
import Console
import CourseFormat
import DiskReading
import LessonContent
import Lessons
import Messages
import Platform
import Scoring
import TranscriptFormat

/// Begins and resumes sessions for every front end. All rules about attempts are here.
///
/// An attempt is one saved transcript of a piece of work. The stateless front end is the browser's.
///
/// | | Strict: an assignment, or a stateless front end | Lesson | Other practice |
/// |---|---|---|---|
/// | An attempt without input | Is kept and resumed | Is removed | Is removed |
/// | A finished attempt | Is resumed | Is resumed | Is not resumed |
/// | Open in another window | Refused | Continues in a copy | Refused |
/// | Cannot be saved | Refused | Warning | Warning |
@MainActor
package struct SessionOpener<Front: FrontEnd> {
  package struct Opened {
    package let driver: SessionDriver<Front>
    package var isResumed: Bool = false
    /// A notice for the learner about how the session was resumed.
    package var note: Text?
    package var recentTurns: [Resumption.Turn] = []
  }

  let frontEnd: Front
  package let factory: SessionFactory
  let header: CastHeader
  /// Describes the work and the learner. A resumed session takes only its settings from this.
  package let start: SessionStart
  /// Nil if attempts are not saved.
  var progress: ProgressFiles?
  package var assignment: AssignmentFile?
  /// Reads the assignment again, so that a running exam follows an extension.
  package var reload: @MainActor () -> AssignmentFile? = { nil }
  /// The file that `--record` names.
  package var record: String?
  /// True if a resumed session stays in the language that it was left in.
  package var keepsLanguage: Bool = false
  /// Supplies the start of a new attempt in place of `start`, or refuses to begin one.
  package var plan: (() throws -> SessionStart)?

  package init(
    frontEnd: Front, factory: SessionFactory, header: CastHeader, start: SessionStart,
    progress: ProgressFiles? = nil, assignment: AssignmentFile? = nil,
    reload: @escaping @MainActor () -> AssignmentFile? = { nil }, record: String? = nil,
    keepsLanguage: Bool = false, plan: (() throws -> SessionStart)? = nil
  ) {
    self.frontEnd = frontEnd
    self.factory = factory
    self.header = header
    self.start = start
    self.progress = progress
    self.assignment = assignment
    self.reload = reload
    self.record = record
    self.keepsLanguage = keepsLanguage
    self.plan = plan
  }

  private var isStrict: Bool { assignment != nil || frontEnd.isStateless }
  private var isLesson: Bool { start.kind == .lesson }

  /// The attempts that may be resumed, best first.
  package var attempts: [ProgressFiles.Attempt] {
    guard let progress else { return [] }
    var saved: [ProgressFiles.Attempt] =
      isStrict
      ? lastSaved.map { [$0] } ?? []
      : progress.attempts(start.progressName, start.settings.language)
    // Resume the most recently used practice, which with two windows need not be the newest.
    if !isLesson { saved.sort { ($0.date, $0.number) > ($1.date, $1.number) } }
    // A course may have a lesson with the name of a kind of practice.
    return ProgressFiles.attempts(saved, with: record, like: start)
      .filter { $0.transcript.start?.kind == start.kind }
  }

  private var lastSaved: ProgressFiles.Attempt? { progress?.latestAttempt(start.progressName) }

  /// Resumes the current attempt, or begins one if there is none.
  package func open() throws -> Opened {
    if let resumed = try resume() { return resumed }
    guard isLesson else { return try begin() }
    // Another window may have just begun this attempt. Both then share its number, and the one that
    // gets further is resumed later.
    let number: Int? = lastSaved.map { $0.isUntouched ? $0.number : nil } ?? 1
    let legacy: (isComplete: Bool, items: [ScoredItem])? = progress?.legacyProgress(
      start.progressName)
    return try begin(number: number, after: legacy?.isComplete == false ? legacy?.items ?? [] : [])
  }

  /// Starts over, as with `--fresh`. Practice that `resume` would accept is no longer offered.
  package func restart(abandoning accepts: (SessionStart) -> Bool = { _ in true }) throws -> Opened
  {
    try beginAnother(abandoning: accepts) ?? resume(restart: .requested) ?? open()
  }

  /// Begins another attempt. Returns nil if the assignment's current attempt must be continued, or
  /// if a quiz or an exam allows only one.
  package func beginAnother(abandoning accepts: (SessionStart) -> Bool = { _ in true }) throws
    -> Opened?
  {
    let last: ProgressFiles.Attempt? = isStrict ? lastSaved : nil
    if let assignment, let current = attempts.first {
      let limit: Int? = assignment.window(for: start.learner).attempts
      if assignment.mustContinue(current) || !isLesson && limit == 1 { return nil }
      if let last, let limit, last.number >= limit {
        throw ExitError(
          Text(
            limit == 1
              ? "this assignment has only one attempt" : "you have used all \(limit) attempts",
            "这份作业只有 \(limit) 次作答机会"))
      }
    }
    let replaced: [ProgressFiles.Attempt] =
      assignment == nil && !isLesson
      ? attempts.filter { $0.isSaved && !$0.isComplete && !$0.isInUse } : []
    let opened: Opened = try begin(restart: .requested)
    for attempt in replaced where attempt.transcript.start.map(accepts) == true {
      attempt.abandon()
    }
    // Delete the previous attempt if it has no input and no other window holds its lock.
    if assignment == nil, let last, last.isUntouched,
      let file = try? FileDescriptor.open(last.path), file.lock()
    {
      FileSystem.removeFile(last.path)
    }
    return opened
  }

  /// Begins a session without looking at earlier attempts, as a script does.
  ///
  /// - Parameter earlier: results from the progress file of 0.2.0.
  package func begin(
    number: Int? = nil, after earlier: [ScoredItem] = [], restart: RecordFile.Restart? = nil
  ) throws -> Opened {
    var start: SessionStart = try plan?() ?? start
    if let assignment,
      let refusal = AssignmentWindow(assignment, learner: start.learner, isEnforced: false).refusal
    {
      throw ExitError(refusal)
    }
    if !earlier.isEmpty { start.setup["earlier"] = .array(earlier.map(\.tree)) }
    start = try factory.identified(start)
    let session: any Session = try factory.session(start, "")
    start.heading = session.heading
    let hasFreshFlag: Bool = assignment == nil && (isLesson || start.kind == .exam)
    let recordFile: TranscriptFile? = try record.map {
      try RecordFile.create(
        $0, for: start, restart: restart ?? (hasFreshFlag ? .available : .unavailable))
    }
    let progressFile: TranscriptFile? = progress?.newFile(
      start.progressName, attempt: number, start.settings.language)
    var header: CastHeader = header
    // An exam's clock starts here, after its first cluster is built.
    header.timestamp = SystemClock.unixTime
    header.title = session.asLesson?.lessonPosition?.lesson.title.english ?? ""
    let recording = Recording(header, start, [progressFile, recordFile].compactMap { $0 })
    if isStrict, recording.paths.isEmpty { progressFile?.remove() }
    let driver: SessionDriver<Front> = try driver(session, recording)
    listCourseFiles(of: start, in: driver)
    if !isStrict { driver.newProgressFile = progressFile }
    return Opened(driver: driver)
  }

  /// Resumes the current attempt, if there is one whose start record is accepted.
  package func resume(
    restart: RecordFile.Restart = .unavailable, accepts: (SessionStart) -> Bool = { _ in true }
  ) throws -> Opened? {
    guard let progress, let resumption = try resumption(accepts) else { return nil }
    let reopened: TranscriptFile? = resumption.reopen(in: progress)
    if reopened == nil, isStrict || !isLesson {
      throw frontEnd.error(
        for: assignment == nil ? .openElsewhere(kind: start.kind) : .assignmentOpenElsewhere)
    }
    ReadPolicy(allowing: AllowReadOptions.allowed).reload(
      resumption.deferredFiles, from: frontEnd.fileSource,
      isConfined: assignment != nil || resumption.session.mode.isRestricted)
    var settings: SessionSettings = start.settings
    if keepsLanguage { settings.language = resumption.session.language }
    let (session, recording): (any Session, Recording) = try resumption.open(
      reopened ?? resumption.copy(to: progress, number: resumption.attempt.number),
      record: record, restart: restart, settings)
    let copyNotice = Text(
      "This lesson is also open in another window. Both sessions are saved, and next time you resume the one that is further along.",
      "这一课也在另一个窗口中打开。两边都会保存；下次从进度更远的那个继续。")
    let driver: SessionDriver<Front> = try driver(session, recording)
    driver.policy.resume(resumption.attempt.transcript)
    listCourseFiles(of: resumption.start, in: driver)
    return Opened(
      driver: driver, isResumed: true,
      note: reopened == nil ? copyNotice : resumption.note, recentTurns: resumption.recentTurns)
  }

  private func resumption(_ accepts: (SessionStart) -> Bool) throws -> Resumption? {
    let resumesAny: Bool = isStrict || isLesson
    // A session in which the learner changed nothing is resumed only if there is no other.
    var readOnlySession: Resumption?
    for attempt in attempts where attempt.transcript.start.map(accepts) == true {
      guard resumesAny || !attempt.isComplete && !attempt.isAbandoned else { continue }
      let resumption: Resumption
      do { resumption = try Resumption(attempt, factory, start.settings.language) } catch let
        failure as Resumption.Failure
      {
        guard assignment == nil else {
          throw frontEnd.error(for: .missingQuestions(path: attempt.path))
        }
        UnusableProgress.report(attempt.path, failure.reason)
        if resumesAny { break }
        continue
      }
      if resumesAny || resumption.session.hasActed { return resumption }
      readOnlySession = readOnlySession ?? resumption
    }
    return readOnlySession
  }

  private func driver(_ session: any Session, _ recording: Recording) throws -> SessionDriver<Front>
  {
    if isStrict, recording.paths.isEmpty, let problem = recording.problem {
      recording.release()
      throw frontEnd.error(for: .notSaved(problem))
    }
    let driver = SessionDriver(session, recording: recording, frontEnd: frontEnd)
    driver.isAssignment = assignment != nil
    if assignment != nil { driver.policy.protect(CourseGuard(try self.factory.loadedCourse())) }
    driver.allowsDocs = { [reload, assignment] in (reload() ?? assignment)?.allowsDocs ?? true }
    driver.window = { [reload, learner = start.learner] in reload()?.window(for: learner) }
    let factory: SessionFactory = factory
    let learner: String = start.learner
    driver.courseOptions = factory.options(for: learner)
    driver.progressReport = { try ProgressReport(factory, learner, $0, choice: $1) }
    if frontEnd.isStateless, let progress {
      for notice in UnusableProgress.takeNotices(in: progress.folder, of: start.progressName) {
        frontEnd.announce(notice[session.language])
      }
    }
    driver.drafts = EditorDrafts(of: start.progressName, in: progress ?? ProgressFiles())
    // Freeing a large world is slow.
    if !frontEnd.isStateless { KeptUntilExit.add(driver) }
    return driver
  }

  /// For a course other than the built-in one, tells the recording which course files the session
  /// can show, and announces the files that were left out.
  private func listCourseFiles(of start: SessionStart, in driver: SessionDriver<Front>) {
    guard let content = try? factory.installed(for: start).content,
      let course = try? factory.loadedCourse(), !course.isBuiltIn
    else { return }
    // A class server's paths stay private.
    let name: String = CourseDisk.name(of: course.files.root)
    // The name of a file could give away an assignment's answer.
    guard assignment == nil else { return driver.recording.list(coursePaths: [name + "/"]) }
    driver.recording.list(coursePaths: course.storedPaths(of: content).map { name + "/" + $0 })
    guard frontEnd.fileSource.readsDisk else { return }
    var notices = ReadNotices()
    notices.add(content.attachments.omissions, in: course.files)
    for notice in notices.drain() { frontEnd.announce(notice[driver.session.language]) }
  }
}

/// Why a session cannot be opened. Each front end words it for its own users.
package enum OpeningRefusal {
  case assignmentOpenElsewhere
  /// The practice of this kind, such as `exam`, that would be resumed is running in another process.
  case openElsewhere(kind: SessionMode)
  /// The course no longer has the questions of an assignment's attempt.
  case missingQuestions(path: String)
  case notSaved(Text)
}

extension AssignmentFile {
  /// True if the learner can begin another attempt now.
  package func allowsAttempt(after last: ProgressFiles.Attempt) -> Bool {
    !mustContinue(last) && last.number < window(of: last).attempts ?? .max
  }

  /// True for a lesson without input, and for a quiz or an exam that is not over.
  fileprivate func mustContinue(_ attempt: ProgressFiles.Attempt) -> Bool {
    guard mode != .lesson else { return attempt.isUntouched }
    return window(of: attempt).expiry(of: attempt.transcript.clock) ?? 0 > SystemClock.unixTime
  }

  private func window(of attempt: ProgressFiles.Attempt) -> StudentWindow {
    window(for: attempt.transcript.start?.learner ?? "")
  }
}
