import AppSupport
import Assignments
import Console
import Driver
import Hashing
import Lessons
import LiveView
import Messages
import Platform
import Scoring
import Tree
import Web

/// An open session of `kubestep web`. It runs each input exactly once, and reports success only
/// when the input is on disk.
///
/// Between inputs, its transcript is unlocked and has an end record, so `kubestep grade` and the
/// terminal can use the file. On the next input, `receive` locks the file, checks that no other
/// process has written to it, and removes the end record.
@MainActor
final class WebSession {
  /// The result of an input.
  enum Outcome {
    /// - Parameter draft: the input's last lines, if they do not yet form a complete command.
    case done(draft: String = "")
    /// The input has opened an editor, and waits for its text.
    case editing
    /// The page asks whether to keep waiting for a loop.
    case asking
    /// It did not run, because the session is no longer as the page showed it.
    case stale
  }

  let key: SessionKey
  let driver: SessionDriver<WebFrontEnd>
  /// Frames are numbered from a random start, so that a page does not confuse them with those from
  /// an earlier opening of the session.
  let frames = FrameHistory(firstNumber: Int.random(in: 1..<1 << 30))
  /// The transcript.
  let path: String
  /// The names of the attempts beside the transcript, when the session was opened.
  var siblings: [String] = []
  /// The course as it was when the session was opened.
  var factory: SessionFactory?
  /// The ID of the last input that navigated to another page, and that page's session key.
  var destination: (input: String, key: String)?
  var lastUsed: Int64 = SystemClock.monotonic.milliseconds
  /// When an exam's time runs out, on the boot clock.
  private(set) var deadline: Int64?

  /// The IDs of the scored items, copied so that they can be read while a line runs.
  let itemIDs: [String]
  /// True if the attempt has withheld solutions that the log does not show yet.
  var owesSolutions: Bool = false
  /// True if the log shows solutions that were released after they had been withheld.
  private(set) var showsSolutions: Bool = false
  /// True once the assignment has closed, so that the session can only be read.
  private var isClosed: Bool = false
  /// True if the assignment closes before an exam's time limit.
  private var isCutShort: Bool = false

  private let title: Text
  /// Identifies the log, so that a page can detect that it has been replaced and fetch all of it.
  private var epoch = String(UInt64.random(in: 0...UInt64.max), radix: 16)
  /// The input that is running or suspended, the index of its next line, and the number of editors
  /// and questions that the current line has finished.
  private var current: (input: WebInput, line: Int, edits: Int)?
  /// The latest finished inputs. The transcript has the IDs of all recorded ones.
  private var finished: [(id: String, draft: String)] = []
  /// The state that the page shows around the log. It is cached because the session cannot be read
  /// while a line runs.
  private var panel: Value = .emptyObject
  private var prompt: String = ""
  private var shortPrompt: String = ""

  private var frontEnd: WebFrontEnd { driver.frontEnd }

  init(_ key: SessionKey, title: Text, _ driver: SessionDriver<WebFrontEnd>, path: String) {
    self.key = key
    self.title = title
    self.driver = driver
    self.path = path
    itemIDs = driver.session.items.map(\.id)
    refresh()
    addFrame(input: "")
  }

  /// Changes with each recorded input and each new attempt.
  var position: String {
    "\(path.split(separator: "/").last ?? ""):\(driver.recording.inputCount)"
  }

  /// Why the current input waits for the learner; nil if none does.
  var suspension: Outcome? {
    if driver.openEdit != nil { return .editing }
    return driver.pause == nil ? nil : .asking
  }
  var isSuspended: Bool { suspension != nil }
  var isOutOfTime: Bool { deadline.map { $0 <= SystemClock.boot.milliseconds } ?? false }

  // MARK: Schedule

