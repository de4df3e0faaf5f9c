import Cluster
import Simulation

/// An input to a world from outside. A session's history is a list of these, each at its position.
package enum Injection: Sendable {
  /// A typed command line, which starts a process.
  case line(String, ProcessContext)
  /// A typed line for a program that is reading its standard input.
  case input(process: Int, String)
  /// A disk file that a program requested.
  case file(DiskFile)
  /// The text that the learner's editor returned to a program; nil if the editor failed.
  case edited(process: Int, text: String?, problem: String)
  /// A file that the session wrote has been saved to the disk, and is read from there from now on.
  case saved(path: String)
  /// Ctrl-C.
  case interrupt(process: Int)
  /// Interrupts a watch that has nothing left to wait for; the rest of its line continues.
  case stopWatch(process: Int)
  /// Lets simulated time pass until an instant.
  case advance(to: Instant)
  /// Breaks or repairs a program. `name` is the program's name as it was typed.
  case fault(Component, ComponentFault, name: String)
  /// Unplugs, partitions or reconnects machines.
  case machineFault(MachineFault)
  /// Makes images that are not in the catalog run as placeholders.
  case placeholders([String], ImageStandIn)
  /// Starts or stops capturing network frames.
  case observe(Bool)
  /// Keeps the shell's state after a read-only line, which ran on a copy of the world: variables,
  /// working directory and `$?`.
  case remember(ShellSession, ProcessContext.Place)
}

/// A position in a timeline: the numbers of events handled and of injections applied.
package struct TimelinePosition: Hashable, Comparable, Sendable {
  package var events: Int
  package var injections: Int

  package init(events: Int, injections: Int) {
    self.events = events
    self.injections = injections
  }

  package static func < (left: TimelinePosition, right: TimelinePosition) -> Bool {
    left.events == right.events
      ? left.injections < right.injections : left.events < right.events
  }
}

/// One history of a timeline.
package struct Branch: Sendable {
  package var name: String
  /// The injections in order, each with the number of events that preceded it.
  package var injections = PagedArray<(events: Int, injection: Injection)>()
  /// The furthest position that has been reached.
  package var tip = TimelinePosition(events: 0, injections: 0)
}

extension Injection {
  /// True if two injections have the same effect. It ignores a file's error message and the typed
  /// name of a fault's program.
  package func isSame(as other: Injection) -> Bool {
    switch (self, other) {
    case (.line(let left, let context), .line(let right, let other)):
      left == right && context == other
    case (.input(let left, let text), .input(let right, let other)):
      left == right && text == other
    case (.file(let left), .file(let right)):
      left.path == right.path && left.text == right.text && left.deferred == right.deferred
    case (.edited(let left, let text, let problem), .edited(let right, let other, let reason)):
      left == right && text == other && problem == reason
    case (.interrupt(let left), .interrupt(let right)),
      (.stopWatch(let left), .stopWatch(let right)):
      left == right
    case (.saved(let left), .saved(let right)): left == right
    case (.advance(let left), .advance(let right)): left == right
    case (.machineFault(let left), .machineFault(let right)): left == right
    case (.placeholders(let left, let standIn), .placeholders(let right, let other)):
      left == right && standIn == other
    case (.observe(let left), .observe(let right)): left == right
    case (.remember(let left, let place), .remember(let right, let other)):
      left == right && place == other
    case (.fault(let left, let fault, _), .fault(let right, let other, _)):
      left == right && fault == other
    default: false
    }
  }
}
