/// What a lesson, a quiz or an exam leads every student to type, collected during a replay.
package struct Invitations: Sendable {
  /// The commands that the content lists or quotes.
  package var lines: Set<String> = []
  /// The indices of answers, tutor commands, and mistakes that have a hint.
  package var inputs: Set<Int> = []
  /// The indices of the failed inputs that were not rejected, such as a request during an outage.
  package var blamelessFailures: Set<Int> = []

  package init() {}

  package mutating func formUnion(_ other: Invitations) {
    lines.formUnion(other.lines)
    inputs.formUnion(other.inputs)
    blamelessFailures.formUnion(other.blamelessFailures)
  }

}