  /// Applies an assignment's schedule, which the clock or the teacher may have changed.
  func follow(_ window: AssignmentWindow) {
    if !window.acceptsInput { cancelInput() }
    let exam: ExamStatus? = driver.session.isOver ? nil : driver.session.asExam?.examStatus
    let startDate: Int64 = driver.recording.startDate
    let closingTime: Int? = window.schedule.closes.map { Int(max(0, $0.unixSeconds - startDate)) }
    // A line is recorded with the settings that it began with, so while one runs, update only the
    // deadline.
    guard current == nil else {
      let limit: Int64? = exam.map { Int64(min($0.minutes * 60, closingTime ?? .max)) }
      deadline = limit.map {
        SystemClock.boot.milliseconds + (startDate + $0 - SystemClock.unixTime) * 1_000
      }
      return
    }
    let old: SessionSettings = driver.session.sessionSettings
    let wasClosed: Bool = isClosed
    var settings: SessionSettings = old
    settings.withholdsSolutions = window.solutionsRelease != nil
    if exam != nil { settings.closingTime = closingTime }
    if settings != old { driver.use(settings) }
    // An exam is submitted at its deadline instead of being closed.
    isClosed = !window.acceptsInput && exam == nil
    if isClosed, !wasClosed, !driver.session.isOver, let notice = window.notice { announce(notice) }
    let wasCutShort: Bool = isCutShort && settings.closingTime == old.closingTime
    isCutShort = exam.map { closingTime ?? .max < $0.minutes * 60 } ?? false
    if isCutShort, !wasCutShort, window.acceptsInput, let time = window.schedule.closes?.text {
      announce(
        Text(
          "The assignment closes at \(time), so your exam ends then. The clock shows the time that you have left.",
          "作业将于 \(time) 关闭，考试也在那时结束。计时器显示的是实际剩余时间。"))
    }
    if settings.withholdsSolutions {
      owesSolutions = true
    } else if owesSolutions, isClosed || driver.session.isFinished {
      owesSolutions = false
      showsSolutions = true
      announce(Text("The solutions have been released.", "解答已公布。"))
      driver.session.solutions.forEach(frontEnd.show)
    }
    if settings != old || isClosed != wasClosed { refresh() }
  }

  private func announce(_ text: Text) {
    frontEnd.log.beginTurn()
    frontEnd.say(text[driver.session.language], .emphasis)
  }

  /// Ends an open editor without saving its text, and answers no to a question that a line waits for.
  private func cancelInput() {
    while isSuspended {
      if let edit = driver.openEdit { driver.finishEdit((edit.text, "")) }
      driver.finishPause(isYes: false)
    }
    current = nil
    driver.question = nil
  }

  // MARK: Inputs

  /// True for a retry of an input that has run.
  func has(_ input: WebInput) -> Bool { driver.recording.requests.find(input.id) != nil }

  /// Runs an input, continues a suspended one, or repeats the outcome of one that has already run.
  func receive(_ input: WebInput) throws(WebError) -> Outcome {
    if let current {
      guard current.input.id == input.id else { return .stale }
      return try run(edit: input.edit)
    }
    if let known = finished.first(where: { $0.id == input.id }) { return .done(draft: known.draft) }
    var next: Int = 0
    if let (line, isLatest) = driver.recording.requests.find(input.id) {
      // The server was restarted, possibly in the middle of a paste.
      guard isLatest, input.kind == .text, line + 1 < input.lines.count else { return .done() }
      next = line + 1
    } else if input.position != position || driver.session.isOver {
      return .stale
    }
    guard driver.recording.reclaim() else { throw .openElsewhere }
    frontEnd.hasInterrupt = false
    current = (input, next, 0)
    return try run(edit: input.edit)
  }

  /// Applies any extra time that the teacher has granted, which can reopen a finished exam.
  func followExtension() {
    let wasOver: Bool = driver.session.isOver
    guard let added = driver.followExtension() else { return }
    if wasOver {
      // Start a new log, because the old one has the exam's results, and possibly its solutions.
      frontEnd.log = SessionLog()
      epoch += "r"
      announce(.examReopened)
      driver.showPosition(in: driver.session.language)
    }
    deadline? += Int64(added) * 60_000
    if current == nil { refresh() }
  }

  /// Submits an exam whose time has run out. An open editor's text is not saved.
  func endIfOutOfTime() throws(WebError) {
    guard isOutOfTime else { return }
    cancelInput()
    guard driver.isOutOfTime else { return }
    _ = try receive(
      WebInput(id: "timeout\(driver.recording.inputCount)", line: "submit", position: position))
  }

