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

/// Runs a session one input at a time and records it.
///
/// The driver never blocks to wait for a line, and does its I/O through a `FrontEnd`, so the
/// terminal and the browser use the same driver. The caller alternates between `nextPrompt` and
/// `enter`, and finally calls `end`.
///
/// This file runs a line: `take` submits it, advances the session in batches of events, and
/// supplies the files and edits that it waits for. The extensions classify input (`+Input`), run
/// the driver's own commands (`+Commands`, `+Reports`), answer questions (`+Questions`) and ask
/// about long loops and secrets (`+Pauses`).
@MainActor
package final class SessionDriver<Front: FrontEnd> {
  package enum Ending: Hashable {
    case quit, endOfInput
    case player(PlayerCommand)
  }

  /// A question from the driver, which the next input answers. It is not recorded.
  package enum Question {
    case leaveExam
    /// Asks to confirm a `skip` that costs points.
    case skip
    /// Asks to confirm that an unclear answer means `answer`. `reminder` is shown if it does not.
    case offer(answer: SessionInput.Answer, reminder: [Span])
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
  /// Rereads the learner's schedule and limits from the assignment file.
  var window: (@MainActor () -> StudentWindow?)?
  var allowsDocs: @MainActor () -> Bool = { true }
  /// Called after each line with the session as it is then.
  package var afterLine: (@MainActor (any Session) -> Void)?
  /// Reads the learner's saved progress, optionally choosing a track. The report is not recorded.
  package var progressReport: ((Language, _ choice: String?) throws -> ProgressReport)?
  /// The new file in the progress folder. It is deleted at the end if no line was recorded.
  var newProgressFile: TranscriptFile?
  package internal(set) var drafts = EditorDrafts(of: "playback", in: ProgressFiles())
  /// The options, such as `--learner`, that suggested kubestep commands need. They must stay out of
  /// the recorded output.
  package var courseOptions: [String] = []
  /// Replaces the reply to `transcript` on a server, where recording is always on and the learner
  /// cannot use a path.
  package var transcriptNotice: Text?
  /// The editor that the current line waits for.
  package private(set) var openEdit: Edit?
  /// The question that the current line waits for.
  package private(set) var pause: Pause?
  /// What the last batch of events ended with, while `pause` holds back its output.
  private var heldState: Advance?
  private var hasHadLongWait: Bool = false
  /// True if the last line was interrupted or rolled back.
  package var wasCutShort: Bool = false
  /// True while the lines of a manifest arrive at the prompt.
  var isInManifest: Bool = false
  /// True while more lines of a recalled command follow the current one.
  var hasMoreLines: Bool = false
  var hasExplainedPast: Bool = false
  /// The search indexes. Each is built by `WarmUp`, or by the first question in its language.
  var searches: [Language: Deferred<CourseSearch>] = [:]
  /// The result of an exam that the current line has ended.
  var examResult: ExamScreen?
  /// The current line, and the session before it if the line can be rolled back.
  private var running: (input: SessionInput, before: (any Session)?)?
  /// A recent copy of the session during the current line, taken after its output was shown, and
  /// the time of the copy in milliseconds. Ctrl-C during a long event restores it.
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
    _ = recording.prompt(&session)
    return session.asExam?.isOutOfTime == true
  }

  /// Extends or reopens an exam as its assignment allows now, and returns the minutes added.
  @discardableResult
  package func followExtension() -> Int? {
    guard let exam = session.asExam?.examStatus, let window = window?() else { return nil }
    let wasOver: Bool = session.isOver
    let clock = AttemptClock(
      start: recording.startDate, lastInput: recording.lastDate, minutes: exam.minutes,
      tasks: (session.asExam?.tasks ?? []).count, isFinished: wasOver)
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
      return Span(.emphasis, (playbackPosition ?? "") + recording.prompt(&session))
    }
    let prompt: Text =
      switch question {
      case .leaveExam: Text("Quit kubestep? (yes or no) ", "退出 kubestep 吗？（yes 或 no）")
      case .offer, .skip: Text("yes or no? ", "yes 还是 no？ ")
      case .continuation: Text("> ", "> ")
      }
    return Span(.text, prompt[session.language])
  }

  /// Ends the recording, and returns the last line's exit code.
  package func end() -> Int32 {
    recording.addProvisionalPoints(of: session)
    recording.end(status: session.exit)
    if recording.isEmpty { newProgressFile?.remove() }
    UnsavedWork.add(recording)
    return session.exit
  }

  /// Shows the session's pending output without recording it, such as the reminder of the current
  /// step after resuming.
  package func greet() { flush(isRecorded: false) }

  /// Replaces `greet` with one line, so that the previous output stays on the screen.
  package func greetBriefly() {
    _ = session.takeSpans()
    say(
      Message(
        "(Back in the lesson. Type `objective` to see the step.)", "（已回到课程。输入 `objective` 查看当前步骤。）")
    )
  }

  /// Switches the session to the report's track.
  package func follow(_ report: ProgressReport) { session.sessionSettings.track = report.track.id }

  /// Changes the settings between inputs. The next input records them.
  package func use(_ settings: SessionSettings) { session.sessionSettings = settings }

  /// Shows where the learner is, as after resuming.
  package func showPosition(in language: Language) {
    session.sessionSettings.language = language
    if session.asLesson?.handover != nil || !session.isOver { session.welcomeBack() }
    greet()
  }

  /// Shows an unrecorded message after the session's pending output.
  package func say(_ message: Message, _ style: Span.Style = .note) {
    flush()
    show(message, style)
  }

  /// Like `say`, but leaves the session's output pending.
  func show(_ message: Message, _ style: Span.Style) {
    let words: Message.Words = message[session.language]
    let line: String = words.plain + "\n"
    let isWrapped: Bool = session.sessionSettings.isTerminal
    // No-break spaces prevent line breaks inside these phrases.
    let protected: String = words.unbroken.reduce(line) {
      $0.replacing($1, with: $1.replacing(" ", with: "\u{A0}"))
    }
    var span = Span(
      style, isWrapped ? CLIMessages.laidOut(protected, columns: frontEnd.columns) : line)
    span.tinted = words.tinted
    span.source = .endOfPassage(words.passage(style, message.role))
    frontEnd.show(span)
  }

  package func say(_ text: Text, _ style: Span.Style = .note) { say(Message(text), style) }

  /// Submits a line to the session, runs it to its end and returns its exit code.
  ///
  /// - Parameter answer: the interpreted answer, if the line is an answer in the learner's own
  ///   words. The session receives it instead of the line.
  @discardableResult
  package func take(_ line: String, as answer: SessionInput.Answer? = nil) -> Int32 {
    // The session's opening output is shown before the line.
    flush()
    if frontEnd.isInteractive {
      // Wrap output at the window's current width, which the line's record stores.
      let columns: Int = SessionSettings.columns(frontEnd.columns, in: session.mode)
      if columns != session.sessionSettings.columns { session.sessionSettings.columns = columns }
    }
    // The browser's session does this itself, because it also keeps a deadline.
    if !frontEnd.isStateless { followExtension() }
    let undo: String? =
      session.mode.isRestricted ? nil : session.promptConsole.reading(ofUndo: line)
    recording.typed(line, as: answer?.text ?? undo, &session)
    frontEnd.willRun(line, in: session)
    policy.begin(
      line, in: session, isConfined: isAssignment || session.mode.isRestricted, secrets: secretRule,
      budget: recording.deferredFiles.budget)
    // Keeping a copy makes each line duplicate the session's history, so keep one only if Ctrl-C
    // can roll the line back.
    running = (
      answer.map(SessionInput.answer) ?? .line(undo ?? line), frontEnd.isInteractive ? session : nil
    )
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

  /// Continues the line with the reply to `pause`.
  package func finishPause(isYes: Bool) {
    guard let pause = pause.take() else { return }
    if follow(reply: isYes, to: pause) {
      _ = run(isNew: false)
    } else if !isSuspended {
      _ = finishLine()
    }
  }

  private var isSuspended: Bool { openEdit != nil || pause != nil }

  /// Asks a question and acts on the reply. Returns false if the line has ended or is paused.
  private func ask(_ question: Pause) -> Bool {
    if let secret = question.secret { explain(secret) }
    guard let isYes = frontEnd.ask(question, session.language) else {
      pause = question
      return false
    }
    return follow(reply: isYes, to: question)
  }

  private func follow(reply isYes: Bool, to question: Pause) -> Bool {
    if let secret = question.secret { policy.answer(secret, isAllowed: isYes) }
    switch question {
    case .longWait:
      if !isYes { interrupt() }
      return isYes
    case .secret(_, let request): return supply(file: request)
    case .copiedSecret:
      let state: Advance? = heldState.take()
      if isYes { return proceed(from: state) }
      return rollBack(
        Text(
          "(The command needed that file, so it was rolled back.)", "（这条命令需要读取该文件，因此已撤回。）"))
    }
  }

  private func supply(_ edited: FrontEnd.File) {
    policy.noteEdited(edited.text ?? "")
    recording.edited(edited.text, problem: edited.problem)
    session.supply(edited: edited.text, problem: edited.problem)
  }

  /// Runs the current line until it ends, or until it waits for an editor or a reply.
  ///
  /// - Parameter isNew: true if the line has not been submitted to the session yet.
  private func run(isNew: Bool) -> Int32 {
    guard let (input, before) = running else { return session.exit }
    var unsubmitted: SessionInput? = isNew ? input : nil
    var batch = AdaptiveBatch()
    while proceed(from: batch.measure { advance(unsubmitted.take(), events: $0, before) }) {
      let count: Int = session.eventCount
      frontEnd.report(progress: Text("\(count) events", "\(count) 个事件")[session.language])
    }
    return isSuspended ? 0 : finishLine()
  }

  private func finishLine() -> Int32 {
    guard let line = running.take()?.input.text else { return session.exit }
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

  /// Submits `line`, if any, and runs a batch of events. Returns nil if Ctrl-C abandoned the batch,
  /// in which case the session is reset to `before`.
  private func advance(_ input: SessionInput?, events: Int, _ before: (any Session)?) -> Advance? {
    let work: SessionThread.Work = { session in
      if let input { session.submit(input: input) }
      return session.advance(events: events)
    }
    guard let before else { return work(&session) }
    return SessionThread.run(
      &session, fallback: before, isLowPriority: frontEnd.isLowPriority,
      until: { frontEnd.isInterrupted }, work)
  }

  /// Shows the output so far, and supplies what the line waits for. Returns false if the line has
  /// ended or is paused. A nil state means that Ctrl-C abandoned the last batch.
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
    if let secret = policy.unaskedCopy {
      heldState = state
      return ask(.copiedSecret(secret))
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
      let isAsked: Bool = explain(wait, isFirst: !hasHadLongWait)
      hasHadLongWait = true
      return !isAsked || ask(.longWait)
    case .wantsFile(let path): return supply(file: path)
    case .wantsEdit(let edit) where frontEnd.isInteractive:
      guard let edited = frontEnd.edit(edit, in: drafts, session.language) else {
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

  /// Returns false if the line is paused.
  private func supply(file path: String) -> Bool {
    guard let file: Admitted<ReadPolicy.Response> = read(path) else {
      return policy.unaskedRead.map { ask(.secret($0, request: path)) } ?? true
    }
    let text: String? = file.content.text
    if text?.isEmpty == false, !path.hasSuffix("/"), DiskQuery(request: path) == nil,
      let purpose = session.console.traversal(waitingFor: path)?.purpose, purpose.defersContents
    {
      let copy: DeferredFile = recording.deferFile(file, isSecret: purpose.isNamedSecret)
      policy.guardCopy(copy)
      session.supply(deferred: copy)
      return true
    }
    recording.record(file)
    session.supply(file: path, text, problem: file.content.problem)
    return true
  }

  /// Returns nil if the learner must be asked first.
  private func read(_ path: String) -> Admitted<ReadPolicy.Response>? {
    if path == DocsRequest.faults, session.mode == .sandbox { return .faults(requestedAs: path) }
    if let page = DocsRequest(request: path) { return docs(page, requestedAs: path) }
    if let problem = writeFiles(requested: path) {
      return Admitted(failing: path, problem: problem)
    }
    return policy.read(path, from: frontEnd.fileSource, for: session)
  }

  /// Rolls back the current line. Always returns false, as `proceed` does for a line that has
  /// ended.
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

  /// Writes the files that the session has exported, and shows any errors.
  ///
  /// - Parameter requested: a path that the session is about to read back. Its error is returned
  ///   instead of shown, so that the session can report it.
  @discardableResult
  private func writeFiles(requested: String? = nil) -> String? {
    let language: Language = session.language
    var requestedProblem: String?
    for (path, bytes) in session.drainFiles() {
      guard let failure = frontEnd.write(bytes, to: path, language) else {
        if path == requested { policy.noteSaved(path, bytes) }
        continue
      }
      if path == requested {
        requestedProblem = failure.problem(language)
        continue
      }
      hasFileProblem = true
      frontEnd.show(Span(.error, "kubestep: \(path): \(failure.reason[language])\n"))
    }
    return requestedProblem
  }

  /// Shows and records the session's pending output. Returns true if there was any.
  @discardableResult
  func flush(isRecorded: Bool = true) -> Bool {
    guard heldState == nil else { return false }
    let spans: [Span] = session.takeSpans()
    if isRecorded { for span in spans { recording.output(span.text) } }
    (running == nil ? spans : holdingExamResult(in: spans)).forEach(frontEnd.show)
    return !spans.isEmpty
  }
}

/// Chooses the number of events between keyboard polls from the duration of the last batch, so that
/// Ctrl-C is noticed within a few hundredths of a second on any machine.
private struct AdaptiveBatch {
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
