import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

/// The HorizontalPodAutoscaler controller (`pkg/controller/podautoscaler`). Every `syncPeriod`, it
/// scales each target to the replica count that its metrics call for.
struct AutoscalerController: Sendable {
  /// The recent recommendations and scaling actions of each autoscaler.
  private var histories: [ObjectKey: ScalingHistory] = [:]
  /// The name and pod selector of each autoscaler that has read metrics, by namespace.
  private var selectors: [String: [(name: String, selector: Selector)]] = [:]
  /// `--horizontal-pod-autoscaler-sync-period`.
  var syncPeriod: Milliseconds = .seconds(15)
  /// `--horizontal-pod-autoscaler-downscale-stabilization`, in seconds.
  var downscaleWindow: Int64 = 300

  mutating func reconcile(_ metrics: MetricsResponse, _ context: inout Reconciliation) {
    guard let scaler = context.cache.get(HorizontalPodAutoscaler.self, context.key) else {
      histories[context.key] = nil
      return forget(context.key)
    }
    context.requeue(after: syncPeriod)
    let now = Time(context.now)
    var status = scaler.status
    status.observedGeneration = scaler.metadata.generation == 0 ? nil : scaler.metadata.generation
    let target: Target
    do throws(Target.Failure) { target = try Target(of: scaler, context.cache) } catch {
      context.holds?.explainMissingTarget(scaler.spec.scaleTargetRef.name, error, context.cache)
      let message: String = error.message
      context.event(scaler, "FailedGetScale", message, isWarning: true)
      status.set(
        "AbleToScale", "False", "FailedGetScale",
        "the HPA controller was unable to get the target's current scale: " + message, at: now)
      return Self.write(scaler, status, &context)
    }
    status.set(
      "AbleToScale", "True", "SucceededGetScale",
      "the HPA controller was able to get the target's current scale", at: now)
    let current = target.replicas
    status.currentReplicas = current
    histories[context.key, default: ScalingHistory()].begin(with: current, at: context.now)
    decide(scaler, target, metrics, &status, &context)
    if status.lastScaleTime != scaler.status.lastScaleTime {
      histories[context.key]?.note(change: status.desiredReplicas - current, at: context.now)
    }
    Self.write(scaler, status, &context)
  }

  private mutating func decide(
    _ scaler: Object<HorizontalPodAutoscaler>, _ target: Target, _ metrics: MetricsResponse,
    _ status: inout AutoscalerStatus, _ context: inout Reconciliation
  ) {
    let minReplicas = scaler.spec.minReplicas ?? 1
    let now = Time(context.now)
    if target.replicas == 0, minReplicas != 0 {
      context.holds?.add(
        Reason(
          .init(scaler), .invalid(.field("spec.replicas"), value: "0"),
          Text(
            "\(scaler.title) is disabled until \(target.record.title) is scaled up from 0",
            "\(scaler.title) 在 \(target.record.title) 的副本数为 0 时不工作"),
          evidence: [
            .describe(scaler, shows: "ScalingDisabled"), .yaml(target.record, shows: "replicas: 0"),
          ]
        ).owned(by: .init(target.record)))
      status.desiredReplicas = 0
      return status.set(
        "ScalingActive", "False", "ScalingDisabled",
        "scaling is disabled since the replica count of the target is zero", at: now)
    }
    if target.replicas > scaler.spec.maxReplicas {
      return Self.rescale(
        scaler, target, to: scaler.spec.maxReplicas,
        "Current number of replicas above Spec.MaxReplicas", &status, &context)
    }
    if target.replicas < minReplicas {
      return Self.rescale(
        scaler, target, to: minReplicas, "Current number of replicas below Spec.MinReplicas",
        &status,
        &context)
    }
    if let message = conflict(target, context) {
      context.holds?.add(
        Reason(
          .init(scaler), .taken(.field("spec.scaleTargetRef")),
          Text("\(scaler.title) does not scale: " + message, "\(scaler.title) 不会扩缩容：" + message),
          fix: Text("Keep one HPA for these pods", "为这些 Pod 只保留一个 HPA"),
          evidence: [
            .describe(scaler, shows: "AmbiguousSelector"),
            .kubectl(
              "get hpa", in: scaler.namespace,
              shows: target.record.resource.kind + "/" + target.record.name),
          ]))
      context.event(scaler, "AmbiguousSelector", message, isWarning: true)
      context.event(scaler, "FailedComputeMetricsReplicas", message, isWarning: true)
      status.currentMetrics = []
      return status.set("ScalingActive", "False", "AmbiguousSelector", message, at: now)
    }
    let measured = Self.computeReplicas(scaler, target, metrics, &status, &context)
    guard let (wanted, name) = measured else { return }
    let size = limitedReplicas(wanted, scaler, target, &status, context.now)
    context.holds?.explainRecommendation(wanted, scaler.spec, status, context.now)
    guard size != target.replicas else { return status.desiredReplicas = size }
    // As in horizontal.go, the reason describes this recommendation, even if an earlier one sets
    // the size.
    let below = wanted < target.replicas ? "All metrics below target" : ""
    let reason = wanted > target.replicas ? name + " above target" : below
    Self.rescale(scaler, target, to: size, wanted: wanted, reason, &status, &context)
    guard size > target.replicas, wanted <= target.replicas else { return }
    context.noteAction(
      "The current metrics need only \(wanted), but the HPA applies its highest recommendation in the stabilization window.",
      "按当前指标只需要 \(wanted) 个副本，但 HPA 会采用稳定窗口内最高的建议值。")
  }

