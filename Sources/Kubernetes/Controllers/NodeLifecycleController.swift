import Resources
import Simulation
import Tree

/// Monitors node heartbeats, and taints unhealthy nodes so that their pods are evicted
/// (`pkg/controller/nodelifecycle`).
///
/// A node's conditions become Unknown when no heartbeat has arrived for the grace period. That
/// period is measured by the controller's clock, not by the timestamps that the node reports.
package struct NodeLifecycleController: Sendable {
  /// `--node-monitor-grace-period`, 50 s since v1.32.
  var grace: Milliseconds = .seconds(50)
  /// `--node-monitor-period`.
  var period: Milliseconds = .seconds(5)
  /// The time that `--node-startup-grace-period` (60 s) adds to `grace`.
  private var startupGrace: Milliseconds { Milliseconds(60_000 - grace.count) }
  /// The minimum time between NoExecute taints on two nodes (`--node-eviction-rate`, 0.1 per
  /// second).
  private static let evictionInterval = Milliseconds.seconds(10)

  static let notReady = "node.kubernetes.io/not-ready"
  static let unreachable = "node.kubernetes.io/unreachable"
  private static let unschedulable = "node.kubernetes.io/unschedulable"
  private static let pressures: [(condition: String, taint: String)] = [
    ("MemoryPressure", "node.kubernetes.io/memory-pressure"),
    ("DiskPressure", "node.kubernetes.io/disk-pressure"),
    ("PIDPressure", "node.kubernetes.io/pid-pressure"),
  ]

  /// The time of each node's last heartbeat, by node name.
  private var lastHeartbeats = PagedDictionary<String, Instant>()
  /// A lower bound on the last heartbeat of the nodes that are not Unknown yet. No node can have
  /// timed out until this is older than the grace period.
  private var oldestHeartbeat = Instant(microseconds: .max)
  /// Nodes that are not ready, or that still have a not-ready or unreachable NoExecute taint.
  private var unhealthyNodes = PagedSet<String>()
  /// The last decision for each unhealthy node: true to add the NoExecute taint, false to remove
  /// it.
  private var shouldEvict = PagedDictionary<String, Bool>()
  private var nextEviction = Instant.zero

  package init() {}

  mutating func observe(_ old: Object<Lease>?, _ new: Object<Lease>?, _ now: Instant) {
    guard let new, new.namespace == "kube-node-lease" else { return }
    if let old, old.spec.renewTime == new.spec.renewTime { return }
    lastHeartbeats[new.name] = now
    oldestHeartbeat = min(oldestHeartbeat, now)
  }

  mutating func observe(_ old: Object<Node>?, _ new: Object<Node>?, _ now: Instant) {
    guard let new else {
      guard let old else { return }
      lastHeartbeats[old.name] = nil
      unhealthyNodes.remove(old.name)
      shouldEvict[old.name] = nil
      return
    }
    let ready = new.status.condition("Ready")
    // A status update from the kubelet also counts as a heartbeat; a node that never sent one gets
    // extra time.
    if ready?.lastHeartbeatTime != old?.status.condition("Ready")?.lastHeartbeatTime {
      lastHeartbeats[new.name] = now
    } else if lastHeartbeats[new.name] == nil {
      lastHeartbeats[new.name] = ready == nil ? now + startupGrace : now
    }
    if expectsHeartbeat(new), let heartbeat = lastHeartbeats[new.name] {
      oldestHeartbeat = min(oldestHeartbeat, heartbeat)
    }
    let isTainted = new.spec.taints.contains {
      $0.effect == "NoExecute" && ($0.key == Self.notReady || $0.key == Self.unreachable)
    }
    if ready?.status != "True" || isTainted {
      unhealthyNodes.insert(new.name)
    } else if !unhealthyNodes.isEmpty {
      unhealthyNodes.remove(new.name)
      shouldEvict[new.name] = nil
    }
  }

  /// The periodic check. Returns the nodes that have timed out or whose eviction decision has
  /// changed. Watch events cover all other changes.
  mutating func monitor(_ cache: ClusterCache, _ now: Instant) -> [ObjectKey] {
    let decided =
      unhealthyNodes.isEmpty
      ? [] : decideEvictions(unhealthyNodes.sorted { $0.precedes($1) }, cache, now)
    return decided + timedOutNodes(cache, now)
  }

  private mutating func timedOutNodes(_ cache: ClusterCache, _ now: Instant) -> [ObjectKey] {
    guard hasExpired(oldestHeartbeat, now) else { return [] }
    var found: [ObjectKey] = []
    oldestHeartbeat = Instant(microseconds: .max)
    for node in cache.all(Node.self) where expectsHeartbeat(node) {
      guard let heartbeat = lastHeartbeats[node.name] else { continue }
      oldestHeartbeat = min(oldestHeartbeat, heartbeat)
      if hasExpired(heartbeat, now) { found.append(node.key) }
    }
    return found
  }

  /// Decides which unhealthy nodes get the NoExecute taint, and returns those whose decision
  /// changed. If no node is ready, none is tainted, because the fault is more likely the control
  /// plane's (`ComputeZoneState`, `handleDisruption`).
  private mutating func decideEvictions(
    _ names: [String], _ cache: ClusterCache, _ now: Instant
  ) -> [ObjectKey] {
    let nodes = cache.all(Node.self)
    let areAllNotReady = !nodes.contains(where: isReady)
    var changed: [ObjectKey] = []
    for name in names {
      let key = ObjectKey("", name)
      guard let node = cache.get(Node.self, key) else { continue }
      let evicts = !areAllNotReady && !isReady(node)
      if shouldEvict[name] == evicts { continue }
      if evicts, !takeEvictionSlot(node, nodes, now) { continue }
      shouldEvict[name] = evicts
      changed.append(key)
    }
    return changed
  }

  /// Applies the eviction rate limit, and returns false if the node must wait.
  ///
  /// A zone is disrupted if more than two of its nodes, and at least 55%, are not ready. Evictions
  /// then stop in a zone of up to 50 nodes, and are ten times slower in a larger one.
  private mutating func takeEvictionSlot(
    _ node: Object<Node>, _ nodes: [Object<Node>], _ now: Instant
  ) -> Bool {
    guard now >= nextEviction else { return false }
    let zone = nodes.filter { $0.zone == node.zone }
    let notReadyCount = zone.count { !isReady($0) }
    let isZoneDisrupted = notReadyCount > 2 && notReadyCount * 100 >= zone.count * 55
    if isZoneDisrupted, zone.count <= 50 { return false }
    nextEviction = now + (isZoneDisrupted ? Self.evictionInterval * 10 : Self.evictionInterval)
    return true
  }

  private func isReady(_ node: Object<Node>) -> Bool {
    node.status.condition("Ready")?.status == "True"
  }

  /// True when the node's Ready condition has not been set to Unknown yet.
  private func expectsHeartbeat(_ node: Object<Node>) -> Bool {
    node.status.condition("Ready")?.status != "Unknown"
  }

  private func hasExpired(_ heartbeat: Instant, _ now: Instant) -> Bool {
    heartbeat.microseconds < now.microseconds - grace.microseconds
  }

  // MARK: One node

  /// Updates a node's conditions and taints. `pods` are the pods bound to the node.
  func reconcile(_ pods: [ObjectKey], _ context: inout Reconciliation) {
    guard let node = context.cache.get(Node.self, context.key) else { return }
    if expectsHeartbeat(node), let heartbeat = lastHeartbeats[node.name],
      hasExpired(heartbeat, context.now)
    {
      return markUnknown(node, pods, &context)
    }
    let taints = desiredTaints(node, context.now)
    guard taints != node.spec.taints else { return }
    var body = node.body
    body.spec.taints = taints
    context.update(Object(node.metadata, body))
  }

  private func markUnknown(
    _ node: Object<Node>, _ pods: [ObjectKey], _ context: inout Reconciliation
  ) {
    var body = node.body
    // Only the kubelet's conditions change, because it would not restore others, such as
    // NetworkUnavailable.
    let types: [String] = ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"]
    for type in types where body.status.condition(type) == nil {
      body.status.conditions.append(neverUpdated(type, node, context.now))
    }
    for (index, condition) in body.status.conditions.enumerated()
    where condition.status != "Unknown" && types.contains(condition.type) {
      body.status.conditions[index].status = "Unknown"
      body.status.conditions[index].reason = "NodeStatusUnknown"
      body.status.conditions[index].message = "Kubelet stopped posting node status."
      body.status.conditions[index].lastTransitionTime = Time(context.now)
    }
    context.update(Object(node.metadata, body), subresource: "status")
    context.event(node, "NodeNotReady", "Node \(node.name) status is now: NodeNotReady")
    context.note(.silent(node.name))
    for key in pods { markNotReady(key, &context) }
  }

  /// Marks a pod whose state is unknown as not ready, which removes it from its Services
  /// (`MarkPodsNotReady`).
  private func markNotReady(_ key: ObjectKey, _ context: inout Reconciliation) {
    guard let pod = context.cache.get(Pod.self, key),
      let index = pod.status.conditions.firstIndex(where: { $0.type == "Ready" }),
      pod.status.conditions[index].status == "True"
    else { return }
    var body = pod.body
    body.status.conditions[index].status = "False"
    body.status.conditions[index].lastTransitionTime = Time(context.now)
    context.update(Object(pod.metadata, body), subresource: "status")
    context.event(pod, "NodeNotReady", "Node is not ready", isWarning: true)
  }

  private func neverUpdated(_ type: String, _ node: Object<Node>, _ now: Instant) -> NodeCondition {
    var condition = NodeCondition()
    condition.type = type
    condition.status = "Unknown"
    condition.reason = "NodeStatusNeverUpdated"
    condition.message = "Kubelet never posted node status."
    condition.lastHeartbeatTime = node.metadata.creationTimestamp
    condition.lastTransitionTime = Time(now)
    return condition
  }

  /// The node's taints, with those that this controller manages brought up to date. NoSchedule
  /// taints follow the conditions at once, whereas NoExecute taints follow `shouldEvict`, which is
  /// rate limited.
  private func desiredTaints(_ node: Object<Node>, _ now: Instant) -> [Taint] {
    var desired: [Taint] = []
    let taintKey: String? =
      switch node.status.condition("Ready")?.status {
      case "False"?: Self.notReady
      case "Unknown"?: Self.unreachable
      default: nil
      }
    if let taintKey { desired.append(Taint(key: taintKey, effect: "NoSchedule")) }
    switch shouldEvict[node.name] {
    case true?: if let taintKey { desired.append(Taint(key: taintKey, effect: "NoExecute")) }
    case false?: break
    case nil:
      desired += node.spec.taints.filter {
        $0.effect == "NoExecute" && [Self.notReady, Self.unreachable].contains($0.key)
      }
    }
    if node.spec.unschedulable {
      desired.append(Taint(key: Self.unschedulable, effect: "NoSchedule"))
    }
    for (type, key) in Self.pressures where node.status.condition(type)?.status == "True" {
      desired.append(Taint(key: key, effect: "NoSchedule"))
    }
    let managed =
      [Self.notReady, Self.unreachable, Self.unschedulable] + Self.pressures.map(\.taint)
    var taints = node.spec.taints.filter { taint in
      !managed.contains(taint.key)
        || desired.contains { $0.key == taint.key && $0.effect == taint.effect }
    }
    for taint in desired
    where !taints.contains(where: { $0.key == taint.key && $0.effect == taint.effect }) {
      var added = taint
      added.timeAdded = Time(now)
      taints.append(added)
    }
    return taints
  }
}
