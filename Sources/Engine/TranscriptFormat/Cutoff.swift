/// The point at which a line was ended for its work. A replay ends the line there, whatever that work costs now.
package enum Cutoff: Hashable, Sendable {
  /// Counted from the start of the line.
  case line(seconds: Int64, events: Int)
  /// Counted from the start of a polling loop, as 0.8.0 reported it.
  case loop(source: String, seconds: Int64)
  /// One run of the program reached its own limit, at a time that was not reported. The replay reaches it in the same way.
  case runLimit

}
