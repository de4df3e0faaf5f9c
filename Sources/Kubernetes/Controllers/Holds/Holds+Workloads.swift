import ClusterAPI
import Messages
import Resources
import Simulation

// Reasons why a workload lacks its desired pods or keeps outdated ones.
extension Holds {
  /// Adds a reason if a workload has fewer ready pods than desired, or is waiting.
  ///
  /// - Parameters:
  ///   - pods: the workload's pods, oldest first.
  ///   - wait: a clause that ends the sentence, if one of the controller's rules makes it wait.
  ///   - sets: ReplicaSets that have not created all of their pods, and so block the workload.
  mutating func explainReplicas(
    _ pods: [Object<Pod>], of desired: Int32, wait: Text? = nil, by sets: [any Record] = []
  ) {
    let ready: [Object<Pod>] = pods.filter { $0.isActive && $0.isReady }
    if desired == 0, !(record is Object<DaemonSet>) {
      add(
        Reason(
          .init(record), .applies(.field("spec.replicas")),
          Text("\(record.title) is scaled to 0 replicas", "\(record.title) 的副本数为 0"),
          severity: .remark, evidence: [.yaml(record, shows: "replicas: 0")]))
    }
    guard ready.count < desired || wait != nil else {
      readyPods = ready
      let restarted = ready.filter { $0.status.containerStatuses.contains { $0.restartCount > 0 } }
      return faultSources = Array(restarted.suffix(2) + ready.prefix(1))
    }
    let unready = pods.filter(\.isBeingDeleted) + pods.filter { $0.isActive && !$0.isReady }
    add(
      Reason(
        .init(record), .symptom,
        Text(
          "\(record.title) has \(ready.count) of \(desired) pods ready\(wait?.english ?? "")",
          "\(record.title) 有 \(ready.count)/\(desired) 个 Pod 就绪\(wait?.chinese ?? "")"),
        severity: sets.isEmpty && unready.isEmpty ? .waiting : .fault,
        evidence: [.kubectl("get pods", in: record.namespace, shows: unready.last?.name ?? "")]),
      blockedBy: sets + unready.reversed())
  }

  /// Explains a Deployment's rollout. `limit` is `maxUnavailable` as a number of pods.
  mutating func explainReplicas(
    _ rollout: DeploymentController.Rollout, limit: Int32, _ cache: ClusterCache
  ) {
    let old: [Object<Pod>] = rollout.old.flatMap { cache.managed(Pod.self, by: $0.uid) }
    let new: [Object<Pod>] = cache.managed(Pod.self, by: rollout.new?.uid ?? "")
    if rollout.deployment.spec.paused {
      let isPending: Bool = old.contains(where: \.isActive) || rollout.new == nil
      let resume: String = record.command("rollout resume")
      add(
        Reason(
          .init(record), .applies(.field("spec.paused")),
          Text(
            "\(record.title) is paused, so changes to its pod template do not roll out",
            "\(record.title) 已暂停，Pod 模板的修改不会发布"), severity: isPending ? .fault : .remark,
          fix: Text("Run " + resume, "运行 " + resume),
          evidence: [.yaml(record, shows: "paused: true")]))
      if isPending { return stuck = reasons.last.map { (old, $0) } }
    }
    superseded = (rollout.old, rollout.deployment.spec.template)
    var wait: Text?
    if rollout.deployment.status.condition("Progressing")?.reason == "ProgressDeadlineExceeded" {
      wait = Text(" in its new revision, and is past its progress deadline", "（新版本），且已超过进度期限")
    } else if rollout.isRolling, old.contains(where: \.isActive) {
      wait = Text(
        " in its new revision, and keeps old pods until new ones are ready (maxUnavailable comes to \(limit))",
        "（新版本）；新 Pod 就绪之前会保留旧 Pod（maxUnavailable 折合 \(limit) 个）")
    }
    let setsMissingPods: [Object<ReplicaSet>] = [rollout.new].compactMap { $0 }
      .filter { ($0.spec.replicas ?? 0) > new.count }
    explainReplicas(
      old.filter(\.isBeingDeleted) + new, of: rollout.replicas, wait: wait, by: setsMissingPods)
  }

