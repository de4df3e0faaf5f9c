import Messages
import Resources

extension Reason {
  /// Adds what follows if the pod that holds what another needs is ending, or is the one that it replaces.
  public func held(by holder: Object<Pod>, against pod: Object<Pod>) -> Reason {
    var reason: Reason = self
    let owners: [Substring] = [holder, pod].compactMap(\.metadata.controller)
      .filter { $0.kind == "ReplicaSet" }.map { $0.name[...] }
    let names: [Substring] = owners.map { $0[..<($0.lastIndex(of: "-") ?? $0.endIndex)] }
    if holder.metadata.isBeingDeleted {
      reason.severity = .waiting
      reason.fix = nil
    } else if Set(owners).count == 2, names[0] == names[1], holder.namespace == pod.namespace {
      reason.evidence.append(.kubectl("get pods -o wide", in: pod.namespace, shows: holder.name))
      reason.isFixedElsewhere = true
      reason.fix = Text(
        "A rollout keeps the old pod until the new one is ready, so give Deployment \(names[0]) maxUnavailable: 1 or the Recreate strategy",
        "滚动更新要等新 Pod 就绪才删除旧 Pod，因此请为 Deployment \(names[0]) 设置 maxUnavailable: 1，或改用 Recreate 策略")
    }
    return holder.metadata.isBeingDeleted ? reason.blocked(by: .init(holder)) : reason
  }
}
