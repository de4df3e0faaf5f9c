import Cluster
import Console
import Files
import Messages
import Scoring
import Timeline

/// The result of each of a task's goals in one state. In an exam task, each mark is a goal.
///
/// A goal is a list of checks that must all hold in the judged state. The
/// guards are requirements of every task; `SharedGuards` adds their `violations` afterward.
package struct Judgment: Sendable {
  package let judged: JudgedState
  let goals: [[Check]]
  /// False for a goal that fails or could not be checked.
  package internal(set) var met: [Bool] = []
  /// By goal index, the unsimulated feature that kept a goal from being checked.
  package private(set) var limitations: [Int: Limitation] = [:]
  package internal(set) var violations: [GuardViolation] = []

  /// Evaluates the goals.
  ///
  /// In a task with guards, the learner's working directory and default namespace must not matter.
  /// If a goal fails, all goals are judged again as after a new login, and the better judgment
  /// counts. The two are never mixed, or a check that a file is absent could pass just by looking
  /// in the wrong directory.
  ///
  /// - Parameter stopsAtFailure: true to count the goals after a failed one as failed too.
  package init(
    of goals: [[Check]], in judged: JudgedState, stopsAtFailure: Bool = false,
    _ cache: inout OutputCache
  ) {
    self.init(goals, judged, stopsAtFailure, &cache)
    guard !isSolved, let home = judged.afterLogin(for: goals.joined()) else { return }
    var homeCache: OutputCache = [:]
    let atHome = Judgment(goals, home, stopsAtFailure, &homeCache)
    if atHome.met.count(where: \.self) >= met.count(where: \.self) { self = atHome }
  }

  private init(
    _ goals: [[Check]], _ judged: JudgedState, _ stopsAtFailure: Bool,
    _ cache: inout OutputCache
  ) {
    var judged: JudgedState = judged
    // A goal whose check needs an unsimulated feature neither passes nor fails.
    judged.findsLimitations = true
    self.judged = judged
    self.goals = goals
    for (index, checks) in goals.enumerated() {
      let isSkipped: Bool = stopsAtFailure && hasFailedGoal
      let isMet: Bool = !isSkipped && checks.allHold(in: judged, &cache)
      if !isSkipped {
        limitations[index] =
          checks.flatMap(\.commands).compactMap { cache[$0.text]?.limitation }.first
      }
      met.append(isMet && limitations[index] == nil)
    }
  }

  package init(of goals: [[Check]], in judged: JudgedState) {
    var cache: OutputCache = [:]
    self.init(of: goals, in: judged, &cache)
  }

  /// Treats the result of a scenario's verify script as a single goal.
  package init(of script: ScriptResult, in judged: JudgedState) {
    self.judged = judged
    goals = [[]]
    limitations[0] = script.limitations.first { $0.mistake == nil }
    met = [script.exit == 0 && limitations.isEmpty]
  }

  /// Keeps only the goals that are also met in another state.
  package mutating func intersect(with other: Judgment) {
    let both: [Bool] = zip(met, other.met).map { $0 && $1 }
    // Keeps the state in which a goal fails, so that its differences can be shown.
    if both != met { self = other }
    met = both
  }

  package var isSolved: Bool { !met.contains(false) && violations.isEmpty }
  package var hasFailedGoal: Bool { met.indices.contains(where: hasFailed) }
  /// Why the first unchecked goal could not be checked.
  package var limitation: Limitation? { limitations.min { $0.key < $1.key }?.value }

  package func hasFailed(_ goal: Int) -> Bool { !met[goal] && limitations[goal] == nil }

  /// The differences of a goal's first failing check. Later failures are often only its
  /// consequences.
  package func differences(ofGoal goal: Int) -> [Difference] {
    guard hasFailed(goal), !violations.contains(where: { $0.goal == goal }) else { return [] }
    var cache: OutputCache = [:]
    let failing: Check? = goals[goal].first { ![$0].allHold(in: judged, &cache) }
    // A difference about the learner's input would reveal the expected command.
    return (failing?.differences(in: judged, &cache) ?? []).filter { $0.subject != .input }
  }
}

extension [Check] {
  /// Like `allHold`, but with guards on, the learner's directory and default namespace do not matter.
  func areMet(in judged: JudgedState) -> Bool {
    allHold(in: judged) || judged.afterLogin(for: self).map { allHold(in: $0) } == true
  }
}

extension JudgedState {
  /// The state with the directory and the namespace of a new login; nil if that cannot matter to the checks.
  fileprivate func afterLogin(for checks: some Sequence<Check>) -> JudgedState? {
    guard isGuarded, checks.contains(where: { !$0.commands.isEmpty }) else { return nil }
    let home: String = console.settings.homeHost == nil ? ShellSession.home : "/root"
    var lines: [String] =
      console.world.shellSession(at: console.homePlace).folder == home ? [] : ["cd " + home]
    if case .node(let file)? = console.world.files[console.homeDisk, home + "/.kube/config"],
      let text = file.content.storedText, text.contains("namespace:")
    {
      lines.append("kubectl config set-context --current --namespace=default")
    }
    guard !lines.isEmpty else { return nil }
    var judged: JudgedState = detached
    judged.runAsAdministrator(lines)
    return judged
  }

  /// A copy with a new timeline, in which time can advance. On the learner's timeline, advancing
  /// would replay the commands that they have undone.
  var detached: JudgedState {
    var judged: JudgedState = self
    judged.history = history ?? console.timeline
    judged.console.timeline = Timeline(console.world)
    judged.console.timeline.reduceCheckpoints()
    return judged
  }

  /// Runs commands as the administrator, without waiting for the cluster to react.
  mutating func runAsAdministrator(_ lines: [String]) {
    console.closeShells()
    console = consoleForChecking
    console.type(lines)
  }
}
