/// Lets a client tell its answers apart.
public struct Ticket: Hashable, Sendable {
  public let number: Int
  public init(_ number: Int) { self.number = number }
}
