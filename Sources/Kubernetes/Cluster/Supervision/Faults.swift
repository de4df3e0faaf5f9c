import Machines
import Simulation

/// A fault that is injected into a cluster component.
package enum ComponentFault: Hashable, Sendable {
  /// A graceful stop (SIGTERM). The component stays down until `start`.
  case stop
  /// Starts a stopped component, or ends `hang` and `slow`.
  case start
  /// SIGKILL. The component's supervisor decides whether to restart it.
  case crash
  /// SIGSTOP, until `start`.
  case hang
  /// Delays everything that the component sends by this many microseconds, until `start`.
  case slow(Int64)
}

/// The current faults: components that are down, hung or slow, and those that have restarted after being down.
package struct Faults: Sendable {
  private var down: [Component] = []
  /// The start event of each component that has restarted. Earlier events belong to its old
  /// process.
  private var starts: [(component: Component, event: EventID)] = []
  /// The hung components, each with the events that have arrived for it meanwhile.
  private var held: [(component: Component, signals: [EventPayload])] = []
  /// The delay of each slow component, in microseconds.
  private var delays: [(component: Component, time: Int64)] = []
  /// The nodes that cannot reach the API server. An empty name means the workstation.
  package internal(set) var cutOff: [String] = []
  /// Messages that reach clients on those nodes once they are connected again.
  var undelivered: [(client: Component, message: EventPayload.Body)] = []

  /// The requests that wait in the sockets of suspended servers.
  private var queuedRequests: [(place: ProcessContext.Place, question: ServiceRequest)] = []

  package init() {}

  /// True if any component is hung or slow.
  var impairsAny: Bool { !held.isEmpty || !delays.isEmpty }

  /// Ends `hang` and `slow` for a component, and drops its queued events.
  mutating func forget(_ component: Component) {
    _ = release(component)
    set(component, delay: 0)
  }

  package func isDown(_ component: Component) -> Bool { !down.isEmpty && down.contains(component) }

  /// True if a component is down, or has restarted since an event, so that work from that event is
  /// obsolete.
  func hasEnded(_ component: Component, since event: EventID) -> Bool {
    isDown(component)
      || !starts.isEmpty && starts.contains { $0.component == component && event < $0.event }
  }

  mutating func set(_ component: Component, down isDown: Bool) {
    down.removeAll { $0 == component }
    if isDown { down.append(component) }
  }

  mutating func note(start event: EventID, of component: Component) {
    starts.removeAll { $0.component == component }
    starts.append((component, event))
  }

  /// Injects a fault into a program that nothing restarts.
  mutating func apply(_ fault: ComponentFault, toUnsupervised component: Component) {
    switch fault {
    case .stop, .crash, .start:
      forget(component)
      set(component, down: fault != .start)
    case .hang: if !isDown(component) { hold(component) }
    case .slow(let delay): set(component, delay: delay)
    }
  }

  // MARK: Hung

  package func isHung(_ component: Component) -> Bool {
    !held.isEmpty && held.contains { $0.component == component }
  }

  /// True when any component is hung.
  var holdsAny: Bool { !held.isEmpty }

  mutating func hold(_ component: Component) {
    if !isHung(component) { held.append((component, [])) }
  }

  /// Queues an event for a hung component. Returns false if the component is not hung.
  mutating func keep(_ signal: EventPayload, for component: Component) -> Bool {
    guard !held.isEmpty, let index = held.firstIndex(where: { $0.component == component }) else {
      return false
    }
    held[index].signals.append(signal)
    return true
  }

  /// Queues an event if its recipient is hung, and returns whether it did. Requests to a hung API
  /// server are queued in `StoreAccess` instead.
  mutating func keepIfHung(_ signal: EventPayload) -> Bool {
    switch signal.body {
    case .response(_, let component, _), .watchEvent(_, let component):
      return keep(signal, for: component)
    case .wake(let component, let wake):
      if component == .apiServer || wake.firesWithoutComponent { return false }
      return keep(signal, for: component)
    case .dockerRequest(_, let host, _), .docker(_, let host):
      return keep(signal, for: .dockerd(on: host))
    default: return false
    }
  }

  /// Resumes a hung component and returns the signals that were queued for it, in order.
  mutating func release(_ component: Component) -> [EventPayload] {
    guard let index = held.firstIndex(where: { $0.component == component }) else { return [] }
    return held.remove(at: index).signals
  }

  /// Queues a request for a suspended server. A connection's newest request holds all of its bytes,
  /// so it replaces earlier ones.
  mutating func keep(_ request: ServiceRequest, for place: ProcessContext.Place) {
    if !request.isDatagram {
      queuedRequests.removeAll { $0.place == place && $0.question.socket == request.socket }
    }
    // The queue is bounded, like a socket's buffer.
    if queuedRequests.count < 512 { queuedRequests.append((place, request)) }
  }

  mutating func takeQueuedRequests(for place: ProcessContext.Place) -> [ServiceRequest] {
    if queuedRequests.isEmpty { return [] }
    defer { queuedRequests.removeAll { $0.place == place } }
    return queuedRequests.filter { $0.place == place }.map(\.question)
  }

  // MARK: Slow

  package func delay(of component: Component) -> Int64 {
    delays.isEmpty ? 0 : delays.first { $0.component == component }?.time ?? 0
  }

  mutating func set(_ component: Component, delay: Int64) {
    delays.removeAll { $0.component == component }
    if delay > 0 { delays.append((component, delay)) }
  }
}

/// The current state of a component.
package enum ComponentState: Hashable, Sendable {
  case running, down, hung, slow
}

extension Faults {
  /// True if a component is down or hung.
  package func isDownOrHung(_ component: Component) -> Bool {
    isDown(component) || isHung(component)
  }

  package func state(of component: Component) -> ComponentState {
    if isDown(component) { return .down }
    if isHung(component) { return .hung }
    return delay(of: component) > 0 ? .slow : .running
  }
}
