import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

// Remarks on what controllers leave unchanged by design.
extension Holds {
  /// Explains the replicas of a ReplicaSet or ReplicationController. These only count their pods,
  /// so a pod can keep an outdated template.
  mutating func explainReplicas(_ pods: [Object<Pod>], of owner: ReplicaManager.Owner) {
    if owner.replicas == 0, let parent = record.metadata.controller, parent.kind == "Deployment" {
      let text = Text(
        "\(record.title) is scaled to 0 replicas; Deployment \(parent.name) keeps it for rollbacks, up to revisionHistoryLimit",
        "\(record.title) 的副本数为 0；Deployment \(parent.name) 保留它以便回滚，数量上限是 revisionHistoryLimit")
      return add(
        Reason(
          .init(record), .applies(.field("spec.replicas")), text, severity: .remark,
          evidence: [.kubectl("rollout history deployment/" + parent.name, in: record.namespace)]))
    }
    explainReplicas(pods, of: owner.replicas)
    guard record.metadata.controller == nil else { return }
    let template: Value = owner.template.spec.tree
    let old: [(pod: Object<Pod>, difference: TemplateDifference)] = pods.filter(\.isActive).prefix(
      20
    ).compactMap { pod in
      TemplateDifference.first(pod.spec.tree, template, at: "spec", ignoresExtras: true).map {
        (pod, $0)
      }
    }
    guard let (pod, difference) = old.first else { return }
    let field: String = "spec.template." + difference.path
    let reason = Reason(
      .init(record), .stale(.field(field), running: difference.oldText, source: difference.newText),
      Text(
        "\(record.title) does not replace existing pods, so \(pod.name) differs from its template (\(difference.text))",
        "\(record.title) 不会替换现有的 Pod，因此 \(pod.name) 与模板不一致（\(difference.text)）"),
      fix: Text(
        "Delete the old pods, or use a Deployment, which rolls out a new template",
        "删除旧 Pod，或改用会自动滚动更新的 Deployment"),
      evidence: [
        .yaml(record, shows: difference.newText),
        difference.old.isNull ? .describe(pod, shows: "") : .yaml(pod, shows: difference.oldText),
      ])
    add(reason.with(.remark))
    if record.metadata.generation > 1 {
      stuck = (old.map(\.pod), reason)
      superseded = ([], owner.template)
    }
  }

  /// Remarks that a StatefulSet retains a claim after a scale-down.
  mutating func explainRetainedClaims(
    _ state: StatefulSetController.SyncState, _ cache: ClusterCache
  ) {
    guard
      let claim = StatefulSetPods.claims(of: state.set, state.last +| 1).first(where: {
        cache.table(Catalog.claims)[$0.key] != nil
      }),
      state.set.spec.tree["persistentVolumeClaimRetentionPolicy"]?["whenScaled"]?.string != "Delete"
    else { return }
    let text = Text(
      "\(record.title) keeps the claim \(claim.name) after a scale-down (whenScaled: Retain), so that its pod gets the same data if it returns",
      "\(record.title) 缩容后会保留 PVC \(claim.name)（whenScaled: Retain），再次扩容时 Pod 仍使用原来的数据")
    add(
      Reason(
        .init(record), .applies(.field("spec.persistentVolumeClaimRetentionPolicy")), text,
        severity: .remark, evidence: [.kubectl("get pvc", in: record.namespace, shows: claim.name)])
    )
  }

  /// Remarks that a completed Job keeps its pods.
  mutating func explainRetainedPods(_ state: JobController.SyncState) {
    guard state.spec.ttlSecondsAfterFinished == nil, record.metadata.controller == nil,
      let pod = state.pods.last
    else { return }
    let text = Text(
      "\(record.title) is complete; without ttlSecondsAfterFinished, its pods and their logs stay until it is deleted",
      "\(record.title) 已完成；没有设置 ttlSecondsAfterFinished 时，其 Pod 和日志会保留到 Job 被删除为止")
    add(
      Reason(
        .init(record), .applies(.field("spec.ttlSecondsAfterFinished")), text, severity: .remark,
        evidence: [.kubectl("get pods", in: record.namespace, shows: pod.name)]))
  }

  /// Remarks that a CronJob deletes the Jobs beyond the history limit in `field`.
  mutating func explainHistoryLimit(_ field: String, to limit: Int32) {
    let text = Text(
      "\(record.title) has \(field): \(limit), so it deletes older Jobs with their pods",
      "\(record.title) 的 \(field) 是 \(limit)，更早的 Job 会连同 Pod 一起被删除")
    add(
      Reason(
        .init(record), .applies(.field("spec." + field)), text, severity: .remark,
        evidence: [.yaml(record, shows: "\(field): \(limit)")]))
  }
}
