import Machines
import Simulation

/// A fault that is injected into a cluster component.
package enum ComponentFault: Hashable, Sendable {
  /// SIGTERM by whoever supervises it: down until start.
  case stop
  /// Up again; awake after `hang`, quick after `slow`.
  case start
  /// SIGKILL: whoever supervises it decides what follows.
  case crash
  /// SIGSTOP, until start.
  case hang
  /// Whatever it sends leaves so many microseconds later, until start.
  case slow(Int64)
}

/// The current faults: components that are down, hung or slow, and those that have restarted after being down.
package struct Faults: Sendable {
  private var down: [Component] = []
  /// The event with which a program began that had been down.
  private var starts: [(component: Component, event: EventID)] = []
  /// Programs that a signal holds still, each with what has come for it meanwhile.
  private var held: [(component: Component, signals: [EventPayload])] = []
  /// By how many microseconds what a program sends is late.
  private var delays: [(component: Component, time: Int64)] = []
  /// Nodes that no message passes to or from.
  package internal(set) var cutOff: [String] = []
  /// Messages that reach clients on those nodes once they are connected again.
  var undelivered: [(client: Component, message: EventPayload.Body)] = []

  /// Requests that wait in the sockets of containers whose servers are held still.
  private var questions: [(place: ProcessContext.Place, question: ServiceRequest)] = []

  package init() {}

  /// True when any program is held still or slow.
  var impairsAny: Bool { !held.isEmpty || !delays.isEmpty }

  /// Takes `hang` and `slow` off a program, and drops what has waited for it.
  mutating func forget(_ component: Component) {
    _ = release(component)
    set(component, delay: 0)
  }

  package func isDown(_ component: Component) -> Bool { !down.isEmpty && down.contains(component) }

  /// True when the process for which an event started some work has ended since that event.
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

  // MARK: Held still

  package func isHung(_ component: Component) -> Bool {
    !held.isEmpty && held.contains { $0.component == component }
  }

  /// True when any component is hung.
  var holdsAny: Bool { !held.isEmpty }

  mutating func hold(_ component: Component) {
    if !isHung(component) { held.append((component, [])) }
  }

  /// Keeps what comes for a program that is held still; false where it is not.
  mutating func keep(_ signal: EventPayload, for component: Component) -> Bool {
    guard !held.isEmpty, let place = held.firstIndex(where: { $0.component == component }) else {
      return false
    }
    held[place].signals.append(signal)
    return true
  }

  /// Keeps an event for a program that is held still; requests wait at the API server's own door.
  mutating func keepIfHung(_ signal: EventPayload) -> Bool {
    switch signal.body {
    case .response(_, let component, _), .watchEvent(_, let component):
      return keep(signal, for: component)
    case .wake(let component, let wake):
      if component == .apiServer || wake.isOfRuntime { return false }
      return keep(signal, for: component)
    case .dockerRequest(_, let host, _), .docker(_, let host):
      return keep(signal, for: .dockerd(on: host))
    default: return false
    }
  }

  /// Resumes a hung component and returns the signals that were queued for it, in order.
  mutating func release(_ component: Component) -> [EventPayload] {
    guard let place = held.firstIndex(where: { $0.component == component }) else { return [] }
    return held.remove(at: place).signals
  }

  /// Keeps a request until its server goes on. A connection's newest one holds all of its bytes.
  mutating func keep(_ question: ServiceRequest, for place: ProcessContext.Place) {
    if !question.isDatagram {
      questions.removeAll { $0.place == place && $0.question.socket == question.socket }
    }
    // As a socket's buffer, this has an end.
    if questions.count < 512 { questions.append((place, question)) }
  }

  mutating func takeQuestions(for place: ProcessContext.Place) -> [ServiceRequest] {
    if questions.isEmpty { return [] }
    defer { questions.removeAll { $0.place == place } }
    return questions.filter { $0.place == place }.map(\.question)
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

/// How a program of the cluster is at the moment.
package enum Wellbeing: Hashable, Sendable {
  case running, down, hung, slow
}

extension Faults {
  /// True when a program is down or hangs.
  package func isAway(_ component: Component) -> Bool { isDown(component) || isHung(component) }

  package func state(of component: Component) -> Wellbeing {
    if isDown(component) { return .down }
    if isHung(component) { return .hung }
    return delay(of: component) > 0 ? .slow : .running
  }
}
