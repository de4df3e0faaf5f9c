import Resources
import Simulation
import Tree

extension DeploymentController {
  /// Writes the status unless this reconcile has sent other requests. Their watch events trigger
  /// another reconcile, which writes it.
  func writeStatusUnlessBusy(_ rollout: Rollout, _ context: inout Reconciliation) {
    if context.requests.isEmpty { writeStatus(rollout, &context) }
  }

  func writeStatus(_ rollout: Rollout, _ context: inout Reconciliation) {
    let deployment = rollout.deployment
    var status = statusWithCounts(rollout)
    setAvailable(&status, rollout, context.now)
    if !deployment.spec.paused { updateProgress(&status, rollout, &context) }
    copyReplicaFailure(&status, rollout, context.now)
    context.updateStatus(of: deployment, \.status, to: status)
  }

  /// Copies a ReplicaSet's ReplicaFailure condition to the Deployment, preferring the new
  /// ReplicaSet's.
  private func copyReplicaFailure(
    _ status: inout DeploymentStatus, _ rollout: Rollout, _ now: Instant
  ) {
    let type = ReplicaManager.failure
    let sets = (rollout.new.map { [$0] } ?? []) + rollout.old
    let failures = sets.lazy.compactMap { set in
      set.status.conditions.first { $0.type == type }
    }
    guard let failure = failures.first else {
      return status.conditions.removeAll { $0.type == type }
    }
    status.set(type, failure.status, failure.reason, failure.message, now)
  }

  private func statusWithCounts(_ rollout: Rollout) -> DeploymentStatus {
    var status = rollout.deployment.status
    func sum(_ path: KeyPath<ReplicaSetStatus, Int32>) -> Int32 {
      rollout.all.reduce(0) { $0 +| $1.status[keyPath: path] }
    }
    status.observedGeneration = rollout.deployment.metadata.generation
    status.replicas = sum(\.replicas)
    status.updatedReplicas = rollout.new?.status.replicas ?? 0
    status.readyReplicas = sum(\.readyReplicas)
    status.availableReplicas = sum(\.availableReplicas)
    let total = rollout.all.reduce(Int32(0)) { $0 +| ($1.spec.replicas ?? 0) }
    status.unavailableReplicas = max(0, total -| status.availableReplicas)
    return status
  }

  private func setAvailable(_ status: inout DeploymentStatus, _ rollout: Rollout, _ now: Instant) {
    let isEnough = status.availableReplicas >= limits(rollout).minAvailable
    status.set(
      "Available", isEnough ? "True" : "False",
      isEnough ? "MinimumReplicasAvailable" : "MinimumReplicasUnavailable",
      isEnough
        ? "Deployment has minimum availability." : "Deployment does not have minimum availability.",
      now)
  }

  func setProgress(
    _ status: inout DeploymentStatus, _ reason: String, _ message: String, _ now: Instant,
    isProgressing: String = "True"
  ) {
    status.set("Progressing", isProgressing, reason, message, now)
  }

  /// Sets the Progressing condition to complete, progressing or timed out (`syncRolloutStatus`).
  private func updateProgress(
    _ status: inout DeploymentStatus, _ rollout: Rollout, _ context: inout Reconciliation
  ) {
    let deployment = rollout.deployment
    guard let deadline = deployment.spec.progressDeadlineSeconds, deadline != Int32.max else {
      return
    }
    let existing = deployment.status.condition("Progressing")
    let subject =
      rollout.new.map { "ReplicaSet \(quoted($0.name))" } ?? "Deployment \(quoted(deployment.name))"
    let isDone =
      status.replicas == status.updatedReplicas && existing?.reason == "NewReplicaSetAvailable"
    if isDone { return }
    if isFinished(status, rollout) {
      setProgress(
        &status, "NewReplicaSetAvailable", "\(subject) has successfully progressed.", context.now)
    } else if hasProgressed(status, deployment.status) {
      if existing?.status != "True" || existing?.reason != "ReplicaSetUpdated" {
        status.conditions.removeAll { $0.type == "Progressing" }
      }
      setProgress(&status, "ReplicaSetUpdated", "\(subject) is progressing.", context.now)
      status.touch("Progressing", context.now)
      context.requeue(after: .seconds(Int64(deadline) +| 1))
    } else if let existing, existing.reason != "ProgressDeadlineExceeded",
      existing.reason != "NewReplicaSetAvailable"
    {
      let since = existing.lastUpdateTime?.unixSeconds ?? 0
      let secondsLeft = since +| Int64(deadline) -| context.now.unixSeconds
      if secondsLeft < 0 {
        setProgress(
          &status, "ProgressDeadlineExceeded", "\(subject) has timed out progressing.", context.now,
          isProgressing: "False")
        context.note(
          "The rollout made no progress for \(deadline) seconds", "滚动更新 \(deadline) 秒没有进展",
          behind: context.cache.managed(Pod.self, by: rollout.new?.uid ?? "").last { !$0.isReady })
      } else {
        context.requeue(after: .seconds(secondsLeft +| 1))
      }
    }
  }

