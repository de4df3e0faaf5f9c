import Cluster
import Snapshots
import Timeline

/// What a task still lacks. While there is one, `why` starts from it.
package struct UnmetGoal: Sendable {
  /// The goal, and then what differs.
  package var sentences: [String] = []
  /// The known cause of its failing check.
  package var cause: Answer?
  /// Commands that show the failure.
  package var observations: [String] = []
  /// The commands that the step's text runs or names.
  package var shownCommands: [String] = []

  /// Where the task began.
  let start: TimelinePosition
  /// A problem that the world had then, which may have nothing to do with the task.
  private let earlierProblem: Answer?

  package init(since beginning: Snapshot) {
    start = beginning.timeline.place
    earlierProblem = beginning.currentProblem
  }

  /// Prefers the learner's own failed command to the goal's cause, and that to a problem that is new in this task.
  func choose(besides general: Answer?) -> Answer? {
    guard let general else { return cause }
    if let line = general.line, line.before >= start {
      return general.isCause ? general : cause ?? general
    }
    let isNew: Bool = general.line == nil && earlierProblem?.repeats(general.root) != true
    return cause ?? (isNew && general.rank > .remark ? general : nil)
  }
}

extension Snapshot {
  /// The first command that is not on the screen yet, on the way from a symptom to its cause.
  func nextObservation(toward answer: Answer?, _ goal: UnmetGoal?) -> String? {
    // Looking at a component or a machine would name the cause.
    let reasons: [Reason] = (answer?.chain ?? []).filter {
      switch $0.subject {
      case .component, .machine: false
      default: true
      }
    }
    let commands: [String] =
      (goal?.observations ?? []) + reasons.compactMap(\.evidence.first?.command)
    let seen: Set<String> = commandsOnScreen(goal)
    return commands.first { !seen.contains($0) }
  }

  func commandsOnScreen(_ goal: UnmetGoal?) -> Set<String> {
    // A tutor verb, such as `trace`, runs no process and so leaves no ended line.
    let recent: [String] = Array(typed.suffix(3))
    return Set(endedLines.map(\.text) + recent + (goal?.shownCommands ?? []))
  }
}
