import Messages
import Resources

extension Reason {
  /// Adjusts a reason in which `holder` occupies something that `pod` needs, such as a host port.
  ///
  /// If the holder is terminating, the pod only has to wait. If the two belong to different
  /// ReplicaSets of one Deployment, the rollout is deadlocked, and the fix is to change its
  /// strategy.
  public func held(by holder: Object<Pod>, against pod: Object<Pod>) -> Reason {
    var reason: Reason = self
    let replicaSets: [Substring] = [holder, pod].compactMap(\.metadata.controller)
      .filter { $0.kind == "ReplicaSet" }.map { $0.name[...] }
    // A ReplicaSet's name is its Deployment's name, a hyphen and a hash.
    let deployments: [Substring] = replicaSets.map { $0[..<($0.lastIndex(of: "-") ?? $0.endIndex)] }
    if holder.metadata.isBeingDeleted {
      reason.severity = .waiting
      reason.fix = nil
    } else if Set(replicaSets).count == 2, deployments[0] == deployments[1],
      holder.namespace == pod.namespace
    {
      reason.evidence.append(.kubectl("get pods -o wide", in: pod.namespace, shows: holder.name))
      reason.isFixedElsewhere = true
      reason.fix = Text(
        "A rollout keeps the old pod until the new one is ready, so give Deployment \(deployments[0]) maxUnavailable: 1 or the Recreate strategy",
        "滚动更新要等新 Pod 就绪才删除旧 Pod，因此请为 Deployment \(deployments[0]) 设置 maxUnavailable: 1，或改用 Recreate 策略"
      )
    }
    return holder.metadata.isBeingDeleted ? reason.blocked(by: .init(holder)) : reason
  }
}
