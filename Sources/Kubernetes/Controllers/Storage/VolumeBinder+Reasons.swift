import ClusterAPI
import Messages
import Resources

extension VolumeBinder {
  /// Returns the reason why a class's provisioner cannot serve a claim, or nil if it can.
  package typealias Refusal = (Claim, Object<StorageClass>) -> Reason?
  package typealias Claim = Object<PersistentVolumeClaim>

  private static let claimRef: Setting = .field("spec.claimRef")

  /// Why a claim is not bound, not expanded or not deleted.
  func reasons(of claim: Claim, _ cache: ClusterCache, _ refusal: Refusal) -> [Reason] {
    let title: String = claim.title
    let className: String = claim.spec.storageClassName ?? ""
    let users: [Object<Pod>] = pods(using: claim.key, cache)
    if claim.metadata.isBeingDeleted {
      return users.filter { $0.blocksDeletion(claim) }.prefix(1).map { pod in
        Reason(
          .init(claim), .taken(Setting(claim), by: Setting(pod)),
          Text(
            "\(title) stays Terminating while \(pod.title) uses it",
            "\(pod.title) 仍在使用 \(title)，因此该 PVC 停留在 Terminating"),
          fix: Text("Delete the pod, or its workload", "删除该 Pod 或其工作负载"),
          evidence: [.describe(claim, shows: pod.name)]
        ).held(by: pod, against: pod)
      }
    }
    func missing(_ kind: Int, _ name: String, _ field: String) -> [Reason] {
      let type = Catalog.builtIn[kind].resource
      let key = ObjectKey("", name)
      return [.missing(type, key, among: cache.table(kind), for: title, .init(claim), field: field)]
    }
    let storageClass = cache.get(StorageClass.self, ObjectKey("", className))
    let isStatic: Bool =
      className.isEmpty || storageClass?.provisioner == "kubernetes.io/no-provisioner"
    let namedVolume = cache.get(PersistentVolume.self, ObjectKey("", claim.spec.volumeName))
    if !claim.spec.volumeName.isEmpty, claim.status.phase != "Bound" {
      var found: [Reason] =
        namedVolume.map { differences(claim, $0) }
        ?? missing(Catalog.volumes, claim.spec.volumeName, "volumeName")
      if namedVolume == nil, !isStatic, storageClass != nil, claim.status.phase == "Pending",
        let fix = found.first?.fix
      {
        found[0].sentence = Text(
          found[0].sentence.english + "; setting volumeName turns off dynamic provisioning",
          found[0].sentence.chinese + "；设置 volumeName 后不会进行动态制备")
        found[0].fix = Text(
          fix.english + "; to have a volume provisioned, create the claim again without it",
          fix.chinese + "；如需动态制备，请去掉该字段后重建 PVC")
      }
      return found
    }
    // A bound claim is compared with the free volumes only if it got a provisioned one instead.
    if namedVolume != nil, namedVolume?.metadata.annotations[VolumeAnnotation.provisionedBy] == nil
    {
      return []
    }
    // Lower is closer. A volume that another claim holds is further off than one with a mismatched
    // field.
    func rank(_ found: [Reason]) -> Int {
      found.reduce(0) { $0 + ($1.rule.setting == Self.claimRef ? 3 : 2) }
    }
    // The conflicts of the closest volume: empty if a volume fits, and nil if none is close.
    let nearest: [Reason]? = cache.table(Catalog.volumes).records.prefix(
      namedVolume == nil ? .max : 100
    )
    .compactMap { $0 as? Object<PersistentVolume> }
    .filter { isStatic || $0.status.phase != "Bound" }.map { differences(claim, $0) }
    .filter {
      $0.count < 2 || $0.last?.rule.setting != Self.claimRef && (isStatic || storageClass == nil)
    }
    .min { rank($0) < rank($1) }
    let problem: [Reason] = storageClass.flatMap { refusal(claim, $0) }.map { [$0] } ?? []
    if namedVolume != nil { return problem + (nearest ?? []).map { $0.with(.remark) } }
    if nearest?.isEmpty != true, isStatic || storageClass == nil {
      let taken: [Object<PersistentVolume>] = takenVolumes(fitting: claim, cache)
      if let misassigned = taken.prefix(10).compactMap({ misassignment(claim, $0, cache) }).first {
        return [misassigned] + (nearest ?? [])
      }
      if nearest == nil, let reason = taken.first.flatMap(reservationReason(of:)) {
        return [reason]
      }
    }
    if nearest?.isEmpty != true, isStatic {
      let noVolume = Reason(
        .init(claim),
        .missing(
          .object(kind: "PersistentVolume", name: ""),
          namedBy: VolumeRequirement.storageClassName.setting),
        Text(
          "No free PersistentVolume exists for \(title), and \(className.isEmpty ? "it has no StorageClass" : "class \(className) has no provisioner") to create one",
          "\(title) 没有可用的 PV，也\(className.isEmpty ? "没有 StorageClass " : "没有制备器")来创建"),
        fix: Text(
          "Create a PersistentVolume, or use a StorageClass with a provisioner, by name or as the default",
          "创建 PV，或使用带制备器的 StorageClass（指定名称或设为默认）"),
        evidence: [
          .kubectl("get pvc " + claim.name, in: claim.namespace, shows: "Pending"),
          Evidence("kubectl get pv,storageclass"),
        ])
      return nearest ?? [noVolume]
    } else if nearest?.isEmpty != true, storageClass == nil || !problem.isEmpty {
      // Statically created volumes can share a class name for which no StorageClass exists.
      let isClassJustALabel: Bool =
        nearest?.allSatisfy { $0.rule.setting != VolumeRequirement.storageClassName.setting }
        ?? false
      let absent: [Reason] =
        isClassJustALabel ? [] : missing(Catalog.storageClasses, className, "storageClassName")
      return (nearest ?? []) + (storageClass == nil ? absent : problem)
    }
    guard awaitsConsumer(claim, cache) else { return [] }
    let pod: Object<Pod>? = users.first { !$0.body.isTerminal }
    let isBypassed: Bool = pod?.spec.nodeName.isEmpty == false
    var wait = Reason(
      .init(claim),
      isBypassed
        ? .invalid(.field("spec.nodeName"), value: pod?.spec.nodeName)
        : .applies(.field("volumeBindingMode")),
      Text(
        "\(title) binds only when the scheduler places a pod that uses it (WaitForFirstConsumer)\(pod.map { isBypassed ? ", but \($0.title) bypasses the scheduler with nodeName" : "" } ?? ", and no pod does")",
        "\(title) 要等调度器调度使用它的 Pod 时才绑定（WaitForFirstConsumer）\(pod.map { isBypassed ? "，但 \($0.title) 用 nodeName 绕过了调度器" : "" } ?? "，目前没有这样的 Pod")"
      ),
      fix: Text(
        isBypassed ? "Replace nodeName with a nodeSelector" : "Mount the claim in a pod",
        isBypassed ? "用 nodeSelector 代替 nodeName" : "创建挂载该 PVC 的 Pod"),
      evidence: [Evidence("kubectl get storageclass " + className, shows: "WaitForFirstConsumer")])
    guard let pod else {
      return (nearest ?? []) + [wait.with(.waiting).owned(by: storageClass.map { .init($0) })]
    }
    guard isBypassed else {
      return [Reason(wait.subject, .symptom, wait.sentence).blocked(by: .init(pod))]
    }
    wait.evidence.append(.line("nodeName", pod.spec.nodeName, of: pod))
    return [wait.owned(by: .init(pod))]
  }