  private func isFinished(_ status: DeploymentStatus, _ rollout: Rollout) -> Bool {
    status.updatedReplicas == rollout.replicas && status.replicas == rollout.replicas
      && status.availableReplicas == rollout.replicas
      && status.observedGeneration >= rollout.deployment.metadata.generation
  }

  private func hasProgressed(_ new: DeploymentStatus, _ old: DeploymentStatus) -> Bool {
    new.updatedReplicas > old.updatedReplicas
      || new.replicas -| new.updatedReplicas < old.replicas -| old.updatedReplicas
      || new.readyReplicas > old.readyReplicas || new.availableReplicas > old.availableReplicas
      || old.condition("Progressing") == nil
  }

  /// Updates the Progressing condition when the Deployment is paused or resumed.
  func updatePauseCondition(_ rollout: inout Rollout, _ context: inout Reconciliation) {
    let deployment = rollout.deployment
    guard deployment.spec.progressDeadlineSeconds != nil else { return }
    let existing = deployment.status.condition("Progressing")
    if existing?.reason == "ProgressDeadlineExceeded" { return }
    let isPausedCondition = existing?.reason == "DeploymentPaused"
    var status = deployment.status
    if deployment.spec.paused, !isPausedCondition {
      setProgress(
        &status, "DeploymentPaused", "Deployment is paused", context.now, isProgressing: "Unknown")
    } else if !deployment.spec.paused, isPausedCondition {
      setProgress(
        &status, "DeploymentResumed", "Deployment is resumed", context.now, isProgressing: "Unknown"
      )
    } else {
      return
    }
    var body = deployment.body
    body.status = status
    rollout.deployment = Object(deployment.metadata, body)
    context.update(rollout.deployment, subresource: "status")
  }
}

extension DeploymentStatus {
  /// Sets a condition, unless its status and reason are unchanged. `lastTransitionTime` changes
  /// only with the status.
  mutating func set(
    _ type: String, _ status: String, _ reason: String, _ message: String, _ now: Instant
  ) {
    let existing = conditions.firstIndex { $0.type == type }
    if let existing, conditions[existing].status == status, conditions[existing].reason == reason {
      return
    }
    var condition = WorkloadCondition()
    condition.type = type
    condition.status = status
    condition.reason = reason
    condition.message = message
    condition.lastUpdateTime = Time(now)
    condition.lastTransitionTime = Time(now)
    if let existing {
      if conditions[existing].status == status {
        condition.lastTransitionTime = conditions[existing].lastTransitionTime
      }
      // An updated condition moves to the end, as in `SetDeploymentCondition`.
      conditions.remove(at: existing)
    }
    conditions.append(condition)
  }

  /// Refreshes a condition's `lastUpdateTime` and moves the condition to the end.
  mutating func touch(_ type: String, _ now: Instant) {
    guard let index = conditions.firstIndex(where: { $0.type == type }) else { return }
    var condition = conditions.remove(at: index)
    condition.lastUpdateTime = Time(now)
    conditions.append(condition)
  }
}
