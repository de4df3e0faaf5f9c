/// The inputs that a lesson, a quiz or an exam leads every student to type. A replay collects them,
/// so that copy detection can ignore them.
package struct Invitations: Sendable {
  /// The commands that the content lists or quotes.
  package var lines: Set<String> = []
  /// The indexes of the inputs that are answers, tutor commands, or mistakes that have a hint.
  package var inputs: Set<Int> = []
  /// The indexes of the valid commands that failed anyway, such as a request during an outage.
  package var blamelessFailures: Set<Int> = []

  package init() {}

  package mutating func formUnion(_ other: Invitations) {
    lines.formUnion(other.lines)
    inputs.formUnion(other.inputs)
    blamelessFailures.formUnion(other.blamelessFailures)
  }
}
