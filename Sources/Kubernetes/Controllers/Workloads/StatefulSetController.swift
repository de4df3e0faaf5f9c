import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

/// Creates, deletes and updates each StatefulSet's pods in order of their ordinals
/// (`pkg/controller/statefulset`).
enum StatefulSetController {
  /// A StatefulSet with its pods, sorted by ordinal. `current` is the revision before a rollout,
  /// and `update` is the revision of the latest template.
  struct SyncState {
    let set: Object<StatefulSet>
    let current: Object<ControllerRevision>
    let update: Object<ControllerRevision>
    var pods: [(ordinal: Int32, pod: Object<Pod>)]

    /// The lowest desired ordinal.
    var first: Int32 { self.set.spec.ordinals?.start ?? 0 }
    /// The highest desired ordinal, which is less than `first` if there are no replicas.
    var last: Int32 { first +| ((self.set.spec.replicas ?? 1) -| 1) }
    var isOrdered: Bool { self.set.spec.podManagementPolicy != "Parallel" }
    var partition: Int32 { self.set.spec.updateStrategy.rollingUpdate?.partition ?? 0 }

    /// Finds the pod with an ordinal by binary search.
    func pod(_ ordinal: Int32) -> Object<Pod>? {
      var low = 0
      var high = pods.count
      while low < high {
        let middle = (low + high) / 2
        if pods[middle].ordinal < ordinal { low = middle + 1 } else { high = middle }
      }
      return low < pods.count && pods[low].ordinal == ordinal ? pods[low].pod : nil
    }
    func isOutdated(_ pod: Object<Pod>) -> Bool {
      pod.metadata.labels[Revisions.label] != update.name && !pod.metadata.isBeingDeleted
    }
    func isHealthy(_ pod: Object<Pod>) -> Bool {
      pod.status.isReady && !pod.metadata.isBeingDeleted
    }
    func isAvailable(_ pod: Object<Pod>, _ now: Instant) -> Bool {
      pod.secondsToAvailable(set.spec.minReadySeconds, now: now.unixSeconds) == 0
    }
  }

  static func reconcile(_ context: inout Reconciliation) {
    guard let set = context.cache.get(StatefulSet.self, context.key), !set.metadata.isBeingDeleted,
      !claimPods(of: set, &context)
    else { return }
    let revisions = Revisions.all(of: set, context.cache)
    guard
      let update = Revisions.current(
        set, set.spec.template, collisions: set.status.collisionCount, revisions, &context)
    else { return }
    let current = revisions.first { $0.name == set.status.currentRevision } ?? update
    let state = SyncState(
      set: set, current: current, update: update, pods: pods(of: set, context.cache))
    let earlierRequestCount = context.requests.count
    manage(state, &context)
    let inUse = state.pods.map { $0.pod.metadata.labels[Revisions.label] ?? "" }
    Revisions.prune(
      revisions, limit: set.spec.revisionHistoryLimit ?? 10,
      inUse: { $0.uid == update.uid || $0.uid == current.uid || inUse.contains($0.name) }, &context)
    writeStatus(state, &context)
    if context.requests.count == earlierRequestCount { waitForAvailability(state, &context) }
  }

  /// Adopts and releases pods by their labels. Returns true if any pod changes its owner.
  private static func claimPods(of set: Object<StatefulSet>, _ context: inout Reconciliation)
    -> Bool
  {
    guard let selector = set.spec.selector?.requirements else { return false }
    let prefix = set.name + "-"
    for pod in context.cache.strayPods(in: set.namespace) {
      guard pod.isActive, pod.name.hasPrefix(prefix),
        Int32(pod.name.dropFirst(prefix.count)) != nil,
        selector.matches(pod.metadata.labels)
      else { continue }
      context.adopt(pod: pod, by: set)
    }
    for pod in context.cache.managed(Pod.self, by: set.uid)
    where !selector.matches(pod.metadata.labels) {
      context.release(pod: pod, from: set)
    }
    return !context.requests.isEmpty
  }

  private static func pods(
    of set: Object<StatefulSet>, _ cache: ClusterCache
  ) -> [(ordinal: Int32, pod: Object<Pod>)] {
    cache.managed(Pod.self, by: set.uid).compactMap { pod in
      let prefix = set.name + "-"
      guard pod.name.hasPrefix(prefix), let number = Int32(pod.name.dropFirst(prefix.count))
      else { return nil }
      return (ordinal: number, pod: pod)
    }.sorted { $0.ordinal < $1.ordinal }
  }

