import Cluster
import Console
import CourseFormat
import Judging
import Resources
import Timeline

/// The grading rules and solutions of a quiz or exam task. Each mark is a goal that earns part of
/// the points, no matter how the learner reached it.
///
/// A task's own guard is a mark without points that must not be broken. The shared guards apply to
/// every task, such as that unrelated objects still work. A fault is a defect that is injected into
/// the task's setup. A `Judgment` says which marks are met.
package struct TaskSpec: Sendable {
  package struct Mark: Sendable {
    package let points: Int
    /// The description of the state that earns the mark.
    package let words: Prose
    package let checks: [Check]

    /// True for a condition that holds at the start and earns no points. Breaking it forfeits the
    /// task.
    package var isGuard: Bool { points == 0 }
  }

  /// A wrong or partial solution, with the percentage of the points that it must earn.
  package struct Attempt: Sendable {
    package let lines: [String]
    package let earns: Int
    package let line: Int?
  }

  package let marks: [Mark]
  package let solution: [String]
  /// Alternative solutions.
  package let alternativeSolutions: [[String]]
  package let attempts: [Attempt]
  package let policy: TaskPolicy

  /// - Parameter faults: the task's faults, whose solutions come first.
  /// - Parameter hasFaults: true if the task needs no solution of its own.
  init(
    _ entry: Entry, faults: [Entry] = [], hasFaults: Bool = false, isGuarded: Bool,
    guardsSettings: Bool = false
  )
    throws(LessonProblem)
  {
    var policy = try TaskPolicy([entry] + faults, isGuarded: isGuarded)
    policy.guardsSettings = guardsSettings
    self.policy = policy
    marks = try entry.required("marks").list().mapping { item throws(LessonProblem) in
      try item.only("points", "guard", "words", "when", "lesson", "step", "study")
      let isGuard = try item["guard"]?.flag() ?? false
      if isGuard, let points = item["points"] { throw points.problem("a guard cannot have points") }
      return Mark(
        points: isGuard ? 0 : try item["points"]?.integer(in: 1...100) ?? 1,
        words: try Prose(item.required("words")), checks: try Check.list(item.required("when")))
    }
    if marks.isEmpty || marks.contains(where: \.checks.isEmpty) {
      if entry["marks"]?.isDamaged == false {
        try entry.report("a task needs at least one mark, and each mark needs a check in when")
      }
    } else if marks.allSatisfy(\.isGuard), entry["marks"]?.isDamaged == false {
      try entry.report("at least one mark must not be a guard")
    }
    let taskSolution: Entry? = hasFaults ? entry["solution"] : try entry.required("solution")
    let repairs: [[String]] = try faults.mapping { fault throws(LessonProblem) in
      try fault.required("solution").lines()
    }
    solution = try Array(repairs.joined()) + (taskSolution?.lines() ?? [])
    func items(_ name: String) throws(LessonProblem) -> [Entry] {
      // Alternatives and wrong attempts are written for one fault.
      guard faults.count < 2 else { return [] }
      return try (entry[name]?.list() ?? []) + (faults.first?[name]?.list() ?? [])
    }
    alternativeSolutions = try items("others").mapping { item throws(LessonProblem) in
      try item.lines()
    }
    attempts =
      try items("attempts").mapping { item throws(LessonProblem) in
        try item.only("lines", "earns")
        return Attempt(
          lines: try item.required("lines").lines(),
          earns: try item.required("earns").integer(in: 0...99), line: item.line)
      }
  }

  /// Evaluates the marks, without the shared guards.
  ///
  /// - Parameter isAtRest: true to let a minute pass first, so that changes that are waiting for a
  ///   back-off take effect.
  package func judged(in console: Console, atRest isAtRest: Bool = false) -> Judgment {
    judged(in: judged(of: console, atRest: isAtRest))
  }

  package func judged(in judged: JudgedState) -> Judgment {
    Judgment(of: marks.map(\.checks), in: judged)
  }

  package func guards(from start: DeferredConsole, atRest isAtRest: Bool = false) -> SharedGuards {
    SharedGuards(policy, solutions: [solution] + alternativeSolutions, start: start) {
      judged(of: $0, atRest: isAtRest)
    }
  }

  /// Adds the violations of the shared guards, unless the judgment earns nothing anyway.
  package func applying(_ guards: SharedGuards, to judgment: Judgment) -> Judgment {
    var judgment: Judgment = judgment
    if share(of: judgment) > 0 { guards.apply(to: &judgment) { !marks[$0].isGuard } }
    return judgment
  }

  /// Evaluates the marks after a minute. If a goal fails or a container has restarted, also
  /// evaluates them after back-offs have expired, and uses that result if it is stable and worth
  /// more.
  package func lastingMarks(in console: Console) -> Judgment {
    let soon: JudgedState = judged(of: console, atRest: true)
    var earned: Judgment = judged(in: soon)
    let hasRestarts: Bool = soon.console.hasRestartedContainers(since: console)
    guard hasRestarts || earned.hasFailedGoal else { return earned }
    // `Outlook` runs a copy of the world for several more minutes.
    let outlook = Outlook(judged(of: console))
    var later: Judgment = judged(in: outlook.end)
    guard hasRestarts && share(of: earned) > 0 || share(of: later) > share(of: earned) else {
      return earned
    }
    for state in outlook.laterStates { later.intersect(with: judged(in: state)) }
    // A container that has just restarted may be up only briefly.
    if hasRestarts { earned.intersect(with: later) }
    return share(of: later) > share(of: earned) ? later : earned
  }

  /// The state in which the marks are checked.
  package func judged(of console: Console, atRest isAtRest: Bool = false) -> JudgedState {
    var copy = console
    copy.resetLogin()
    if isAtRest { copy.wait(seconds: 60) }
    var judged = JudgedState(copy)
    judged.history = console.timeline
    judged.isGuarded = policy.isGuarded
    return judged
  }

  /// True if one of the task's own guards is broken, so that it earns nothing.
  package func isForfeited(_ judgment: Judgment) -> Bool {
    marks.indices.contains { marks[$0].isGuard && judgment.hasFailed($0) }
  }

  /// The share of the points earned, in thousandths. Breaking a shared guard leaves at most half.
  package func share(of judgment: Judgment) -> Int {
    if isForfeited(judgment) { return 0 }
    let possible = marks.reduce(0) { $0 + $1.points }
    let earned: Int = zip(marks, judgment.met).reduce(0) { total, result in
      let (mark, isMet) = result
      return isMet ? total + mark.points : total
    }
    let share: Int = earned * 1_000 / possible
    return judgment.violations.contains { $0.goal == nil } ? min(share, 500) : share
  }
}

