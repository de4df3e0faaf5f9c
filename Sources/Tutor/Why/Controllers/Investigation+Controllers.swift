import Cluster
import Messages
import Narration
import Resources
import Snapshots
import Store
import Timeline

// Explains what the controllers are not doing. `Holds` is the result of a dry-run reconcile: what a
// controller declines to do, and why.
extension Investigation {
  /// Explains why a controller has not brought an object to its desired state or finished deleting
  /// it.
  func controllerReasons(of record: any Record) -> [Reason] {
    var holds: Holds = holds(of: record)
    var investigation: Investigation = self
    addRejection(of: record, to: &holds)
    switch record {
    case let pod as Object<Pod>: addReasons(of: pod, to: &holds)
    case let service as Object<APIService>: addOutage(of: service, to: &holds)
    case let job as Object<Job> where job.status.hasFailed: addDeletedPod(of: job, to: &holds)
    case let budget as Object<PodDisruptionBudget> where !holds.reasons.isEmpty:
      if hasRefusedEviction(budget) { holds.reasons[0].severity = .fault }
    case is Object<Deployment>, is Object<StatefulSet>: addRemarks(about: record, to: &holds)
    default: break
    }
    let inherited: [Reason] = holds.faultSources.flatMap { investigation.reasons(for: .init($0)) }
    let reasons: [Reason] = inherited.filter { $0.severity == .fault }.prefix(1) + holds.reasons
    return supersession(of: record, despite: reasons).map { [$0] } ?? reasons
  }

  /// Extends a pod's fault with a cause that neither the scheduler nor the kubelet knows, such as a
  /// controller that keeps the pod on an outdated template.
  func withOwnersHold(_ reasons: [Reason], of record: any Record) -> [Reason] {
    if let newer = supersession(of: record, despite: reasons) { return [newer] }
    let reasons: [Reason] =
      (record as? Object<Pod>).map { citingCronJob(reasons, of: $0) } ?? reasons
    var investigation: Investigation = self
    guard !reasons.isEmpty, let pod = record as? Object<Pod>, pod.isActive, !pod.isReady else {
      return reasons
    }
    let holds: Holds = holds(of: owner(of: owner(of: pod)))
    let stuck = holds.superseded?.template.keeps(reasons) == true ? nil : holds.stuck
    let hold: Reason? = stuck?.pods.contains { $0.uid == pod.uid } == true ? stuck?.reason : nil
    guard let root = MetricsScraper.certificateReason(of: pod, world) ?? hold,
      let answer = investigation.answers(from: reasons, past: [.init(pod)]).first,
      answer.severity == .fault || hold == nil
    else { return reasons }
    // A new template would not fix a fault in another object, such as a claim or a node.
    if case .object = answer.root.subject, answer.root.subject != .init(pod) { return reasons }
    return [Self.linked(answer.chain, to: root)]
  }

  /// Nests the reasons of `chain` as symptoms, each caused by the next and the last by `root`.
  private static func linked(_ chain: [Reason], to root: Reason) -> Reason {
    chain.reversed().reduce(root) {
      Reason($1.subject, .symptom, $1.sentence, evidence: $1.evidence).because($0)
    }
  }

  /// Runs a dry-run reconcile of an object. The result is empty if the controller manager is down.
  func holds(of record: any Record) -> Holds {
    if world.faults.isDownOrHung(.controllerManager) { return Holds(record) }
    let isScaler: Bool = record is Object<HorizontalPodAutoscaler>
    return world.controllers.holds(
      of: record, isScaler ? world.api.podMetrics : .unknown, at: world.now)
  }

  /// The object's controller, or the object itself if it has none.
  func owner(of record: any Record) -> any Record {
    world.api.controller(of: record) ?? record
  }