  /// Runs the current input to its end, or to an editor or a question that `edit` does not answer.
  private func run(edit: (editor: String, text: String)?) throws(WebError) -> Outcome {
    while let (input, line, edits) = current {
      if let suspension {
        guard let edit, edit.editor == suspensionID else { return suspension }
        current?.edits = edits + 1
        if let pause = driver.pause {
          finish(pause, of: input, with: edit.text)
        } else {
          driver.finishEdit((edit.text, ""))
        }
      } else if hasMore(input, at: line) {
        current = (input, line + 1, 0)
        enter(input, at: line)
      } else {
        break
      }
      if let problem = driver.recording.problem { throw .notSaved(problem) }
      guard !isSuspended else { continue }
      if !driver.isContinuing { addFrame(input: input.lines[max(0, (current?.line ?? 1) - 1)]) }
      readPrompt()
    }
    var draft: String = ""
    if driver.isContinuing {
      driver.question = nil
      draft = frontEnd.log.retractInput() + "\n"
    }
    finished = finished.suffix(63) + [(current?.input.id ?? "", draft)]
    current = nil
    refresh()
    return .done(draft: draft)
  }

  private func finish(_ pause: Pause, of input: WebInput, with text: String) {
    guard let reply = pause.reply(in: text) else { return }
    frontEnd.hasInterrupt = false
    driver.finishPause(isYes: reply == .yes)
    if case .no(let command?) = reply {
      current = (WebInput(id: input.id, line: command, position: input.position), 0, 0)
    }
  }

  /// Whether the input's line at this index should run.
  private func hasMore(_ input: WebInput, at line: Int) -> Bool {
    guard line > 0 else { return true }
    // Ctrl-C drops the rest of a paste, and a paste's final newline is not another Enter.
    guard line < input.lines.count, !driver.wasCutShort, !frontEnd.takeInterrupt(),
      driver.ending == nil, frontEnd.destination == nil, !driver.session.isOver
    else { return false }
    return line + 1 < input.lines.count || !input.lines[line].isEmpty || driver.isContinuing
  }

  private func enter(_ input: WebInput, at line: Int) {
    driver.recording.requests.next = (input.id, line)
    let text: String = input.lines[line]
    if driver.isContinuing {
      frontEnd.log.continueInput(with: text)
    } else {
      frontEnd.log.beginTurn(prompt: shortPrompt, input: input.kind == .interrupt ? "^C" : text)
    }
    switch input.kind {
    case .text: driver.enter(.line(text), isPasted: input.lines.count > 1)
    case .interrupt: driver.enter(.interrupt(isLineEmpty: true))
    case .end: driver.enter(.end)
    }
  }

  /// Identifies the open editor or question. It is the same after a server restart, so that the
  /// page can still save the text that it was editing.
  private var suspensionID: String? {
    guard isSuspended, let current else { return nil }
    return "\(current.line)-\(current.edits)-"
      + SHA256.hex(of: driver.openEdit?.name ?? driver.pause?.secret?.path ?? position).prefix(8)
  }

  /// Continues in another language, as `learn --lang` does. Closed work stays in its language.
  func use(_ language: Language) {
    guard language != driver.session.language, current == nil, !isClosed else { return }
    frontEnd.log.beginTurn()
    driver.showPosition(in: language)
    refresh()
    addFrame(input: "")
  }

  /// Returns to the session after an input that asked for another one.
  func stay() {
    if driver.session.asLesson?.handover != nil {
      frontEnd.log.beginTurn()
      driver.showPosition(in: driver.session.language)
    }
    refresh()
  }

  /// Records an exam's points unless a line is running, and unlocks the transcript.
  func leave() {
    if current == nil, driver.recording.lacksProvisionalPoints(of: driver.session),
      driver.recording.problem == nil, driver.recording.reclaim()
    {
      driver.recording.addProvisionalPoints(of: driver.session)
      driver.recording.suspend(status: driver.session.exit)
    }
    driver.recording.release()
  }

