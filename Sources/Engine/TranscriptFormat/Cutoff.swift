/// The point at which a command line was stopped for exceeding the work limit. A replay stops the
/// line at the same point, even if this release counts work differently.
package enum Cutoff: Hashable, Sendable {
  /// The simulated seconds and the events since the line started.
  case line(seconds: Int64, events: Int)
  /// The simulated seconds since a polling loop started, with the loop's source text. Release 0.8.0
  /// reported cutoffs in this form.
  case loop(source: String, seconds: Int64)
}
