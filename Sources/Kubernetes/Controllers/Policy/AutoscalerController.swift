import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

/// Looks at each autoscaler every 15 seconds and sets the size that its measures ask for (`pkg/controller/podautoscaler`).
struct AutoscalerController: Sendable {
  /// The recent recommendations and scaling actions of each autoscaler.
  private var paces: [ObjectKey: ScalePace] = [:]
  /// By namespace and name: the selector of each autoscaler that has read metrics.
  private var selectors: [String: [(name: String, selector: Selector)]] = [:]
  /// `--horizontal-pod-autoscaler-sync-period`.
  var syncPeriod: Milliseconds = .seconds(15)
  /// `--horizontal-pod-autoscaler-downscale-stabilization`, in seconds.
  var downscaleWindow: Int64 = 300

  mutating func reconcile(_ metrics: MetricsAnswer, _ look: inout Reconciliation) {
    guard let scaler = look.cache.get(HorizontalPodAutoscaler.self, look.key) else {
      paces[look.key] = nil
      return forget(look.key)
    }
    look.again(after: syncPeriod)
    let now = Time(look.now)
    var status = scaler.status
    status.observedGeneration = scaler.metadata.generation == 0 ? nil : scaler.metadata.generation
    let target: Target
    do throws(Target.Failure) { target = try Target(of: scaler, look.cache) } catch {
      look.holds?.lacksTarget(scaler.spec.scaleTargetRef.name, error, look.cache)
      let message: String = error.message
      look.event(scaler, "FailedGetScale", message, isWarning: true)
      status.set(
        "AbleToScale", "False", "FailedGetScale",
        "the HPA controller was unable to get the target's current scale: " + message, at: now)
      return Self.write(scaler, status, &look)
    }
    status.set(
      "AbleToScale", "True", "SucceededGetScale",
      "the HPA controller was able to get the target's current scale", at: now)
    let current = target.replicas
    status.currentReplicas = current
    paces[look.key, default: ScalePace()].begin(with: current, at: look.now)
    decide(scaler, target, metrics, &status, &look)
    if status.lastScaleTime != scaler.status.lastScaleTime {
      paces[look.key]?.note(change: status.desiredReplicas - current, at: look.now)
    }
    Self.write(scaler, status, &look)
  }

