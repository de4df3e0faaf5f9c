import Console
import Lessons
import Resources
import Shell
import Terminal
import Typography

import struct Cluster.Edit

/// Carries a session at a prompt: reads lines, prints what they give, reads files, takes Ctrl-C, records.
@MainActor
final class SessionDriver {
  /// Why `run` returned.
  enum Ending { case sessionOver, quit, endOfInput, nextInput }

  private(set) var ending: Ending = .sessionOver
  /// The prefix of the prompt at a playback pause, where Enter returns to the recording.
  var playbackPosition: String?
  /// True in an assignment, where recording cannot be turned off.
  var isAssignment: Bool = false
  private(set) var session: any Session
  private let profile: TerminalProfile
  let recording: Recording
  /// True when lines come from a person at the terminal.
  private var hasEditor = false
  private var captured = CapturedFiles()
  private var policy: ReadPolicy = ReadPolicy(allowing: AllowReadOptions.allowed)
  /// Programs know nothing of the window; their tables are fitted where they are shown.
  private var folding = RowFolding()
  /// True while `why` prints: the command that began it all is coloured.
  private var isTellingCauses = false
  /// The progress indicator of a slow line; it is erased before anything else is shown.
  private var progress: Progress?
  /// Takes what is printed, where it does not go to the terminal.
  var sink: ((_ text: String, _ isError: Bool) -> Void)?
  /// Receives the tutor's notes in place of standard error.
  var noteSink: ((String) -> Void)?
  /// True when a file produced by the last line could not be written.
  private(set) var hasFileProblem = false
  /// Called after each line with the session as it is then.
  var afterLine: (@MainActor (any Session) -> Void)?

  /// The learner's saved progress, for `lessons` in a lesson. Other lessons' scores are not recorded.
  var savedProgress: (() -> [String: CourseList.Progress])?

  var viewFeed: ViewFeed = ViewFeed()

  /// A file that was begun for the learner; of no use when nothing is typed.
  var ownFile: TranscriptFile?

  /// - Parameter isKept: true to skip freeing the session, which is slow for a large world.
  init(_ session: any Session, profile: TerminalProfile, recording: Recording, isKept: Bool = true)
  {
    self.session = session
    self.profile = profile
    self.recording = recording
    if isKept { Main.keep(self) }
  }

  /// True if this is an exam whose time has run out.
  var isOutOfTime: Bool {
    _ = recording.asks(&session)
    return (session as? Exam)?.isOutOfTime ?? false
  }

  /// Reads and runs lines until the input ends or the session is over; gives back the last line's status.
  ///
  /// - Parameter last: a line that is typed where the input ends before the session is over.
  @discardableResult
  func run(historyName: String, endsWith last: String? = nil) -> Int32 {
    Interrupts.install()
    flush()
    Disk.makeFolder(Disk.stateFolder)
    let source = standardLineSource(
      profile: profile, history: Disk.stateFolder + "/" + historyName,
      complete: { [unowned self] line, cursor in
        session.completions(line, cursor: cursor).map {
          Completion($0.text, summary: $0.summary.isEmpty ? nil : $0.summary)
        }
      })
    hasEditor = source.isInteractive
    if hasEditor { viewFeed.keepsPast = true }
    while !session.isOver {
      if hasEditor { WarmUp.start(for: session) }
      let prompt = (playbackPosition ?? "") + recording.asks(&session)
      viewFeed.show(session)
      var read = source.readLine(prompt: profile.styled(prompt, .bold))
      if source.isInteractive, session is Exam, !hasInnerPlace, playbackPosition == nil {
        read = ExamExit.confirmed(read, from: source, session.surroundings.language)
      }
      guard let read = guide(source).screen(read) else { continue }
      switch read {
      case .endOfInput:
        if source.isInteractive, hasInnerPlace, playbackPosition == nil {
          // Ctrl-D leaves the current shell, or returns from the past.
          Output.write("exit\n")
          take("exit")
          continue
        }
        if let last { take(last) }
        ending = .endOfInput
        return end()
      case .interrupted:
        if source.lastLineWasEmpty, let line = session.lineForInterrupt { take(line) }
      case .line(let line):
        let word = line.trimmed
        if word == "exit" && !hasInnerPlace || ControlWord.find(word)?.word == .quit {
          ending = .quit
          return end()
        }
        // Enter belongs to a trace that was started at this pause.
        let isTracing = !recording.isEmpty && (session as? Console)?.traceWalk?.isOfLesson == false
        if playbackPosition != nil, ["", "next", "n"].contains(word), !isTracing {
          ending = .nextInput
          return end()
        }
        if takeViewCommand(line) != nil { continue }
        guard let whole = whole(line, source) else { continue }
        if !takeTranscriptVerb(whole), !takeCourseVerb(whole) { take(whole) }
        if let hint = ViewCommand.hint(after: whole, in: session) { Speech.message(hint) }
      }
    }
    return end()
  }

