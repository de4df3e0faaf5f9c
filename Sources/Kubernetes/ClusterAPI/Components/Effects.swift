import Simulation

/// The effects that an actor requests, collected while it handles one event.
public struct Effects: Sendable {
  public struct Send: Sendable {
    public let request: Request
    public let ticket: Ticket
    public let isBackground: Bool
  }

  public struct Timer: Sendable {
    public let component: Component
    public let wake: TimerReason
    /// Microseconds from now.
    public let delay: Int64
    public let isBackground: Bool
  }

  /// The component that requests these effects and receives the responses.
  public var sender: Component
  public let now: Instant
  public let event: EventID
  public private(set) var sends = ShortList<Send>()
  public private(set) var timers = ShortList<Timer>()
  /// Notes that explain the event to a reader.
  public private(set) var notes: [Note] = []
  /// Effects that only some components have, in order.
  public private(set) var custom: [any CustomEffect] = []
  /// The exit code, if the sender exits.
  public private(set) var exitCode: Int32?

  public init(now: Instant, event: EventID, from sender: Component = .apiServer) {
    self.sender = sender
    self.now = now
    self.event = event
  }

  public mutating func send(
    _ request: consuming Request, _ ticket: Ticket, background: Bool = false
  ) {
    request.client = sender
    sends.append(Send(request: consume request, ticket: ticket, isBackground: background))
  }

  public mutating func wake(
    _ component: Component, _ wake: TimerReason, after delay: Milliseconds, background: Bool = false
  ) {
    timers.append(
      Timer(
        component: component, wake: wake, delay: delay.microseconds, isBackground: background))
  }

  /// The same on a finer clock, for what takes less than a millisecond.
  public mutating func wake(
    _ component: Component, _ wake: TimerReason, afterMicroseconds delay: Int64,
    background: Bool = false
  ) {
    timers.append(Timer(component: component, wake: wake, delay: delay, isBackground: background))
  }

  public mutating func add(_ effect: any CustomEffect) { custom.append(effect) }
  /// Has the sender end with a status.
  public mutating func exit(_ status: Int32) { exitCode = status }
  public mutating func note(_ note: Note) { notes.append(note) }
}

/// An effect that a higher layer defines, such as a kubelet's call to its container runtime.
public protocol CustomEffect: AnyObject, Sendable {}
