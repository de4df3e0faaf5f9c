import ClusterAPI
import DequeModule
import Messages
import Resources
import Simulation
import Tree

/// One DaemonSet's pods by node, and the totals for its status.
///
/// Events mark nodes, and a reconcile visits only the marked ones, so its cost does not grow with
/// the cluster.
struct DaemonFleet: Sendable {
  /// The counts in a DaemonSet's status, for one node or summed over all nodes.
  struct Tally: Hashable, Sendable {
    var desired: Int32 = 0
    var current: Int32 = 0
    var misscheduled: Int32 = 0
    var ready: Int32 = 0
    var updated: Int32 = 0
    var available: Int32 = 0

    mutating func add(_ other: Tally, sign: Int32) {
      desired += sign * other.desired
      current += sign * other.current
      misscheduled += sign * other.misscheduled
      ready += sign * other.ready
      updated += sign * other.updated
      available += sign * other.available
    }
  }

  private struct NodeState: Sendable {
    /// Oldest first.
    var pods: [Object<Pod>] = []
    var tally = Tally()
  }

  private var nodeStates = PagedDictionary<String, NodeState>()
  private var marked = PagedSet<String>()
  private var toVisit = Deque<String>()
  /// Nodes whose pod may have an old template, in update order.
  private var toUpdate = Deque<String>()
  /// The number of pods with each revision hash, including the current one.
  private(set) var podCountsByHash: [String: Int] = [:]
  /// Nodes whose pod is ready and not yet available.
  private var awaitingAvailability: [String] = []
  private(set) var tally = Tally()
  private var template = PodTemplate()
  private var hash = ""
  private var minReadySeconds: Int32 = 0

  /// The pods on the nodes that the next reconcile visits.
  var markedPods: [Object<Pod>] { toVisit.flatMap { nodeStates[$0]?.pods ?? [] } }

  // MARK: Inputs

  mutating func mark(_ node: String) {
    guard !node.isEmpty, marked.insert(node) else { return }
    toVisit.append(node)
  }

  /// Removes the stored version of a pod, stores this version if `isKept` is true, and marks the
  /// pod's node.
  mutating func set(_ pod: Object<Pod>, isKept: Bool) {
    let node = NodeFit.target(of: pod)
    guard !node.isEmpty else { return }
    var nodeState = nodeStates[node] ?? NodeState()
    if let index = nodeState.pods.firstIndex(where: { $0.uid == pod.uid }) {
      count(nodeState.pods[index], sign: -1)
      nodeState.pods.remove(at: index)
    }
    if isKept {
      count(pod, sign: 1)
      let created = pod.metadata.creationTimestamp?.unixSeconds ?? 0
      let index =
        nodeState.pods.firstIndex { ($0.metadata.creationTimestamp?.unixSeconds ?? 0) > created }
        ?? nodeState.pods.count
      nodeState.pods.insert(pod, at: index)
    }
    nodeStates[node] = nodeState
    mark(node)
  }

  /// Adds a pod to the rolling update if it was adopted or relabeled with another revision.
  mutating func scheduleUpdateIfOutdated(_ pod: Object<Pod>) {
    guard pod.isActive, pod.metadata.labels[Revisions.label] != hash else { return }
    let node: String = NodeFit.target(of: pod)
    if !toUpdate.contains(node) { toUpdate.append(node) }
  }

  private mutating func count(_ pod: Object<Pod>, sign: Int) {
    let hash = pod.metadata.labels[Revisions.label] ?? ""
    let count = (podCountsByHash[hash] ?? 0) + sign
    podCountsByHash[hash] = count > 0 ? count : nil
  }

  /// Marks the nodes that are waiting for availability, or every node if the template or
  /// `minReadySeconds` has changed.
  mutating func adjust(to set: Object<DaemonSet>, hash: String, _ cache: ClusterCache) {
    for node in awaitingAvailability { mark(node) }
    awaitingAvailability = []
    let hasSameTemplate: Bool = template == set.spec.template && self.hash == hash
    if hasSameTemplate, minReadySeconds == set.spec.minReadySeconds { return }
    minReadySeconds = set.spec.minReadySeconds
    template = set.spec.template
    self.hash = hash
    toUpdate = []
    for record in cache.table(Catalog.nodes).records {
      mark(record.name)
      toUpdate.append(record.name)
    }
  }

  // MARK: Nodes

  /// Reconciles every marked node, and returns their names.
  mutating func visit(_ set: Object<DaemonSet>, hash: String, _ context: inout Reconciliation)
    -> [String]
  {
    let names = Array(toVisit)
    while let name = toVisit.popFirst() {
      marked.remove(name)
      visit(name, set, hash, &context)
    }
    if !awaitingAvailability.isEmpty { context.requeue(after: .seconds(1)) }
    return names
  }

