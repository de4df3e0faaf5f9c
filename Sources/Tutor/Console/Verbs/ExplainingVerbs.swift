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
    var index = CauseIndex()
    return inspect(arguments, in: console.snapshot, &index)
  }
}
