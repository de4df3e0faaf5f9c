/// A token that a component attaches to a request, and gets back with the response. `Ticket(0)`
/// marks a request whose response needs no matching.
public struct Ticket: Hashable, Sendable {
  public let number: Int
  public init(_ number: Int) { self.number = number }
}