  /// Explains why a StatefulSet keeps outdated pods or lacks ready ones.
  ///
  /// - Parameter pod: the pod that `OrderedReady` is waiting for.
  mutating func explainReplicas(
    _ state: StatefulSetController.SyncState, waitingFor pod: Object<Pod>?
  ) {
    let old = state.pods.filter { state.isOutdated($0.pod) }
    if state.set.spec.updateStrategy.type == "OnDelete" {
      explainOnDelete(old.map(\.pod))
    } else if let last = old.last, last.ordinal < state.first +| state.partition {
      let field: String = "partition: \(state.partition)"
      add(
        Reason(
          .init(record), .applies(.field("spec.updateStrategy.rollingUpdate.partition")),
          Text(
            "\(record.title) has \(field), so \(last.pod.name) and the pods below it keep the old template",
            "\(record.title) 设置了 \(field)，因此 \(last.pod.name) 及序号更小的 Pod 保持旧模板"),
          severity: old.count == state.pods.count ? .fault : .remark,
          fix: Text("Lower the partition; 0 updates every pod", "调低 partition；设为 0 会更新所有 Pod"),
          evidence: [.yaml(record, shows: field)]))
    } else if let pod, state.isOutdated(pod) {
      add(
        Reason(
          .init(record),
          .stale(
            Setting(pod), running: pod.metadata.labels[Revisions.label], source: state.update.name),
          Text(
            "\(record.title) has a newer template, but OrderedReady replaces no pod until \(pod.name), which has the old revision, is ready",
            "\(record.title) 已有新模板，但 OrderedReady 要等旧版本的 \(pod.name) 就绪后才会替换 Pod"),
          fix: Text("Run " + pod.command("delete"), "运行 " + pod.command("delete")),
          evidence: [
            .yaml(record, shows: "updateRevision: " + state.update.name),
            .describe(
              pod, shows: Revisions.label + "=" + (pod.metadata.labels[Revisions.label] ?? "")),
          ]))
      stuck = ([pod], reasons.removeLast())
    } else {
      superseded = (
        old.filter { $0.ordinal >= state.first +| state.partition }.map(\.pod),
        state.set.spec.template
      )
    }
    let wait: Text? = pod.map { Text(", and waits for \($0.name)", "，正在等待 \($0.name)") }
    explainReplicas(state.pods.map(\.pod), of: state.set.spec.replicas ?? 1, wait: wait)
  }

  /// Explains a DaemonSet's unready pods and the nodes that have none. `hash` identifies the
  /// current revision.
  mutating func explainReplicas(_ set: Object<DaemonSet>, hash: String, _ cache: ClusterCache) {
    let spec = set.spec.template.spec
    let pods = cache.managed(Pod.self, by: set.uid)
    if set.spec.updateStrategy.type == "OnDelete" {
      explainOnDelete(pods.filter { $0.metadata.labels[Revisions.label] != hash })
    }
    let desired = set.status.desiredNumberScheduled
    let covered = Set(pods.map(NodeFit.target))
    explainReplicas(pods, of: desired)
    let nodes = cache.all(Node.self).filter { !covered.contains($0.name) }
    for node in nodes where reasons.count < 8 {
      guard let taint = DaemonPods.untoleratedTaints(to: spec, on: node)?.first else { continue }
      let isExpected: Bool = taint.key.contains("kubernetes.io/") || set.namespace == "kube-system"
      let legacyKey: String = "node-role.kubernetes.io/master"
      let isOutdated: Bool =
        taint.key.hasSuffix("/control-plane") && spec.tolerations.contains { $0.key == legacyKey }
      add(
        Reason(
          .init(record),
          .mismatch(
            .field("spec.template.spec.tolerations"), wanted: taint.text,
            found: isOutdated ? legacyKey : nil),
          Text(
            "\(record.title) has no pod on \(node.name), whose taint \(taint.text) it does not tolerate\(isOutdated ? "; \(legacyKey) is that taint's former key" : "")",
            "\(record.title) 在 \(node.name) 上没有 Pod，因为不容忍该节点的污点 \(taint.text)\(isOutdated ? "；\(legacyKey) 是该污点以前的键" : "")"
          ), severity: isExpected && desired > 0 && !isOutdated ? .remark : .fault,
          fix: Text("To run there, tolerate \(taint.key)", "要在该节点运行，请容忍 \(taint.key)"),
          evidence: [
            .describe(node, shows: taint.text), .tolerations(of: spec, in: set, for: taint),
          ]))
    }
    let unselectedNodes: [any Record] = nodes.filter {
      DaemonPods.untoleratedTaints(to: spec, on: $0) == nil
    }
    guard let node = unselectedNodes.last else { return }
    let found: Mismatch? = Mismatch.labels(
      Selector(labels: spec.nodeSelector), among: unselectedNodes)?
      .mismatch
    add(
      Reason(
        .init(record),
        .mismatch(
          .selector(found == nil ? "nodeAffinity" : "spec.template.spec.nodeSelector"),
          wanted: found?.wanted ?? "", found: found?.found),
        Text(
          "\(record.title) has no pod on \(node.name), which its nodeAffinity or nodeName excludes",
          "\(record.title) 在 \(node.name) 上没有 Pod，因为 nodeAffinity 或 nodeName 排除了该节点"),
        severity: desired > 0 || !reasons.isEmpty ? .remark : .fault,
        fix: Text("Label the nodes, or correct the template", "给节点加标签，或改正模板"),
        evidence: [
          .kubectl("get daemonset " + set.name, in: set.namespace, shows: found?.wanted ?? ""),
          Evidence("kubectl get nodes --show-labels", shows: found?.found ?? ""),
        ]))
    if let found { reasons[reasons.count - 1].sentence = found.sentence(for: set.title) }
  }

