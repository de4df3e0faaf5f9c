/// A unique event identifier. Events are numbered from 1 in the order in which they were scheduled.
public struct EventID: Hashable, Comparable, Sendable {
  public let number: UInt64
  public init(_ number: UInt64) { self.number = number }
  public static func < (left: EventID, right: EventID) -> Bool { left.number < right.number }
}

/// A scheduled event. `signal` is its payload, and `cause` is the event that scheduled it, or nil
/// if a typed line or the world's startup did.
public struct Event<Signal: Sendable>: Sendable {
  public let id: EventID
  public let at: Instant
  public let cause: EventID?
  public let signal: Signal

  @inlinable public init(id: EventID, at: Instant, cause: EventID?, signal: Signal) {
    self.id = id
    self.at = at
    self.cause = cause
    self.signal = signal
  }
}
