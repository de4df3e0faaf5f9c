import AppSupport
import Console
import DiskReading
import Driver
import Lessons
import LiveView
import Messages
import Scoring
import Snapshots
import Terminal
import TranscriptFormat

import struct Cluster.Edit

/// The front end for a terminal or the standard streams, with the local disk and the learner's
/// editor.
@MainActor
package final class TerminalFrontEnd: FrontEnd {
  var printer: SpanPrinter
  /// If set, receives the output instead of the terminal.
  package var sink: ((Span) -> Void)?
  package var viewFeed = ViewFeed()
  package var isInteractive: Bool = false
  fileprivate weak var lineEditor: LineEditor?
  /// A command that was typed as the reply to a question.
  fileprivate var nextLine: String?
  private var captured = CapturedFiles()
  package let fileSource = FileSource(readsDisk: true)
  /// The progress indicator of a slow line; it is erased before anything else is shown.
  private var progress: Progress?

  init(_ profile: TerminalProfile) { printer = SpanPrinter(profile: profile) }

  package var columns: Int { printer.profile.columns }
  package var isInterrupted: Bool { Interrupts.isPending }
  package func takeInterrupt() -> Bool { Interrupts.take() }
  package func report(progress text: String) { progress?.report(text) }

  package func show(_ span: Span) {
    if let sink { return sink(span) }
    progress?.finish()
    printer.print(span)
  }

  package func screen(_ language: Language) -> Screen? {
    sink == nil && printer.profile.showsSummaries ? Screen(printer.profile, language) : nil
  }

  package func error(for refusal: OpeningRefusal) -> any Error {
    switch refusal {
    case .assignmentOpenElsewhere:
      ExitError(Text("this assignment is open in another window", "这份作业已在另一个窗口中打开"))
    case .openElsewhere(kind: .exam):
      ExitError(
        Text(
          "your exam is open in another window; continue or quit it there, or add --fresh to start a new one",
          "你的考试已在另一个窗口中打开；请在那里继续或退出，或加 --fresh 开始新的考试"))
    case .openElsewhere:
      ExitError(
        Text(
          "your last sandbox is open in another window; quit it there to resume it here",
          "上次的沙箱已在另一个窗口中打开；在那里退出后即可在这里恢复"))
    case .missingQuestions(let path):
      ExitError(
        path: path,
        Text(
          "this attempt needs questions that the course no longer has; hand it in as it is, or use --lessons with the course that you started it on",
          "课程中已没有这次作答所用的题目；请直接提交此文件，或用 --lessons 指定开始作答时的课程"))
    case .notSaved:
      ExitError(
        Text(
          "your work cannot be saved anywhere; free some space, or pass --record with a file on a writable disk",
          "作答无处保存；请释放磁盘空间，或用 --record 指定可写磁盘上的文件"))
    }
  }

  package func willRun(_ line: String, in session: any Session) {
    printer = SpanPrinter(
      profile: printer.profile, holdsFrames: isInteractive,
      isTellingCauses: line.split(separator: " ").first == "why")
    captured.note(line)
    progress = Progress(profile: printer.profile)
  }

  package func didRun(_ line: String, in session: any Session) {
    progress?.finish()
    progress = nil
    viewFeed.add(session, input: line)
  }

  package func announce(_ notice: String) {
    sink?(Span(.limitation, notice + "\n"))
    CLIMessages.message(notice + "\n")
  }

  package func edit(_ edit: Edit, in drafts: EditorDrafts, _ language: Language) -> File? {
    progress?.finish()
    let edited: File = LearnersEditor.edit(edit, in: drafts, language)
    progress = Progress(profile: printer.profile)
    return edited
  }

  package func ask(_ pause: Pause, _ language: Language) -> Bool? {
    progress?.finish()
    defer { progress = Progress(profile: printer.profile) }
    let choices = Text(" (yes or no) ", "（yes 或 no）")
    let prompt = Span(.text, pause.question[language] + choices[language])
    while let input = lineEditor?.readReply(prompt: printer.styled(prompt)) {
      guard case .line(let line) = input else { return false }
      guard let reply = pause.reply(in: line) else { continue }
      if case .no(let command) = reply {
        nextLine = command
        return false
      }
      lineEditor?.restoreTypeAhead()
      return true
    }
    return pause == .longWait
  }

  package func write(_ bytes: [UInt8], to path: String, _ language: Language) -> WriteFailure? {
    captured.write(bytes, to: path)
  }

  package func setView(isOn: Bool, showing session: any Session) -> Int32 {
    let language: Language = session.language
    var outcome = Outcome(err: Text("The live view is off.\n", "实时视图已关闭。\n")[language])
    do {
      if isOn { outcome.err = try LiveView.start(language) } else { LiveView.stop() }
    } catch {
      outcome = .refused(Text("kubestep: ", "kubestep：")[language] + error.text[language], exit: 1)
    }
    viewFeed.show(session)
    Output.message(outcome.err)
    sink?(Span(.error, outcome.err))
    return outcome.exit
  }

  package func open(subcommand: String, _ arguments: [String], _ language: Language) {
    NestedCommand.run([subcommand] + arguments, language)
  }
}