  /// True when `exit` leaves something other than the session.
  private var hasInnerPlace: Bool { session.isElsewhere || session.isLookingBack }

  /// `transcript`, `transcript off`: where the session is written down, and the end of that; false for other lines.
  func takeTranscriptVerb(_ line: String) -> Bool {
    let words = line.split(separator: " ")
    guard words.first == "transcript", words.count < 3, !session.isElsewhere else { return false }
    let path = recording.paths.last
    let text =
      switch (words.dropFirst().first, path) {
      case (_, nil):
        Text("This session is not recorded.", "本次会话没有记录。")
      case (_, let path?) where isAssignment:
        Text("An assignment is always recorded: \(path)", "作业会全程记录：\(path)")
      case ("off"?, let path?), ("pause"?, let path?):
        Text(
          "Recording stopped, so further progress is not saved: \(path). New sessions are recorded again.",
          "记录到此为止，进度也只保存到这里：\(path)。重新开始的会话会再次记录。")
      case (_, let path?):
        Text(
          "Recording to \(path). Type transcript off to stop.", "记录在 \(path)。transcript off 停止记录。")
      }
    if words.count == 2, words[1] != "on", !isAssignment { recording.stop() }
    let columns = session.surroundings.columns
    let language: Language = session.surroundings.language
    let report: String =
      Speech.laidOut(text[language] + "\n", columns: columns)
      + ((path ?? recording.stoppedPath) == nil ? "" : recording.diskFiles.summary(language))
    if let sink { sink(report, false) } else { Output.write(report) }
    return true
  }

  /// Runs `view` or `view off`; nil for other lines.
  func takeViewCommand(_ line: String) -> Outcome? {
    guard let outcome = ViewCommand(line)?.run(in: session) else { return nil }
    viewFeed.show(session)
    Output.message(outcome.err)
    return outcome
  }

  /// Does what a line asks of the course where the session has no such words itself; false where it asks for nothing.
  func takeCourseVerb(_ line: String) -> Bool {
    if let savedProgress, let lesson = session as? Walkthrough, lesson.asksForLessons(line) {
      Output.write(lesson.lessonList(savedProgress()))
      return true
    }
    guard !session.isElsewhere else { return false }
    // Of a quiz and an interview most lines are answers in the learner's own words.
    guard
      session is Console
        || !(session is Exam || session is Walkthrough)
          && CourseVerbs.isMeant(line)
    else { return false }
    return CourseVerbs.take(line, session.surroundings.language)
  }

  /// Ends the recording; gives back the last line's status.
  func end() -> Int32 {
    recording.end(status: session.exit)
    if recording.isEmpty { ownFile?.remove() }
    return session.exit
  }

  /// Shows what is waiting and is no part of the session: where the learner is who has come back.
  func greet() { flush(isRecorded: false) }

  /// Shows a note that is no part of the session, below what the session has printed.
  func remark(_ text: Text) {
    flush()
    Output.write(profile.styled(Speech.fitted(text[session.surroundings.language] + "\n"), .dim))
  }

  private func guide(_ source: any LineSource) -> PromptGuide {
    PromptGuide(session: session, source: source) { [self] spans in
      for span in spans { show(profile.colored(span), span.text, isError: false) }
    }
  }