  private mutating func decide(
    _ scaler: Object<HorizontalPodAutoscaler>, _ target: Target, _ metrics: MetricsAnswer,
    _ status: inout AutoscalerStatus, _ look: inout Reconciliation
  ) {
    let least = scaler.spec.minReplicas ?? 1
    let now = Time(look.now)
    if target.replicas == 0, least != 0 {
      look.holds?.add(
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
        "Current number of replicas above Spec.MaxReplicas", &status, &look)
    }
    if target.replicas < least {
      return Self.rescale(
        scaler, target, to: least, "Current number of replicas below Spec.MinReplicas", &status,
        &look)
    }
    if let message = conflict(target, look) {
      look.holds?.add(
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
      look.event(scaler, "AmbiguousSelector", message, isWarning: true)
      look.event(scaler, "FailedComputeMetricsReplicas", message, isWarning: true)
      status.currentMetrics = []
      return status.set("ScalingActive", "False", "AmbiguousSelector", message, at: now)
    }
    let measured = Self.measure(scaler, target, metrics, &status, &look)
    guard let (wanted, name) = measured else { return }
    let size = allowed(wanted, scaler, target, &status, look.now)
    look.holds?.size(wanted, scaler.spec, status, look.now)
    guard size != target.replicas else { return status.desiredReplicas = size }
    // As in horizontal.go, the reason describes this recommendation, even if an earlier one sets the size.
    let below = wanted < target.replicas ? "All metrics below target" : ""
    let reason = wanted > target.replicas ? name + " above target" : below
    Self.rescale(scaler, target, to: size, wanted: wanted, reason, &status, &look)
    guard size > target.replicas, wanted <= target.replicas else { return }
    look.noteAction(
      "The current metrics need only \(wanted), but the HPA applies its highest recommendation in the stabilization window.",
      "按当前指标只需要 \(wanted) 个副本，但 HPA 会采用稳定窗口内最高的建议值。")
  }

  // MARK: Conflicts

  /// Drops the selector of a deleted autoscaler, so that it no longer conflicts with others.
  mutating func forget(_ key: ObjectKey) {
    selectors[key.namespace]?.removeAll { $0.name == key.name }
  }

  /// Records the target's selector, and returns an error if another autoscaler selects any of its pods.
  private mutating func conflict(_ target: Target, _ look: Reconciliation) -> String? {
    guard let selector = target.selector else { return nil }
    forget(look.key)
    let others = selectors[look.key.namespace] ?? []
    selectors[look.key.namespace] = others + [(look.key.name, selector)]
    if others.isEmpty { return nil }
    let pods: [Object<Pod>] = target.pods(look.cache)
    let rivals: [String] = others.filter { other in
      pods.contains { other.selector.matches($0.metadata.labels) }
    }.map(\.name)
    if rivals.isEmpty { return nil }
    let keys: [String] = (rivals + [look.key.name]).sortedByBytes().map {
      look.key.namespace + "/" + $0
    }
    return
      "pods by selector \(selector.text) are controlled by multiple HPAs: [\(keys.joined(separator: " "))]"
  }

  // MARK: Bounds

  /// The size that may be taken now: steady over the last minutes, within the bounds, and no faster than is allowed.
  private mutating func allowed(
    _ wanted: Int32, _ scaler: Object<HorizontalPodAutoscaler>, _ target: Target,
    _ status: inout AutoscalerStatus, _ instant: Instant
  ) -> Int32 {
    let behavior = scaler.spec.behavior
    let down = behavior?.scaleDown?.stabilizationWindowSeconds.map { Int64($0) } ?? downscaleWindow
    let found = paces[scaler.key, default: ScalePace()].stabilize(
      wanted, current: behavior == nil ? .max : target.replicas,
      up: Int64(behavior?.scaleUp?.stabilizationWindowSeconds ?? 0), down: down, at: instant)
    let now = Time(instant)
    status.set("AbleToScale", "True", found.finding.reason, found.finding.message, at: now)
    let bounds = bounds(scaler, target, wanted: found.replicas, instant)
    let size = min(max(found.replicas, bounds.least), bounds.most)
    let limit =
      size > found.replicas ? bounds.below : size < found.replicas ? bounds.above : Self.withinRange
    status.set(
      "ScalingLimited", size == found.replicas ? "False" : "True", limit.reason, limit.message,
      at: now)
    return size
  }

  private static let withinRange = ScalePace.Finding(
    reason: "DesiredWithinRange", message: "the desired count is within the acceptable range")

  /// The least and the most that may be taken now, each with what it is due to.
  private struct Bounds {
    var least: Int32
    var most: Int32
    var below = ScalePace.Finding(
      reason: "TooFewReplicas",
      message: "the desired replica count is less than the minimum replica count")
    var above = ScalePace.Finding(
      reason: "TooManyReplicas",
      message: "the desired replica count is more than the maximum replica count")
  }

  private func bounds(
    _ scaler: Object<HorizontalPodAutoscaler>, _ target: Target, wanted: Int32, _ now: Instant
  ) -> Bounds {
    var bounds = Bounds(least: scaler.spec.minReplicas ?? 1, most: scaler.spec.maxReplicas)
    let pace = paces[scaler.key] ?? ScalePace()
    let current = target.replicas
    // Without rules of its own an autoscaler doubles at most, and may always go to four.
    let usual = Int32(clamping: max(2 * Int64(current), 4))
    let highest =
      scaler.spec.behavior?.scaleUp.map { pace.limit($0, current: current, up: true, at: now) }
      ?? usual
    if wanted > current || scaler.spec.behavior == nil, highest < bounds.most {
      bounds.most = highest
      bounds.above = ScalePace.Finding(
        reason: "ScaleUpLimit",
        message: "the desired replica count is increasing faster than the maximum scale rate")
    }
    if wanted < current, let rules = scaler.spec.behavior?.scaleDown {
      let lowest = pace.limit(rules, current: current, up: false, at: now)
      if lowest > bounds.least {
        bounds.least = lowest
        bounds.below = ScalePace.Finding(
          reason: "ScaleDownLimit",
          message: "the desired replica count is decreasing faster than the maximum scale rate")
      }
    }
    return bounds
  }

  private static func rescale(
    _ scaler: Object<HorizontalPodAutoscaler>, _ target: Target, to size: Int32,
    wanted: Int32? = nil,
    _ reason: String, _ status: inout AutoscalerStatus, _ look: inout Reconciliation
  ) {
    look.patch(
      target.record, kind: target.kind, ["spec": ["replicas": .int(Int64(size))]], type: .merge)
    look.explain(
      Rationale(reason: { [status, now = look.now] in
        explanation(scaler, status, size: size, wanted: wanted, now)
      }))
    look.event(scaler, "SuccessfulRescale", "New size: \(size); reason: \(reason)")
    look.noteAction(
      "\(scaler.name) sets \(target.record.name) from \(target.replicas) to \(size).",
      "\(scaler.name) 将 \(target.record.name) 从 \(target.replicas) 个副本调整为 \(size) 个。")
    status.desiredReplicas = size
    status.lastScaleTime = Time(look.now)
    status.set(
      "AbleToScale", "True", "SucceededRescale",
      "the HPA controller was able to update the target scale to \(size)", at: Time(look.now))
  }

  private static func write(
    _ scaler: Object<HorizontalPodAutoscaler>, _ status: AutoscalerStatus,
    _ look: inout Reconciliation
  ) {
    look.updateStatus(of: scaler, \.status, to: status)
  }
}

extension AutoscalerStatus {
  /// Sets a condition; the time of transition moves only when the status does.
  mutating func set(
    _ type: String, _ status: String, _ reason: String, _ message: String, at time: Time
  ) {
    var condition = AutoscalerCondition()
    condition.type = type
    condition.status = status
    condition.reason = reason
    condition.message = message
    condition.lastTransitionTime = time
    guard let place = conditions.firstIndex(where: { $0.type == type }) else {
      return conditions.append(condition)
    }
    if conditions[place].status == status {
      condition.lastTransitionTime = conditions[place].lastTransitionTime
    }
    conditions[place] = condition
  }
}
