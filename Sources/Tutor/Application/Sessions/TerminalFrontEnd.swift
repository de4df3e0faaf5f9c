import Console
import Lessons
import Resources
import Terminal

import struct Cluster.Edit

/// The process's terminal or standard streams, with the local disk and the learner's editor.
@MainActor
final class TerminalFrontEnd: FrontEnd {
  var printer: SpanPrinter
  /// Takes what is printed, where it does not go to the terminal.
  var sink: ((Span) -> Void)?
  var viewFeed = ViewFeed()
  var isInteractive: Bool = false
  private var captured = CapturedFiles()
  private var policy = ReadPolicy(allowing: AllowReadOptions.allowed)
  /// The progress indicator of a slow line; it is erased before anything else is shown.
  private var progress: Progress?

  init(_ profile: TerminalProfile) { printer = SpanPrinter(profile: profile) }

  var columns: Int { printer.profile.columns }
  var isInterrupted: Bool { Interrupts.isPending }
  func takeInterrupt() -> Bool { Interrupts.take() }
  func report(progress text: String) { progress?.report(text) }

  func show(_ span: Span) {
    if let sink { return sink(span) }
    progress?.finish()
    printer.print(span)
  }

  func willRun(_ line: String, in session: any Session, isConfined: Bool) {
    printer = SpanPrinter(
      profile: printer.profile, holdsFrames: isInteractive,
      isTellingCauses: line.split(separator: " ").first == "why")
    captured.note(line)
    policy.isConfined = isConfined
    policy.begin(line, running: session.console.world.runningCommands)
    progress = Progress(profile: printer.profile)
  }

  func didRun(_ line: String, in session: any Session) {
    progress?.finish()
    progress = nil
    for notice in policy.notices.drain() { CLIMessages.message(notice[session.language] + "\n") }
    viewFeed.add(session, input: line)
  }

  func read(_ path: String, for session: any Session) -> File {
    policy.walks.resume(session.console.world.commands(waitingFor: path))
    return policy.read(path)
  }

  func edit(_ edit: Edit, _ language: Language) -> File? {
    progress?.finish()
    let edited: File = LearnersEditor.edit(edit, language)
    policy.walks.noteWritten(edited.text ?? "")
    progress = Progress(profile: printer.profile)
    return edited
  }

  func write(_ files: [(path: String, bytes: [UInt8])], wanted: String?, _ language: Language)
    -> [(path: String, problem: String)]
  {
    let failures = captured.write(files, language)
    for file in files where file.path == wanted && !failures.contains(where: { $0.path == wanted })
    {
      policy.noteSaved(file.path, file.bytes)
    }
    return failures
  }

  func setView(isOn: Bool, showing session: any Session) -> Int32 {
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

  func open(subcommand: String, _ arguments: [String], _ language: Language) {
    NestedCommand.run([subcommand] + arguments, language)
  }
}

typealias TerminalDriver = SessionDriver<TerminalFrontEnd>

extension TerminalDriver {
  convenience init(_ session: any Session, profile: TerminalProfile, recording: Recording) {
    self.init(session, recording: recording, frontEnd: TerminalFrontEnd(profile))
    // Freeing a large world is slow.
    Main.keep(self)
  }

  /// Reads and runs lines until the input ends or the session is over; gives back the last line's status.
  ///
  /// - Parameter last: a line that is typed where the input ends before the session is over.
  @discardableResult
  func run(historyName: String, endsWith last: String? = nil) -> Int32 {
    Interrupts.install()
    Disk.makeFolder(Disk.stateFolder)
    let source: any LineSource = standardLineSource(
      profile: frontEnd.printer.profile, history: Disk.stateFolder + "/" + historyName,
      complete: { [unowned self] line, cursor in
        session.completions(line, cursor: cursor).map {
          Completion($0.text, summary: $0.summary.isEmpty ? nil : $0.summary)
        }
      })
    frontEnd.isInteractive = source.isInteractive
    if source.isInteractive { frontEnd.viewFeed.keepsPast = true }
    while let prompt = nextPrompt() {
      if source.isInteractive { WarmUp.start(for: session) }
      frontEnd.viewFeed.show(session)
      switch source.readLine(prompt: frontEnd.printer.styled(prompt)) {
      case .line(let line): enter(.line(line))
      case .interrupted: enter(.interrupt(isLineEmpty: source.lastLineWasEmpty))
      case .endOfInput: enter(.end)
      }
    }
    if ending == .endOfInput, let last { take(last) }
    if session.isComplete, !courseOptions.isEmpty, frontEnd.sink == nil,
      source.isInteractive || isAssignment,
      session.items.contains(where: { $0.score < $0.maximum }),
      session.mode != .lesson
    {
      let options: String = courseOptions.map(LearnCommand.shellWord).joined(separator: " ")
      say(
        Text("Add \(options) to the kubestep commands above.", "运行上面的 kubestep 命令时，请加上 \(options)。")
      )
    }
    return end()
  }
}