  // MARK: Conflicts

  /// Drops the selector of a deleted autoscaler, so that it no longer conflicts with others.
  mutating func forget(_ key: ObjectKey) {
    selectors[key.namespace]?.removeAll { $0.name == key.name }
  }

  /// Records the target's selector, and returns an error if another autoscaler selects any of its
  /// pods.
  private mutating func conflict(_ target: Target, _ context: Reconciliation) -> String? {
    guard let selector = target.selector else { return nil }
    forget(context.key)
    let others = selectors[context.key.namespace] ?? []
    selectors[context.key.namespace] = others + [(context.key.name, selector)]
    if others.isEmpty { return nil }
    let pods: [Object<Pod>] = target.pods(context.cache)
    let conflicting: [String] = others.filter { other in
      pods.contains { other.selector.matches($0.metadata.labels) }
    }.map(\.name)
    if conflicting.isEmpty { return nil }
    let keys: [String] = (conflicting + [context.key.name]).sortedByBytes().map {
      context.key.namespace + "/" + $0
    }
    return
      "pods by selector \(selector.text) are controlled by multiple HPAs: [\(keys.joined(separator: " "))]"
  }

  // MARK: Bounds

  /// Applies the stabilization windows, the replica bounds and the rate limits to a recommendation,
  /// and sets the conditions that report them.
  private mutating func limitedReplicas(
    _ wanted: Int32, _ scaler: Object<HorizontalPodAutoscaler>, _ target: Target,
    _ status: inout AutoscalerStatus, _ instant: Instant
  ) -> Int32 {
    let behavior = scaler.spec.behavior
    let down = behavior?.scaleDown?.stabilizationWindowSeconds.map { Int64($0) } ?? downscaleWindow
    // Without `behavior`, upstream uses the highest recommendation in the downscale window. Passing
    // `.max` as the current size has that effect.
    let stabilized = histories[scaler.key, default: ScalingHistory()].stabilize(
      wanted, current: behavior == nil ? .max : target.replicas,
      up: Int64(behavior?.scaleUp?.stabilizationWindowSeconds ?? 0), down: down, at: instant)
    let now = Time(instant)
    status.set(
      "AbleToScale", "True", stabilized.finding.reason, stabilized.finding.message, at: now)
    let bounds = bounds(scaler, target, wanted: stabilized.replicas, instant)
    let size = min(max(stabilized.replicas, bounds.lower), bounds.upper)
    let limit: ScalingHistory.ConditionText =
      if size > stabilized.replicas { bounds.below } else if size < stabilized.replicas {
        bounds.above
      } else { Self.withinRange }
    status.set(
      "ScalingLimited", size == stabilized.replicas ? "False" : "True", limit.reason, limit.message,
      at: now)
    return size
  }

