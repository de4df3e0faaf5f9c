import Cluster
import Messages
import Resources

// Describes one write to a pod as `VisibleChange`s, the one-sentence entries that the `changes`,
// `forward` and `why` commands show. `write` is the store's change, `entry` is the journal event
// that made it, and `name` is the pod's display name. `change(…)` starts the sentence with `actor`,
// the component that wrote.
extension ObjectChanges {
  func pod(_ old: Object<Pod>, _ new: Object<Pod>) -> [VisibleChange] {
    let english: String = name.english
    let chinese: String = name.chinese
    var found: [VisibleChange] = scheduling(old, new)
    let earlier: [ContainerStatus] = old.status.initContainerStatuses + old.status.containerStatuses
    let statuses: [ContainerStatus] =
      new.status.initContainerStatuses + new.status.containerStatuses
    for status in statuses {
      let title: Text =
        statuses.count == 1
        ? Text("the container of \(english)", "\(chinese) 的容器")
        : Text("container \(status.name) of \(english)", "\(chinese) 的容器 \(status.name) ")
      found += container(
        earlier.first { $0.name == status.name } ?? ContainerStatus(), status, title,
        isTerminating: new.metadata.isBeingDeleted)
    }
    // Do not report the phase or readiness of a terminating pod: it always stops, and its endpoint
    // is already gone.
    guard !new.metadata.isBeingDeleted else { return found }
    let phase: String = new.status.phase
    if phase != old.status.phase, phase == "Succeeded" || phase == "Failed" {
      let message: String = new.status.message.oneLine
      return found + [
        new.status.reason == "Evicted"
          ? change(.evicted, "evicts \(english): \(message)", "驱逐 \(chinese)：\(message)")
          : change(.completed, "marks \(english) \(phase)", "将 \(chinese) 标记为 \(phase)")
      ]
    }
    if old.isMarkedReady != new.isMarkedReady {
      found.append(
        new.isMarkedReady
          ? change(.ready, "marks \(english) ready", "将 \(chinese) 标记为就绪")
          : change(.notReady, "marks \(english) not ready", "将 \(chinese) 标记为未就绪").because(
            unreadyReason(old, new)))
    }
    return found
  }

  /// Explains which container made the pod unready. Returns nil if all containers are ready, which
  /// means that the node lifecycle controller marked the pod.
  private func unreadyReason(_ old: Object<Pod>, _ new: Object<Pod>) -> Text? {
    guard let status = new.status.containerStatuses.first(where: { !$0.ready }) else { return nil }
    let before: ContainerStatus? = old.status.containerStatuses.first { $0.name == status.name }
    if status.state.running == nil || status.restartCount != before?.restartCount {
      return Self.lastExit(of: status)
    }
    return Text("Container \(status.name) fails its readiness probe.", "容器 \(status.name) 的就绪探针失败。")
  }

  private static let outOfMemory = Text(
    "The kernel killed it for using too much memory.", "它占用的内存过多，被内核终止。")

  private var gracePeriodEnd: Text? {
    write.record.metadata.deletionGracePeriodSeconds.flatMap {
      $0 == 0
        ? nil
        : Text(
          "It did not exit on SIGTERM, so it was killed when its grace period of \($0)s ended.",
          "容器收到 SIGTERM 后没有退出，因此在 \($0) 秒的宽限期结束时被强制终止。")
    }
  }

  private func restartReason(after run: ContainerStatus, imageWas image: String) -> Text? {
    if ImageName(run.image) != ImageName(image), !image.isEmpty {
      return Text(
        "Its image changed, which restarts a container in the same pod.", "镜像已修改，因此容器在同一个 Pod 中重启。")
    }
    guard let exit = Self.lastExit(of: run) else { return nil }
    guard run.lastState.terminated?.exitCode == 0,
      (write.new as? Object<Pod>)?.spec.restartPolicy == "Always"
    else { return exit }
    return Text(
      exit.english + " restartPolicy: Always restarts it even so.",
      exit.chinese + "restartPolicy: Always 仍会重启该容器。")
  }

  /// Explains why a new pod that already has a `nodeName` skips the scheduler; nil for other
  /// objects.
  var schedulerBypassReason: Text? {
    guard let pod = write.new as? Object<Pod>, !pod.spec.nodeName.isEmpty else { return nil }
    return pod.metadata.controller?.kind == "Node"
      ? Text(
        "It mirrors a static pod, which the kubelet runs as long as its manifest is on the node.",
        "这是静态 Pod 的镜像 Pod；只要清单文件还在节点上，kubelet 就会运行它。")
      : Text(
        "It sets nodeName: \(pod.spec.nodeName), which bypasses the scheduler.",
        "该 Pod 设置了 nodeName: \(pod.spec.nodeName)，因此不经过调度器。")
  }

  private static func lastExit(of status: ContainerStatus) -> Text? {
    (status.state.terminated ?? status.lastState.terminated).map { end in
      Text(
        "Container \(status.name) exited with code \(end.exitCode) (\(end.reason)).",
        "容器 \(status.name) 已退出，退出码为 \(end.exitCode)（\(end.reason)）。")
    }
  }

