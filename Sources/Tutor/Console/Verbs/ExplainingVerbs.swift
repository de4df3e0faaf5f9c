import Inspection
import Narration
import Snapshots
import Why

// `why` and `inspect` are implemented in lower targets. These extensions make them console verbs.

extension WhyVerb: ConsoleVerb {
  package var arguments: TutorCommand.Arguments { .objects }
  package var onlyLooks: Bool { true }

  package func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    answer(
      console.expanded(arguments), in: console.snapshot, goal: console.findings.unmetGoal,
      given: &console.findings.givenCause)
  }
}

extension InspectVerb: ConsoleVerb {
  package var arguments: TutorCommand.Arguments { .objects }
  package var onlyLooks: Bool { true }

  package func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    if let refusal = console.refusalToShowInternals { return refusal }
    var index = CauseIndex()
    return inspect(arguments, in: console.snapshot, &index)
  }
}

extension Console {
  /// Non-nil while the learner must find a fault, which a component's state would give away. A
  /// lesson's checks can always read that state.
  var refusalToShowInternals: Outcome? {
    guard settings.hidesCauses, !settings.isChecking else { return nil }
    return Outcome(out: Snapshot.withheldCause[language])
  }
}
