import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

extension DeploymentController {
  /// Why a rollout begins; nil for a Deployment's first ReplicaSet.
  func reasonForNewSet(_ rollout: Rollout) -> Text? {
    guard let former = rollout.old.max(by: { $0.revision < $1.revision }),
      let difference = TemplateDifference.first(
        former.spec.template.tree, rollout.deployment.spec.template.tree)
    else { return nil }
    let order: Text =
      rollout.isRolling
      ? .none : Text(" With Recreate, all old pods stop first.", "按 Recreate 策略，旧 Pod 要先全部停止。")
    return Text(
      "The pod template changed (\(difference.text)), and each template gets its own ReplicaSet."
        + order.english, "Pod 模板已修改（\(difference.text)），而每个模板都有自己的 ReplicaSet。" + order.chinese)
  }

  /// Why a rollout resizes a ReplicaSet; nil if that only follows the Deployment's replicas.
  func reason(forScaling set: Object<ReplicaSet>, _ rollout: Rollout) -> Text? {
    let active: Int = rollout.all.count { $0.spec.replicas != 0 }
    if isScaling(rollout) || rollout.deployment.spec.paused {
      return active < 2
        ? nil
        : Text(
          "During a rollout, a change of replicas is shared among the ReplicaSets in proportion.",
          "滚动更新期间，副本数的变化会按比例分配给各个 ReplicaSet。")
    }
    guard rollout.old.contains(where: { $0.spec.replicas != 0 }) else { return nil }
    guard rollout.isRolling else {
      return Text(
        "The strategy Recreate stops all old pods before it starts new ones.",
        "Recreate 策略先停止所有旧 Pod，再启动新 Pod。")
    }
    if set.uid == rollout.new?.uid, set.spec.replicas == 0, set.metadata.generation > 1 {
      return Text(
        "This earlier ReplicaSet has the current pod template, so it is reused as revision \(set.revision).",
        "这个已有的 ReplicaSet 与当前 Pod 模板相同，因此被重用为版本 \(set.revision)。")
    }
    let minAvailable: Int32 = limits(rollout).minAvailable
    let maxReplicas: Int32 = limits(rollout).maxReplicas
    return Text(
      "The rolling update keeps at least \(minAvailable) available (maxUnavailable) and runs at most \(maxReplicas) (maxSurge).",
      "滚动更新至少保持 \(minAvailable) 个 Pod 可用（maxUnavailable），最多运行 \(maxReplicas) 个（maxSurge）。")
  }
}
