/// The work of one run of a program, counted in steps of about fifty nanoseconds.
///
/// A run is part of one event, and Ctrl-C is taken between events: so a run may take less than a tenth of a second, and
/// since it is counted and not timed, a line ends at the same place on every machine.
package struct Effort: Hashable, Sendable {
  /// The number of steps that a run may take before the program is ended. A world of many pods has more to
  /// print and to go over.
  package let limit: Int
  private static let least = 1_000_000
  private static let morePerPod = 200
  /// The cost in steps of starting a command or making a call to the world.
  private static let costOfCommand = 40
  private static let bytesPerStep = 8

  package private(set) var steps = 0
  package private(set) var commands = 0
  package private(set) var bytes = 0

  package init(pods: Int = 0) { limit = Self.least + Self.morePerPod * pods }

  package var isSpent: Bool { steps > limit }

  package mutating func spend(_ count: Int) { steps += min(count, limit) }

  /// Text that is made or gone over.
  package mutating func spend(bytes count: Int) {
    bytes += count
    spend(count / Self.bytesPerStep)
  }

  package mutating func beginCommand() {
    commands += 1
    spend(Self.costOfCommand)
  }

  package mutating func ask() { spend(Self.costOfCommand) }
}
