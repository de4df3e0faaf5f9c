import Messages
import Resources
import Simulation
import Tree

extension DeploymentController {
  /// Takes one step of a rolling update: scales either the new ReplicaSet up or the old ones down.
  func roll(_ rollout: Rollout, _ context: inout Reconciliation) {
    guard let new = newReplicaSet(rollout, &context, create: true) else {
      return writeStatusUnlessBusy(rollout, &context)
    }
    if scaleUp(new, rollout, &context) { return writeStatusUnlessBusy(rollout, &context) }
    if scaleDown(new, rollout, &context) { return writeStatusUnlessBusy(rollout, &context) }
    if isComplete(rollout) { cleanUp(rollout, &context) }
    writeStatusUnlessBusy(rollout, &context)
  }

  /// Resizes the new ReplicaSet as far as `maxSurge` allows. Returns true if its size changes.
  private func scaleUp(
    _ new: Object<ReplicaSet>, _ rollout: Rollout, _ context: inout Reconciliation
  ) -> Bool {
    let current = new.spec.replicas ?? 0
    let desired = current > rollout.replicas ? rollout.replicas : newReplicas(rollout, new)
    guard desired != current else { return false }
    scale(new, to: desired, rollout, &context)
    return true
  }

  /// Scales down the old ReplicaSets: unavailable pods first, then as many available ones as
  /// `maxUnavailable` allows. Returns true if any size changes.
  private func scaleDown(
    _ new: Object<ReplicaSet>, _ rollout: Rollout, _ context: inout Reconciliation
  ) -> Bool {
    let old = rollout.old.filter { ($0.spec.replicas ?? 0) > 0 }
    guard !old.isEmpty else { return false }
    let totalReplicas = rollout.all.reduce(Int32(0)) { $0 +| ($1.spec.replicas ?? 0) }
    let minAvailable = limits(rollout).minAvailable
    let newUnavailable = (new.spec.replicas ?? 0) -| new.status.availableReplicas
    let maxScaleDown = totalReplicas -| minAvailable -| newUnavailable
    guard maxScaleDown > 0 else { return false }
    var sizes = old.map { $0.spec.replicas ?? 0 }
    cleanUpUnhealthy(old, &sizes, maxScaleDown)
    scaleDownHealthy(rollout, &sizes, minAvailable)
    var hasScaled = false
    for (set, size) in zip(old, sizes) where size != set.spec.replicas ?? 0 {
      scale(set, to: size, rollout, &context)
      hasScaled = true
    }
    return hasScaled
  }

  private func cleanUpUnhealthy(
    _ old: [Object<ReplicaSet>], _ sizes: inout [Int32], _ maxScaleDown: Int32
  ) {
    var removed: Int32 = 0
    for (index, set) in old.enumerated() {
      guard removed < maxScaleDown else { break }
      guard sizes[index] > 0, sizes[index] != set.status.availableReplicas else { continue }
      let count = min(maxScaleDown -| removed, sizes[index] -| set.status.availableReplicas)
      guard count > 0 else { continue }
      sizes[index] = sizes[index] -| count
      removed = removed +| count
    }
  }

  private func scaleDownHealthy(_ rollout: Rollout, _ sizes: inout [Int32], _ minAvailable: Int32) {
    let available = rollout.all.reduce(Int32(0)) { $0 +| $1.status.availableReplicas }
    var removable = available -| minAvailable
    for index in sizes.indices where removable > 0 && sizes[index] > 0 {
      let count = min(sizes[index], removable)
      sizes[index] = sizes[index] -| count
      removable = removable -| count
    }
  }

  /// Takes one step of the Recreate strategy, which creates new pods only after all old pods have
  /// stopped.
  func recreate(_ rollout: Rollout, _ context: inout Reconciliation) {
    let old = rollout.old.filter { ($0.spec.replicas ?? 0) > 0 }
    if !old.isEmpty {
      for set in old { scale(set, to: 0, rollout, &context) }
      return writeStatusUnlessBusy(rollout, &context)
    }
    let isOldRunning = rollout.old.contains { set in
      context.cache.managed(Pod.self, by: set.uid).contains { !$0.body.isTerminal }
    }
    if isOldRunning { return writeStatusUnlessBusy(rollout, &context) }
    guard let new = newReplicaSet(rollout, &context, create: true) else {
      return writeStatusUnlessBusy(rollout, &context)
    }
    scale(new, to: rollout.replicas, rollout, &context)
    if isComplete(rollout) { cleanUp(rollout, &context) }
    writeStatusUnlessBusy(rollout, &context)
  }