  /// The line with those that an open quote or a here-document takes in; nil when Ctrl-C abandons it.
  private func whole(_ line: String, _ source: any LineSource) -> String? {
    if !session.isWhole(line), !guide(source).continues(line) { return line }
    var text = line
    while !session.isWhole(text) {
      switch source.readLine(prompt: "> ") {
      case .line(let next): text += "\n" + next
      case .interrupted: return nil
      case .endOfInput: return text
      }
    }
    return text
  }

  /// Runs one line to its end.
  func take(_ line: String) {
    // The session's opening output is shown before the line.
    flush()
    if hasEditor { followWindow() }
    folding = RowFolding()
    recording.typed(line, &session)
    captured.note(line)
    policy.isConfined = isAssignment || session is Exam
    policy.begin(line, running: console?.world.runningCommands ?? [])
    // Keeping a copy duplicates the history on each line, so it is done only where Ctrl-C needs it.
    let before: (any Session)? = hasEditor ? session : nil
    var unsubmitted: String? = line
    hasFileProblem = false
    isTellingCauses = line.split(separator: " ").first == "why"
    progress = Progress(profile: profile)
    defer { progress = nil }
    var stride = Stride()
    while true {
      let state = stride.measure { advance(submitting: unsubmitted.take(), events: $0, before) }
      guard let state else {
        abandon()
        break
      }
      flush()
      if case .finished = state { break }
      if Interrupts.take() {
        recording.interrupted(after: session.rounds)
        session.interrupt()
        flush()
        progress?.finish()
        Output.message("\n")
        break
      }
      if case .wantsFile(let path) = state {
        policy.walks.resume(console?.world.commands(waitingFor: path) ?? [])
        let problem: String? = writeFiles(readingBack: path)
        let found: ReadPolicy.Result = problem.map { (nil, $0) } ?? policy.read(path)
        recording.read(path, found.text, problem: found.problem)
        session.supply(file: path, found.text, problem: found.problem)
      }
      if case .wantsEdit(let edit) = state {
        progress?.finish()
        answer(edit)
        progress = Progress(profile: profile)
      }
      let count = Text("\(session.eventCount) events", "\(session.eventCount) 个事件")[
        session.surroundings.language]
      progress?.report(count)
    }
    progress?.finish()
    for notice in policy.notices.drain() {
      Speech.message(notice[session.surroundings.language] + "\n")
    }
    viewFeed.add(session, input: line)
    writeFiles()
    recording.finished(session)
    afterLine?(session)
  }

  private var console: Console? { session as? Console ?? (session as? any StyledSession)?.console }

  /// Carries a line on; nil where Ctrl-C has put the session back to `before`.
  private func advance(submitting line: String?, events: Int, _ before: (any Session)?) -> Advance?
  {
    let work: SessionThread.Work = { session in
      if let line { session.submit(line) }
      return session.advance(events: events)
    }
    guard let before else { return work(&session) }
    return SessionThread.run(&session, fallback: before, work)
  }

  private func abandon() {
    _ = Interrupts.take()
    progress?.finish()
    recording.abandoned()
    let text = Text(
      "\n(Interrupted during an event, so the command was rolled back.)\n",
      "\n（在一个事件的中途停止，因此这条命令已撤回，一切恢复到输入之前。）\n")[session.surroundings.language]
    recording.output(text)
    show((isError: true, text: text))
  }

  /// Lines are broken at the width that the window has now; the recording keeps it.
  private func followWindow() {
    let columns = Surroundings.columns(profile, for: session)
    if columns != session.surroundings.columns { session.surroundings.columns = columns }
  }

  /// Opens the editor on a text; only interactive sessions have an editor.
  private func answer(_ edit: Edit) {
    guard hasEditor else { return session.supply(edited: nil, problem: "") }
    let edited = LearnersEditor.edit(edit, session.surroundings.language)
    policy.walks.noteWritten(edited.text ?? "")
    recording.edited(edited.text, problem: edited.problem)
    session.supply(edited: edited.text, problem: edited.problem)
  }

