import ClusterAPI
import DequeModule
import Resources
import Simulation
import Tree

/// Keeps one pod of each DaemonSet on every node that fits (`pkg/controller/daemon`).
///
/// A reconcile handles only the changes since the last one: node and pod events mark the nodes to
/// revisit.
package struct DaemonSetController: Sendable {
  /// The state of each DaemonSet, by UID.
  var fleets: [String: DaemonFleet] = [:]
  /// The DaemonSets in order of appearance, so that iteration is deterministic.
  private var order: [(uid: String, key: ObjectKey)] = []

  package init() {}

  // MARK: Inputs

  /// Returns the DaemonSets to reconcile after a node is added or deleted, or its labels or spec
  /// change.
  mutating func observe(_ old: Object<Node>?, _ new: Object<Node>?) -> [ObjectKey] {
    guard let node = new ?? old else { return [] }
    if let old, let new, old.metadata.labels == new.metadata.labels, old.body.spec == new.body.spec
    {
      return []
    }
    for entry in order { fleets[entry.uid]?.mark(node.name) }
    return order.map(\.key)
  }

  mutating func observe(_ old: Object<Pod>?, _ new: Object<Pod>?) {
    if order.isEmpty { return }
    for pod in [old, new] {
      guard let pod, let owner = pod.metadata.controller, owner.kind == "DaemonSet",
        fleets[owner.uid] != nil
      else { continue }
      let isKept = pod === new
      fleets[owner.uid]?.set(pod, isKept: isKept)
      if isKept, old?.metadata.isIdentical(to: pod.metadata) != true {
        fleets[owner.uid]?.scheduleUpdateIfOutdated(pod)
      }
    }
  }

  /// Returns the events for a response. After a failed request, marks the pod's node so that the
  /// retry visits it.
  mutating func handleResponse(
    _ request: Request, _ response: Response, _ key: ObjectKey, _ cache: ClusterCache
  ) -> [EventDraft] {
    guard request.kind == Catalog.pods, let owner = cache.get(DaemonSet.self, key) else {
      return []
    }
    if response.failure != nil, request.verb == .create,
      case .record(let record) = request.body, let pod = record as? Object<Pod>
    {
      fleets[owner.uid]?.mark(NodeFit.target(of: pod))
    }
    if response.failure?.isTransient == true, request.verb == .delete,
      let pod = cache.get(Pod.self, ObjectKey(request.namespace, request.name))
    {
      fleets[owner.uid]?.mark(NodeFit.target(of: pod))
    }
    return ReplicaEvents.drafts(request, response, owner)
  }

  // MARK: Reconciling

  mutating func reconcile(_ context: inout Reconciliation) {
    guard let set = context.cache.get(DaemonSet.self, context.key) else {
      for entry in order where entry.key == context.key { fleets[entry.uid] = nil }
      order.removeAll { $0.key == context.key }
      return
    }
    if fleets[set.uid] == nil { startTracking(set, context.cache) }
    guard !set.metadata.isBeingDeleted, var fleet = fleets[set.uid] else { return }
    if claimPods(of: set, among: fleet.markedPods, &context) { return }
    let revisions = Revisions.all(of: set, context.cache)
    guard
      let revision = Revisions.current(
        set, set.spec.template, collisions: set.status.collisionCount, revisions, &context)
    else { return }
    let hash = revision.metadata.labels[Revisions.label] ?? ""
    context.holds?.explainReplicas(set, hash: hash, context.cache)
    fleet.adjust(to: set, hash: hash, context.cache)
    // Drop the stored copy, so that the writes below do not copy the fleet's storage.
    fleets[set.uid] = nil
    let changed: [String] = fleet.visit(set, hash: hash, &context)
    fleet.roll(set, hash: hash, changed: changed, &context)
    fleets[set.uid] = fleet
    let inUse = fleet.podCountsByHash
    Revisions.prune(
      revisions, limit: set.spec.revisionHistoryLimit ?? 10,
      inUse: { $0.uid == revision.uid || inUse[$0.metadata.labels[Revisions.label] ?? ""] != nil },
      &context)
    writeStatus(set, fleet.tally, &context)
  }

  /// Adopts matching pods, and releases those in `changed` that no longer match. Returns true if
  /// any pod changes its owner.
  private func claimPods(
    of set: Object<DaemonSet>, among changed: [Object<Pod>], _ context: inout Reconciliation
  ) -> Bool {
    guard let selector = set.spec.selector?.requirements else { return false }
    for pod in context.cache.strayPods(in: set.namespace)
    where !pod.metadata.isBeingDeleted && selector.matches(pod.metadata.labels) {
      context.adopt(pod: pod, by: set)
    }
    for pod in changed where !selector.matches(pod.metadata.labels) {
      context.release(pod: pod, from: set)
    }
    return !context.requests.isEmpty
  }

  private mutating func startTracking(_ set: Object<DaemonSet>, _ cache: ClusterCache) {
    var fleet = DaemonFleet()
    for pod in cache.managed(Pod.self, by: set.uid) { fleet.set(pod, isKept: true) }
    fleets[set.uid] = fleet
    order.removeAll { $0.key == set.key }
    order.append((set.uid, set.key))
  }

  private func writeStatus(
    _ set: Object<DaemonSet>, _ tally: DaemonFleet.Tally, _ context: inout Reconciliation
  ) {
    var status = set.status
    status.observedGeneration = set.metadata.generation
    status.desiredNumberScheduled = tally.desired
    status.currentNumberScheduled = tally.current
    status.numberMisscheduled = tally.misscheduled
    status.numberReady = tally.ready
    status.updatedNumberScheduled = tally.updated
    status.numberAvailable = tally.available
    status.numberUnavailable = tally.desired - tally.available
    context.updateStatus(of: set, \.status, to: status)
  }
}