  func isComplete(_ rollout: Rollout) -> Bool {
    let status = rollout.deployment.status
    return status.updatedReplicas == rollout.replicas && status.replicas == rollout.replicas
      && status.availableReplicas == rollout.replicas
      && status.observedGeneration >= rollout.deployment.metadata.generation
  }

  /// Deletes old ReplicaSets beyond the history limit.
  private func cleanUp(_ rollout: Rollout, _ context: inout Reconciliation) {
    let limit = Int(rollout.deployment.spec.revisionHistoryLimit ?? 10)
    let candidates = rollout.old.filter { !$0.metadata.isBeingDeleted }
      .sorted { $0.revision == $1.revision ? $0.name.precedes($1.name) : $0.revision < $1.revision }
    guard candidates.count > limit else { return }
    for set in candidates.prefix(candidates.count - limit)
    where set.status.replicas == 0 && (set.spec.replicas ?? 0) == 0 {
      context.delete(set, kind: Catalog.replicaSets)
      context.because(
        Text(
          "The Deployment has revisionHistoryLimit: \(limit), so its oldest ReplicaSet goes.",
          "Deployment 的 revisionHistoryLimit 是 \(limit)，因此最旧的 ReplicaSet 被删除。"))
    }
  }

  // MARK: Scaling and pausing

  /// True when the desired replicas have changed since the ReplicaSets were last reconciled.
  func isScaling(_ rollout: Rollout) -> Bool {
    rollout.all.contains { set in
      guard (set.spec.replicas ?? 0) > 0,
        let desired = set.metadata.annotations[DeploymentAnnotation.desiredReplicas]
      else { return false }
      return Int32(desired) != rollout.replicas
    }
  }

  /// Reconciles a paused Deployment, which is still scaled but gets no new ReplicaSet.
  func pause(_ rollout: Rollout, _ context: inout Reconciliation) {
    _ = newReplicaSet(rollout, &context, create: false)
    if context.requests.isEmpty {
      scale(rollout, &context)
    } else {
      writeStatusUnlessBusy(rollout, &context)
    }
  }

  /// Scales the ReplicaSets to the Deployment's replicas. If several have pods, they are scaled in
  /// proportion to their sizes.
  func scale(_ rollout: Rollout, _ context: inout Reconciliation) {
    let active = rollout.all.filter { ($0.spec.replicas ?? 0) > 0 }
    if active.count <= 1, let only = active.first ?? rollout.new ?? rollout.old.last {
      scale(only, to: rollout.replicas, rollout, &context)
      return writeStatusUnlessBusy(rollout, &context)
    }
    if let new = rollout.new, new.status.availableReplicas == rollout.replicas,
      new.spec.replicas == rollout.replicas
    {
      for set in rollout.old where (set.spec.replicas ?? 0) > 0 {
        scale(set, to: 0, rollout, &context)
      }
      return writeStatusUnlessBusy(rollout, &context)
    }
    if rollout.isRolling { scaleInProportion(active, rollout, &context) }
    writeStatusUnlessBusy(rollout, &context)
  }

  private func scaleInProportion(
    _ active: [Object<ReplicaSet>], _ rollout: Rollout, _ context: inout Reconciliation
  ) {
    let allowed = rollout.replicas > 0 ? limits(rollout).maxReplicas : 0
    let total = active.reduce(Int32(0)) { $0 +| ($1.spec.replicas ?? 0) }
    let toAdd = allowed -| total
    // Largest first. Ties go to the newer ReplicaSet when scaling up, and to the older when scaling
    // down.
    let sets = active.sorted { left, right in
      let sizes = (left.spec.replicas ?? 0, right.spec.replicas ?? 0)
      if sizes.0 != sizes.1 { return sizes.0 > sizes.1 }
      return toAdd > 0 ? left.revision > right.revision : left.revision < right.revision
    }
    var added: Int32 = 0
    var sizes = sets.map { $0.spec.replicas ?? 0 }
    let scaling = ProportionalScaling(
      deploymentReplicas: Int(rollout.replicas), maxSurge: Int(limits(rollout).surge),
      statusReplicas: Int(rollout.deployment.status.replicas))
    for (index, set) in sets.enumerated() where toAdd != 0 {
      let share = Int32(
        clamping: scaling.share(
          ofSize: Int(sizes[index]),
          maxReplicasAnnotation: set.metadata.annotations[DeploymentAnnotation.maxReplicas],
          toAdd: Int(toAdd), added: Int(added)))
      sizes[index] = sizes[index] +| share
      added = added +| share
    }
    for (index, set) in sets.enumerated() {
      // The largest ReplicaSet absorbs the rounding remainder.
      if index == 0, toAdd != 0 { sizes[0] = max(0, sizes[0] +| toAdd -| added) }
      scale(set, to: sizes[index], rollout, &context)
    }
  }
}
