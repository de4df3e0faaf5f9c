import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Markdown
import Messages
import Shell
import Simulation
import Snapshots
import Typography

/// Finds out whether a Killercoda or Katacoda scenario can be completed in the simulator. It runs
/// the setup scripts, the commands in the text and the verify scripts once, within a work limit, up
/// to the first obstacle.
package struct ScenarioDryRun {
  /// Without a verify script, a scenario needs this many commands for a verdict of `works`.
  private static let minimumCommandCount: Int = 3
  private static let budget = Work(events: 30_000, effort: 1_000_000)
  private static let earlyTryBudget = Work(events: 1_500, effort: 50_000)

  private typealias Need = ScenarioNeed
  private typealias ScriptRun = (result: ScriptResult, console: Console)

  package private(set) var verdict: ScenarioVerdict = .works
  /// The details for an author, each with its step's ID.
  package private(set) var findings: [(step: String, text: Text)] = []
  package private(set) var commandCount: Int = 0
  package private(set) var solvedCount: Int = 0

  /// The texts of the scenario's assets, which a setup script may run.
  private let assets: [String]
  private var console: Console
  /// The run stops when the work counters of `console` reach this value.
  private var limit: Work
  private var failureCount: Int = 0
  private var hasUnsolvedTask: Bool = false
  /// An unsimulated feature that a setup script needed. The scenario stops at it only if something
  /// else fails, because setup scripts often do more than the steps require.
  private var setupNeed: Need?
  /// The first way in which the setup did not run whole.
  private var setupDoubt: ScenarioDoubt?
  /// The first command that the dry run could not run as a learner would, in a step that no verify
  /// script proved.
  private var commandDoubt: ScenarioDoubt?
  private var downloads = FailedDownloads()

  package init(_ lesson: Lesson) {
    assets = lesson.start.files.map(\.text)
    console = lesson.beginning(seed: 1, .english)
    limit = Work(console) + Self.budget
    // A scenario's text expects the learner to interrupt a load generator, so limit each line.
    console.settings.lineTimeLimit = .seconds(120)
    setupDoubt = lesson.missingSetupFiles.first.map(ScenarioDoubt.missingFile)
    for step in lesson.steps {
      guard let end = run(step, lesson.texts[0].step(step.id)?.blocks ?? []) else { continue }
      verdict = end
      return
    }
    verdict = finalVerdict
  }

  /// The verdict of a run that reached the end.
  private var finalVerdict: ScenarioVerdict {
    if let download = downloads.first { return download.verdict }
    let hasEnoughEvidence: Bool =
      solvedCount > 0
      || commandCount >= Self.minimumCommandCount && failureCount * 3 <= commandCount
    let hasFailed: Bool = hasUnsolvedTask || !hasEnoughEvidence && failureCount > 0
    if hasFailed, commandDoubt == nil, let setupNeed { return setupNeed.verdict }
    if let doubt = setupDoubt ?? commandDoubt { return .cannotTell(doubt) }
    return hasUnsolvedTask || !hasEnoughEvidence ? .tooFewCommands : .works
  }

  /// Returns the verdict if the run ends at this step.
  private mutating func run(_ step: Step, _ blocks: [Block]) -> ScenarioVerdict? {
    let stepName: Text = Self.name(of: step)
    guard !Work(console).reaches(limit) else { return .cannotTell(.tooMuchWork(at: stepName)) }
    if let end = setUp(step) { return end }
    let earlierDoubt: ScenarioDoubt? = commandDoubt
    let earlierSolvedCount: Int = solvedCount
    let start: Console = console
    var need: Need?
    for command in ScenarioCommand.all(in: blocks, console) {
      if let end = run(command, of: step, &need) { return end }
    }
    if console.shellPrompt != nil { console.closeShells() }
    if case .task(let task) = step.content, let script = task.script,
      !verify(script, of: step, since: start, &need), need == nil
    {
      return .cannotTell(.tooMuchWork(at: stepName))
    }
    if solvedCount > earlierSolvedCount { commandDoubt = earlierDoubt }
    return need?.verdict
  }

  /// Runs a step's setup scripts. Returns the verdict if the run ends there.
  private mutating func setUp(_ step: Step) -> ScenarioVerdict? {
    guard !step.scripts.isEmpty else { return nil }
    let stepName: Text = Self.name(of: step)
    var report: StepScripts.Report?
    let log: [CommandLog.Line] = CommandLog.recordWithJobs {
      report = step.scripts.run(in: &console)
    }
    guard let report else { return nil }
    // The log also has the lines of containers and probes.
    let script: String = (step.scripts.texts + assets).joined(separator: "\n")
    let failures: [FailedCommand] = log.filter {
      $0.text.contains(Console.scriptPath) || script.contains($0.text)
    }.flatMap { FailedCommand.all(in: $0, of: script) }
    let failed: [ScenarioDoubt] = failures.map {
      let command: String = $0.words.joined(separator: " ").squeezed.truncated(to: 80)
      return .setupFails(at: stepName, command: command.withoutControlCharacters, exit: $0.exit)
    }
    findings += (report.notes + report.failures + failed.map(\.text)).map { (step.id, $0) }
    // A limitation is a feature that is not simulated. Ignore those that report a user's mistake.
    let lacked: [Limitation] = report.limitations.filter { $0.mistake == nil }
    if let image = lacked.first(where: \.isAboutImage) {
      return .stops(at: stepName, need: image.subject)
    }
    let download: Limitation? = lacked.first(where: URLLimitations.isAboutDownload)
    if let need = download ?? (report.failures.isEmpty ? nil : lacked.last) {
      setupNeed = setupNeed ?? Need(stepName: stepName, subject: need.subject)
    }
    // The causes come before their likely consequences.
    var doubts: [ScenarioDoubt] = []
    if let need = download ?? lacked.first {
      doubts.append(.setupLacks(at: stepName, need: need.subject))
    }
    doubts += failed
    for exit in report.exits where exit != 0 {
      doubts.append(
        exit.map { .setupFails(at: stepName, command: nil, exit: $0) }
          ?? .setupUnfinished(at: stepName))
    }
    setupDoubt = setupDoubt ?? doubts.first
    return nil
  }

  /// Returns the verdict if the run ends at this command.
  ///
  /// - Parameter need: the first unsimulated feature that the step has needed.
  private mutating func run(_ command: ScenarioCommand, of step: Step, _ need: inout Need?)
    -> ScenarioVerdict?
  {
    let stepName: Text = Self.name(of: step)
    console.forgetLimitations()
    guard let (errors, doubt) = console.run(command.line, at: stepName, within: limit) else {
      return need?.verdict ?? .cannotTell(.tooMuchWork(at: stepName))
    }
    let limitations: [Limitation] = console.recentLimitations
    let hasFailed: Bool = console.exit != 0
    findings += (doubt.map { [$0.text] } ?? limitations.map(\.note)).map { (step.id, $0) }
    // A download often fails inside a pipeline that succeeds.
    let address: Text? = limitations.first(where: URLLimitations.isAboutDownload)?.subject
    let image: Text? = limitations.first(where: \.isAboutImage)?.subject
    if command.isOptional, hasFailed || address != nil || image != nil { return nil }
    let isInstallation: Bool = downloads.absorbs(command.line, address: address, at: stepName)
    if isInstallation, hasFailed || address != nil { return nil }
    commandCount += 1
    if let image { return need?.verdict ?? .stops(at: stepName, need: image) }
    if let doubt, address == nil {
      commandDoubt = commandDoubt ?? doubt
      return nil
    }
    if let subject = address ?? (hasFailed ? limitations.last?.subject : nil) {
      need = need ?? Need(stepName: stepName, subject: subject)
      return nil
    }
    guard hasFailed else { return nil }
    failureCount += 1
    let error: String =
      "\(command.line.squeezed.truncated(to: 80)) exits with \(console.exit): \(errors.squeezed.truncated(to: 200))"
    findings.append((step.id, Text(error, error)))
    // The command may depend on one that the dry run could not finish.
    guard commandDoubt == nil else { return nil }
    need = need ?? downloads.cause(ofFailing: command.line)
    // A missing command (127) is blamed on the setup script that could not install it, if any.
    return need == nil && console.exit == 127 ? setupNeed?.verdict : nil
  }

  /// Runs a step's verify script. If it passes, the step can do without the features that its
  /// commands needed. Returns false if the script exhausts the work limit.
  private mutating func verify(
    _ script: String, of step: Step, since start: Console, _ need: inout Need?
  ) -> Bool {
    guard var (result, copy) = run(script, on: console, within: remaining) else { return false }
    // Retry a failed script after two minutes, unless it timed out and so has waited already.
    if let exit = result.exit, exit != 0, result.limitations.isEmpty {
      spend(Work(copy) - Work(console))
      var later: Console = console
      later.type(["sleep 120"])
      guard let retry = run(script, on: later, within: remaining) else { return false }
      (result, copy) = retry
    }
    if result.exit != 0 { spend(Work(copy) - Work(console)) }
    func note(_ text: String) { findings.append((step.id, Text(text, text))) }
    if let limitation = Judgment(of: result, in: JudgedState(console)).limitation {
      note(limitation.finding)
      need = need ?? Need(stepName: Self.name(of: step), subject: limitation.subject)
    } else if result.exit == 0 {
      if passes(script, on: start) {
        note("the verify script already passes before the text's commands")
      } else {
        need = nil
        downloads.forget()
        solvedCount += 1
      }
      console = copy
    } else {
      let output: String = result.output.lastLines(2).squeezed.truncated(to: 200)
      note(
        "not proved: the text's {{exec}} commands do not pass the verify script"
          + (output.isEmpty ? "" : " (\(output))"))
      hasUnsolvedTask = true
    }
    return true
  }

  /// True if the script already passes before the step's commands. A script that polls would never
  /// end there, so this run gets only a small budget.
  private mutating func passes(_ script: String, on start: Console) -> Bool {
    let outcome: ScriptRun? = run(script, on: start, within: Self.earlyTryBudget)
    spend(outcome.map { Work($0.console) - Work(start) } ?? Self.earlyTryBudget)
    return outcome?.result.exit == 0
  }

  /// Runs a script on a copy of a console; nil if it uses up the budget.
  private func run(_ script: String, on start: Console, within budget: Work) -> ScriptRun? {
    var copy: Console = start
    let end: Work = Work(start) + budget
    let result: ScriptResult = copy.run(script: script, .separate) { Work($0).reaches(end) }
    return Work(copy).reaches(end) ? nil : (result, copy)
  }

  private var remaining: Work { limit - Work(console) }

  /// Deducts work that was done on a discarded copy of the console from the limit.
  private mutating func spend(_ work: Work) { limit = limit - work }

  private static func name(of step: Step) -> Text {
    if let number = Int(step.id.trimmingPrefix("step")) {
      return Text("step \(number)", "第 \(number) 步")
    }
    return step.id == "intro" ? Text("the intro", "介绍页") : Text("the last page", "结束页")
  }
}

