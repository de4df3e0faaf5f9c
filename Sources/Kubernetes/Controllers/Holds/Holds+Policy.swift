import ClusterAPI
import Messages
import Resources
import Simulation

// Reasons for HorizontalPodAutoscalers and PodDisruptionBudgets.
extension Holds {
  /// Explains an autoscaler whose `scaleTargetRef` does not resolve.
  mutating func explainMissingTarget(
    _ name: String, _ failure: AutoscalerController.Target.Failure, _ cache: ClusterCache
  ) {
    guard let kind = failure.kind else {
      return add(
        Reason(
          .init(record), .invalid(.field("spec.scaleTargetRef")),
          Text(
            "\(record.title) has a wrong apiVersion or kind in scaleTargetRef: " + failure.message,
            "\(record.title) 的 scaleTargetRef 中 apiVersion 或 kind 有误：" + failure.message),
          evidence: [.describe(record, shows: "FailedGetScale")]))
    }
    reasons.append(
      .missing(
        Catalog.builtIn[kind].resource, ObjectKey(record.namespace, name), among: cache.table(kind),
        for: record.title, .init(record), field: "scaleTargetRef.name"))
  }

  /// Explains why an autoscaler cannot compute a replica count from a metric.
  mutating func explainMissingMetrics(
    _ failure: ReplicaCalculator.Failure, _ target: any Record, _ cache: ClusterCache
  ) {
    let event: String = "FailedComputeMetricsReplicas"
    switch failure.lack {
    case .request(let resource, let container):
      add(
        Reason(
          .init(record), .missing(.field("resources.requests." + resource)),
          Text(
            "\(record.title) measures a percentage of requests, but container \(container) has no \(resource) request",
            "\(record.title) 按 requests 的百分比计算，但容器 \(container) 没有设置 \(resource) 请求"),
          fix: Text(
            "Set resources.requests.\(resource) in every container",
            "为每个容器设置 resources.requests.\(resource)"),
          evidence: [
            .describe(record, shows: event),
            .kubectl(
              "get \(target.resource.cliName) \(target.name) -o jsonpath='{..containers[?(@.name==\"\(container)\")].resources.requests}'",
              in: target.namespace
            ).lacking(resource),
          ]
        ).owned(by: .init(target)))
    case .server(let name, let group):
      guard
        let service = cache.all(APIService.self).first(where: { $0.name.hasSuffix("1." + group) })
      else {
        return add(
          Reason(
            .init(record), .missing(.program(name)),
            Text(
              "\(record.title) needs the API \(group), which nothing serves",
              "\(record.title) 需要 API \(group)，但没有服务提供它"),
            fix: Text("Install " + name, "安装 " + name),
            evidence: [
              .describe(record, shows: event),
              Evidence("kubectl get apiservices").lacking("v1beta1." + group),
            ]))
      }
      add(
        Reason(
          .init(record), .symptom,
          Text(
            "\(record.title) gets no response from \(group)", "\(record.title) 得不到 \(group) 的响应"),
          evidence: [.describe(record, shows: event)]), blockedBy: [service])
    case nil:
      add(
        Reason(
          .init(record), .symptom,
          Text("\(record.title) has no metrics for its pods", "\(record.title) 还没有 Pod 的指标"),
          severity: .waiting, evidence: [.describe(record, shows: event)]), blockedBy: [target])
    }
  }

  /// Explains how an autoscaler limits `desired`, the replica count that its metrics call for.
  mutating func explainRecommendation(
    _ desired: Int32, _ spec: AutoscalerSpec, _ status: AutoscalerStatus, _ now: Instant
  ) {
    let minReplicas = spec.minReplicas ?? 1
    let maxReplicas = spec.maxReplicas
    let current = status.currentReplicas
    let isDone: Bool = min(max(desired, minReplicas), maxReplicas) == current
    var limitClause: Text =
      isDone
      ? Text(
        "minReplicas is \(minReplicas) and maxReplicas is \(maxReplicas)",
        "minReplicas 为 \(minReplicas)，maxReplicas 为 \(maxReplicas)")
      : Text(
        "its stabilization window (5 minutes to scale down, by default) and policies set the pace",
        "速度取决于稳定窗口（缩容默认 5 分钟）和扩缩策略")
    if desired == current {
      limitClause = Text(
        limitClause.english
          + ", and the count is rounded up and ignores usage within 10% of the target (the tolerance)",
        limitClause.chinese + "；副本数向上取整，用量与目标相差不超过 10%（容差）时不调整")
    }
    let targetsColumn: String = record.cells(now).dropFirst(2).first ?? ""
    add(
      Reason(
        .init(record), .applies(.field("spec.metrics")),
        Text(
          "\(record.title) has \(current) \(current == 1 ? "replica" : "replicas"), and its metrics (\(targetsColumn)) ask for \(desired); \(limitClause.english)",
          "\(record.title) 现有 \(current) 个副本，按指标（\(targetsColumn)）需要 \(desired) 个；\(limitClause.chinese)"
        ),
        severity: isDone ? .remark : .waiting,
        evidence: [.describe(record, shows: "ScalingLimited")]))
  }

  /// Explains a PodDisruptionBudget that selects no pods or allows no evictions.
  mutating func explainBudget(
    _ budget: Object<PodDisruptionBudget>, _ pods: [Object<Pod>], _ cache: ClusterCache
  ) {
    let spec = budget.spec
    let status = budget.status
    if pods.isEmpty {
      let all: [any Record] = cache.table(Catalog.pods).sorted(namespace: budget.namespace)
      let mismatch: Mismatch? = Mismatch.labels(Selector(spec.selector), among: all)?.mismatch
      let detail: Text =
        mismatch?.sentence(for: "spec.selector") ?? Text("it protects nothing", "起不到保护作用")
      return add(
        Reason(
          .init(record),
          .mismatch(
            .selector("spec.selector"), wanted: Selector(spec.selector).text, found: mismatch?.found
          ),
          Text(
            "\(record.title) selects no pod: " + detail.english,
            "\(record.title) 没有选中任何 Pod：" + detail.chinese),
          severity: mismatch?.found == nil ? .remark : .fault,
          evidence: [
            .describe(budget, shows: Selector(spec.selector).text),
            .kubectl("get pods --show-labels", in: budget.namespace, shows: mismatch?.found ?? ""),
          ]))
    }
    guard status.disruptionsAllowed == 0 else { return }
    let field: String =
      spec.minAvailable.map { "minAvailable: " + $0.text }
      ?? "maxUnavailable: \(spec.maxUnavailable?.text ?? "0")"
    let needed: Int32 = status.desiredHealthy
    let found: Int32 = status.currentHealthy
    add(
      Reason(
        .init(record),
        .applies(.field(spec.minAvailable == nil ? "spec.maxUnavailable" : "spec.minAvailable")),
        Text(
          "\(record.title) allows no eviction: with \(field), it needs \(needed) of its pods healthy and has \(found)",
          "\(record.title) 不允许驱逐：\(field) 要求 \(needed) 个健康的 Pod，现有 \(found) 个"), severity: .remark,
        fix: Text("Add replicas, or relax the budget", "增加副本数，或放宽该预算"),
        evidence: [.yaml(record, shows: "disruptionsAllowed: 0")]),
      blockedBy: pods.filter { $0.isActive && !$0.isReady })
  }
}
