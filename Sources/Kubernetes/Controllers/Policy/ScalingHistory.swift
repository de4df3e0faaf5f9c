import Resources
import Simulation

/// An autoscaler's recent recommendations and scale events, from which its stabilization windows
/// and rate limits are computed.
///
/// Follows `stabilizeRecommendationWithBehaviors` and `convertDesiredReplicasWithBehaviorRate` in
/// `pkg/controller/podautoscaler/horizontal.go`.
struct ScalingHistory: Hashable, Sendable {
  private struct Sample: Hashable {
    let replicas: Int32
    let at: Instant
  }

  /// How long samples are kept (`MaxStabilizationWindowSeconds`).
  private static let retention = Milliseconds.seconds(3600)

  private var recommendations: [Sample] = []
  /// Past scale events. `replicas` is the change in size, which is negative for a scale-down.
  private var changes: [Sample] = []

  /// The reason and message of an autoscaler condition.
  struct ConditionText: Hashable {
    let reason: String
    let message: String
  }

  /// Uses the current size as the first recommendation, so that a new autoscaler does not scale
  /// down at once.
  mutating func begin(with replicas: Int32, at now: Instant) {
    if recommendations.isEmpty { recommendations = [Sample(replicas: replicas, at: now)] }
  }

  mutating func note(change: Int32, at now: Instant) {
    changes.removeAll { $0.at + Self.retention < now }
    changes.append(Sample(replicas: change, at: now))
  }

  /// Records a recommendation and returns the stabilized size, which prevents flapping. The size
  /// rises only to the lowest recommendation of the last `up` seconds, and falls only to the
  /// highest of the last `down` seconds.
  mutating func stabilize(
    _ recommended: Int32, current: Int32, up: Int64, down: Int64, at now: Instant
  ) -> (replicas: Int32, finding: ConditionText) {
    func recent(_ seconds: Int64) -> [Int32] {
      recommendations.filter { $0.at + .seconds(seconds) > now }.map(\.replicas)
    }
    let lowerBound = min(recommended, recent(up).min() ?? recommended)
    let upperBound = max(recommended, recent(down).max() ?? recommended)
    recommendations.removeAll { $0.at + Self.retention < now }
    recommendations.append(Sample(replicas: recommended, at: now))
    let stabilized = min(max(current, lowerBound), upperBound)
    if stabilized == recommended {
      return (
        stabilized,
        ConditionText(reason: "ReadyForNewScale", message: "recommended size matches current size")
      )
    }
    let isUp = recommended >= current
    let comparative = isUp ? "lower" : "higher"
    let superlative = isUp ? "lowest" : "highest"
    return (
      stabilized,
      ConditionText(
        reason: isUp ? "ScaleUpStabilized" : "ScaleDownStabilized",
        message:
          "recent recommendations were \(comparative) than current one, applying the \(superlative) recent recommendation"
      )
    )
  }

  /// The furthest size that the scale-up or scale-down policies allow now.
  func limit(_ rules: ScalingRules, current: Int32, up isUp: Bool, at now: Instant) -> Int32 {
    if rules.selectPolicy == "Disabled" { return current }
    let limits = rules.policies.map { policy -> Int32 in
      let recentChanges = changes.filter { $0.at + .seconds(Int64(policy.periodSeconds)) > now }
      let periodStartReplicas = recentChanges.reduce(Int64(current)) { $0 - Int64($1.replicas) }
      let value = Int64(policy.value)
      if policy.type == "Pods" {
        return Int32(clamping: isUp ? periodStartReplicas + value : periodStartReplicas - value)
      }
      // A percentage is rounded in the direction of scaling, so that a small workload can still
      // change.
      let hundredths: Int64 = periodStartReplicas *| (isUp ? 100 + value : 100 - value)
      return Int32(clamping: isUp ? hundredths.dividedRoundingUp(by: 100) : hundredths / 100)
    }
    let takesLargest = (rules.selectPolicy == "Max") == isUp
    let chosen = (takesLargest ? limits.max() : limits.min()) ?? current
    return isUp ? max(chosen, current) : min(chosen, current)
  }
}