extension Console {
  /// Exits open shells, restores the kubeconfig, and removes the learner's aliases and functions,
  /// so that none of them can affect the checks.
  fileprivate mutating func resetLogin() {
    let session: ShellSession = leaveShells()
    var restored: World = world
    restored.setShellSession(session, at: homePlace)
    restored.restoreKubeconfig()
    timeline = Timeline(restored)
  }

  /// The state after a minute at a fresh prompt. It keeps the timeline, so that `why` can quote the learner's commands.
  package var atRestWithHistory: Console {
    var copy: Console = self
    let session: ShellSession = copy.leaveShells()
    copy.timeline.inject(.remember(session, homePlace))
    copy.wait(seconds: 60)
    return copy
  }

  /// Exits nested shells and SSH sessions.
  /// - Returns: the home shell's state without the learner's aliases and functions.
  private mutating func leaveShells() -> ShellSession {
    for _ in 0..<8 where isElsewhere { type(["exit"]) }
    var session: ShellSession = world.shellSession(at: homePlace)
    session.aliases = StringMap()
    session.functions = StringMap()
    return session
  }

  /// True if a pod's container is running that has been restarted since an earlier state.
  fileprivate func hasRestartedContainers(since earlier: Console) -> Bool {
    !restartedContainers.isSubset(of: earlier.restartedContainers)
  }

  private var restartedContainers: Set<String> {
    let all = ObjectSelection(kind: "pods", namespace: "*", selector: "")
    let pods: [Object<Pod>] = (records(all) ?? []).compactMap { $0 as? Object<Pod> }
    let statuses: [ContainerStatus] = pods.flatMap { $0.body.status.containerStatuses }
    return Set(
      statuses.filter { $0.restartCount > 0 && $0.state.running != nil }.map(\.containerID))
  }

  /// Lets time pass without a trial run or checkpoints, which a copy that is thrown away does not need.
  fileprivate mutating func wait(seconds: Int) {
    let savedReadsTakeNoTime = settings.readsTakeNoTime
    settings.readsTakeNoTime = false
    timeline.reduceCheckpoints()
    type(["sleep \(seconds)"])
    settings.readsTakeNoTime = savedReadsTakeNoTime
  }

  /// Modifies the state of the home shell, and starts a new timeline.
  mutating func remember(_ change: (inout ShellSession) -> Void) {
    var world = world
    var session = world.shellSession(at: homePlace)
    change(&session)
    world.setShellSession(session, at: homePlace)
    timeline = Timeline(world)
  }
}
