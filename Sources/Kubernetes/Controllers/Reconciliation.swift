import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

/// One reconcile of one key: the state that the controller sees, and the actions that it requests.
package struct Reconciliation: Sendable {
  package let controller: ControllerName
  package let key: ObjectKey
  package let cache: ClusterCache
  package let now: Instant
  package private(set) var requests: [Request] = []
  package private(set) var events: [EventDraft] = []
  /// Events that wait for the answer to a request, by the request's place.
  package private(set) var promised: [(request: Int, event: EventDraft)] = []
  package private(set) var later: [Milliseconds] = []
  package private(set) var notes: [Note] = []
  /// Nil except in a dry run.
  var holds: Holds?

  init(_ controller: ControllerName, _ key: ObjectKey, _ cache: ClusterCache, _ now: Instant) {
    self.controller = controller
    self.key = key
    self.cache = cache
    self.now = now
  }

  private mutating func send(_ request: consuming Request) {
    let manager = controller.manager
    request.user = manager == .controllerManager ? .controllerManager : .component(manager.name)
    request.manager = manager.name
    requests.append(request)
  }

  package mutating func create<K: Kind>(_ object: Object<K>) {
    var request = Request(.create, Catalog.index(of: K.self), namespace: object.namespace)
    request.body = .record(object)
    send(request)
  }

  package mutating func update<K: Kind>(_ object: Object<K>, subresource: String = "") {
    var request = Request(
      .update, Catalog.index(of: K.self), namespace: object.namespace, name: object.name)
    request.body = .record(object)
    request.subresource = subresource
    send(request)
  }

  /// Sends no request if the status is unchanged.
  mutating func updateStatus<K: Kind, Status: Equatable>(
    of object: Object<K>, _ path: WritableKeyPath<K, Status>, to status: Status
  ) {
    guard status != object.body[keyPath: path] else { return }
    var body: K = object.body
    body[keyPath: path] = status
    update(Object(object.metadata, body), subresource: "status")
  }

  /// Adds or removes one finalizer.
  mutating func setFinalizer(_ name: String, _ isSet: Bool, on record: any Record, kind: Int) {
    let finalizers = record.metadata.finalizers
    guard finalizers.contains(name) != isSet else { return }
    let wanted = isSet ? finalizers + [name] : finalizers.filter { $0 != name }
    patch(
      record, kind: kind, ["metadata": ["finalizers": .array(wanted.map { .string($0) })]],
      type: .merge)
  }

  package mutating func delete(
    _ record: any Record, kind: Int, propagation: Propagation? = nil, gracePeriod: Int64? = nil
  ) {
    var request = Request(.delete, kind, namespace: record.namespace, name: record.name)
    request.preconditionUID = record.uid
    request.propagation = propagation
    request.gracePeriod = gracePeriod
    send(request)
  }

  package mutating func patch(
    _ record: any Record, kind: Int, _ patch: Value, type: PatchType = .strategic,
    subresource: String = ""
  ) {
    var request = Request(.patch, kind, namespace: record.namespace, name: record.name)
    request.body = .tree(patch)
    request.patchType = type
    request.subresource = subresource
    send(request)
  }

  /// Leaves an event about an object.
  package mutating func event(
    _ object: any Record, _ reason: String, _ message: String, isWarning: Bool = false
  ) {
    events.append(
      EventDraft(
        object: object, reason: reason, message: message, isWarning: isWarning))
  }

  /// Leaves an event once the newest request has been carried out; none where it is refused.
  package mutating func promise(_ object: any Record, _ reason: String, _ message: String) {
    let draft = EventDraft(
      object: object, reason: reason, message: message, isWarning: false)
    promised.append((requests.count - 1, draft))
  }

  /// Requeues the key after a delay.
  package mutating func again(after delay: Milliseconds) { later.append(delay) }

  /// Gives the newest request its rationale.
  mutating func explain(_ rationale: Rationale) {
    requests[requests.count - 1].rationale = rationale
  }

  mutating func because(_ reason: @autoclosure @escaping @Sendable () -> Text?) {
    explain(Rationale(reason: reason))
  }

  mutating func noteAction(_ english: String, _ chinese: String) {
    notes.append(.action(key, Text(english, chinese)))
  }

  mutating func note(_ note: Note) { notes.append(note) }

  package mutating func note(_ english: String, _ chinese: String) {
    notes.append(Note(key, Text(english, chinese)))
  }
}