  private mutating func explainOnDelete(_ old: [Object<Pod>]) {
    guard let pod = old.last(where: \.isActive) else { return }
    add(
      Reason(
        .init(record), .applies(.field("spec.updateStrategy.type")),
        Text(
          "\(record.title) has the updateStrategy OnDelete, so \(pod.name) keeps the old template",
          "\(record.title) 的 updateStrategy 是 OnDelete，因此 \(pod.name) 仍使用旧模板"),
        fix: Text("Delete the old pods, or use RollingUpdate", "删除旧 Pod，或改用 RollingUpdate"),
        evidence: [.yaml(record, shows: "type: OnDelete")]))
    stuck = reasons.last.map { (old, $0) }
  }

  /// Explains why a Job has failed or has not completed.
  mutating func explainReplicas(_ state: JobController.SyncState, _ cache: ClusterCache) {
    let cron: Object<CronJob>? = record.metadata.controller.flatMap {
      cache.get(CronJob.self, ObjectKey(record.namespace, $0.name))
    }
    let source: any Record = cron ?? record
    let failed: [Object<Pod>] = state.pods.filter { $0.status.phase == "Failed" }.reversed()
    if let failureReason = state.status.condition("FailureTarget")?.reason {
      guard failureReason == "DeadlineExceeded", let seconds = state.spec.activeDeadlineSeconds
      else {
        return add(
          Reason(
            .init(record), .symptom,
            Text(
              "\(record.title) failed with " + failureReason, "\(record.title) 已失败：" + failureReason
            ),
            evidence: [.describe(record, shows: failureReason)]), blockedBy: failed)
      }
      return add(
        Reason(
          .init(record), .applies(.field("spec.activeDeadlineSeconds")),
          Text(
            "\(record.title) failed, because it did not finish within activeDeadlineSeconds: \(seconds)",
            "\(record.title) 已失败，因为未能在 activeDeadlineSeconds（\(seconds) 秒）内完成"),
          evidence: [
            .describe(record, shows: failureReason),
            .yaml(source, shows: "activeDeadlineSeconds: \(seconds)"),
          ]), blockedBy: failed)
    }
    if state.status.isFinished { return explainRetainedPods(state) }
    if state.isSuspended { return explainSuspension() }
    let blockers = state.active.filter { !$0.isReady } + (state.succeeded > 0 ? [] : failed)
    let done: String = "\(state.succeeded)/\(state.spec.completions ?? 1)"
    faultSources = blockers.isEmpty ? Array(state.active.prefix(1)) : []
    add(
      Reason(
        .init(record), .symptom,
        Text(
          "\(record.title) has \(done) completions; a pod counts once all of its containers exit with 0",
          "\(record.title) 已完成 \(done)；Pod 的所有容器都以 0 退出才算完成一次"),
        severity: blockers.isEmpty ? .waiting : .fault,
        evidence: [.describe(record, shows: "\(state.status.succeeded) Succeeded")]),
      blockedBy: blockers)
  }

