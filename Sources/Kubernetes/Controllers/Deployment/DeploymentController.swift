import Resources
import Simulation
import Tree

/// Creates and scales ReplicaSets to roll out each Deployment's pod template
/// (`pkg/controller/deployment`).
package struct DeploymentController: Sendable {
  package init() {}

  /// A Deployment with its ReplicaSets as the cache shows them.
  struct Rollout {
    var deployment: Object<Deployment>
    /// The ReplicaSet with the current template; nil until it is created.
    var new: Object<ReplicaSet>?
    /// The other ReplicaSets, oldest first.
    var old: [Object<ReplicaSet>]

    var all: [Object<ReplicaSet>] { old + (new.map { [$0] } ?? []) }
    var replicas: Int32 { deployment.spec.replicas ?? 1 }
    var isRolling: Bool { deployment.spec.strategy.type == "RollingUpdate" }
  }

  func reconcile(_ context: inout Reconciliation) {
    guard let deployment = context.cache.get(Deployment.self, context.key) else { return }
    if claimReplicaSets(of: deployment, &context) { return }
    var rollout = rollout(of: deployment, context.cache)
    if deployment.metadata.isBeingDeleted { return writeStatus(rollout, &context) }
    context.holds?.explainReplicas(
      rollout, limit: limits(rollout).effectiveUnavailable, context.cache)
    updatePauseCondition(&rollout, &context)
    if deployment.spec.paused { return pause(rollout, &context) }
    if isScaling(rollout) { return scale(rollout, &context) }
    switch deployment.spec.strategy.type {
    case "Recreate": recreate(rollout, &context)
    default: roll(rollout, &context)
    }
  }

  // MARK: ReplicaSets

  /// Adopts and releases ReplicaSets by their labels. Returns true if any changes its owner.
  private func claimReplicaSets(of deployment: Object<Deployment>, _ context: inout Reconciliation)
    -> Bool
  {
    guard !deployment.metadata.isBeingDeleted, let selector = deployment.spec.selector?.requirements
    else { return false }
    for record in context.cache.table(Catalog.replicaSets).sorted(namespace: deployment.namespace) {
      let owner: String? = record.controllerUID
      if owner == nil, !record.metadata.isBeingDeleted, selector.matches(record.metadata.labels) {
        context.adopt(record, kind: Catalog.replicaSets, by: deployment)
      } else if owner == deployment.uid, !selector.matches(record.metadata.labels) {
        context.release(record, kind: Catalog.replicaSets, from: deployment)
      }
    }
    return !context.requests.isEmpty
  }

  private func rollout(of deployment: Object<Deployment>, _ cache: ClusterCache) -> Rollout {
    let sets = cache.managed(ReplicaSet.self, by: deployment.uid).sorted { left, right in
      let leftTime = left.metadata.creationTimestamp ?? Time(unixSeconds: 0)
      let rightTime = right.metadata.creationTimestamp ?? Time(unixSeconds: 0)
      return leftTime == rightTime ? left.name.precedes(right.name) : leftTime < rightTime
    }
    let new = sets.first { TemplateHash.isSame($0.spec.template, deployment.spec.template) }
    return Rollout(
      deployment: deployment, new: new, old: sets.filter { $0.uid != new?.uid })
  }

  /// Returns the ReplicaSet with the current template. If it first has to be updated or created,
  /// this requests the write and returns nil. It is created only if `create` is true.
  func newReplicaSet(
    _ rollout: Rollout, _ context: inout Reconciliation, create: Bool
  ) -> Object<ReplicaSet>? {
    let deployment = rollout.deployment
    let revision = (rollout.old.map(\.revision).max() ?? 0) +| 1
    if let new = rollout.new {
      var metadata = new.metadata
      copyAnnotations(from: deployment.metadata, to: &metadata)
      if new.revision < revision { setRevision(revision, &metadata) }
      var body = new.body
      body.spec.minReadySeconds = deployment.spec.minReadySeconds
      if metadata != new.metadata || body != new.body {
        context.update(Object(metadata, body))
        return nil
      }
      if deployment.revision != new.revision { writeRevision(new.revision, rollout, &context) }
      return new
    }
    guard create else { return nil }
    makeReplicaSet(rollout, revision, &context)
    return nil
  }

  private func makeReplicaSet(
    _ rollout: Rollout, _ revision: Int64, _ context: inout Reconciliation
  ) {
    let deployment = rollout.deployment
    let hash = TemplateHash.text(
      deployment.spec.template, collisions: deployment.status.collisionCount)
    if collides(hash, of: deployment, context.cache) {
      var status: DeploymentStatus = deployment.status
      status.collisionCount = (status.collisionCount ?? 0) +| 1
      return context.updateStatus(of: deployment, \.status, to: status)
    }
    var set = ReplicaSet()
    set.spec.template = deployment.spec.template
    set.spec.template.metadata.labels["pod-template-hash"] = hash
    var selector = deployment.spec.selector ?? LabelSelector()
    selector.matchLabels["pod-template-hash"] = hash
    set.spec.selector = selector
    set.spec.minReadySeconds = deployment.spec.minReadySeconds
    let replicas = newReplicas(rollout, nil)
    set.spec.replicas = replicas
    var metadata = Metadata(
      name: deployment.name + "-" + hash, namespace: deployment.namespace,
      labels: set.spec.template.metadata.labels)
    metadata.ownerReferences = [deployment.controllerReference]
    copyAnnotations(from: deployment.metadata, to: &metadata)
    setRevision(revision, &metadata)
    setReplicaAnnotations(rollout, &metadata)
    context.create(Object(metadata, set))
    context.because(reasonForNewSet(rollout))
    if replicas > 0 { announceScale(deployment, metadata.name, from: 0, to: replicas, &context) }
    var deploymentMetadata = deployment.metadata
    setRevision(revision, &deploymentMetadata)
    context.update(Object(deploymentMetadata, deployment.body))
  }

  /// True if another ReplicaSet already has the name for this hash, as after an edit to its
  /// template or labels. A ReplicaSet left by a deleted Deployment of the same name does not count,
  /// because the garbage collector is about to remove it.
  private func collides(_ hash: String, of deployment: Object<Deployment>, _ cache: ClusterCache)
    -> Bool
  {
    let key = ObjectKey(deployment.namespace, deployment.name + "-" + hash)
    guard let other = cache.get(ReplicaSet.self, key) else { return false }
    guard let owner = other.metadata.controller else { return true }
    return owner.name != deployment.name || owner.uid == deployment.uid
  }

  /// The size that the new ReplicaSet should have now (`NewRSNewReplicas`).
  func newReplicas(_ rollout: Rollout, _ new: Object<ReplicaSet>?) -> Int32 {
    let total: Int32 = rollout.all.reduce(0) { $0 +| ($1.spec.replicas ?? 0) }
    return limits(rollout).newReplicaSetSize(
      newReplicas: new?.spec.replicas ?? 0, allReplicas: total)
  }

  func limits(_ rollout: Rollout) -> RollingArithmetic {
    RollingArithmetic(rollout.deployment.spec)
  }

  /// Sets a ReplicaSet's size, with an event when it changes.
  func scale(
    _ set: Object<ReplicaSet>, to replicas: Int32, _ rollout: Rollout,
    _ context: inout Reconciliation
  ) {
    let before = set.spec.replicas ?? 0
    var metadata = set.metadata
    setReplicaAnnotations(rollout, &metadata)
    guard before != replicas || metadata != set.metadata else { return }
    var body = set.body
    body.spec.replicas = replicas
    context.update(Object(metadata, body))
    if before != replicas {
      context.because(reason(forScaling: set, rollout))
      announceScale(rollout.deployment, set.name, from: before, to: replicas, &context)
    }
  }

  private func announceScale(
    _ deployment: Object<Deployment>, _ set: String, from: Int32, to: Int32,
    _ context: inout Reconciliation
  ) {
    let direction = to > from ? "up" : "down"
    context.eventOnSuccess(
      deployment, "ScalingReplicaSet",
      "Scaled \(direction) replica set \(set) from \(from) to \(to)")
    context.noteAction(
      "\(deployment.name) scales \(set) \(direction) from \(from) to \(to).",
      "\(deployment.name) 将 \(set) 从 \(from) 个副本调整为 \(to) 个。")
  }
}
