import Resources
import Simulation
import Tree

/// Watches the nodes' signs of life: marks a silent one as unknown, and taints it so that pods move away.
///
/// After `pkg/controller/nodelifecycle`: a node from which nothing has been heard for the grace period, by the
/// controller's own clock, is unknown.
package struct NodeLifecycleController: Sendable {
  /// `--node-monitor-grace-period`, 50 s since v1.32.
  var grace: Milliseconds = .seconds(50)
  /// `--node-monitor-period`.
  var period: Milliseconds = .seconds(5)
  /// The time that `--node-startup-grace-period` (60 s) adds to `grace`.
  private var startupGrace: Milliseconds { Milliseconds(60_000 - grace.count) }
  /// One node in ten seconds is given over to eviction (`--node-eviction-rate`, 0.1 a second).
  private static let evictionInterval = Milliseconds.seconds(10)

  static let notReady = "node.kubernetes.io/not-ready"
  static let unreachable = "node.kubernetes.io/unreachable"
  private static let unschedulable = "node.kubernetes.io/unschedulable"
  private static let pressures: [(condition: String, taint: String)] = [
    ("MemoryPressure", "node.kubernetes.io/memory-pressure"),
    ("DiskPressure", "node.kubernetes.io/disk-pressure"),
    ("PIDPressure", "node.kubernetes.io/pid-pressure"),
  ]

  /// When each node was last heard of.
  private var signs = PagedDictionary<String, Instant>()
  /// A lower bound on the last heartbeat of all nodes not yet known to be silent; until it expires, no node needs a
  /// check.
  private var earliest = Instant(microseconds: .max)
  /// Nodes that are not ready, or that carry a taint from the time when they were not.
  private var unwell = PagedSet<String>()
  /// The last verdict for each unwell node: true to evict its pods, false to let them stay again.
  private var verdicts = PagedDictionary<String, Bool>()
  private var nextEviction = Instant.zero

  package init() {}

  mutating func observe(_ old: Object<Lease>?, _ new: Object<Lease>?, _ now: Instant) {
    guard let new, new.namespace == "kube-node-lease" else { return }
    if let old, old.spec.renewTime == new.spec.renewTime { return }
    signs[new.name] = now
    earliest = min(earliest, now)
  }

  mutating func observe(_ old: Object<Node>?, _ new: Object<Node>?, _ now: Instant) {
    guard let new else {
      guard let old else { return }
      signs[old.name] = nil
      unwell.remove(old.name)
      verdicts[old.name] = nil
      return
    }
    let ready = new.status.condition("Ready")
    // A status update from the kubelet also counts as a heartbeat; a node that never sent one gets extra time.
    if ready?.lastHeartbeatTime != old?.status.condition("Ready")?.lastHeartbeatTime {
      signs[new.name] = now
    } else if signs[new.name] == nil {
      signs[new.name] = ready == nil ? now + startupGrace : now
    }
    if isListenedTo(new), let sign = signs[new.name] { earliest = min(earliest, sign) }
    let isTainted = new.spec.taints.contains {
      $0.effect == "NoExecute" && ($0.key == Self.notReady || $0.key == Self.unreachable)
    }
    if ready?.status != "True" || isTainted {
      unwell.insert(new.name)
    } else if !unwell.isEmpty {
      unwell.remove(new.name)
      verdicts[new.name] = nil
    }
  }

  /// The nodes for which the periodic check finds work; the watch covers the others.
  mutating func monitor(_ cache: ClusterCache, _ now: Instant) -> [ObjectKey] {
    let judged = unwell.isEmpty ? [] : judge(unwell.sorted { $0.precedes($1) }, cache, now)
    return judged + silent(cache, now)
  }

  private mutating func silent(_ cache: ClusterCache, _ now: Instant) -> [ObjectKey] {
    guard isTooLongAgo(earliest, now) else { return [] }
    var found: [ObjectKey] = []
    earliest = Instant(microseconds: .max)
    for node in cache.all(Node.self) where isListenedTo(node) {
      guard let sign = signs[node.name] else { continue }
      earliest = min(earliest, sign)
      if isTooLongAgo(sign, now) { found.append(node.key) }
    }
    return found
  }

  /// Gives nodes over to eviction one after the other, and none where a zone is as good as lost: then the fault is
  /// likelier to be the controller's own (`ComputeZoneState`, `handleDisruption`).
  private mutating func judge(
    _ names: [String], _ cache: ClusterCache, _ now: Instant
  ) -> [ObjectKey] {
    let nodes = cache.all(Node.self)
    let isAllLost = !nodes.contains(where: isReady)
    var changed: [ObjectKey] = []
    for name in names {
      let key = ObjectKey("", name)
      guard let node = cache.get(Node.self, key) else { continue }
      let mayStay = isAllLost || isReady(node)
      if verdicts[name] == !mayStay || !mayStay && !takesTurn(node, nodes, now) { continue }
      verdicts[name] = !mayStay
      changed.append(key)
    }
    return changed
  }

  private mutating func takesTurn(
    _ node: Object<Node>, _ nodes: [Object<Node>], _ now: Instant
  ) -> Bool {
    guard now >= nextEviction else { return false }
    let zone = nodes.filter { $0.zone == node.zone }
    let lost = zone.count { !isReady($0) }
    let isLargelyLost = lost > 2 && lost * 100 >= zone.count * 55
    if isLargelyLost, zone.count <= 50 { return false }
    nextEviction = now + (isLargelyLost ? Self.evictionInterval * 10 : Self.evictionInterval)
    return true
  }

  private func isReady(_ node: Object<Node>) -> Bool {
    node.status.condition("Ready")?.status == "True"
  }

  /// True when the node's Ready condition has not been set to Unknown yet.
  private func isListenedTo(_ node: Object<Node>) -> Bool {
    node.status.condition("Ready")?.status != "Unknown"
  }

  private func isTooLongAgo(_ sign: Instant, _ now: Instant) -> Bool {
    sign.microseconds < now.microseconds - grace.microseconds
  }

  // MARK: One node

  /// Sees to a node's conditions and taints; `pods` are those that it has.
  func reconcile(_ pods: [ObjectKey], _ look: inout Reconciliation) {
    guard let node = look.cache.get(Node.self, look.key) else { return }
    if isListenedTo(node), let sign = signs[node.name], isTooLongAgo(sign, look.now) {
      return markUnknown(node, pods, &look)
    }
    let taints = wantedTaints(node, look.now)
    guard taints != node.spec.taints else { return }
    var body = node.body
    body.spec.taints = taints
    look.update(Object(node.metadata, body))
  }

  private func markUnknown(
    _ node: Object<Node>, _ pods: [ObjectKey], _ look: inout Reconciliation
  ) {
    var body = node.body
    // Other conditions, such as NetworkUnavailable, are not the kubelet's to restore.
    let types: [String] = ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"]
    for type in types where body.status.condition(type) == nil {
      body.status.conditions.append(neverUpdated(type, node, look.now))
    }
    for (index, condition) in body.status.conditions.enumerated()
    where condition.status != "Unknown" && types.contains(condition.type) {
      body.status.conditions[index].status = "Unknown"
      body.status.conditions[index].reason = "NodeStatusUnknown"
      body.status.conditions[index].message = "Kubelet stopped posting node status."
      body.status.conditions[index].lastTransitionTime = Time(look.now)
    }
    look.update(Object(node.metadata, body), subresource: "status")
    look.event(node, "NodeNotReady", "Node \(node.name) status is now: NodeNotReady")
    look.note(.silent(node.name))
    for key in pods { markNotReady(key, &look) }
  }

  /// Marks a pod whose state is unknown as not ready, which removes it from its Services (`MarkPodsNotReady`).
  private func markNotReady(_ key: ObjectKey, _ look: inout Reconciliation) {
    guard let pod = look.cache.get(Pod.self, key),
      let place = pod.status.conditions.firstIndex(where: { $0.type == "Ready" }),
      pod.status.conditions[place].status == "True"
    else { return }
    var body = pod.body
    body.status.conditions[place].status = "False"
    body.status.conditions[place].lastTransitionTime = Time(look.now)
    look.update(Object(pod.metadata, body), subresource: "status")
    look.event(pod, "NodeNotReady", "Node is not ready", isWarning: true)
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

  /// The taints that follow from the node's state, beside those that people set. Those against new pods come and go with
  /// it; those that drive pods away wait for their turn.
  private func wantedTaints(_ node: Object<Node>, _ now: Instant) -> [Taint] {
    var wanted: [Taint] = []
    let cause: String? =
      switch node.status.condition("Ready")?.status {
      case "False"?: Self.notReady
      case "Unknown"?: Self.unreachable
      default: nil
      }
    if let cause { wanted.append(Taint(key: cause, effect: "NoSchedule")) }
    switch verdicts[node.name] {
    case true?: if let cause { wanted.append(Taint(key: cause, effect: "NoExecute")) }
    case false?: break
    case nil:
      wanted += node.spec.taints.filter {
        $0.effect == "NoExecute" && [Self.notReady, Self.unreachable].contains($0.key)
      }
    }
    if node.spec.unschedulable {
      wanted.append(Taint(key: Self.unschedulable, effect: "NoSchedule"))
    }
    for (type, key) in Self.pressures where node.status.condition(type)?.status == "True" {
      wanted.append(Taint(key: key, effect: "NoSchedule"))
    }
    let managed =
      [Self.notReady, Self.unreachable, Self.unschedulable] + Self.pressures.map(\.taint)
    var taints = node.spec.taints.filter { taint in
      !managed.contains(taint.key)
        || wanted.contains { $0.key == taint.key && $0.effect == taint.effect }
    }
    for taint in wanted
    where !taints.contains(where: { $0.key == taint.key && $0.effect == taint.effect }) {
      var added = taint
      added.timeAdded = Time(now)
      taints.append(added)
    }
    return taints
  }
}
