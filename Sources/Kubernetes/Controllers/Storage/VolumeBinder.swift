import ClusterAPI
import Resources
import Simulation
import Tree

/// Binds PersistentVolumeClaims to PersistentVolumes (`pkg/controller/volume/persistentvolume`).
///
/// A binding takes four writes, one in each reconcile: the volume's `claimRef`, the volume's phase,
/// the claim's `volumeName` and the claim's phase.
package struct VolumeBinder: Sendable {
  /// Unbound claims in order of appearance, to retry when a volume appears.
  private var waiting: [ObjectKey] = []
  /// The pods that refer to each claim. An empty list means that pods used to.
  private var users = PagedDictionary<ObjectKey, [ObjectKey]>()
  /// The claims that name each volume in `volumeName`.
  private var claimsByVolume = KeyIndex()
  /// The volumes that name each claim in `claimRef`.
  private var volumesByClaim = KeyIndex()

  static let bound = "pv.kubernetes.io/bind-completed"
  static let boundByController = "pv.kubernetes.io/bound-by-controller"
  package static let provisioner = "volume.kubernetes.io/storage-provisioner"
  package static let selectedNode = "volume.kubernetes.io/selected-node"

  package init() {}

  // MARK: Inputs

  // The real controller finds some of these changes only in its resync, which runs every 15
  // seconds.

  /// Applies a claim's change. Returns the volumes that still refer to the claim although it was
  /// deleted or names another volume.
  mutating func observe(claim old: Claim?, _ new: Claim?) -> [ObjectKey] {
    guard let key = (new ?? old)?.key else { return [] }
    claimsByVolume.move(key, from: old?.volumeKey, to: new?.volumeKey)
    let waits: Bool = new?.awaitsVolume == true
    let isListed: Bool = waiting.contains(key)
    if waits, !isListed { waiting.append(key) }
    if !waits, isListed { waiting.removeAll { $0 == key } }
    guard let new else { return volumesByClaim[key] }
    guard let volumeKey = new.volumeKey, volumeKey != old?.volumeKey else { return [] }
    return volumesByClaim[key].filter { $0 != volumeKey }
  }

  /// Returns the claims that a volume's change may affect, beginning with those that name it.
  mutating func observe(
    volume old: Object<PersistentVolume>?, _ new: Object<PersistentVolume>?
  ) -> [ObjectKey] {
    guard let volume = new ?? old else { return [] }
    volumesByClaim.move(
      volume.key, from: old?.spec.claimRef?.claimKey, to: new?.spec.claimRef?.claimKey)
    let candidates: [ObjectKey] = volume.spec.claimRef.map { [$0.claimKey] } ?? waiting
    return claimsByVolume[volume.key] + candidates
  }

  /// Applies a pod's change. Returns its claims if the pod was created, has shut down or was
  /// deleted.
  mutating func observe(_ old: Object<Pod>?, _ new: Object<Pod>?) -> [ObjectKey] {
    guard let pod = new ?? old else { return [] }
    if let old, let new, old.uid == new.uid {
      return new.isShutDown && !old.isShutDown ? new.claimKeys : []
    }
    var changed: [ObjectKey] = []
    for key in old?.claimKeys ?? [] {
      users[key]?.removeAll { $0 == pod.key }
      changed.append(key)
    }
    for key in new?.claimKeys ?? [] where users[key]?.contains(pod.key) != true {
      users[key, default: []].append(pod.key)
      changed.append(key)
    }
    return changed
  }

  func pods(using claim: ObjectKey, _ cache: ClusterCache) -> [Object<Pod>] {
    (users[claim] ?? []).compactMap { cache.get(Pod.self, $0) }
  }

  /// True if pods have used a claim, and none does now.
  func isAbandoned(_ claim: ObjectKey) -> Bool { users[claim]?.isEmpty == true }

  var waitingClaims: [ObjectKey] { waiting }

  // MARK: Claims

  func reconcile(_ context: inout Reconciliation) {
    guard let claim = context.cache.get(PersistentVolumeClaim.self, context.key) else {
      return EphemeralVolumes.createClaim(for: pods(using: context.key, context.cache), &context)
    }
    protect(claim, &context)
    guard context.requests.isEmpty else { return }
    if let key = claim.volumeKey {
      let volume: Object<PersistentVolume>? = context.cache.get(PersistentVolume.self, key)
      if claim.metadata.annotations[Self.bound] != nil {
        return syncBoundClaim(claim, on: volume, &context)
      }
      if let volume { bindToNamedVolume(volume, for: claim, &context) }
      return
    }
    if claim.metadata.isBeingDeleted { return }
    if let volume = matches(claim, context.cache).min(by: { $0.size < $1.size }) {
      return bind(claim, volume, &context)
    }
    // A default StorageClass also applies to claims that were created before it (KEP-3333).
    var body = claim.body
    DefaultClasses.admit(
      &body, claim.metadata, classes: context.cache.table(Catalog.storageClasses).sorted())
    if body.spec.storageClassName != claim.spec.storageClassName {
      return context.update(Object(claim.metadata, body))
    }
    reportPending(claim, &context)
  }

  /// Keeps the protection finalizer on a claim until the claim is being deleted and no pod uses it
  /// (`pkg/controller/volume/pvcprotection`).
  private func protect(_ claim: Claim, _ context: inout Reconciliation) {
    let isDeleted: Bool = claim.metadata.isBeingDeleted
    if isDeleted,
      pods(using: claim.key, context.cache).contains(where: { $0.blocksDeletion(claim) })
    {
      return
    }
    context.setFinalizer(
      PersistentVolumeClaim.finalizer, !isDeleted, on: claim, kind: Catalog.claims)
  }

  /// Verifies a claim that has been bound before. It becomes Lost if its volume is gone or belongs
  /// to another claim.
  private func syncBoundClaim(
    _ claim: Claim, on volume: Object<PersistentVolume>?, _ context: inout Reconciliation
  ) {
    guard let volume else {
      let message = "Bound claim has lost its PersistentVolume. Data on the volume is lost!"
      return markLost(claim, "ClaimLost", message, &context)
    }
    if let reference = volume.spec.claimRef, reference.uid != claim.uid {
      let message = "Two claims are bound to the same volume, this one is bound incorrectly"
      return markLost(claim, "ClaimMisbound", message, &context)
    }
    bind(claim, volume, &context)
  }

  private func markLost(
    _ claim: Claim, _ reason: String, _ message: String, _ context: inout Reconciliation
  ) {
    guard claim.status.phase != "Lost" else { return }
    var body: PersistentVolumeClaim = claim.body
    body.status.phase = "Lost"
    body.status.accessModes = []
    body.status.capacity = NamedValues()
    context.update(Object(claim.metadata, body), subresource: "status")
    context.event(claim, reason, message, isWarning: true)
  }

  /// Binds a new claim to the volume that it names, if that volume is free and matches.
  private func bindToNamedVolume(
    _ volume: Object<PersistentVolume>, for claim: Claim, _ context: inout Reconciliation
  ) {
    if volume.spec.claimRef != nil, !isReserved(volume, for: claim) {
      guard claim.status.phase == "Pending" else { return }
      context.requeue(after: .seconds(15))
      return context.event(
        claim, "FailedBinding", "volume \(quoted(volume.name)) already bound to a different claim.",
        isWarning: true)
    }
    if volume.spec.claimRef == nil, claim.status.phase == "Pending",
      let cause = mismatch(claim, volume)
    {
      context.requeue(after: .seconds(15))
      return context.event(
        claim, "VolumeMismatch", "Cannot bind to requested volume \(quoted(volume.name)): \(cause)",
        isWarning: true)
    }
    bind(claim, volume, &context)
  }

  /// Why a claim cannot have the volume that it names (`checkVolumeSatisfyClaim`).
  private func mismatch(_ claim: Object<PersistentVolumeClaim>, _ volume: Object<PersistentVolume>)
    -> String?
  {
    let causes: [(VolumeRequirement, String)] = [
      (.storage, "requested PV is too small"),
      (.storageClassName, "storageClassName does not match"),
      (.volumeMode, "incompatible volumeMode"), (.accessModes, "incompatible accessMode"),
    ]
    return causes.first { $0.0.conflict(claim.spec, volume) != nil }?.1
  }

  /// The volumes that satisfy a claim, from which the caller takes the smallest. If one is reserved
  /// for the claim, only that one is returned (`findBestMatchForClaim`).
  func matches(_ claim: Claim, _ cache: ClusterCache) -> [Object<PersistentVolume>] {
    var found: [Object<PersistentVolume>] = []
    let isDelayed = hasDelayedBinding(claim, cache)
    for case let volume as Object<PersistentVolume> in cache.table(Catalog.volumes).records {
      func satisfies(_ field: VolumeRequirement) -> Bool {
        field.conflict(claim.spec, volume) == nil
      }
      guard !volume.metadata.isBeingDeleted, satisfies(.volumeMode), satisfies(.accessModes),
        satisfies(.storage), volume.spec.capacity["storage"] != nil
      else { continue }
      if isReserved(volume, for: claim) { return [volume] }
      guard volume.spec.claimRef == nil, !isDelayed,
        ["Available", "Pending"].contains(volume.status.phase),
        satisfies(.storageClassName), satisfies(.selector)
      else { continue }
      found.append(volume)
    }
    return found
  }

  /// True when the volume's `claimRef` names the claim (`IsVolumeBoundToClaim`).
  func isReserved(
    _ volume: Object<PersistentVolume>, for claim: Object<PersistentVolumeClaim>
  ) -> Bool {
    guard let reference = volume.spec.claimRef else { return false }
    return reference.namespace == claim.namespace && reference.name == claim.name
      && (reference.uid.isEmpty || reference.uid == claim.uid)
  }

  private func hasDelayedBinding(_ claim: Object<PersistentVolumeClaim>, _ cache: ClusterCache)
    -> Bool
  {
    guard let name = claim.spec.storageClassName, !name.isEmpty else { return false }
    return cache.get(StorageClass.self, ObjectKey("", name))?.volumeBindingMode
      == "WaitForFirstConsumer"
  }

  /// True if the claim's class is WaitForFirstConsumer and the scheduler has not selected a node
  /// yet.
  func awaitsConsumer(_ claim: Object<PersistentVolumeClaim>, _ cache: ClusterCache) -> Bool {
    hasDelayedBinding(claim, cache) && claim.metadata.annotations[Self.selectedNode] == nil
  }

  // MARK: Binding

  /// Requests the first of the binding's four writes that is still missing.
  private func bind(
    _ claim: Object<PersistentVolumeClaim>, _ volume: Object<PersistentVolume>,
    _ context: inout Reconciliation
  ) {
    if volume.spec.claimRef?.uid != claim.uid {
      var metadata = volume.metadata
      if volume.spec.claimRef == nil { metadata.annotations[Self.boundByController] = "yes" }
      var body = volume.body
      var reference = ObjectReference(claim)
      reference.fieldPath = ""
      body.spec.claimRef = reference
      context.update(Object(metadata, body))
      context.explain(rationale(forBinding: claim, to: volume, context.cache))
      context.noteAction(
        "Volume \(volume.name) matches claim \(claim.key.text) and is bound to it.",
        "卷 \(volume.name) 适合申领 \(claim.key.text)，与之绑定。")
    } else if volume.status.phase != "Bound" {
      var body = volume.body
      body.status.phase = "Bound"
      body.status.lastPhaseTransitionTime = Time(context.now)
      context.update(Object(volume.metadata, body), subresource: "status")
    } else if claim.spec.volumeName != volume.name || claim.metadata.annotations[Self.bound] == nil
    {
      var metadata = claim.metadata
      metadata.annotations[Self.bound] = "yes"
      var body = claim.body
      if claim.spec.volumeName.isEmpty { metadata.annotations[Self.boundByController] = "yes" }
      body.spec.volumeName = volume.name
      context.update(Object(metadata, body))
      if volume.metadata.annotations[VolumeAnnotation.provisionedBy] != nil,
        volume.metadata.annotations[Self.boundByController] == nil
      {
        context.explain(rationale(forBinding: claim, to: volume, context.cache))
      }
    } else if claim.status.phase != "Bound" {
      // The capacity is copied only now. Later, only a resize changes it (updateClaimStatus).
      var body = claim.body
      body.status.phase = "Bound"
      body.status.accessModes = volume.spec.accessModes
      body.status.capacity = volume.spec.capacity
      context.update(Object(claim.metadata, body), subresource: "status")
    }
  }

  /// The provisioner of a class, or the CSI driver that replaces an in-tree one.
  package static func driver(of storageClass: Object<StorageClass>) -> String {
    InTreeVolume.all.first { $0.plugin == storageClass.provisioner }?.driver
      ?? storageClass.provisioner
  }

  /// Records an event about what an unbound claim is waiting for, and repeats it every 15 seconds.
  /// If the class has a provisioner, annotates the claim for it.
  private func reportPending(
    _ claim: Object<PersistentVolumeClaim>, _ context: inout Reconciliation
  ) {
    context.requeue(after: .seconds(15))
    let name = claim.spec.storageClassName ?? ""
    guard !name.isEmpty else {
      return context.event(
        claim, "FailedBinding",
        "no persistent volumes available for this claim and no storage class is set")
    }
    guard let storageClass = context.cache.get(StorageClass.self, ObjectKey("", name)) else {
      return context.event(
        claim, "ProvisioningFailed",
        "storageclass.storage.k8s.io \(quoted(name)) not found", isWarning: true)
    }
    if awaitsConsumer(claim, context.cache) {
      if let pod = pods(using: claim.key, context.cache).first(where: { !$0.body.isTerminal }) {
        return context.event(
          claim, "WaitForPodScheduled", "waiting for pod \(pod.name) to be scheduled")
      }
      return context.event(
        claim, "WaitForFirstConsumer", "waiting for first consumer to be created before binding")
    }
    if storageClass.provisioner == "kubernetes.io/no-provisioner" {
      return context.event(
        claim, "FailedBinding",
        "no persistent volumes available for this claim and no storage class is set")
    }
    let provisioner: String = Self.driver(of: storageClass)
    if claim.metadata.annotations[Self.provisioner] != provisioner {
      let name = Value.string(provisioner)
      context.patch(
        claim, kind: Catalog.claims,
        [
          "metadata": [
            "annotations": [
              "volume.beta.kubernetes.io/storage-provisioner": name, Self.provisioner: name,
            ]
          ]
        ], type: .merge)
    }
    context.event(
      claim, "ExternalProvisioning",
      "Waiting for a volume to be created either by the external provisioner '\(provisioner)' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered."
    )
  }
}

extension Object where K == PersistentVolumeClaim {
  fileprivate var volumeKey: ObjectKey? {
    spec.volumeName.isEmpty ? nil : ObjectKey("", spec.volumeName)
  }

  /// True for an unbound claim, including a Pending one that already names its volume.
  fileprivate var awaitsVolume: Bool {
    (spec.volumeName.isEmpty || status.phase == "Pending") && !metadata.isBeingDeleted
  }
}
