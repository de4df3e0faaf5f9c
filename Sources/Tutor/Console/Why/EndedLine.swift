import Cluster
import Resources
import Simulation

/// A command that has ended, kept so that `why` can explain its failure.
struct EndedLine: Sendable {
  /// How many lines the console keeps.
  static let kept: Int = 8

  let process: Process
  let exit: Int32
  /// The point in time before it began.
  let before: TimelinePosition
  /// The numbers of the events that were handled while it ran, in the journal of `world(in:)`.
  let events: Range<Int>
  /// The copy of the world that a failed read-only line ran on.
  let trial: Shared<World>?

  var text: String { process.line }
  /// Ctrl-C is not a failure.
  var hasFailed: Bool { exit != 0 && exit != 130 }
  /// The end of what it wrote to standard error.
  var errors: String { output { $0.stream == .error } }
  /// The end of what it wrote to both streams.
  var output: String { output { _ in true } }

  /// The world whose journal has the line's events.
  func world(in console: Console) -> World { trial?.wrappedValue ?? console.world }

  private func output(where isWanted: (Process.Piece) -> Bool) -> String {
    let pieces = process.output.suffix(200).filter(isWanted)
    return pieces.map { $0.text.suffix(8_000) }.joined()
  }
}

extension Console {
  mutating func remember(_ line: EndedLine, in world: World) {
    log(line, in: world)
    if endedLines.count == EndedLine.kept { endedLines.removeFirst() }
    endedLines.append(line)
  }

  /// Keeps the world, and drops every command that `why`, `branches` or a picture could quote.
  package mutating func forgetCommands() {
    timeline = Timeline(world)
    endedLines = []
    stand()
    beginChanges()
  }

  /// Records the line in the foreground when it has ended, or was ended by the console.
  mutating func rememberForegroundLine() {
    guard let (pid, before) = lineStart.foreground, let process = world.process(pid), !isPaused
    else { return }
    lineStart.foreground = nil
    let events: Range<Int> = min(before.events, world.journal.count)..<world.journal.count
    remember(
      EndedLine(process: process, exit: exit, before: before, events: events, trial: nil), in: world
    )
  }
}