  /// Adds a reason if the API server would reject an object that the controller wants to create.
  /// The requests go to a copy of the API server, so the reason reflects the current state.
  private func addRejection(of record: any Record, to holds: inout Holds) {
    for request in holds.requests.filter({ $0.verb == .create }).prefix(4) {
      var api: APIServer = world.api
      guard let status = api.handle(request, at: world.now, cause: nil).failure,
        status.reason != "AlreadyExists"
      else { continue }
      let kind: String = api.type(request.kind).resource.kind
      let causes: [Reason] = world.api.reasons(for: request, .init(.failure(status)), at: world.now)
      let end: String = causes.isEmpty ? ": " + status.message : ""
      holds.add(
        Reason(
          .init(record),
          causes.isEmpty
            ? .denied(.permission("create " + api.type(request.kind).resource.plural)) : .symptom,
          Text(
            "\(record.title) cannot create a \(kind)\(end)", "\(record.title) 无法创建 \(kind)\(end)"),
          evidence: [.describe(record, shows: "FailedCreate")]))
      return holds.reasons.insert(holds.reasons.removeLast().because(causes), at: 0)
    }
  }

  /// Explains a failed Job whose pod has been deleted, by rewinding to just before the deletion.
  private func addDeletedPod(of job: Object<Job>, to holds: inout Holds) {
    let deletion = world.api.store.history.suffix(50_000).last {
      $0.old?.isBeingDeleted == false && $0.old?.metadata.controllerUID == job.uid
    }
    guard let deletion, let event = deletion.cause.flatMap(world.journal.number),
      holds.reasons.first?.blockers == []
    else { return }
    var investigation = Investigation(snapshot.rewound(toEvent: event - 1))
    guard var answer = investigation.answers(about: .init(deletion.record)).first,
      answer.severity == .fault
    else { return }
    for index in answer.chain.indices { answer.chain[index].evidence = [] }
    holds.add(
      Reason(
        .init(job), .symptom,
        Text(
          "\(job.title) deleted its unfinished pod, and with it the logs; restartPolicy: Never keeps failed pods",
          "\(job.title) 删除了未结束的 Pod 及其日志；restartPolicy: Never 会保留失败的 Pod"),
        evidence: [.describe(job, shows: "SuccessfulDelete")]))
    holds.reasons = [Self.linked(holds.reasons + answer.chain.dropLast(), to: answer.root)]
  }

  /// True if a recent failed line tried to evict a running pod that the budget covers.
  private func hasRefusedEviction(_ budget: Object<PodDisruptionBudget>) -> Bool {
    snapshot.endedLines.filter { $0.exit != 0 }.flatMap { $0.events.suffix(5_000) }.contains {
      guard case .request(let request, _)? = world.journal[$0]?.signal.body,
        request.subresource == "eviction", request.namespace == budget.namespace,
        let pod = world.api.store.get(Pod.self, ObjectKey(request.namespace, request.name))
      else { return false }
      return pod.isActive && Selector(budget.spec.selector).matches(pod.metadata.labels)
    }
  }

