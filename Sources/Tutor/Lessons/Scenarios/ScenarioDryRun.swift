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

/// One bounded run of a scenario's setup scripts, runnable code and verify scripts, up to the first obstacle.
package struct ScenarioDryRun {
  /// Without a verify script, fewer commands than this show too little.
  private static let fewestCommands: Int = 3
  private static let budget = Work(events: 30_000, effort: 1_000_000)
  private static let earlyTryBudget = Work(events: 1_500, effort: 50_000)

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
  private var setupNeed: (place: Text, need: Text)?

  package init(_ lesson: Lesson) {
    console = lesson.beginning(seed: 1, .english)
    limit = Work(console) + Self.budget
    // A text leaves it to the learner to interrupt a load generator.
    console.settings.longestLine = .seconds(120)
    for step in lesson.steps {
      let actions: [CodeAction] = lesson.texts[0].step(step.id)?.blocks.flatMap(\.actions) ?? []
      guard let end = run(step, actions) else { continue }
      verdict = end
      return
    }
    let isShown: Bool =
      solvedCount > 0 || commandCount >= Self.fewestCommands && failureCount * 3 <= commandCount
    guard hasUnsolvedTask || !isShown else { return }
    verdict = setupNeed.map { .stops(at: $0.place, need: $0.need) } ?? .tooFewCommands
  }

  /// Returns the verdict if the run ends at this step.
  private mutating func run(_ step: Step, _ actions: [CodeAction]) -> ScenarioVerdict? {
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
      setupNeed = setupNeed ?? (place, need.subject)
    }
    let start: Console = console
    var need: Text?
    for line in console.commands(in: actions) {
      console.forgetLimitations()
      guard let errors = console.run(line, within: limit) else {
        return need.map { .stops(at: place, need: $0) } ?? .tooMuchWork(at: place)
      }
      commandCount += 1
      let (met, hasFailed): ([Limitation], Bool) = (console.recentLimitations, console.exit != 0)
      findings += met.map { (step.id, $0.note) }
      if let image = met.first(where: \.isAboutImage) {
        return .stops(at: place, need: need ?? image.subject)
      }
      // A download often fails inside a pipeline that succeeds.
      let obstacle: Limitation? =
        met.first(where: URLLimitations.isAboutDownload) ?? (hasFailed ? met.last : nil)
      need = need ?? obstacle?.subject
      guard hasFailed, obstacle == nil else { continue }
      failureCount += 1
      let error: String =
        "\(line.squeezed.truncated(to: 80)) exits with \(console.exit): \(errors.squeezed.truncated(to: 200))"
      findings.append((step.id, Text(error, error)))
      if need == nil, console.exit == 127, let setupNeed {
        return .stops(at: setupNeed.place, need: setupNeed.need)
      }
    }
    if console.shellPrompt != nil { console.closeShells() }
    if case .task(let task) = step.content, let script = task.script,
      !verify(script, of: step, since: start, &need), need == nil
    {
      return .tooMuchWork(at: place)
    }
    return need.map { .stops(at: place, need: $0) }
  }

  /// A script that passes shows that the step can do without what its commands lacked.
  /// Returns false if the script uses up the limit.
  private mutating func verify(
    _ script: String, of step: Step, since start: Console, _ need: inout Text?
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
      need = need ?? limitation.subject
    } else if result.exit == 0 {
      if passes(script, on: start) {
        note("the verify script already passes before the text's commands")
      } else {
        (need, solvedCount) = (nil, solvedCount + 1)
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

  /// The commands that clicks on a text's runnable code enter, each with its continuation lines.
  package func commands(in actions: [CodeAction]) -> [String] {
    var commands: [String] = []
    for action in actions where action.kind != .copy {
      var lines: ArraySlice<String> =
        action.line.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)[...]
      while let first = lines.popFirst() {
        if first.trimmed.isEmpty || first.trimmed.hasPrefix("#") { continue }
        let command = PendingCommand.read(
          from: first, isWhole: { isWhole($0) }, nextLine: { lines.popFirst() })
        if command.isComplete { commands.append(command.text.trimmed) }
      }
    }
    return commands
  }
}
