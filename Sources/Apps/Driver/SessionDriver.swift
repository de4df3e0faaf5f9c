import AppSupport
import Assignments
import Console
import DiskReading
import LessonContent
import Lessons
import Messages
import Platform
import Scoring
import Simulation

import struct Cluster.DiskQuery
import struct Cluster.DocsRequest
import struct Cluster.Edit

/// Runs a session one input at a time and records it. All input and output go through the front end.
@MainActor
package final class SessionDriver<Front: FrontEnd> {
  package enum Ending: Hashable {
    case quit, endOfInput
    case player(PlayerCommand)
  }

  /// A question of the driver's own, which the next input answers. It is not recorded.
  package enum Question {
    case leaveExam
    case offer(input: String, reminder: [Span])
    /// The next line of `pendingCommand`.
    case continuation
  }

  package private(set) var session: any Session
  package let recording: Recording
  package let frontEnd: Front
  var policy = ReadPolicy(allowing: AllowReadOptions.allowed)
  package var question: Question?
  /// The lines so far of a command with an open quote or a here-document.
  package var pendingCommand = PendingCommand("")
  /// Why the learner left before the session was over.
  package var ending: Ending?
  /// The prefix of the prompt at a playback pause, where Enter returns to the recording.
  package var playbackPosition: String?
  /// True in an assignment, where recording cannot be turned off.
  package var isAssignment: Bool = false
  /// What the assignment's file allows now.
  var window: (@MainActor () -> StudentWindow?)?
  var allowsDocs: @MainActor () -> Bool = { true }
  /// Called after each line with the session as it is then.
  package var afterLine: (@MainActor (any Session) -> Void)?
  /// Reads the learner's saved progress. What it shows is not recorded.
  package var progressReport: ((Language, _ choice: String?) throws -> ProgressReport)?
  /// A file that was begun for the learner; of no use when nothing is typed.
  var ownFile: TranscriptFile?
  /// The options that the commands in a closing report need. A recorded screen cannot contain them.
  package var courseOptions: [String] = []
  /// The reply to `transcript` where recording is always on and paths are of no use.
  package var transcriptNotice: Text?
  /// The editor that the current line waits for.
  package private(set) var openEdit: Edit?
  /// True while the current line waits for the decision whether to continue a loop.
  package private(set) var isAtLongWait: Bool = false
  private var hasHadLongWait: Bool = false
  /// True if the last line was interrupted or rolled back.
  package var wasCutShort: Bool = false
  /// True while the lines of a manifest arrive at the prompt.
  var isInManifest: Bool = false
  /// True while more lines of a recalled command follow the current one.
  var hasMoreLines: Bool = false
  var hasExplainedPast: Bool = false
  /// Each is built by `WarmUp`, or by the first question in its language.
  var searches: [Language: Deferred<CourseSearch>] = [:]
  /// What `ask NUMBER` chooses from.
  var offeredTitles: [String] = []
  /// The result of an exam that the current line has ended.
  var examResult: ExamScreen?
  /// The current line, and the session before it if the line can be rolled back.
  private var running: (line: String, before: (any Session)?)?
  /// A recent state of the current line, with all of its output so far. Ctrl-C returns there from a long event.
  private var savePoint: (session: (any Session)?, time: Int64) = (nil, 0)
  /// True when a file produced by the last line could not be written.
  private var hasFileProblem: Bool = false

  package init(_ session: any Session, recording: Recording, frontEnd: Front) {
    self.session = session
    self.recording = recording
    self.frontEnd = frontEnd
  }

  /// True if this is an exam whose time has run out.
  package var isOutOfTime: Bool {
    _ = recording.asks(&session)
    return session.isOutOfTime
  }

  /// Extends or reopens an exam as its assignment allows now, and returns the minutes added.
  @discardableResult
  package func followExtension() -> Int? {
    guard let exam = session.examStatus, let window = window?() else { return nil }
    let wasOver: Bool = session.isOver
    let clock = AttemptClock(
      start: recording.startDate, lastInput: recording.lastDate, minutes: exam.minutes,
      tasks: session.tasks.count, isFinished: wasOver)
    let limit: Int = max(window.minutes(of: clock) ?? 0, exam.minutes)
    guard wasOver ? window.end(of: clock) ?? 0 > SystemClock.unixTime : limit > exam.minutes
    else { return nil }
    recording.extend(&session, toMinutes: limit)
    say(
      wasOver || limit != window.minutes(forTasks: clock.tasks)
        ? .examReopened
        : Text("Your time limit was extended to \(limit) minutes.", "你的考试时限已延长到 \(limit) 分钟。"))
    return limit - exam.minutes
  }

  /// Shows pending output and returns the prompt for the next input; nil when there is none to read.
  package func nextPrompt() -> Span? {
    flush()
    guard ending == nil, !session.isOver else { return nil }
    guard let question else {
      return Span(.emphasis, (playbackPosition ?? "") + recording.asks(&session))
    }
    let prompt: Text =
      switch question {
      case .leaveExam: Text("Quit kubestep? (yes or no) ", "退出 kubestep 吗？（yes 或 no）")
      case .offer: Text("yes or no? ", "yes 还是 no？ ")
      case .continuation: Text("> ", "> ")
      }
    return Span(.text, prompt[session.language])
  }

  /// Ends the recording; gives back the last line's status.
  package func end() -> Int32 {
    recording.end(status: session.exit)
    if recording.isEmpty { ownFile?.remove() }
    UnsavedWork.add(recording)
    return session.exit
  }

  /// Shows what is waiting and is no part of the session: where the learner is who has come back.
  package func greet() { flush(isRecorded: false) }

  /// Takes the place of `greet` below a screen that should stay in view.
  package func greetBriefly() {
    _ = session.takeSpans()
    say(
      Message(
        "(Back in the lesson. Type `objective` to see the step.)", "（已回到课程。输入 `objective` 查看当前步骤。）")
    )
  }

  package func follow(_ report: ProgressReport) { session.surroundings.track = report.track.id }

  /// Changes the settings between inputs. The next input records them.
  package func use(_ settings: SessionSettings) { session.surroundings = settings }

  /// Shows where the learner is, as after resuming.
  package func showPosition(in language: Language) {
    session.surroundings.language = language
    if session.handover != nil || !session.isOver { session.welcomeBack() }
    greet()
  }

  /// Shows a message that is no part of the session, below what the session has printed.
  package func say(_ message: Message, _ style: Span.Style = .note) {
    flush()
    let words: Message.Words = message[session.language]
    let line: String = words.plain + "\n"
    let isWrapped: Bool = session.surroundings.isTerminal
    let held: String = words.unbroken.reduce(line) {
      $0.replacing($1, with: $1.replacing(" ", with: "\u{A0}"))
    }
    var span = Span(style, isWrapped ? CLIMessages.laidOut(held, columns: frontEnd.columns) : line)
    span.tinted = words.tinted
    span.source = .endOfPassage(words.passage(style, message.role))
    frontEnd.show(span)
  }

  package func say(_ text: Text, _ style: Span.Style = .note) { say(Message(text), style) }

  /// Submits a line to the session, runs it to its end and returns its exit code.
  ///
  /// - Parameter reading: the input that an answer in other words stands for. The session gets it instead of the line.
  @discardableResult
  package func take(_ line: String, as reading: String? = nil) -> Int32 {
    // The session's opening output is shown before the line.
    flush()
    if frontEnd.isInteractive {
      // Lines are broken at the width that the window has now; the recording keeps it.
      let columns: Int = SessionSettings.columns(frontEnd.columns, in: session.mode)
      if columns != session.surroundings.columns { session.surroundings.columns = columns }
    }
    // The browser's session does this itself, because it also keeps a deadline.
    if !frontEnd.isStateless { followExtension() }
    recording.typed(line, as: reading, &session)
    frontEnd.willRun(line, in: session)
    policy.begin(line, in: session, isConfined: isAssignment || session.mode.isRestricted)
    // Keeping a copy duplicates the history on each line, so it is done only where Ctrl-C needs it.
    running = (reading ?? line, frontEnd.isInteractive ? session : nil)
    hasFileProblem = false
    hasHadLongWait = false
    savePoint = (nil, SystemClock.monotonic.milliseconds)
    return run(isNew: true)
  }

  /// Continues the line that waits for `openEdit`.
  package func finishEdit(_ edited: FrontEnd.File) {
    guard openEdit.take() != nil else { return }
    supply(edited)
    _ = run(isNew: false)
  }

  /// Continues or stops the line that `isAtLongWait`.
  package func finishWait(keepsWaiting: Bool) {
    guard isAtLongWait else { return }
    isAtLongWait = false
    if !keepsWaiting { interrupt() }
    _ = keepsWaiting ? run(isNew: false) : finishLine()
  }

  private func supply(_ edited: FrontEnd.File) {
    policy.noteEdited(edited.text ?? "")
    recording.edited(edited.text, problem: edited.problem)
    session.supply(edited: edited.text, problem: edited.problem)
  }

  /// Runs the current line to its end or to an editor or a question that stays open.
  private func run(isNew: Bool) -> Int32 {
    guard let (line, before) = running else { return session.exit }
    var unsubmitted: String? = isNew ? line : nil
    var stride = Stride()
    while proceed(from: stride.measure { advance(unsubmitted.take(), events: $0, before) }) {
      let count: Int = session.eventCount
      frontEnd.report(progress: Text("\(count) events", "\(count) 个事件")[session.language])
    }
    return openEdit == nil && !isAtLongWait ? finishLine() : 0
  }

  private func finishLine() -> Int32 {
    guard let line = running.take()?.line else { return session.exit }
    savePoint.session = nil
    let notices: [Text] = policy.notices(after: recording.recordReads())
    frontEnd.didRun(line, in: session)
    for notice in notices { frontEnd.announce(notice[session.language]) }
    writeFiles()
    recording.finished(session)
    showExamResult()
    afterLine?(session)
    return hasFileProblem ? 1 : session.exit
  }

  /// Carries a line on; nil where Ctrl-C has put the session back to `before`.
  private func advance(_ line: String?, events: Int, _ before: (any Session)?) -> Advance? {
    let work: SessionThread.Work = { session in
      if let line { session.submit(line) }
      return session.advance(events: events)
    }
    guard let before else { return work(&session) }
    return SessionThread.run(
      &session, fallback: before, isLowPriority: frontEnd.isLowPriority,
      until: { frontEnd.isInterrupted }, work)
  }

  /// Shows the output so far and supplies what the line waits for; false when the line has ended.
  private func proceed(from state: Advance?) -> Bool {
    guard let state else {
      _ = frontEnd.takeInterrupt()
      if let saved = savePoint.session {
        session = saved
        interrupt()
        frontEnd.show(Span(.error, "\n"))
        return false
      }
      return rollBack(
        Text(
          "(Interrupted during an event, so the command was rolled back.)",
          "（在一个事件的中途停止，因此这条命令已撤回，一切恢复到输入之前。）"))
    }
    let hasPrinted: Bool = flush()
    let isRunning: Bool = if case .finished = state { false } else { true }
    if let limit = frontEnd.exceededLimit(session, isRunning: isRunning) {
      return rollBack(
        Text(
          "(The command was rolled back, because this server allows \(limit.english).)",
          "（这条命令已撤回，因为此服务器的上限为\(limit.chinese)。）"))
    }
    guard isRunning else { return false }
    recording.reached(state)
    let now: Int64 = SystemClock.monotonic.milliseconds
    // The next change after a copy is slower, so a silent line is copied only twice a second.
    if frontEnd.isInteractive, hasPrinted || now - savePoint.time > 500 {
      savePoint = (session, now)
    }
    if frontEnd.takeInterrupt() {
      interrupt()
      frontEnd.show(Span(.error, "\n"))
      return false
    }
    switch state {
    case .running, .finished, .cutOff: break
    case .longWait(let wait):
      let continues: Bool? = keepsWaiting(after: wait, isFirst: !hasHadLongWait)
      hasHadLongWait = true
      isAtLongWait = continues == nil
      if continues == false { interrupt() }
      return continues == true
    case .wantsFile(let path): supply(file: path)
    case .wantsEdit(let edit) where frontEnd.isInteractive:
      guard let edited = frontEnd.edit(edit, session.language) else {
        openEdit = edit
        return false
      }
      supply(edited)
    case .wantsEdit: session.supply(edited: nil, problem: "")
    }
    return true
  }

  private func interrupt() {
    wasCutShort = true
    recording.interrupted(after: session.rounds)
    session.interrupt()
    flush()
  }

  private func supply(file path: String) {
    let file: Admitted<ReadPolicy.Response> = read(path)
    let text: String? = file.content.text
    if text?.isEmpty == false, !path.hasSuffix("/"), DiskQuery(request: path) == nil,
      let purpose = session.console.walk(waitingFor: path)?.purpose, purpose.defersContents
    {
      return session.supply(deferred: recording.deferFile(file, isSecret: purpose.isNamedSecret))
    }
    recording.record(file)
    session.supply(file: path, text, problem: file.content.problem)
  }

  private func read(_ path: String) -> Admitted<ReadPolicy.Response> {
    if let page = DocsRequest(request: path) { return docs(page, requestedAs: path) }
    if let problem = writeFiles(wanted: path) { return Admitted(failing: path, problem: problem) }
    return policy.read(path, from: frontEnd.fileSource, for: session)
  }

  /// Takes the current line back, and returns false because it has ended.
  private func rollBack(_ reason: Text) -> Bool {
    if let before = running?.before { session = before }
    wasCutShort = true
    recording.abandoned()
    let text: String = "\n" + reason[session.language] + "\n"
    recording.output(text)
    var span = Span(.error, text)
    // As a passage, it is shown even where a page has cut the output short.
    span.source = .endOfPassage(.paragraph(marker: "", [.text(reason[session.language])], .error))
    frontEnd.show(span)
    return false
  }

  /// Writes the files that the session has handed out; the problem with the one that it reads back is for it to tell.
  @discardableResult
  private func writeFiles(wanted: String? = nil) -> String? {
    let files: [(path: String, bytes: [UInt8])] = session.drainFiles()
    let failures: [(path: String, problem: String)] = frontEnd.write(files, session.language)
    for file in files where file.path == wanted && !failures.contains(where: { $0.path == wanted })
    {
      policy.noteSaved(file.path, file.bytes)
    }
    for (path, problem) in failures where path != wanted {
      hasFileProblem = true
      frontEnd.show(Span(.error, "kubestep: \(path): \(problem)\n"))
    }
    return failures.first { $0.path == wanted }?.problem
  }

  /// Returns true if there was output.
  @discardableResult
  func flush(isRecorded: Bool = true) -> Bool {
    let spans: [Span] = session.takeSpans()
    if isRecorded { for span in spans { recording.output(span.text) } }
    (running == nil ? spans : holdingExamResult(in: spans)).forEach(frontEnd.show)
    return !spans.isEmpty
  }
}

/// The number of events between keyboard polls, chosen so that Ctrl-C is noticed within a few hundredths of a second,
/// however long an event takes here.
private struct Stride {
  private var events = 50

  mutating func measure<T>(_ work: (Int) -> T) -> T {
    let clock = ContinuousClock()
    let begin = clock.now
    defer {
      let time = clock.now - begin
      if time > .milliseconds(20) { events = max(1, events / 4) }
      if time < .milliseconds(5) { events = min(500, events * 2) }
    }
    return work(events)
  }
}

extension Text {
  package static let examReopened = Text(
    "Your teacher has reopened this exam. Your work is as you left it.", "老师已重新开放这场考试，你的作答保持原样。")
}
