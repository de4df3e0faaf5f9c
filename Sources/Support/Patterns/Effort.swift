/// The work of one run of a program, counted in steps of about fifty nanoseconds.
///
/// A run is part of one event, and Ctrl-C is handled between events, so a run should take less than
/// a tenth of a second. The work is counted instead of timed, so that a line stops at the same
/// point on every machine.
package struct Effort: Hashable, Sendable {
  /// The number of steps after which the program is stopped. It grows with the number of pods,
  /// because a large world has more to print and scan.
  package let limit: Int
  private static let baseLimit = 1_000_000
  private static let stepsPerPod = 200
  /// The cost in steps of starting a command or making a call to the world.
  package static let costOfCommand = 40
  package static let bytesPerStep = 8

  package private(set) var steps = 0

  package init(pods: Int = 0) { limit = Self.baseLimit + Self.stepsPerPod * pods }

  package var isSpent: Bool { steps > limit }

  package mutating func spend(_ count: Int) { steps += min(count, limit + 1) }

  /// Charges for producing or scanning text.
  package mutating func spend(bytes count: Int) { spend(count / Self.bytesPerStep) }

  /// Charges for starting a command or making a system call.
  package mutating func spendOnCall() { spend(Self.costOfCommand) }
}