  // MARK: Pods

  private static func manage(_ state: SyncState, _ context: inout Reconciliation) {
    var awaited: Object<Pod>?
    let isScaledUp: Bool = scaleUp(state, &awaited, &context)
    context.holds?.explainReplicas(state, waitingFor: awaited)
    context.holds?.explainRetainedClaims(state, context.cache)
    guard isScaledUp, scaleDown(state, &context) else { return }
    guard state.set.spec.updateStrategy.type == "RollingUpdate" else { return }
    roll(state, &context)
  }

  /// The most creations per reconcile; the new pods trigger the next reconcile.
  private static let burst = 500

  /// Creates missing pods and deletes terminated ones. Returns false if the reconcile must stop and
  /// wait.
  ///
  /// - Parameter awaited: set to the pod that `OrderedReady` is waiting for, if any.
  private static func scaleUp(
    _ state: SyncState, _ awaited: inout Object<Pod>?, _ context: inout Reconciliation
  ) -> Bool {
    guard state.first <= state.last else { return true }
    var created = 0
    for ordinal in state.first...state.last {
      guard let pod = state.pod(ordinal) else {
        create(ordinal, state, &context)
        created += 1
        if state.isOrdered || created == burst { return false }
        continue
      }
      if pod.body.isTerminal, !pod.metadata.isBeingDeleted {
        replace(pod, state, &context)
        if state.isOrdered { return false }
        continue
      }
      // The creation of a claim may have failed (`createMissingPersistentVolumeClaims`).
      if pod.spec.nodeName.isEmpty, pod.isActive { createMissingClaims(ordinal, state, &context) }
      guard state.isOrdered else { continue }
      if pod.metadata.isBeingDeleted || !state.isHealthy(pod)
        || !state.isAvailable(pod, context.now)
      {
        awaited = pod
        return false
      }
    }
    return true
  }

  private static func replace(
    _ pod: Object<Pod>, _ state: SyncState, _ context: inout Reconciliation
  ) {
    let set = state.set
    let hasFailed = pod.status.phase == "Failed"
    context.event(
      set, hasFailed ? "RecreatingFailedPod" : "RecreatingTerminatedPod",
      "StatefulSet \(set.key.text) is recreating \(hasFailed ? "failed" : "terminated") Pod \(pod.name)",
      isWarning: hasFailed)
    context.delete(pod, kind: Catalog.pods)
  }

  /// Deletes the pods outside the desired ordinals, highest first. Returns false if the reconcile
  /// must stop and wait.
  private static func scaleDown(_ state: SyncState, _ context: inout Reconciliation) -> Bool {
    let condemned = state.pods.filter { $0.ordinal > state.last || $0.ordinal < state.first }
    for (ordinal, pod) in condemned.reversed() {
      if pod.metadata.isBeingDeleted {
        if state.isOrdered { return false }
        continue
      }
      context.delete(pod, kind: Catalog.pods)
      context.explain(state.removal(of: ordinal))
      if state.isOrdered { return false }
    }
    return condemned.isEmpty || !state.isOrdered
  }

  /// Deletes the outdated pod with the highest ordinal at or above the partition, once all higher
  /// pods are available.
  private static func roll(_ state: SyncState, _ context: inout Reconciliation) {
    let lowest = max(state.first, state.first +| state.partition)
    guard lowest <= state.last else { return }
    for ordinal in (lowest...state.last).reversed() {
      guard let pod = state.pod(ordinal) else { return }
      if state.isOutdated(pod) {
        context.delete(pod, kind: Catalog.pods)
        context.because(
          Text(
            "The pod template changed, and a StatefulSet replaces its pods one at a time, from the highest ordinal down.",
            "Pod 模板已修改，StatefulSet 会从最大的序号开始逐个替换 Pod。"))
        context.noteAction(
          "\(state.set.name) replaces \(pod.name), whose template is outdated.",
          "\(state.set.name) 替换模板过旧的 \(pod.name)。")
        return
      }
      if !state.isHealthy(pod) || !state.isAvailable(pod, context.now) { return }
    }
  }