  /// Explains a pod that is in its grace period, is kept from completing by a sidecar, or came back
  /// after the learner deleted it.
  private func addReasons(of pod: Object<Pod>, to holds: inout Holds) {
    let statuses: [ContainerStatus] = pod.status.containerStatuses
    if let end = pod.metadata.deletionTimestamp?.unixSeconds, end >= world.now.unixSeconds {
      let secondsLeft: Int64 = end - world.now.unixSeconds
      holds.add(
        Reason(
          .init(pod), .applies(.field("spec.terminationGracePeriodSeconds")),
          Text(
            "\(pod.title) is shutting down; what outlasts SIGTERM is killed when its grace period ends in \(secondsLeft)s",
            "\(pod.title) 正在终止；收到 SIGTERM 后仍未退出的进程将在 \(secondsLeft) 秒后宽限期结束时被强制终止"),
          severity: .waiting,
          evidence: [
            .yaml(
              pod,
              shows: "deletionGracePeriodSeconds: \(pod.metadata.deletionGracePeriodSeconds ?? 0)")
          ]))
    } else if pod.metadata.controller?.kind == "Job",
      let running = statuses.first(where: { $0.state.running != nil })?.name,
      let done = statuses.first(where: { $0.state.terminated?.exitCode == 0 })?.name
    {
      let place = Place.container(node: pod.spec.nodeName, pod: pod.runtimeUID, name: running)
      let isBusy: Bool =
        world.container(at: place).map { account(of: $0, at: place).isPausing } ?? true
      holds.add(
        Reason(
          .init(pod), .invalid(.field("spec.containers"), value: running),
          Text(
            "\(pod.title) cannot complete while container \(running) runs, although \(done) has finished",
            "\(pod.title) 的容器 \(done) 已结束，但只要 \(running) 还在运行，Pod 就无法完成"),
          severity: isBusy ? .waiting : .fault,
          fix: Text(
            "If \(running) is a sidecar, move it to initContainers with restartPolicy: Always",
            "如果 \(running) 是边车容器，请把它移到 initContainers 并设置 restartPolicy: Always"),
          evidence: [.describe(pod, shows: "Completed")]))
    } else if pod.metadata.controller?.kind == "Node" {
      guard replacesDeletedPod(pod), let path = world.manifest(ofStaticPod: pod)?.path else {
        return
      }
      let node: String = pod.spec.nodeName
      holds.add(
        Reason(
          .init(pod), .applies(.file(path)),
          Text(
            "\(pod.title) only mirrors a static pod, so deleting it stops no container, and the kubelet creates the mirror pod again",
            "\(pod.title) 只是静态 Pod 的镜像 Pod，删除它不会停止容器，kubelet 还会重新创建它"), severity: .remark,
          fix: Text(
            "To stop it, move \(path) out of its directory on \(node)",
            "要停止它，请在 \(node) 上把 \(path) 移出所在目录"),
          evidence: [.describe(pod, shows: "Node/" + node)]))
    } else if let owner = pod.metadata.controller, replacesDeletedPod(pod) {
      let top: any Record = self.owner(of: self.owner(of: pod))
      holds.add(
        Reason(
          .init(pod), .applies(.field("metadata.ownerReferences")),
          Text(
            "\(pod.title) replaces a deleted pod, because \(top.title) still wants it",
            "\(pod.title) 替代了被删除的 Pod，因为 \(top.title) 仍然需要它"), severity: .remark,
          fix: Text("To remove it for good, delete " + top.title, "要彻底删除，请删除 " + top.title),
          evidence: [.describe(pod, shows: owner.kind + "/" + owner.name)]))
    }
  }

  /// Adds remarks about a Deployment or StatefulSet that works but may surprise the learner.
  private func addRemarks(about record: any Record, to holds: inout Holds) {
    for scaler in all(HorizontalPodAutoscaler.self, in: record.namespace)
    where scaler.spec.scaleTargetRef.name == record.name
      && scaler.spec.scaleTargetRef.kind == record.resource.kind
    {
      holds.add(
        Reason(
          .init(record), .applies(Setting(scaler)),
          Text(
            "\(record.title) gets its replicas from \(scaler.title), which overrides kubectl scale and apply",
            "\(record.title) 的副本数由 \(scaler.title) 决定，kubectl scale 和 apply 的设置会被覆盖"),
          severity: .remark,
          evidence: [.describe(scaler, shows: record.resource.kind + "/" + record.name)]))
    }
    if let name = (record as? Object<StatefulSet>)?.spec.serviceName, !name.isEmpty,
      var reason = missing(Service.self, name, for: record, field: "serviceName")
    {
      reason.severity = .remark
      holds.reasons.append(reason)
    }
    addImbalance(of: record, to: &holds)
    guard wasAppliedUnchanged(record) else { return }
    let restart: String = record.command("rollout restart")
    holds.add(
      Reason(
        .init(record), .applies(.field("spec.template")),
        Text(
          "\(record.title) was applied unchanged, so nothing rolls out, even if its image was rebuilt under the same tag",
          "\(record.title) 应用后没有变化，因此不会滚动更新，即使镜像已用同一标签重新构建"), severity: .remark,
        fix: Text("Use a new tag, or run " + restart, "使用新的镜像标签，或运行 " + restart),
        evidence: [.yaml(record, shows: "generation: \(record.metadata.generation)")]))
  }