  /// The static volumes that would satisfy a claim if they were not bound to others.
  private func takenVolumes(fitting claim: Claim, _ cache: ClusterCache) -> [Object<
    PersistentVolume
  >] {
    cache.table(Catalog.volumes).records.compactMap { $0 as? Object<PersistentVolume> }.filter {
      $0.status.phase == "Bound" && $0.metadata.annotations[VolumeAnnotation.provisionedBy] == nil
        && differences(claim, $0).map(\.rule.setting) == [Self.claimRef]
    }
  }

  /// Explains that `volume` is bound to another claim, although a free volume would have satisfied
  /// that claim too. Nil if no free volume would.
  private func misassignment(
    _ claim: Claim, _ volume: Object<PersistentVolume>, _ cache: ClusterCache
  )
    -> Reason?
  {
    guard let reference = volume.spec.claimRef,
      let holder = cache.get(
        PersistentVolumeClaim.self, ObjectKey(reference.namespace, reference.name)),
      let free = cache.table(Catalog.volumes).records.compactMap({ $0 as? Object<PersistentVolume> }
      )
      .first(where: { $0.spec.claimRef == nil && differences(holder, $0).isEmpty })
    else { return nil }
    return Reason(
      .init(claim), .taken(Setting(volume), by: Setting(holder)),
      Text(
        "\(volume.title) would fit \(claim.title), but the claim \(holder.name) took it first, and the free volume \(free.name) does not fit; names play no part in matching",
        "\(volume.title) 符合 \(claim.title) 的要求，但已被 PVC \(holder.name) 先绑定，而空闲的 \(free.name) 不符合要求；匹配与名称无关"
      ),
      fix: Text(
        "Create another volume that fits; to reserve a volume for one claim, set its claimRef",
        "再创建一个符合要求的 PV；要把 PV 留给某个 PVC，请设置 claimRef"),
      evidence: [
        .kubectl("get pvc " + claim.name, in: claim.namespace, shows: "Pending"),
        Evidence("kubectl get pv " + volume.name, shows: holder.key.text),
      ])
  }