  private static let withinRange = ScalingHistory.ConditionText(
    reason: "DesiredWithinRange", message: "the desired count is within the acceptable range")

  /// The range of replica counts allowed now. `below` and `above` give the ScalingLimited condition
  /// for a recommendation outside that range.
  private struct Bounds {
    var lower: Int32
    var upper: Int32
    var below = ScalingHistory.ConditionText(
      reason: "TooFewReplicas",
      message: "the desired replica count is less than the minimum replica count")
    var above = ScalingHistory.ConditionText(
      reason: "TooManyReplicas",
      message: "the desired replica count is more than the maximum replica count")
  }

  private func bounds(
    _ scaler: Object<HorizontalPodAutoscaler>, _ target: Target, wanted: Int32, _ now: Instant
  ) -> Bounds {
    var bounds = Bounds(lower: scaler.spec.minReplicas ?? 1, upper: scaler.spec.maxReplicas)
    let history = histories[scaler.key] ?? ScalingHistory()
    let current = target.replicas
    // Without scale-up rules, one step may reach twice the current size or four replicas, whichever
    // is more.
    let defaultScaleUpLimit = Int32(clamping: max(2 * Int64(current), 4))
    let highest =
      scaler.spec.behavior?.scaleUp.map { history.limit($0, current: current, up: true, at: now) }
      ?? defaultScaleUpLimit
    if wanted > current || scaler.spec.behavior == nil, highest < bounds.upper {
      bounds.upper = highest
      bounds.above = ScalingHistory.ConditionText(
        reason: "ScaleUpLimit",
        message: "the desired replica count is increasing faster than the maximum scale rate")
    }
    if wanted < current, let rules = scaler.spec.behavior?.scaleDown {
      let lowest = history.limit(rules, current: current, up: false, at: now)
      if lowest > bounds.lower {
        bounds.lower = lowest
        bounds.below = ScalingHistory.ConditionText(
          reason: "ScaleDownLimit",
          message: "the desired replica count is decreasing faster than the maximum scale rate")
      }
    }
    return bounds
  }

  /// Scales the target to `explainRecommendation`. `wanted` is the metrics' recommendation, or nil if the target was
  /// outside the replica bounds.
  private static func rescale(
    _ scaler: Object<HorizontalPodAutoscaler>, _ target: Target, to size: Int32,
    wanted: Int32? = nil,
    _ reason: String, _ status: inout AutoscalerStatus, _ context: inout Reconciliation
  ) {
    context.patch(
      target.record, kind: target.kind, ["spec": ["replicas": .int(Int64(size))]], type: .merge)
    context.explain(
      Rationale(reason: { [status, now = context.now] in
        explanation(scaler, status, size: size, wanted: wanted, now)
      }))
    context.event(scaler, "SuccessfulRescale", "New size: \(size); reason: \(reason)")
    context.noteAction(
      "\(scaler.name) sets \(target.record.name) from \(target.replicas) to \(size).",
      "\(scaler.name) 将 \(target.record.name) 从 \(target.replicas) 个副本调整为 \(size) 个。")
    status.desiredReplicas = size
    status.lastScaleTime = Time(context.now)
    status.set(
      "AbleToScale", "True", "SucceededRescale",
      "the HPA controller was able to update the target scale to \(size)", at: Time(context.now))
  }

  private static func write(
    _ scaler: Object<HorizontalPodAutoscaler>, _ status: AutoscalerStatus,
    _ context: inout Reconciliation
  ) {
    context.updateStatus(of: scaler, \.status, to: status)
  }
}

extension AutoscalerStatus {
  /// Sets a condition. `lastTransitionTime` changes only with the status.
  mutating func set(
    _ type: String, _ status: String, _ reason: String, _ message: String, at time: Time
  ) {
    var condition = AutoscalerCondition()
    condition.type = type
    condition.status = status
    condition.reason = reason
    condition.message = message
    condition.lastTransitionTime = time
    guard let index = conditions.firstIndex(where: { $0.type == type }) else {
      return conditions.append(condition)
    }
    if conditions[index].status == status {
      condition.lastTransitionTime = conditions[index].lastTransitionTime
    }
    conditions[index] = condition
  }
}