  /// The change for a deletion caused by the Eviction API, a taint or preemption; nil for any other
  /// deletion.
  var eviction: VisibleChange? {
    guard let pod = write.new as? Object<Pod>, case .request(let request, _) = entry.signal.body
    else { return nil }
    let node: String = pod.spec.nodeName
    if request.client == .scheduler {
      return change(
        .evicted, "preempts \(name.english) on \(node)", "抢占 \(node) 上的 \(name.chinese)")
    }
    guard request.subresource == "eviction" || actor == ControllerName.taintEviction.name else {
      return nil
    }
    return change(.evicted, "evicts \(name.english) from \(node)", "从 \(node) 驱逐 \(name.chinese)")
  }

  private func scheduling(_ old: Object<Pod>, _ new: Object<Pod>) -> [VisibleChange] {
    let node: String = new.spec.nodeName
    if node != old.spec.nodeName {
      let pod: String = new.namespace == "default" ? new.name : new.key.text
      return [change(.bound, "binds \(pod) to \(node)", "将 \(pod) 绑定到 \(node)")]
    }
    func reason(_ pod: Object<Pod>) -> String? {
      pod.status.conditions.first { $0.type == "PodScheduled" && $0.status == "False" }?.message
    }
    guard let message = reason(new), message != reason(old) else { return [] }
    var cause: String = message.oneLine
    if case .unschedulable(let objections)? = entry.rationale?.fact { cause = objections.oneLine }
    return [
      change(
        .unschedulable, "finds no node for \(name.english): \(cause)",
        "无法为 \(name.chinese) 找到节点：\(cause)")
    ]
  }

  /// Returns the changes between two statuses of one container. `title` names the container in
  /// sentences.
  private func container(
    _ old: ContainerStatus, _ new: ContainerStatus, _ title: Text, isTerminating: Bool
  ) -> [VisibleChange] {
    let english: String = title.english
    let chinese: String = title.chinese
    let chineseTrimmed: String = chinese.trimmed
    var found: [VisibleChange] = []
    // One status can report both an exit and the restart after it.
    let seen: [ContainerTerminated?] = [old.state.terminated, old.lastState.terminated]
    func exit(_ end: ContainerTerminated?) {
      // In a terminating pod, report only a container that was killed (137 is 128 + SIGKILL).
      guard let end, !seen.contains(end), !isTerminating || end.exitCode == 137 else { return }
      let reason: String = ["Error", "Completed"].contains(end.reason) ? "" : end.reason
      let explanation: Text? =
        if end.reason == "OOMKilled" {
          Self.outOfMemory
        } else if isTerminating {
          gracePeriodEnd
        } else {
          nil
        }
      found.append(
        change(
          .exited,
          "reports that \(english) exited with code \(end.exitCode)"
            + (reason.isEmpty ? "" : " (\(reason))"),
          "报告 \(chinese)已退出，退出码为 \(end.exitCode)" + (reason.isEmpty ? "" : "（\(reason)）")
        ).because(explanation))
    }
    exit(new.lastState.terminated)
    let count: Int32 = new.restartCount
    var earlierRun: ContainerStatus = new
    earlierRun.state.terminated = nil
    if count > old.restartCount {
      found.append(
        change(
          .restarted, "restarts \(english) (restart \(count))", "重启 \(chineseTrimmed)（第 \(count) 次）"
        )
        .because(restartReason(after: earlierRun, imageWas: old.image)))
    } else if new.state.running != nil, old.state.running == nil {
      // A new mirror pod, or the first status after an outage, reports a start that is long past.
      let start: Int64 = new.state.running?.startedAt?.unixSeconds ?? .max
      found.append(
        start < Time(entry.at).unixSeconds - 2
          ? change(.started, "reports that \(english) is running", "报告 \(chinese)正在运行")
          : change(.started, "starts \(english)", "启动 \(chineseTrimmed)"))
    }
    exit(new.state.terminated)
    guard let waiting = new.state.waiting, waiting.reason != old.state.waiting?.reason else {
      return found
    }
    switch waiting.reason {
    case "ContainerCreating", "PodInitializing": break
    case "CrashLoopBackOff":
      found.append(
        change(
          .backOff, "waits before restarting \(english) (CrashLoopBackOff)",
          "暂缓重启 \(chineseTrimmed)（CrashLoopBackOff）"
        ).because(Self.lastExit(of: new)))
    case "ImagePullBackOff":
      found.append(
        change(
          .backOff, "waits before pulling \(new.image) again for \(name.english)",
          "暂缓为 \(name.chinese) 重新拉取 \(new.image)"))
    case "ErrImagePull":
      found.append(
        change(
          .waiting, "can't pull \(new.image) for \(name.english) (ErrImagePull)",
          "无法为 \(name.chinese) 拉取 \(new.image)（ErrImagePull）"))
    default:
      let reason: String = waiting.message.isEmpty ? waiting.reason : waiting.message.oneLine
      found.append(
        change(.waiting, "can't start \(english): \(reason)", "无法启动 \(chineseTrimmed)：\(reason)"))
    }
    return found
  }
}

extension Object<Pod> {
  package var isMarkedReady: Bool {
    self.status.conditions.contains { $0.type == "Ready" && $0.status == "True" }
  }
}