  /// Why a volume that has a `claimRef` is not available to other claims.
  func reservationReason(of volume: Object<PersistentVolume>) -> Reason? {
    guard let owner = volume.spec.claimRef.map({ $0.namespace + "/" + $0.name }) else { return nil }
    let isBound = volume.status.phase == "Bound"
    let isTerminating = volume.metadata.isBeingDeleted
    let phase: String = isTerminating ? "Terminating" : volume.status.phase
    var fix = Text("Remove spec.claimRef to reuse the volume", "删除 spec.claimRef 以重用该卷")
    if isBound { fix = Text("Create a PersistentVolume for each claim", "为每个 PVC 各创建一个 PV") }
    if isTerminating {
      fix = Text("Delete that claim to finish the deletion", "删除该 PVC 后，PV 才会被删除")
    }
    return Reason(
      .init(volume),
      .taken(
        Self.claimRef,
        by: .object(kind: "PersistentVolumeClaim", name: volume.spec.claimRef?.name ?? "")),
      Text(
        "\(volume.title) is \(phase), and its claimRef \(isBound ? "" : "still ")reserves it for the claim \(owner)",
        "\(volume.title) 处于 \(phase)，claimRef 仍把该卷留给 PVC \(owner)"), fix: fix,
      evidence: [
        Evidence("kubectl get pv " + volume.name, shows: phase == "Released" ? phase : owner)
      ])
  }

  /// Everything that prevents a claim from binding to a volume: the mismatched fields, and then a
  /// `claimRef` to another claim.
  fileprivate func differences(_ claim: Claim, _ volume: Object<PersistentVolume>) -> [Reason] {
    // A reservation by name does not bring back a lost claim.
    let isReservedForClaim: Bool = isReserved(volume, for: claim) && claim.status.phase != "Lost"
    return VolumeRequirement.allCases.compactMap { $0.reason(claim, volume) }
      + (isReservedForClaim ? [] : reservationReason(of: volume).map { [$0] } ?? [])
  }
}

extension ControllerManager {
  /// Explains the state of a PersistentVolumeClaim or PersistentVolume, for `why`.
  package func storageReasons(_ record: any Record, _ refusal: VolumeBinder.Refusal) -> [Reason] {
    if let claim = record as? VolumeBinder.Claim, cache.table(Catalog.claims)[claim.key] != nil {
      let reasons: [Reason] = volumes.reasons(of: claim, cache, refusal)
      guard claim.status.phase == "Bound", !claim.isBeingDeleted, volumes.isAbandoned(claim.key)
      else { return reasons }
      let text = Text(
        "\(claim.title) outlives its pods and their workload, so that the data is kept until the claim itself is deleted",
        "\(claim.title) 不会随 Pod 或工作负载一起删除，数据会保留到 PVC 本身被删除为止")
      return reasons + [
        Reason(
          .init(claim), .applies(Setting(claim)), text, severity: .remark,
          evidence: [.kubectl("get pvc " + claim.name, in: claim.namespace, shows: "Bound")])
      ]
    }
    guard let volume = record as? Object<PersistentVolume> else { return [] }
    guard var reason = volumes.reservationReason(of: volume) else {
      // A free volume is explained by the conflicts of the claims for which it was the closest
      // match.
      let claims = cache.table(Catalog.claims).records.prefix(20)
      return claims.compactMap { $0 as? VolumeBinder.Claim }.flatMap { claim in
        let conflicts: [Reason] = volumes.differences(claim, volume)
        return storageReasons(claim, refusal).filter { conflicts.contains($0.with(.fault)) }
      }
    }
    if volume.status.phase == "Released", volume.spec.persistentVolumeReclaimPolicy == "Retain" {
      reason.sentence = Text(
        reason.sentence.english
          + "; the reclaim policy Retain keeps a volume and its data when the claim is deleted",
        reason.sentence.chinese + "；回收策略 Retain 会在 PVC 删除后保留卷和数据")
    }
    let isKept: Bool = ["Released", "Failed"].contains(volume.status.phase)
    if volume.metadata.isBeingDeleted { return [reason] }
    return isKept ? [reason.with(.remark)] : []
  }
}