package typealias TerminalDriver = SessionDriver<TerminalFrontEnd>
package typealias TerminalOpener = SessionOpener<TerminalFrontEnd>

extension TerminalOpener {
  /// - Parameter command: the subcommand for the transcript's header, if it is not the session's kind.
  package init(
    _ start: SessionStart, _ factory: SessionFactory, _ profile: TerminalProfile,
    command: String? = nil, progress: ProgressFiles? = nil, record: String?
  ) {
    self.init(
      frontEnd: TerminalFrontEnd(profile), factory: factory,
      header: CastHeader(profile, command: "kubestep \(command ?? start.kind.rawValue)"),
      start: start,
      progress: progress, record: record)
  }
}

extension TerminalDriver {
  /// Reads and runs lines until the input ends or the session is over. Returns the last line's exit
  /// code.
  ///
  /// - Parameters:
  ///   - historyName: the name of the command history file in the state folder.
  ///   - suggestsHistory: true to suggest commands from earlier runs. That is safe only if the
  ///     history cannot contain solutions to tasks.
  ///   - last: a line to submit if the input ends before the session is over.
  @discardableResult
  package func run(historyName: String, suggestsHistory: Bool = false, endsWith last: String? = nil)
    -> Int32
  {
    Interrupts.install()
    Disk.makeFolder(Disk.stateFolder)
    let source: any LineSource = standardLineSource(
      profile: frontEnd.printer.profile, history: Disk.stateFolder + "/" + historyName,
      complete: { [unowned self] line, cursor in
        session.completions(line, cursor: cursor, builtIn: CourseFiles.builtInGlossary).map {
          Completion($0.text, summary: $0.summary.isEmpty ? nil : $0.summary)
        }
      })
    frontEnd.isInteractive = source.isInteractive
    if source.isInteractive { frontEnd.viewFeed.keepsPast = true }
    let editor = source as? LineEditor
    frontEnd.lineEditor = editor
    editor?.isWhole = { [unowned self] command, lastLine in
      if isContinuing, !pendingCommand.mayEnd(in: lastLine) { return false }
      return session.driverCommand(in: command) != nil || session.isWhole(command)
    }
    if source.isInteractive {
      // Not wrapped, so that the paths can be copied.
      for notice in drafts.notices { Output.message(notice[session.language] + "\n") }
    }
    var suggested = SuggestedCommands(saved: suggestsHistory ? editor?.history.lines ?? [] : [])
    while let prompt = nextPrompt() {
      if source.isInteractive {
        WarmUp.start(for: session)
        if let search = newSearch() { WarmUp.start(search) }
      }
      frontEnd.viewFeed.show(session)
      if let editor {
        let commands: [String] = suggested.enter(session.suggestionScope)
        editor.suggestions = question == nil ? commands : []
        editor.continuesCommand = isContinuing
        editor.searchLabel = Text("search: ", "搜索：")[session.language]
        editor.noMatchLabel = Text("no match: ", "没有匹配：")[session.language]
      }
      switch frontEnd.nextLine.take().map(LineRead.line) ?? readLine(from: source, prompt) {
      case .line(let text) where editor != nil && text.contains("\n"): enter(lines: text)
      case .line(let line):
        let isCommand: Bool = editor != nil && question == nil
        enter(.line(line), isPasted: source.lastLineWasPasted)
        if isCommand, question == nil { suggested.add(line) }
      case .interrupted: enter(.interrupt(isLineEmpty: source.lastLineWasEmpty))
      case .endOfInput: enter(.end)
      }
    }
    if ending == .endOfInput, let last { take(last) }
    // The closing report suggests commands for the missed items. Its text is recorded, so it cannot
    // include the options that select this learner and course.
    if session.isComplete, !courseOptions.isEmpty, frontEnd.sink == nil,
      source.isInteractive || isAssignment,
      session.items.contains(where: { $0.score < $0.maximum }),
      session.mode != .lesson, session.mode != .exam || !frontEnd.printer.profile.showsSummaries
    {
      let options: String = courseOptions.map(shellWord).joined(separator: " ")
      say(
        Text("Add \(options) to the kubestep commands above.", "运行上面的 kubestep 命令时，请加上 \(options)。")
      )
    }
    return end()
  }

  /// Reads a line. If the terminal closes meanwhile, an exam first records its points.
  private func readLine(from source: any LineSource, _ prompt: Span) -> LineRead {
    let read = { source.readLine(prompt: self.frontEnd.printer.styled(prompt)) }
    guard source is LineEditor, recording.lacksProvisionalPoints(of: session) else { return read() }
    return Termination.deferred {
      let result: LineRead = read()
      // The input can end before SIGHUP arrives.
      if Termination.isPending || !TerminalProfile.current().isInputTerminal {
        recording.addProvisionalPoints(of: session)
      }
      return result
    }
  }
}
