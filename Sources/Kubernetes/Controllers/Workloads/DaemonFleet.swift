import ClusterAPI
import DequeModule
import Messages
import Resources
import Simulation
import Tree

/// The pods of one DaemonSet by node, and what they add up to.
struct DaemonFleet: Sendable {
  /// One node's contribution to the DaemonSet's status.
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

  private struct Site: Sendable {
    /// Oldest first.
    var pods: [Object<Pod>] = []
    var tally = Tally()
  }

  private var sites = PagedDictionary<String, Site>()
  private var marked = PagedSet<String>()
  private var toVisit = Deque<String>()
  /// Nodes whose pod may be of an old template, in the order in which they are to be updated.
  private var toUpdate = Deque<String>()
  /// How many pods there are of each template but the newest.
  private(set) var oldHashes: [String: Int] = [:]
  /// Nodes whose pod is ready and not yet available.
  private var ripening: [String] = []
  private(set) var tally = Tally()
  private var template = PodTemplate()
  private var hash = ""
  private var minReadySeconds: Int32 = 0

  /// The pods on the nodes that the next reconcile visits.
  var markedPods: [Object<Pod>] { toVisit.flatMap { sites[$0]?.pods ?? [] } }

  // MARK: Inputs

  mutating func mark(_ node: String) {
    guard !node.isEmpty, marked.insert(node) else { return }
    toVisit.append(node)
  }

  mutating func set(_ pod: Object<Pod>, isKept: Bool) {
    let node = NodeFit.target(of: pod)
    guard !node.isEmpty else { return }
    var site = sites[node] ?? Site()
    if let place = site.pods.firstIndex(where: { $0.uid == pod.uid }) {
      count(site.pods[place], sign: -1)
      site.pods.remove(at: place)
    }
    if isKept {
      count(pod, sign: 1)
      let created = pod.metadata.creationTimestamp?.unixSeconds ?? 0
      let place =
        site.pods.firstIndex { ($0.metadata.creationTimestamp?.unixSeconds ?? 0) > created }
        ?? site.pods.count
      site.pods.insert(pod, at: place)
    }
    sites[node] = site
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
    let count = (oldHashes[hash] ?? 0) + sign
    oldHashes[hash] = count > 0 ? count : nil
  }

  /// Marks every node for reconciling when the template or `minReadySeconds` has changed.
  mutating func adjust(to set: Object<DaemonSet>, hash: String, _ cache: ClusterCache) {
    for node in ripening { mark(node) }
    ripening = []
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

  /// Brings every marked node in order, and returns their names.
  mutating func visit(_ set: Object<DaemonSet>, hash: String, _ look: inout Reconciliation)
    -> [String]
  {
    let names = Array(toVisit)
    while let name = toVisit.popFirst() {
      marked.remove(name)
      visit(name, set, hash, &look)
    }
    if !ripening.isEmpty { look.again(after: .seconds(1)) }
    return names
  }

  private mutating func visit(
    _ name: String, _ set: Object<DaemonSet>, _ hash: String, _ look: inout Reconciliation
  ) {
    var site = sites[name] ?? Site()
    let node = look.cache.get(Node.self, ObjectKey("", name))
    let verdict = node.map { DaemonPods.verdict(set, $0) } ?? (run: false, stay: false)
    var new = Tally()
    if verdict.run { new.desired = 1 }
    if verdict.run, site.pods.isEmpty {
      look.create(DaemonPods.pod(of: set, on: name, hash: hash))
      look.because(
        Text(
          "\(set.title) runs a pod on every node that it selects and tolerates, and \(name) has none.",
          "\(set.title) 要在每个被选中且污点可容忍的节点上运行一个 Pod，而 \(name) 上还没有。"))
      look.noteAction(
        "\(set.name) has no pod on \(name) yet and creates one.",
        "\(set.name) 在 \(name) 上还没有 Pod，创建一个。")
    }
    if !site.pods.isEmpty {
      if verdict.stay {
        prune(site.pods, set, name, &look)
      } else if node != nil {
        for pod in site.pods where !pod.metadata.isBeingDeleted {
          remove(pod, &look)
          look.because(
            node.map { NodeFit.fits(set.spec.template.spec, $0) } == true
              ? Text(
                "\(set.title) does not tolerate a NoExecute taint of \(name).",
                "\(set.title) 不容忍 \(name) 的 NoExecute 污点。")
              : Text(
                "\(name) no longer matches the nodeSelector or nodeAffinity of \(set.title).",
                "\(name) 不再满足 \(set.title) 的 nodeSelector 或 nodeAffinity。"))
        }
      }
      count(site.pods, verdict.run, set, hash, name, &new, look.now.unixSeconds)
    }
    tally.add(site.tally, sign: -1)
    tally.add(new, sign: 1)
    site.tally = new
    sites[name] = site.pods.isEmpty && node == nil ? nil : site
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
    case .some: ripening.append(name)
    case nil: break
    }
  }

  /// Ended pods make room for new ones; of several the oldest stays.
  private func prune(
    _ pods: [Object<Pod>], _ set: Object<DaemonSet>, _ node: String, _ look: inout Reconciliation
  ) {
    var hasOne = false
    for pod in pods where !pod.metadata.isBeingDeleted {
      switch pod.status.phase {
      case "Failed":
        look.event(
          set, "FailedDaemonPod",
          "Found failed daemon pod \(pod.key.text) on node \(node), will try to kill it",
          isWarning: true)
        remove(pod, &look)
      case "Succeeded":
        look.event(
          set, "SucceededDaemonPod",
          "Found succeeded daemon pod \(pod.key.text) on node \(node), will try to delete it")
        remove(pod, &look)
      default:
        if hasOne { remove(pod, &look) }
        hasOne = true
      }
    }
  }

  private func remove(_ pod: Object<Pod>, _ look: inout Reconciliation) {
    look.delete(pod, kind: Catalog.pods)
  }

  // MARK: Updating

  /// Takes away pods of an old template, as many as may be missing at a time.
  mutating func roll(
    _ set: Object<DaemonSet>, hash: String, changed: [String], _ look: inout Reconciliation
  ) {
    guard set.spec.updateStrategy.type == "RollingUpdate", !toUpdate.isEmpty else { return }
    let most = set.spec.updateStrategy.rollingUpdate?.maxUnavailable
    let limit = max(1, most?.count(of: tally.desired) ?? 1)
    var budget = limit -| (tally.desired -| tally.available)
    var waiting = Deque<String>()
    let rationale = Rationale(reason: {
      Text(
        "The pod template changed, and maxUnavailable lets \(set.title) replace \(limit) at a time.",
        "Pod 模板已修改，maxUnavailable 允许 \(set.title) 每次替换 \(limit) 个 Pod。")
    })
    while let name = toUpdate.popFirst() {
      let pods = sites[name]?.pods ?? []
      guard let old = pods.first(where: { $0.metadata.labels[Revisions.label] != hash }) else {
        continue
      }
      let isAvailable =
        old.secondsToAvailable(set.spec.minReadySeconds, now: look.now.unixSeconds) == 0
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
      remove(old, &look)
      look.explain(rationale)
      waiting.append(name)
    }
    // An old pod that is unavailable uses up the budget, so it cannot wait for its turn.
    let handled = Set(waiting)
    for name in changed where !handled.contains(name) && sites[name]?.tally.desired == 1 {
      for pod in sites[name]?.pods ?? []
      where pod.isActive && !pod.isReady && pod.metadata.labels[Revisions.label] != hash {
        remove(pod, &look)
        look.explain(rationale)
      }
    }
    for name in waiting.reversed() { toUpdate.prepend(name) }
  }
}
