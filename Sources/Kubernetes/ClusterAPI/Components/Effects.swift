import Simulation

/// The requests, timers and notes that a component produces while it handles one event. The world
/// schedules them afterward.
///
/// A *background* request or timer does not keep the world from being settled.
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
  /// The event that is being handled.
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

  /// Sends a request to the API server. The response comes back to `sender` with the same ticket.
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

  /// Sets a timer with a delay in microseconds.
  public mutating func wake(
    _ component: Component, _ wake: TimerReason, afterMicroseconds delay: Int64,
    background: Bool = false
  ) {
    timers.append(Timer(component: component, wake: wake, delay: delay, isBackground: background))
  }

  public mutating func add(_ effect: any CustomEffect) { custom.append(effect) }
  /// Makes the sender exit with this exit code.
  public mutating func exit(_ status: Int32) { exitCode = status }
  public mutating func note(_ note: Note) { notes.append(note) }
}

/// An effect that a higher layer defines, such as a kubelet's call to its container runtime.
public protocol CustomEffect: AnyObject, Sendable {}