  /// Writes the files that the session has handed out; the problem with the one that it reads back is for it to tell.
  @discardableResult
  private func writeFiles(readingBack wanted: String? = nil) -> String? {
    let files: [(path: String, bytes: [UInt8])] = session.drainFiles()
    let failures = captured.write(files, session.surroundings.language)
    for file in files where file.path == wanted && !failures.contains(where: { $0.path == wanted })
    {
      policy.noteSaved(file.path, file.bytes)
    }
    for (path, problem) in failures where path != wanted {
      hasFileProblem = true
      let text = "kubestep: \(path): \(problem)\n"
      show(StyledText(text), text, isError: true)
    }
    return failures.first { $0.path == wanted }?.problem
  }

  private func flush(isRecorded: Bool = true) {
    if var styled = session as? any StyledSession {
      let spans = styled.takeSpans()
      session = styled
      for span in spans {
        if isRecorded { recording.output(span.text) }
        if span.style == .output {
          show((isError: false, text: span.text))
        } else {
          let isError = span.style == .error
          let shown = isError || span.style == .keyLine ? Span(span.style, folded(span.text)) : span
          show(profile.colored(shown), span.text, isError: isError)
        }
      }
    } else {
      let notes = session.drainNotes()
      for piece in session.drain() {
        if isRecorded { recording.output(piece.text) }
        show(piece)
      }
      for note in notes {
        if isRecorded { recording.output(note + "\n") }
        if let noteSink { noteSink(note) } else { show((isError: true, text: note + "\n")) }
      }
    }
  }

  /// At the width of the terminal, where there is one.
  private func folded(_ text: String) -> String {
    guard sink == nil, profile.isOutputTerminal else { return text }
    return folding.text(text, width: profile.columns)
  }

  /// Shows what a program or the prompt has printed; what is marked as changed is coloured as well.
  private func show(_ piece: (isError: Bool, text: String)) {
    // The escape sequence of `clear` bypasses the output filter.
    if piece.text == Shell.clearing, sink == nil { return Output.clearScreen() }
    if sink == nil, piece.text.contains("\u{1B}") {
      let frames: [Substring] = piece.text.split(
        separator: Shell.clearing, omittingEmptySubsequences: false)
      if frames.count > 1 { return show(frames: frames, isError: piece.isError) }
    }
    let shown = folded(piece.text)
    guard sink == nil, profile.hasColor, isTellingCauses || shown.contains(" ◂") else {
      return show(StyledText(shown), piece.text, isError: piece.isError)
    }
    let lines = shown.split(separator: "\n", omittingEmptySubsequences: false)
    for (place, line) in lines.enumerated() {
      let text = String(line) + (place < lines.count - 1 ? "\n" : "")
      let isOrigin = isTellingCauses && line.hasPrefix("  $ ")
      let styled =
        line.contains(" ◂")
        ? profile.styled(text, .yellow) : isOrigin ? profile.styled(text, .cyan) : StyledText(text)
      show(styled, text, isError: piece.isError)
    }
  }

  /// Draws each frame of `watch` over the one before it, long enough to be seen. The first element precedes the frames.
  private func show(frames: [Substring], isError: Bool) {
    let redraws: Bool = profile.isOutputTerminal && !profile.isDumb && !profile.isAccessible
    for (number, frame) in frames.enumerated() {
      if number > 0, redraws { Output.clearScreen() }
      show((isError: isError, text: (number > 0 && !redraws ? "\n" : "") + frame))
      if number > 0, number <= 20, redraws, hasEditor { Output.holdFrame() }
    }
  }

  /// - Parameter plain: the text as the session has it.
  private func show(_ text: StyledText, _ plain: String, isError: Bool) {
    if let sink { return sink(plain, isError) }
    progress?.finish()
    if isError { Output.message(text) } else { Output.write(text) }
  }
}

extension TerminalProfile {
  /// How the styles of a lesson look; what they mean is in the words too.
  fileprivate func colored(_ span: Span) -> StyledText {
    switch span.style {
    case .text, .output, .error: StyledText(span.text)
    case .rule, .emphasis, .keyLine: styled(span.text, .bold)
    case .code, .command: styled(span.text, .cyan)
    case .question, .hint: styled(span.text, .yellow)
    case .right: styled(span.text, .green)
    case .wrong: styled(span.text, .red)
    case .quote, .note: styled(span.text, .dim)
    }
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
