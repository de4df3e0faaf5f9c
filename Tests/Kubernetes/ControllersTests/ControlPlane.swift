import APIServing
import ClusterAPI
import Resources
import Simulation
import Store
import Testing
import Tree

@testable import Controllers

/// An API server and a controller manager, with a stand-in for the scheduler and the kubelets.
///
/// Requests, responses and watch events each stay in order, as they do in a world. A seed decides
/// how they interleave with each other, with timers and with the progress of pods.
struct ControlPlane {
  var random: Random
  /// Whether one in ten of the controllers' requests fails.
  var isFlaky = false
  /// Whether a response can overtake the watch event of its write. In a world it cannot.
  var watchesLag = true
  private(set) var api: APIServer
  private var manager = ControllerManager(kinds: 0)
  private var now = Instant.zero
  private var requests: [Effects.Send] = []
  private var responses: [(Response, Ticket)] = []
  private var notices: [WatchEvent] = []
  private var timers: [(due: Instant, wake: TimerReason)] = []

  /// Creates the namespace `test` and the nodes `n0` and `n1`.
  init(seed: Int) {
    random = Random(seed: UInt64(seed))
    api = APIServer(seed: UInt64(seed))
    send(.create, Namespace.self, "", #"{"metadata":{"name":"test"}}"#)
    for name in ["n0", "n1"] { addNode(name) }
    restartManager()
    settle()
  }

  mutating func addNode(_ name: String) {
    send(.create, Node.self, "", #"{"metadata":{"name":"\#(name)"}}"#)
    send(.patch, Node.self, name, #"{"spec":{"taints":null}}"#)
  }

  /// Replaces the controller manager. The new one fills its caches before it works.
  mutating func restartManager() {
    (requests, responses, notices, timers) = ([], [], [], [])
    manager = ControllerManager(kinds: api.types.count)
    // No kubelet renews a Lease.
    manager.disabled = [.nodeLifecycle]
    for (kind, table) in api.store.tables.enumerated() where kind != Catalog.events {
      for record in table.sorted() { notify(kind, .added, record) }
    }
    while !notices.isEmpty { deliverNotice() }
  }

  func all<K: Kind>(_ kind: K.Type) -> [Object<K>] {
    api.store.tables[Catalog.index(of: kind)].sorted().compactMap { $0 as? Object<K> }
  }

  /// Sends a user's request, which must succeed.
  mutating func send<K: Kind>(
    _ verb: RequestVerb, _ kind: K.Type, _ name: String, _ json: String = "null",
    propagation: Propagation? = nil
  ) {
    let namespace = K.resource.isNamespaced ? "test" : ""
    var request = Request(verb, Catalog.index(of: kind), namespace: namespace, name: name)
    request.body = .tree((try? Value(json: json)) ?? .null)
    request.propagation = propagation
    if let failure = handle(request).failure { Issue.record("\(failure.message)") }
  }

  /// Runs until nothing is left to do, and checks an invariant after each step.
  mutating func settle(invariant: (ControlPlane) -> Bool = { _ in true }) {
    for _ in 0..<5_000 {
      guard step() else { return }
      guard invariant(self) else {
        Issue.record("the invariant does not hold at revision \(api.store.revision)")
        return
      }
    }
    Issue.record("the controllers do not converge")
  }

  /// Takes one step; false if there is none.
  @discardableResult
  mutating func step() -> Bool {
    let first = random.below(5)
    for source in (first..<first + 5).map({ $0 % 5 }) {
      switch source {
      case 0 where !requests.isEmpty:
        let send = requests.removeFirst()
        let fails = isFlaky && random.below(10) == 0
        let error = Response(.failure(Status(500, "InternalError", "injected failure")))
        responses.append((fails ? error : handle(send.request), send.ticket))
      case 1 where !responses.isEmpty && (watchesLag || notices.isEmpty):
        let (response, ticket) = responses.removeFirst()
        run { $0.receive(response, ticket, &$1) }
      case 2 where !notices.isEmpty: deliverNotice()
      case 3 where fireTimer(until: now + .seconds(1)): break
      case 4 where advancePod(): break
      default: continue
      }
      return true
    }
    return timers.map(\.due).min().map { fireTimer(until: $0) } ?? false
  }

  mutating func handle(_ request: Request) -> Response {
    let start = api.store.history.endIndex
    let response = api.handle(request, at: now, cause: nil)
    for change in api.store.history[start...] {
      let type: WatchEventType =
        change.new == nil ? .deleted : change.old == nil ? .added : .modified
      notify(change.kind, type, change.record)
    }
    return response
  }

  private mutating func notify(_ kind: Int, _ type: WatchEventType, _ record: any Record) {
    let revision = api.store.revision
    notices.append(
      WatchEvent(watch: WatchID(kind), kind: kind, type: type, record: record, revision: revision))
  }

  private mutating func deliverNotice() {
    let notice = notices.removeFirst()
    run { $0.receive(notice, &$1) }
  }

  private mutating func run(_ work: (inout ControllerManager, inout Effects) -> Void) {
    var effects = Effects(now: now, event: EventID(0), from: .controllerManager)
    work(&manager, &effects)
    let sends = effects.sends.indices.map { effects.sends[$0] }
    requests += sends.filter { $0.request.kind != Catalog.events }
    for timer in effects.timers.indices.map({ effects.timers[$0] }) {
      timers.append((now.after(microseconds: timer.delay), timer.wake))
    }
  }

  private mutating func fireTimer(until limit: Instant) -> Bool {
    let due = timers.indices.filter { timers[$0].due <= limit }
    guard !due.isEmpty else { return false }
    let timer = timers.remove(at: due[random.below(due.count)])
    now = max(now, timer.due)
    run { $0.wake(timer.wake, &$1) }
    return true
  }

  /// Binds, starts or removes one pod, or completes it if it belongs to a Job.
  private mutating func advancePod() -> Bool {
    let pods = all(Pod.self).filter { pod in
      pod.isBeingDeleted
        ? pod.metadata.deletionGracePeriodSeconds != 0 : pod.status.phase == "Pending"
    }
    guard !pods.isEmpty else { return false }
    let pod = pods[random.below(pods.count)]
    var request = Request(.delete, Catalog.pods, namespace: pod.namespace, name: pod.name)
    if pod.isBeingDeleted {
      request.gracePeriod = 0
    } else if pod.spec.nodeName.isEmpty {
      let target = NodeFit.target(of: pod)
      (request.verb, request.subresource) = (.create, "binding")
      request.body = .binding(node: target.isEmpty ? "n\(random.below(2))" : target)
    } else {
      var body = pod.body
      let runs = pod.spec.restartPolicy == "Always"
      body.status.phase = runs ? "Running" : "Succeeded"
      body.status.podIP = "10.244.\(api.store.revision / 250).\(api.store.revision % 250 + 1)"
      body.status.set(PodCondition(type: "Ready", status: runs ? "True" : "False"), at: Time(now))
      (request.verb, request.subresource) = (.update, "status")
      request.body = .record(Object(pod.metadata, body))
    }
    if let failure = handle(request).failure { Issue.record("\(failure.message)") }
    return true
  }
}