extension Limitation {
  /// The message that `kubestep check` reports for this limitation.
  package var finding: String {
    "this task could not be checked, because this is not simulated: " + subject.english
  }

  fileprivate var isAboutImage: Bool { ImageLimitations.image(in: self) != nil }
}

/// An amount of simulation work, measured by the world's counters.
private struct Work {
  let events: Int
  let effort: Int

  static func + (left: Work, right: Work) -> Work {
    Work(events: left.events + right.events, effort: left.effort + right.effort)
  }

  static func - (left: Work, right: Work) -> Work {
    Work(events: left.events - right.events, effort: left.effort - right.effort)
  }

  func reaches(_ limit: Work) -> Bool { events >= limit.events || effort >= limit.effort }
}

extension Work {
  /// The work that a console has done so far.
  init(_ console: Console) {
    self.init(events: console.eventCount, effort: console.world.totalEffort)
  }
}

extension Console {
  /// Runs a line. Returns its standard error, and the reason if the dry run kept it from finishing.
  /// Returns nil if the world's counters reach the limit, which a load generator can do within one
  /// line.
  fileprivate mutating func run(_ line: String, at stepName: Text, within limit: Work)
    -> (errors: String, doubt: ScenarioDoubt?)?
  {
    submit(line)
    var doubt: ScenarioDoubt?
    let hasFinished: Bool = finish(
      readFile: Self.noDisk, isOverLimit: { Work($0).reaches(limit) },
      observe: { state in
        if case .wantsEdit = state { doubt = doubt ?? .needsEditor(at: stepName) }
        if case .cutOff = state { doubt = doubt ?? .longCommand(at: stepName) }
      })
    guard hasFinished else { return nil }
    _ = drainNotes()
    return (drainPieces().filter(\.isError).map(\.text).joined(), doubt)
  }
}
