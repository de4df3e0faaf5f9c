import Console
import Judging
import Narration
import Pictures
import Snapshots

/// Commands run on the model, and time stops at named changes for the learner to predict or inspect.
package struct Walk: Sendable {
  package struct Pause: Sendable {
    package let id: String
    package let stop: Stop
    package let claims: [Check]
    package let prediction: Prediction?
    package let inspection: Inspection?
    package let scene: SceneKind?
    package let framing: Framing?
    /// What the packet picture of a hop has; nil for everything.
    package let details: [HopDetail]?

    /// The event that time stops at; nil at a hop.
    package var event: EventPattern? { if case .event(let event) = stop { event } else { nil } }
  }

  /// Where time stops.
  package enum Stop: Sendable {
    case event(EventPattern)
    /// At the next hop of the walk's trace whose row has all these words.
    case hop([String])
  }

  /// An unscored question that the next pause, or the end of the walk, answers.
  package struct Prediction: Sendable {
    package let question: Question
    /// If not empty, the right choice is the one whose event comes first.
    package let next: [(letter: String, event: EventPattern)]
  }

  /// Something for the learner to find out with a command.
  package struct Inspection: Sendable {
    /// One way to find it, for `hint` and `skip`.
    package let command: String
    /// Any command whose output contains this counts. Without it, any use of the same program does.
    package let shows: String?
    /// The change that a bare `rewind` goes back to.
    package let target: EventPattern?

    package func isDone(by line: String, printing output: String) -> Bool {
      guard let shows else { return line.prefix { $0 != " " } == command.prefix { $0 != " " } }
      return output.contains(shows)
    }
  }

  /// The pauses begin during the last of these.
  package let run: [String]
  /// Lines that follow `run`, such as `sleep`. The pauses continue through them.
  package let then: [String]
  package let pauses: [Pause]
  /// True if it runs to its first pause without waiting for Enter.
  package let autostarts: Bool

  /// The lines that change the world: a trace runs in a copy of it.
  var lines: [String] {
    if case .hop? = pauses.first?.stop { run.dropLast() } else { run + then }
  }
}
