import Resources
import Tree

// The status of kinds other than pods and nodes.
extension ObjectChanges {
  func status(_ old: Value, _ new: Value) -> [VisibleChange] {
    let before: Value = old["status"] ?? [:]
    let after: Value = new["status"] ?? [:]
    guard before != after else { return [] }
    switch write.kind {
    case Catalog.replicaSets, Catalog.definitions: return []
    case Catalog.deployments, Catalog.statefulSets, Catalog.daemonSets,
      Catalog.replicationControllers:
      return availability(old, new) + stall(before, after)
    case Catalog.autoscalers: return measurement(old, new)
    default: return phase(before, new) + address(before, after) + conditions(before, after)
    }
  }

  /// Returns the replica count if all desired replicas are ready and up to date and no extra
  /// replicas remain. Otherwise returns nil.
  private static func readyCount(_ workload: Value) -> Int64? {
    let status: Value = workload["status"] ?? [:]
    let desired: Int64? =
      workload["spec"]?["replicas"]?.int ?? status["desiredNumberScheduled"]?.int
    guard let desired, desired > 0,
      (status["readyReplicas"] ?? status["numberReady"])?.int == desired
    else { return nil }
    let isStale: Bool = status["observedGeneration"] != workload["metadata"]?["generation"]
    let updated: Int64 =
      (status["updatedReplicas"] ?? status["updatedNumberScheduled"])?.int
      ?? (workload["kind"]?.string == "ReplicationController" ? desired : 0)
    let total: Int64 = status["replicas"]?.int ?? desired
    return !isStale && updated == desired && total == desired ? desired : nil
  }

  private func availability(_ old: Value, _ new: Value) -> [VisibleChange] {
    guard let count = Self.readyCount(new), Self.readyCount(old) == nil else { return [] }
    return [
      change(
        .available, "reports \(name.english) ready: \(count) of \(count)",
        "报告 \(name.chinese) 已就绪：\(count)/\(count)")
    ]
  }

  private func stall(_ old: Value, _ new: Value) -> [VisibleChange] {
    func isStalled(_ status: Value) -> Bool {
      status["conditions"]?.array?.contains { $0["reason"]?.string == "ProgressDeadlineExceeded" }
        ?? false
    }
    guard isStalled(new), !isStalled(old) else { return [] }
    return [
      change(
        .condition, "reports that the rollout of \(name.english) exceeded its progress deadline",
        "报告 \(name.chinese) 的滚动更新已超过进度期限")
    ]
  }

  /// Reports a new utilization reading in a HorizontalPodAutoscaler's status.
  private func measurement(_ old: Value, _ new: Value) -> [VisibleChange] {
    let path: String = ".status.currentMetrics[0].resource"
    guard let now = new.value(at: path + ".current.averageUtilization")?.int,
      now != old.value(at: path + ".current.averageUtilization")?.int,
      let target = new.value(at: ".spec.metrics[0].resource.target.averageUtilization")?.int
    else { return [] }
    let resource: String = new.value(at: path + ".name")?.string ?? ""
    let workload: String = new.value(at: ".spec.scaleTargetRef.name")?.string ?? ""
    return [
      change(
        .measured, "measures \(now)% \(resource) for \(workload); the target is \(target)%",
        "测得 \(workload) 的 \(resource) 利用率为 \(now)%，目标为 \(target)%")
    ]
  }

  private func phase(_ old: Value, _ new: Value) -> [VisibleChange] {
    guard let phase = new["status"]?["phase"]?.string, phase != old["phase"]?.string,
      phase != "Terminating"
    else { return [] }
    if phase == "Bound", let volume = new["spec"]?["volumeName"]?.string {
      return [
        change(
          .bound, "binds \(name.english) to volume \(volume)", "将 \(name.chinese) 绑定到卷 \(volume)")
      ]
    }
    return [change(.phase, "marks \(name.english) \(phase)", "将 \(name.chinese) 标记为 \(phase)")]
  }

  private func address(_ old: Value, _ new: Value) -> [VisibleChange] {
    func addresses(_ status: Value) -> String {
      ((status["loadBalancer"]?["ingress"] ?? status["addresses"])?.array ?? [])
        .compactMap { ($0["ip"] ?? $0["hostname"] ?? $0["value"])?.string }.joined(separator: ", ")
    }
    let before: String = addresses(old)
    let after: String = addresses(new)
    guard before != after else { return [] }
    return [
      after.isEmpty
        ? change(
          .address, "removes the address \(before) from \(name.english)",
          "收回 \(name.chinese) 的地址 \(before)")
        : change(
          .address, "publishes the address \(after) on \(name.english)",
          "为 \(name.chinese) 公布地址 \(after)")
    ]
  }

  private func conditions(_ old: Value, _ new: Value) -> [VisibleChange] {
    func list(_ status: Value) -> [String] {
      // A route has conditions for each Gateway that it is attached to.
      ([status] + (status["parents"]?.array ?? [])).flatMap { $0["conditions"]?.array ?? [] }
        .map { "\($0["type"]?.string ?? "")=\($0["status"]?.string ?? "")" }
    }
    let before: [String] = list(old)
    let added: String = list(new).filter { !before.contains($0) }.joined(separator: ", ")
    guard !added.isEmpty, write.kind != Catalog.namespaces else { return [] }
    return [
      change(.condition, "sets \(added) on \(name.english)", "将 \(name.chinese) 的状况设为 \(added)")
    ]
  }
}