  private static func create(_ ordinal: Int32, _ state: SyncState, _ context: inout Reconciliation)
  {
    let usesOld =
      state.set.spec.updateStrategy.type == "RollingUpdate"
      && ordinal < state.first +| state.partition
    let revision = usesOld ? state.current : state.update
    let template = Revisions.template(of: revision.body) ?? state.set.spec.template
    createMissingClaims(ordinal, state, &context)
    context.create(StatefulSetPods.pod(of: state.set, ordinal, template, revision: revision.name))
    context.explain(state.creation(of: ordinal))
  }

  private static func createMissingClaims(
    _ ordinal: Int32, _ state: SyncState, _ context: inout Reconciliation
  ) {
    for claim in StatefulSetPods.claims(of: state.set, ordinal)
    where context.cache.get(PersistentVolumeClaim.self, claim.key) == nil {
      context.create(claim)
      context.because(
        Text(
          "volumeClaimTemplates gives each pod its own claim.",
          "volumeClaimTemplates 为每个 Pod 各创建一个 PVC。"))
    }
  }

  // MARK: Status

  private static func writeStatus(_ state: SyncState, _ context: inout Reconciliation) {
    let set = state.set
    var status = set.status
    let nonTerminal = state.pods.filter { !$0.pod.body.isTerminal }.map(\.pod)
    func count(_ isCounted: (Object<Pod>) -> Bool) -> Int32 {
      Int32(nonTerminal.filter(isCounted).count)
    }
    func podCount(_ revision: Object<ControllerRevision>) -> Int32 {
      count {
        $0.metadata.labels[Revisions.label] == revision.name && !$0.metadata.isBeingDeleted
      }
    }
    status.observedGeneration = set.metadata.generation
    status.replicas = Int32(nonTerminal.count)
    status.readyReplicas = count { $0.status.isReady }
    status.availableReplicas = count { state.isAvailable($0, context.now) }
    status.currentRevision = state.current.name
    status.updateRevision = state.update.name
    status.currentReplicas = podCount(state.current)
    status.updatedReplicas = podCount(state.update)
    if status.collisionCount == nil { status.collisionCount = 0 }
    let isRolloutComplete =
      status.updatedReplicas == status.replicas && status.readyReplicas == status.replicas
    if set.spec.updateStrategy.type == "RollingUpdate", isRolloutComplete {
      status.currentReplicas = status.updatedReplicas
      status.currentRevision = status.updateRevision
    }
    context.updateStatus(of: set, \.status, to: status)
  }

  private static func waitForAvailability(_ state: SyncState, _ context: inout Reconciliation) {
    guard state.set.spec.minReadySeconds > 0 else { return }
    let waits = state.pods.compactMap {
      $0.pod.secondsToAvailable(state.set.spec.minReadySeconds, now: context.now.unixSeconds)
    }.filter { $0 > 0 }
    if let next = waits.min() { context.requeue(after: .seconds(next)) }
  }

  // MARK: Events

  static func handleResponse(
    _ request: Request, _ response: Response, _ key: ObjectKey, _ cache: ClusterCache
  ) -> [EventDraft] {
    guard let set = cache.get(StatefulSet.self, key),
      request.kind == Catalog.pods || request.kind == Catalog.claims
    else { return [] }
    let isPod = request.kind == Catalog.pods
    let verb = request.verb == .create ? "create" : "delete"
    guard request.verb == .create || request.verb == .delete else { return [] }
    let name = bodyName(request)
    let subject =
      isPod
      ? "Pod \(name)" : "Claim \(name) Pod \(StatefulSetPods.podName(ofClaim: name, set.name))"
    var draft = EventDraft(
      object: set,
      reason: request.verb == .create ? "SuccessfulCreate" : "SuccessfulDelete",
      message: "\(verb) \(subject) in StatefulSet \(set.name) success" + (isPod ? "ful" : ""),
      isWarning: false)
    if let failure = response.failure {
      if failure.reason == "AlreadyExists" || failure.code == 404 { return [] }
      draft = EventDraft(
        object: draft.object, reason: request.verb == .create ? "FailedCreate" : "FailedDelete",
        message: "\(verb) \(subject) in StatefulSet \(set.name) failed error: \(failure.message)",
        isWarning: true)
    }
    return [draft]
  }

  private static func bodyName(_ request: Request) -> String {
    if case .record(let record) = request.body { return record.name }
    return request.name
  }
}
