import Controllers
import Resources
import Simulation
import Store

/// Runs a `ControllerProgram` in its pod, with its own watches and cache.
///
/// There is no queue of keys: each reconcile covers all objects. A reconcile starts only after the
/// previous one's requests have been answered, and is retried after a second if any of them failed.
package struct PodController: Sendable {
  /// How long changes are batched before a reconcile.
  private static let batchDelay = Milliseconds(10)

  package let component: Component
  /// The container that the controller runs in.
  package let home: ControllerContainer
  private var program: any ControllerProgram
  private let kinds: [String: Int]
  private var cache: ClusterCache
  private var reflectors: Reflectors
  private var recorder: EventRecorder
  /// True while a reconcile is due.
  private var isReconcileDue = false
  /// The number of requests from the last reconcile that have no response yet.
  private var outstanding = 0
  private var hasFailed = false
  /// Tickets up to this number belong to an earlier instance in the same pod, whose responses are
  /// ignored.
  private let firstTicket: Int
  private var lastTicket: Int

  /// The controller that a command line starts; nil for any other program.
  package static func program(_ arguments: [String]) -> (any ControllerProgram.Type)? {
    switch AddonCommand(arguments) {
    case .gateway: GatewayController.self
    case .ingress: IngressController.self
    case .felix: Felix.self
    case .heapster: Heapster.self
    case .website: WebsiteOperator.self
    case nil: nil
    }
  }

  /// - Parameter kinds: the catalog index of each watched resource, by name.
  package init(
    _ type: any ControllerProgram.Type, _ component: Component, _ home: ControllerContainer,
    _ kinds: [String: Int], since event: EventID
  ) {
    self.component = component
    self.home = home
    self.kinds = kinds
    program = type.init(home)
    cache = ClusterCache(kinds: (kinds.values.max() ?? 0) + 1)
    reflectors = Reflectors(component, home.user)
    recorder = EventRecorder(component: type.name)
    firstTicket = Int(event.number)
    lastTicket = firstTicket
  }

  package mutating func start(_ effects: inout Effects) {
    for name in type(of: program).watched {
      if let kind = kinds[name] { reflectors.start(kind, &effects) }
    }
  }

  package mutating func receive(_ event: WatchEvent, _ effects: inout Effects) {
    let old: (any Record)? = cache.apply(event)
    let wasConcerned: Bool = old.map { program.isConcerned(by: $0) } ?? false
    if wasConcerned || program.isConcerned(by: event.record) { scheduleReconcile(&effects) }
  }

  /// Handles a response; returns the error to log, if any.
  package mutating func receive(
    _ response: Response, _ ticket: Ticket, _ effects: inout Effects
  ) -> String? {
    let problem = response.failure.map { "\"error\": \"\($0.message)\"" }
    if let kind = ticket.watchedKind, let failure = response.failure, !failure.isNoResponse {
      // Retry a refused watch: a role may allow it later.
      effects.wake(component, .reflect(kind: kind), after: .seconds(5), background: true)
      return problem
    }
    if ticket.watchedKind != nil, case .list(let list) = response.body {
      for event in cache.changes(to: list) { receive(event, &effects) }
    }
    if reflectors.receive(response, ticket, &effects) { return nil }
    guard ticket.number > firstTicket, outstanding > 0 else { return nil }
    outstanding -= 1
    if response.failure != nil { hasFailed = true }
    guard outstanding == 0 else { return problem }
    if hasFailed {
      hasFailed = false
      effects.wake(component, .reconcile, after: .seconds(1), background: true)
    } else if isReconcileDue {
      effects.wake(component, .reconcile, after: Self.batchDelay)
    }
    return problem
  }

  /// Handles a timer. After a reconcile, returns its context, so that the caller can apply its log
  /// lines, files, rules and scrape.
  package mutating func wake(_ wake: TimerReason, _ effects: inout Effects) -> ReconcileContext? {
    switch wake {
    case .reflect(let kind): reflectors.watch(kind, &effects)
    case .watchEnded(let kind): reflectors.watchEnded(kind, &effects)
    case .reconcile:
      // Defer this reconcile until the previous one's requests have been answered.
      isReconcileDue = outstanding > 0
      if isReconcileDue { return nil }
      return reconcile(&effects)
    default: break
    }
    return nil
  }

  private mutating func scheduleReconcile(_ effects: inout Effects) {
    if isReconcileDue { return }
    isReconcileDue = true
    if outstanding == 0 { effects.wake(component, .reconcile, after: Self.batchDelay) }
  }

  private mutating func reconcile(_ effects: inout Effects) -> ReconcileContext {
    var context = ReconcileContext(home, cache, kinds, type(of: program).name, effects.now)
    program.reconcile(&context)
    for draft in context.events { recorder.record(draft, &effects) }
    outstanding = context.requests.count
    for request in context.requests {
      lastTicket += 1
      effects.send(request, Ticket(lastTicket))
    }
    if let delay = context.delay {
      effects.wake(component, .reconcile, after: delay, background: true)
    }
    return context
  }
}