  mutating func explainSuspension() {
    add(
      Reason(
        .init(record), .applies(.field("spec.suspend")),
        Text("\(record.title) is suspended, so it starts nothing", "\(record.title) 已挂起，不会启动任务"),
        fix: Text("Set spec.suspend to false", "把 spec.suspend 设为 false"),
        evidence: [.yaml(record, shows: "suspend: true")]))
  }

  /// Explains a CronJob run that is skipped because `job` is active and `concurrencyPolicy` is
  /// Forbid.
  mutating func explainForbiddenRun(
    _ cron: Object<CronJob>, _ job: Object<Job>, _ cache: ClusterCache
  ) {
    let isOld: Bool = job.spec.template.spec != cron.spec.jobTemplate.spec.template.spec
    add(
      Reason(
        .init(record), .applies(.field("spec.concurrencyPolicy")),
        Text(
          "\(record.title) skips its runs, because concurrencyPolicy is Forbid and \(job.title) is still active\(isOld ? " with the old template" : "")",
          "\(record.title) 跳过了调度，因为 concurrencyPolicy 是 Forbid，而\(isOld ? "使用旧模板的" : "") \(job.title) 仍未结束"
        ),
        fix: Text("Delete that Job, or change concurrencyPolicy", "删除该 Job，或修改 concurrencyPolicy"),
        evidence: [
          .yaml(record, shows: "concurrencyPolicy: Forbid"),
          .kubectl("get jobs", in: job.namespace, shows: job.name),
        ]), blockedBy: isOld ? [] : [job])
    stuck = isOld ? reasons.last.map { (cache.managed(Pod.self, by: job.uid), $0) } : nil
    faultSources = []
  }

  /// Reports a CronJob's next run, and a run that missed its starting deadline.
  mutating func explainSchedule(_ cron: Object<CronJob>, _ schedule: CronSchedule, now: Int64) {
    let last: Time? = cron.status.lastScheduleTime ?? cron.metadata.creationTimestamp
    if let limit = cron.spec.startingDeadlineSeconds,
      let due = schedule.next(after: last?.unixSeconds ?? now), due +| limit < now
    {
      let field: String = "startingDeadlineSeconds: \(limit)"
      add(
        Reason(
          .init(record), .applies(.field("spec.startingDeadlineSeconds")),
          Text(
            "\(record.title) missed a run, which could not start within " + field,
            "\(record.title) 错过了一次调度，因为设置了 " + field), severity: limit < 10 ? .fault : .remark,
          evidence: [.yaml(record, shows: field)]))
    }
    let next: String? = schedule.next(after: now).flatMap { Time(unixSeconds: $0).tree.string }
    let scheduleText: String = "\"\(cron.spec.schedule)\" (\(cron.spec.timeZone ?? "UTC"))"
    add(
      Reason(
        .init(record),
        next == nil
          ? .invalid(.field("spec.schedule"), value: cron.spec.schedule)
          : .applies(.field("spec.schedule")),
        Text(
          "\(record.title) has the schedule \(scheduleText), which is \(next.map { "next due at " + $0 } ?? "never due")",
          "\(record.title) 的 schedule 是 \(scheduleText)，\(next.map { "下次运行时间为 " + $0 } ?? "永远不会触发")"
        ),
        severity: next == nil ? .fault : .remark,
        evidence: [.describe(cron, shows: cron.spec.schedule)]))
  }
}

extension Reconciliation {
  /// Adds a note about a failure, ending with the STATUS that `kubectl get pods` shows for the pod
  /// that caused it. The texts must have no final period.
  mutating func note(_ english: String, _ chinese: String, behind pod: Object<Pod>?) {
    let name = pod?.name ?? ""
    let podStatus = pod?.cells(now).dropFirst(2).first
    note(
      english + (podStatus.map { ", while \(name) is \($0)." } ?? "."),
      chinese + (podStatus.map { "，此时 \(name) 的状态是 \($0)。" } ?? "。"))
  }
}
