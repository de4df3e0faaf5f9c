import Resources
import Simulation

/// An autoscaler's recent recommendations and scaling actions, and the replica count that its rules allow now.
///
/// After `stabilizeRecommendationWithBehaviors` and `convertDesiredReplicasWithBehaviorRate` of
/// `pkg/controller/podautoscaler/horizontal.go`.
struct ScalePace: Hashable, Sendable {
  private struct Sample: Hashable {
    let replicas: Int32
    let at: Instant
  }

  /// Longer ago than this nothing counts (`MaxStabilizationWindowSeconds`).
  private static let memory = Milliseconds.seconds(3600)

  private var advice: [Sample] = []
  /// By how much the size has changed, and when: less than zero where it shrank.
  private var changes: [Sample] = []

  /// A condition of the autoscaler with its reason.
  struct Finding: Hashable {
    let reason: String
    let message: String
  }

  mutating func begin(with replicas: Int32, at now: Instant) {
    if advice.isEmpty { advice = [Sample(replicas: replicas, at: now)] }
  }

  mutating func note(change: Int32, at now: Instant) {
    changes.removeAll { $0.at + Self.memory < now }
    changes.append(Sample(replicas: change, at: now))
  }

  /// Keeps a size from going up and down: not below what was recommended in one window, nor above what was in the other.
  mutating func stabilize(
    _ wanted: Int32, current: Int32, up: Int64, down: Int64, at now: Instant
  ) -> (replicas: Int32, finding: Finding) {
    func recent(_ seconds: Int64) -> [Int32] {
      advice.filter { $0.at + .seconds(seconds) > now }.map(\.replicas)
    }
    let least = min(wanted, recent(up).min() ?? wanted)
    let most = max(wanted, recent(down).max() ?? wanted)
    advice.removeAll { $0.at + Self.memory < now }
    advice.append(Sample(replicas: wanted, at: now))
    let steady = min(max(current, least), most)
    if steady == wanted {
      return (
        steady,
        Finding(reason: "ReadyForNewScale", message: "recommended size matches current size")
      )
    }
    let isUp = wanted >= current
    let (side, other) = isUp ? ("lower", "lowest") : ("higher", "highest")
    return (
      steady,
      Finding(
        reason: isUp ? "ScaleUpStabilized" : "ScaleDownStabilized",
        message:
          "recent recommendations were \(side) than current one, applying the \(other) recent recommendation"
      )
    )
  }

  /// The size that the policies of a direction allow.
  func limit(_ rules: ScalingRules, current: Int32, up isUp: Bool, at now: Instant) -> Int32 {
    if rules.selectPolicy == "Disabled" { return current }
    let limits = rules.policies.map { policy -> Int32 in
      let since = changes.filter { $0.at + .seconds(Int64(policy.periodSeconds)) > now }
      let start = since.reduce(Int64(current)) { $0 - Int64($1.replicas) }
      let value = Int64(policy.value)
      if policy.type == "Pods" { return Int32(clamping: isUp ? start + value : start - value) }
      // A share is rounded so that something changes at all.
      let hundredths: Int64 = start *| (isUp ? 100 + value : 100 - value)
      return Int32(clamping: isUp ? hundredths.dividedRoundingUp(by: 100) : hundredths / 100)
    }
    let takesLargest = (rules.selectPolicy == "Max") == isUp
    let chosen = (takesLargest ? limits.max() : limits.min()) ?? current
    return isUp ? max(chosen, current) : min(chosen, current)
  }
}
