import Simulation
import Tree

/// The arithmetic of a Deployment's rollout, after pkg/controller/deployment/util.
public struct RollingArithmetic: Hashable, Sendable {
  private let replicas: Int32
  private let isRolling: Bool
  /// `maxSurge` in pods, rounded up.
  public let surge: Int32
  /// `maxUnavailable` in pods, rounded down. A rolling update's limits are never both zero.
  public let unavailable: Int32

  public init(_ spec: DeploymentSpec) {
    let replicas: Int32 = spec.replicas ?? 1
    self.replicas = replicas
    isRolling = spec.strategy.type != "Recreate"
    guard isRolling, let limits = spec.strategy.rollingUpdate else {
      surge = 0
      unavailable = 0
      return
    }
    let extra: Int32 = limits.maxSurge?.count(of: replicas) ?? 0
    let missing: Int32 = limits.maxUnavailable?.count(of: replicas, roundingUp: false) ?? 0
    surge = extra
    unavailable = extra == 0 && missing == 0 ? 1 : missing
  }

  /// `MaxUnavailable`, never more than there are replicas.
  public var effectiveUnavailable: Int32 { min(unavailable, replicas) }
  public var minAvailable: Int32 { replicas -| effectiveUnavailable }
  public var maxReplicas: Int32 { replicas +| surge }

  /// `NewRSNewReplicas`: how large the new ReplicaSet may be now.
  /// - Parameters:
  ///   - newReplicas: the new ReplicaSet's `spec.replicas`.
  ///   - allReplicas: the sum of `spec.replicas` over all of the Deployment's ReplicaSets.
  public func newReplicaSetSize(newReplicas: Int32, allReplicas: Int32) -> Int32 {
    guard isRolling else { return replicas }
    guard allReplicas < maxReplicas else { return newReplicas }
    return newReplicas +| min(maxReplicas -| allReplicas, replicas -| newReplicas)
  }
}