  /// True if one of the last few lines deleted a pod of the same controller before this one was created.
  private func replacesDeletedPod(_ pod: Object<Pod>) -> Bool {
    snapshot.endedLines.suffix(3).filter { $0.text.contains("delete") }.contains { line in
      line.events.prefix(200).contains { number in
        guard let entry = world.journal[number], case .request(let request, _) = entry.signal.body,
          request.verb == .delete, !request.client.isClusterComponent,
          let old = entry.revisions.first.flatMap(world.api.store.change)?.old
        else { return false }
        return old.metadata.controllerUID == pod.metadata.controllerUID && old.uid != pod.uid
          && pod.metadata.creationTimestamp ?? Time(entry.at) >= Time(entry.at)
      }
    }
  }

  /// True if one of the last few lines applied the object, and nothing has written it since.
  private func wasAppliedUnchanged(_ record: any Record) -> Bool {
    let written: Int? = Int64(record.metadata.resourceVersion).flatMap(world.api.store.change)?
      .cause.flatMap(world.journal.number)
    return snapshot.endedLines.suffix(3).contains { line in
      guard written ?? 0 < line.before.events else { return false }
      let journal: Journal = line.world(in: snapshot).journal
      return line.events.prefix(1_000).contains { number in
        guard let request = journal[number]?.applyRequest else { return false }
        return Reason.Subject(record)
          == .object(kind: request.kind, ObjectKey(request.namespace, request.name))
      }
    }
  }

  /// Adds a remark if a node has none of a workload's pods because it became available only after
  /// they were scheduled.
  private func addImbalance(of record: any Record, to holds: inout Holds) {
    let pods: [Object<Pod>] = holds.readyPods
    let unused: [String] = world.scheduler.unusedNodes(for: pods)
    guard !unused.isEmpty else { return }
    let uids = Set<String>(pods.map(\.uid))
    let latest: Change? = world.api.store.history.suffix(5_000).last { write in
      if write.kind == Catalog.pods { return write.old == nil && uids.contains(write.record.uid) }
      return write.kind == Catalog.nodes && unused.contains(write.key.name)
        && (write.old as? Object<Node>)?.spec != (write.new as? Object<Node>)?.spec
    }
    guard let latest, latest.kind == Catalog.nodes else { return }
    let latestEvent: Int = latest.cause.flatMap(world.journal.number) ?? 0
    let recentStart: Int = snapshot.endedLines.suffix(4).first?.before.events ?? .max
    let isRecent: Bool = latestEvent >= recentStart
    let selector = Selector(
      (record as? Object<Deployment>)?.spec.selector
        ?? (record as? Object<StatefulSet>)?.spec.selector)
    let node: String = latest.key.name
    let restart: String = record.command("rollout restart")
    holds.add(
      Reason(
        .init(record),
        isRecent && !record.namespace.hasPrefix("kube-")
          ? .stale(Setting(latest.record)) : .applies(Setting(latest.record)),
        Text(
          "\(record.title) has no pod on \(node), which became available later; the scheduler places only new pods and never rebalances running ones",
          "\(record.title) 在 \(node) 上没有 Pod，因为该节点后来才可用；调度器只放置新 Pod，不会重新平衡运行中的 Pod"),
        severity: .remark, fix: Text("To place them again, run " + restart, "要重新调度，请运行 " + restart),
        evidence: [
          Evidence.kubectl("get pods -o wide -l '\(selector.text)'", in: record.namespace).lacking(
            node)
        ]
      ).fixed(by: restart))
  }

  private func addOutage(of service: Object<APIService>, to holds: inout Holds) {
    guard let condition = service.status["conditions"]?[0], condition["status"] == "False",
      let message = condition["message"]?.string, let backend = service.spec["service"]
    else { return }
    let key = ObjectKey(backend["namespace"]?.string ?? "", backend["name"]?.string ?? "")
    holds.add(
      Reason(
        .init(service), .unavailable(.object(kind: "Service", name: key.name)),
        Text("\(service.title) is unavailable: " + message, "\(service.title) 不可用：" + message),
        fix: Text("Restore its server, or delete the APIService", "恢复其后端服务，或删除该 APIService"),
        evidence: [.yaml(service, shows: "status: \"False\"")]),
      blockedBy: world.api.store.get(Catalog.services, key).map { [$0] } ?? [])
  }
}
