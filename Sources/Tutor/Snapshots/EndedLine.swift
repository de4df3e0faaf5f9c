import Cluster
import Resources
import Simulation
import Timeline

/// A finished command line, kept so that `why` can explain its failure.
package struct EndedLine: Sendable {
  /// How many lines the console keeps.
  package static let kept: Int = 8

  package let process: Process
  package let exit: Int32
  /// The timeline's position before the line started.
  package let before: TimelinePosition
  /// The numbers of the events that were handled while it ran, in the journal of `world(in:)`.
  package let events: Range<Int>
  /// The copy of the world that a read-only line ran on. It is kept only if the line failed,
  /// applied a manifest or queried a route.
  package let trial: Shared<World>?

  package init(
    process: Process, exit: Int32, before: TimelinePosition, events: Range<Int>,
    trial: Shared<World>?
  ) {
    self.process = process
    self.exit = exit
    self.before = before
    self.events = events
    self.trial = trial
  }

  package var text: String { process.line }
  /// Exit code 130, for Ctrl-C, is not a failure.
  package var hasFailed: Bool { exit != 0 && exit != 130 }
  /// The end of what it wrote to standard error.
  package var errors: String { output { $0.stream == .error } }
  /// The end of what it wrote to both streams.
  package var output: String { output { _ in true } }

  /// The world whose journal has the line's events.
  package func world(in snapshot: Snapshot) -> World { trial?.wrappedValue ?? snapshot.world }

  private func output(where isWanted: (Process.Piece) -> Bool) -> String {
    let pieces = process.output.suffix(200).filter(isWanted)
    return pieces.map { $0.text.suffix(8_000) }.joined()
  }
}