  private mutating func visit(
    _ name: String, _ set: Object<DaemonSet>, _ hash: String, _ context: inout Reconciliation
  ) {
    var nodeState = nodeStates[name] ?? NodeState()
    let node = context.cache.get(Node.self, ObjectKey("", name))
    let verdict = node.map { DaemonPods.verdict(set, $0) } ?? (run: false, stay: false)
    var new = Tally()
    if verdict.run { new.desired = 1 }
    if verdict.run, nodeState.pods.isEmpty {
      context.create(DaemonPods.pod(of: set, on: name, hash: hash))
      context.because(
        Text(
          "\(set.title) runs a pod on every node that it selects and tolerates, and \(name) has none.",
          "\(set.title) 要在每个被选中且污点可容忍的节点上运行一个 Pod，而 \(name) 上还没有。"))
      context.noteAction(
        "\(set.name) has no pod on \(name) yet and creates one.",
        "\(set.name) 在 \(name) 上还没有 Pod，创建一个。")
    }
    if !nodeState.pods.isEmpty {
      if verdict.stay {
        prune(nodeState.pods, set, name, &context)
      } else if node != nil {
        for pod in nodeState.pods where !pod.metadata.isBeingDeleted {
          remove(pod, &context)
          context.because(
            node.map { NodeFit.fits(set.spec.template.spec, $0) } == true
              ? Text(
                "\(set.title) does not tolerate a NoExecute taint of \(name).",
                "\(set.title) 不容忍 \(name) 的 NoExecute 污点。")
              : Text(
                "\(name) no longer matches the nodeSelector or nodeAffinity of \(set.title).",
                "\(name) 不再满足 \(set.title) 的 nodeSelector 或 nodeAffinity。"))
        }
      }
      count(nodeState.pods, verdict.run, set, hash, name, &new, context.now.unixSeconds)
    }
    tally.add(nodeState.tally, sign: -1)
    tally.add(new, sign: 1)
    nodeState.tally = new
    nodeStates[name] = nodeState.pods.isEmpty && node == nil ? nil : nodeState
  }

  private mutating func count(
    _ pods: [Object<Pod>], _ runs: Bool, _ set: Object<DaemonSet>, _ hash: String, _ name: String,
    _ new: inout Tally, _ now: Int64
  ) {
    guard runs else { return new.misscheduled = 1 }
    new.current = 1
    guard let pod = pods.first else { return }
    if pod.status.isReady { new.ready = 1 }
    if pod.metadata.labels[Revisions.label] == hash { new.updated = 1 }
    switch pod.secondsToAvailable(set.spec.minReadySeconds, now: now) {
    case 0?: new.available = 1
    case .some: awaitingAvailability.append(name)
    case nil: break
    }
  }

  /// Deletes a node's terminated pods so that they are replaced, and all but the oldest of its
  /// other pods.
  private func prune(
    _ pods: [Object<Pod>], _ set: Object<DaemonSet>, _ node: String, _ context: inout Reconciliation
  ) {
    var hasKeptPod = false
    for pod in pods where !pod.metadata.isBeingDeleted {
      switch pod.status.phase {
      case "Failed":
        context.event(
          set, "FailedDaemonPod",
          "Found failed daemon pod \(pod.key.text) on node \(node), will try to kill it",
          isWarning: true)
        remove(pod, &context)
      case "Succeeded":
        context.event(
          set, "SucceededDaemonPod",
          "Found succeeded daemon pod \(pod.key.text) on node \(node), will try to delete it")
        remove(pod, &context)
      default:
        if hasKeptPod { remove(pod, &context) }
        hasKeptPod = true
      }
    }
  }

  private func remove(_ pod: Object<Pod>, _ context: inout Reconciliation) {
    context.delete(pod, kind: Catalog.pods)
  }

  // MARK: Updating

  /// Deletes pods with an old template, as far as `maxUnavailable` allows.
  ///
  /// - Parameter changed: the nodes that this reconcile has visited.
  mutating func roll(
    _ set: Object<DaemonSet>, hash: String, changed: [String], _ context: inout Reconciliation
  ) {
    guard set.spec.updateStrategy.type == "RollingUpdate", !toUpdate.isEmpty else { return }
    let maxUnavailable = set.spec.updateStrategy.rollingUpdate?.maxUnavailable
    let limit = max(1, maxUnavailable?.count(of: tally.desired) ?? 1)
    var budget = limit -| (tally.desired -| tally.available)
    var waiting = Deque<String>()
    let rationale = Rationale(reason: {
      Text(
        "The pod template changed, and maxUnavailable lets \(set.title) replace \(limit) at a time.",
        "Pod 模板已修改，maxUnavailable 允许 \(set.title) 每次替换 \(limit) 个 Pod。")
    })
    while let name = toUpdate.popFirst() {
      let pods = nodeStates[name]?.pods ?? []
      guard let old = pods.first(where: { $0.metadata.labels[Revisions.label] != hash }) else {
        continue
      }
      let isAvailable =
        old.secondsToAvailable(set.spec.minReadySeconds, now: context.now.unixSeconds) == 0
      if old.metadata.isBeingDeleted {
        // The pod is about to be unavailable, though it still counts as available.
        if isAvailable { budget -= 1 }
        waiting.append(name)
        continue
      }
      guard !isAvailable || budget > 0 else {
        // No more pods may be unavailable: this node and those after it wait.
        toUpdate.prepend(name)
        break
      }
      if isAvailable { budget -= 1 }
      remove(old, &context)
      context.explain(rationale)
      waiting.append(name)
    }
    // An unready old pod is replaced out of order, because it uses up the budget and would block
    // the update.
    let handled = Set(waiting)
    for name in changed where !handled.contains(name) && nodeStates[name]?.tally.desired == 1 {
      for pod in nodeStates[name]?.pods ?? []
      where pod.isActive && !pod.isReady && pod.metadata.labels[Revisions.label] != hash {
        remove(pod, &context)
        context.explain(rationale)
      }
    }
    for name in waiting.reversed() { toUpdate.prepend(name) }
  }
}
