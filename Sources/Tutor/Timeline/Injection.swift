import Cluster
import Simulation

/// An input to a world from outside. A session is a list of these, each at its point in time.
package enum Injection: Sendable {
  /// A line that somebody typed.
  case line(String, ProcessContext)
  /// A line that somebody typed for a program which reads its input.
  case input(process: Int, String)
  /// A file of the disk that a program asked for.
  case file(DiskFile)
  /// The text that the learner's editor returned to a program; nil when there is none.
  case edited(process: Int, text: String?, problem: String)
  /// A file of the session is on the disk now, and is read from there.
  case saved(path: String)
  /// Ctrl-C.
  case interrupt(process: Int)
  /// Interrupts a watch that has nothing left to wait for; the rest of its line continues.
  case stopWatch(process: Int)
  /// Time that is let pass without anything being due.
  case advance(to: Instant)
  /// A program is broken or mended; `name` is the one that was typed for it.
  case fault(Component, ComponentFault, name: String)
  /// Something of a machine is broken or mended.
  case machineFault(MachineFault)
  /// Images outside the catalogue run as placeholders from here on.
  case placeholders([String], ImageStandIn)
  /// Frames are kept from here on, or no longer.
  case observe(Bool)
  /// The shell's state after a read-only line: variables, working folder, `$?`.
  case remember(ShellSession, ProcessContext.Place)
}

/// A place in time: after so many events, and after so many injections.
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

/// One course of events: its injections in order, each with the number of events before it, and how far it got.
package struct Branch: Sendable {
  package var name: String
  package var injections = PagedArray<(events: Int, injection: Injection)>()
  /// The furthest place that has been reached.
  package var tip = TimelinePosition(events: 0, injections: 0)
}

extension Injection {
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
