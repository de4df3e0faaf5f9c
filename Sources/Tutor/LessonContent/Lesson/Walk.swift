import Console
import Judging
import Narration
import Pictures
import Snapshots

/// A lesson step that runs commands and pauses at chosen events, or at the hops of a packet trace.
/// At a pause, the learner may be asked to predict what comes next or to inspect the world.
package struct Walk: Sendable {
  package struct Pause: Sendable {
    package let id: String
    package let stop: Stop
    package let claims: [Check]
    package let prediction: Prediction?
    package let inspection: Inspection?
    package let scene: SceneKind?
    package let framing: Framing?
    /// The details that a hop's packet picture shows; nil for all of them.
    package let details: [HopDetail]?

    /// The event to pause at; nil for a pause at a hop.
    package var event: EventPattern? { if case .event(let event) = stop { event } else { nil } }
  }

  /// Where a pause occurs.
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
    /// A sample command, which `hint` and `skip` use.
    package let command: String
    /// The text that the learner's command must print. If nil, any use of `command`'s program
    /// counts.
    package let shows: String?
    /// The change that a bare `rewind` goes back to.
    package let target: EventPattern?

    package func isDone(by line: String, printing output: String) -> Bool {
      guard let shows else { return line.prefix { $0 != " " } == command.prefix { $0 != " " } }
      return output.contains(shows)
    }
  }

  /// The commands to run. Pauses can occur from the last one onward.
  package let run: [String]
  /// Lines that follow `run`, such as `sleep`. The pauses continue through them.
  package let then: [String]
  package let pauses: [Pause]
  /// True if it runs to its first pause without waiting for Enter.
  package let autostarts: Bool

  /// The commands that change the world. A final `trace` is left out, because it runs in a copy.
  var lines: [String] {
    if case .hop? = pauses.first?.stop { run.dropLast() } else { run + then }
  }
}
