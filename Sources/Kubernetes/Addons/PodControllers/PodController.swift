import Controllers
import Resources
import Simulation
import Store

/// A controller at work in its pod: what it has seen of the cluster, and what it waits for.
package struct PodController: Sendable {
  /// How long it gathers changes before it looks at them.
  private static let patience = Milliseconds(10)

  package let component: Component
  package let home: ControllerContainer
  private var program: any ControllerProgram
  private let kinds: [String: Int]
  private var cache: ClusterCache
  private var reflectors: Reflectors
  private var recorder: EventRecorder
  /// True while a reconcile is due.
  private var isAwaited = false
  /// The number of requests from the last reconcile that have no response yet.
  private var outstanding = 0
  private var hasFailed = false
  /// Tickets up to here belong to whoever ran in the pod before.
  private let firstTicket: Int
  private var tickets: Int

  /// The controller behind a command line; nil for any other program.
  package static func program(_ words: [String]) -> (any ControllerProgram.Type)? {
    switch AddonCommand(words) {
    case .gateway: GatewayController.self
    case .ingress: IngressController.self
    case .felix: Felix.self
    case .heapster: Heapster.self
    case .website: WebsiteOperator.self
    case nil: nil
    }
  }

  /// - Parameter kinds: the places of what the program watches.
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
    tickets = firstTicket
  }

  package mutating func start(_ effects: inout Effects) {
    for name in type(of: program).watched {
      if let kind = kinds[name] { reflectors.start(kind, &effects) }
    }
  }

  package mutating func receive(_ notice: WatchEvent, _ effects: inout Effects) {
    let old: (any Record)? = cache.apply(notice)
    let wasConcerned: Bool = old.map { program.isConcerned(by: $0) } ?? false
    if wasConcerned || program.isConcerned(by: notice.record) { awaitLook(&effects) }
  }

  /// Handles a response; returns the error to log, if any.
  package mutating func receive(
    _ response: Response, _ ticket: Ticket, _ effects: inout Effects
  ) -> String? {
    let problem = response.failure.map { "\"error\": \"\($0.message)\"" }
    if let kind = ticket.watchedKind, let failure = response.failure, !failure.isSilence {
      // Retry a refused watch: a role may allow it later.
      effects.wake(component, .reflect(kind: kind), after: .seconds(5), background: true)
      return problem
    }
    if ticket.watchedKind != nil, case .list(let list) = response.body {
      for notice in cache.changes(to: list) { receive(notice, &effects) }
    }
    if reflectors.receive(response, ticket, &effects) { return nil }
    guard ticket.number > firstTicket, outstanding > 0 else { return nil }
    outstanding -= 1
    if response.failure != nil { hasFailed = true }
    guard outstanding == 0 else { return problem }
    if hasFailed {
      hasFailed = false
      effects.wake(component, .reconcile, after: .seconds(1), background: true)
    } else if isAwaited {
      effects.wake(component, .reconcile, after: Self.patience)
    }
    return problem
  }

  /// Does what it was woken for; gives back what follows for containers and its own log.
  package mutating func wake(_ wake: TimerReason, _ effects: inout Effects) -> ReconcileContext? {
    switch wake {
    case .reflect(let kind): reflectors.watch(kind, &effects)
    case .watchEnded(let kind): reflectors.watchEnded(kind, &effects)
    case .reconcile:
      // The last reconcile's requests must be answered first; the reconcile that is due now follows.
      isAwaited = outstanding > 0
      if isAwaited { return nil }
      return look(&effects)
    default: break
    }
    return nil
  }

  private mutating func awaitLook(_ effects: inout Effects) {
    if isAwaited { return }
    isAwaited = true
    if outstanding == 0 { effects.wake(component, .reconcile, after: Self.patience) }
  }

  private mutating func look(_ effects: inout Effects) -> ReconcileContext {
    var look = ReconcileContext(home, cache, kinds, type(of: program).name, effects.now)
    program.reconcile(&look)
    for draft in look.events { recorder.record(draft, &effects) }
    outstanding = look.requests.count
    for request in look.requests {
      tickets += 1
      effects.send(request, Ticket(tickets))
    }
    if let delay = look.delay {
      effects.wake(component, .reconcile, after: delay, background: true)
    }
    return look
  }
}
