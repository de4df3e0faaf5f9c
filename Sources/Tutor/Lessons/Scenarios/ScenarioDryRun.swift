import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Markdown
import Messages
import Simulation
import Snapshots
import Typography

/// One bounded run of a scenario's setup scripts, shell code and verify scripts, up to the first obstacle.
package struct ScenarioDryRun {
  /// Without a verify script, fewer commands than this show too little.
  private static let fewestCommands: Int = 3
  private static let budget = Work(events: 30_000, effort: 1_000_000)
  private static let earlyTryBudget = Work(events: 1_500, effort: 50_000)

  private typealias Need = ScenarioNeed
  private typealias ScriptRun = (result: ScriptResult, console: Console)

  package private(set) var verdict: ScenarioVerdict = .works
  /// The details for an author, each with its step's ID.
  package private(set) var findings: [(step: String, text: Text)] = []
  package private(set) var commandCount: Int = 0
  package private(set) var solvedCount: Int = 0

  private var console: Console
  /// The work of `console` at which the run stops.
  private var limit: Work
  private var failureCount: Int = 0
  private var hasUnsolvedTask: Bool = false
  /// What a setup script lacked. It counts only once something else fails, because setup often has extras.
  private var setupNeed: Need?
  private var downloads = FailedDownloads()

  package init(_ lesson: Lesson) {
    console = lesson.beginning(seed: 1, .english)
    limit = Work(console) + Self.budget
    // A text leaves it to the learner to interrupt a load generator.
    console.settings.longestLine = .seconds(120)
    for step in lesson.steps {
      guard let end = run(step, lesson.texts[0].step(step.id)?.blocks ?? []) else { continue }
      verdict = end
      return
    }
    if let download = downloads.first {
      verdict = download.verdict
      return
    }
    let isShown: Bool =
      solvedCount > 0 || commandCount >= Self.fewestCommands && failureCount * 3 <= commandCount
    guard hasUnsolvedTask || !isShown else { return }
    verdict = setupNeed?.verdict ?? .tooFewCommands
  }

  /// Returns the verdict if the run ends at this step.
  private mutating func run(_ step: Step, _ blocks: [Block]) -> ScenarioVerdict? {
    let place: Text = Self.name(of: step)
    guard !Work(console).reaches(limit) else { return .tooMuchWork(at: place) }
    let report: StepScripts.Report = step.scripts.run(in: &console)
    findings += (report.notes + report.failures).map { (step.id, $0) }
    let lacked: [Limitation] = report.limitations.filter { $0.mistake == nil }
    if let image = lacked.first(where: \.isAboutImage) {
      return .stops(at: place, need: image.subject)
    }
    if let need = lacked.first(where: URLLimitations.isAboutDownload)
      ?? (report.failures.isEmpty ? nil : lacked.last)
    {
      setupNeed = setupNeed ?? Need(place: place, subject: need.subject)
    }
    let start: Console = console
    var need: Need?
    for command in ScenarioCommand.all(in: blocks, console) {
      if let end = run(command, of: step, &need) { return end }
    }
    if console.shellPrompt != nil { console.closeShells() }
    if case .task(let task) = step.content, let script = task.script,
      !verify(script, of: step, since: start, &need), need == nil
    {
      return .tooMuchWork(at: place)
    }
    return need?.verdict
  }

  /// Returns the verdict if the run ends at this command.
  ///
  /// - Parameter need: the first thing that the step has lacked.
  private mutating func run(_ command: ScenarioCommand, of step: Step, _ need: inout Need?)
    -> ScenarioVerdict?
  {
    let place: Text = Self.name(of: step)
    console.forgetLimitations()
    guard let errors = console.run(command.line, within: limit) else {
      return need?.verdict ?? .tooMuchWork(at: place)
    }
    let met: [Limitation] = console.recentLimitations
    let hasFailed: Bool = console.exit != 0
    findings += met.map { (step.id, $0.note) }
    // A download often fails inside a pipeline that succeeds.
    let address: Text? = met.first(where: URLLimitations.isAboutDownload)?.subject
    let image: Text? = met.first(where: \.isAboutImage)?.subject
    if command.isOptional, hasFailed || address != nil || image != nil { return nil }
    let isInstallation: Bool = downloads.absorbs(command.line, address: address, at: place)
    if isInstallation, hasFailed || address != nil { return nil }
    commandCount += 1
    if let image { return need?.verdict ?? .stops(at: place, need: image) }
    if let subject = address ?? (hasFailed ? met.last?.subject : nil) {
      need = need ?? Need(place: place, subject: subject)
      return nil
    }
    guard hasFailed else { return nil }
    failureCount += 1
    let error: String =
      "\(command.line.squeezed.truncated(to: 80)) exits with \(console.exit): \(errors.squeezed.truncated(to: 200))"
    findings.append((step.id, Text(error, error)))
    need = need ?? downloads.cause(ofFailing: command.line)
    return need == nil && console.exit == 127 ? setupNeed?.verdict : nil
  }

  /// A script that passes shows that the step can do without what its commands lacked.
  /// Returns false if the script uses up the limit.
  private mutating func verify(
    _ script: String, of step: Step, since start: Console, _ need: inout Need?
  ) -> Bool {
    guard var (result, copy) = run(script, on: console, within: remaining) else { return false }
    // A script that timed out has waited already.
    if let exit = result.exit, exit != 0, result.limitations.isEmpty {
      spend(Work(copy) - Work(console))
      var later: Console = console
      later.type(["sleep 120"])
      guard let retry = run(script, on: later, within: remaining) else { return false }
      (result, copy) = retry
    }
    if result.exit != 0 { spend(Work(copy) - Work(console)) }
    func note(_ text: String) { findings.append((step.id, Text(text, text))) }
    if let limitation = Judgment(of: result, in: Check.Scene(console)).limitation {
      note(limitation.finding)
      need = need ?? Need(place: Self.name(of: step), subject: limitation.subject)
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

  /// A script that polls never ends before the step's commands have run, so this try gets only a small budget.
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

  /// Counts the work on a copy of the console that is thrown away.
  private mutating func spend(_ work: Work) { limit = limit - work }

  private static func name(of step: Step) -> Text {
    if let number = Int(step.id.trimmingPrefix("step")) {
      return Text("step \(number)", "第 \(number) 步")
    }
    return step.id == "intro" ? Text("the intro", "介绍页") : Text("the last page", "结束页")
  }
}

extension Limitation {
  /// For `check`.
  package var finding: String {
    "this task could not be checked, because this is not simulated: " + subject.english
  }

  fileprivate var isAboutImage: Bool { ImageLimitations.image(in: self) != nil }
}

/// An amount of simulation, in the world's own counters.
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
  /// What a console has done so far.
  init(_ console: Console) {
    self.init(events: console.eventCount, effort: console.world.totalEffort)
  }
}

extension Console {
  /// Returns the line's errors; nil once the world's counters reach a limit, which a load generator can do within one line.
  fileprivate mutating func run(_ line: String, within limit: Work) -> String? {
    submit(line)
    guard finish(readFile: Self.noDisk, isOverLimit: { Work($0).reaches(limit) }) else {
      return nil
    }
    _ = drainNotes()
    return drainPieces().filter(\.isError).map(\.text).joined()
  }
}