  // MARK: State

  private func readPrompt() {
    prompt = driver.nextPrompt()?.text ?? ""
    shortPrompt = driver.session.shortPrompt
    // Only the full prompt contains this question.
    if case .leaveExam? = driver.question { shortPrompt = prompt }
  }

  /// Rebuilds the cached state after a change, and unlocks the transcript.
  private func refresh() {
    readPrompt()
    let session: any Session = driver.session
    var controls: Controls = session.controls
    controls.steps = session.outline
    if driver.question != nil { controls.actions = Controls.confirmation.actions }
    if isClosed { controls = Controls() }
    deadline = controls.secondsLeft.map { SystemClock.boot.milliseconds + Int64($0) * 1_000 }
    let (place, folder): (String, String) = session.promptConsole.location
    let task: Int = session.mode == .exam ? session.itemIndex : 0
    panel = [
      "place": .string("\(task):\(place)"), "folder": .string(folder),
      "isAtShell": .bool(session.isAtShell), "exit": .int(Int64(session.exit)),
      "title": .string(title[session.language]), "language": .string(session.language.rawValue),
      "prompt": .string(prompt), "controls": controls.tree(session.language),
      "isOver": .bool(session.isOver || isClosed), "hasPicture": .bool(!session.mode.isRestricted),
      "position": .string(position), "isLesson": .bool(session.mode == .lesson),
    ]
    panel["shortPrompt"] = .string(shortPrompt)
    panel["isStudy"] = .bool(session.asLesson?.isStudying == true)
    driver.recording.suspend(status: session.exit)
    WarmUp.start(for: session)
  }

  private func addFrame(input: String) {
    let session: any Session = driver.session
    guard !session.mode.isRestricted else { return }
    let frame = ViewFrame(session, input: input, previous: frames.entries.last?.frame)
    if let text = frame.printedPicture { frontEnd.log.markPicture(text) }
    _ = frames.append(frame, events: session.eventCount, limit: .whileOff)
  }

  /// `TutorState` in `Web/Data/js/types/tutor.d.ts`.
  ///
  /// - Parameter outcome: nil while a line runs.
  func state(for request: WebRequest, _ outcome: Outcome?) -> Value {
    var state: Value = panel
    let isKnown: Bool = request.fields["epoch"]?.string == epoch
    state["epoch"] = .string(epoch)
    state["revision"] = .int(Int64(frontEnd.log.revision))
    state["turns"] = frontEnd.log.turns(after: isKnown ? request.integer("revision") ?? 0 : 0)
    state["millisecondsLeft"] = deadline.map { .int(max(0, $0 - SystemClock.boot.milliseconds)) }
    let entries: [FrameHistory.Entry] = frames.entries
    let seen: Int = isKnown ? request.integer("frame") ?? 0 : 0
    state["firstFrame"] = .int(Int64(entries.first?.number ?? 0))
    state["frames"] = .array(entries.filter { $0.number > seen }.map(\.summary))
    switch outcome {
    case nil:
      state["outcome"] = "running"
      state["progress"] = .string(frontEnd.progress)
    case .done(let draft)?:
      state["outcome"] = "done"
      state["draft"] = .string(draft)
    case .editing?: state["outcome"] = "editing"
    case .asking?: state["outcome"] = "asking"
    case .stale?: state["outcome"] = "stale"
    }
    guard let input = current?.input, let suspensionID else { return state }
    var pending: Value = [
      "id": .string(suspensionID),
      "input": [
        "id": .string(input.id), "kind": .string(input.kind.rawValue),
        "text": .string(input.lines.joined(separator: "\n")), "position": .string(input.position),
      ],
    ]
    if let edit = driver.openEdit {
      pending["name"] = .string(edit.name)
      pending["text"] = .string(edit.text)
      state["editor"] = pending
    } else if let pause = driver.pause {
      pending["text"] = .string(pause.question[driver.session.language])
      state["question"] = pending
      state["controls"]?["actions"] = pause.controls.tree(driver.session.language)["actions"]
      state["controls"]?["choices"] = nil
    }
    return state
  }
}
