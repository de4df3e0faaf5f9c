import ClusterAPI
import Resources
import Simulation
import Tree

/// Brings claims and volumes together (`pkg/controller/volume/persistentvolume`).
///
/// Each look takes one step of four: the volume names the claim, the volume is bound, the claim names the volume,
/// the claim is bound.
package struct VolumeBinder: Sendable {
  /// Unbound claims, in order of appearance: a new volume may suit one of them.
  private var waiting: [ObjectKey] = []
  /// By claim: the pods that name it.
  private var users = PagedDictionary<ObjectKey, [ObjectKey]>()
  /// By volume: the claims whose `volumeName` it is.
  private var claimsByVolume = KeyIndex()
  /// By claim: the volumes whose `claimRef` it is.
  private var volumesByClaim = KeyIndex()

  static let bound = "pv.kubernetes.io/bind-completed"
  static let boundByController = "pv.kubernetes.io/bound-by-controller"
  package static let provisioner = "volume.kubernetes.io/storage-provisioner"
  package static let selectedNode = "volume.kubernetes.io/selected-node"

  package init() {}

  // MARK: Inputs

  // The real controller finds some of these changes only in its resync, which runs every 15 seconds.

  /// Returns the volumes that a claim's change leaves without their claim.
  mutating func observe(claim old: Claim?, _ new: Claim?) -> [ObjectKey] {
    guard let key = (new ?? old)?.key else { return [] }
    claimsByVolume.move(key, from: old?.volumeKey, to: new?.volumeKey)
    let waits: Bool = new?.awaitsVolume == true
    let isListed: Bool = waiting.contains(key)
    if waits, !isListed { waiting.append(key) }
    if !waits, isListed { waiting.removeAll { $0 == key } }
    guard let new else { return volumesByClaim[key] }
    guard let own = new.volumeKey, own != old?.volumeKey else { return [] }
    return volumesByClaim[key].filter { $0 != own }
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

  /// The claims that a pod names, when it has appeared, shut down or gone.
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

  func reconcile(_ look: inout Reconciliation) {
    guard let claim = look.cache.get(PersistentVolumeClaim.self, look.key) else {
      return EphemeralVolumes.createClaim(for: pods(using: look.key, look.cache), &look)
    }
    protect(claim, &look)
    guard look.requests.isEmpty else { return }
    if let key = claim.volumeKey {
      let volume: Object<PersistentVolume>? = look.cache.get(PersistentVolume.self, key)
      if claim.metadata.annotations[Self.bound] != nil { return keep(claim, on: volume, &look) }
      if let volume { request(volume, for: claim, &look) }
      return
    }
    if claim.metadata.isBeingDeleted { return }
    if let volume = matches(claim, look.cache).min(by: { $0.size < $1.size }) {
      return bind(claim, volume, &look)
    }
    // A default class that came after the claim holds for it too (KEP-3333).
    var body = claim.body
    DefaultClasses.admit(
      &body, claim.metadata, classes: look.cache.table(Catalog.storageClasses).sorted())
    if body.spec.storageClassName != claim.spec.storageClassName {
      return look.update(Object(claim.metadata, body))
    }
    wait(claim, &look)
  }

  /// A claim keeps its finalizer until it is deleted and no pod holds it (`pkg/controller/volume/pvcprotection`).
  private func protect(_ claim: Claim, _ look: inout Reconciliation) {
    let isDeleted: Bool = claim.metadata.isBeingDeleted
    if isDeleted, pods(using: claim.key, look.cache).contains(where: { $0.holds(claim) }) { return }
    look.setFinalizer(PersistentVolumeClaim.finalizer, !isDeleted, on: claim, kind: Catalog.claims)
  }

  /// Checks a claim whose binding was completed once (`syncBoundClaim`).
  private func keep(
    _ claim: Claim, on volume: Object<PersistentVolume>?, _ look: inout Reconciliation
  ) {
    guard let volume else {
      let message = "Bound claim has lost its PersistentVolume. Data on the volume is lost!"
      return lose(claim, "ClaimLost", message, &look)
    }
    if let reference = volume.spec.claimRef, reference.uid != claim.uid {
      let message = "Two claims are bound to the same volume, this one is bound incorrectly"
      return lose(claim, "ClaimMisbound", message, &look)
    }
    bind(claim, volume, &look)
  }

  private func lose(
    _ claim: Claim, _ reason: String, _ message: String, _ look: inout Reconciliation
  ) {
    guard claim.status.phase != "Lost" else { return }
    var body: PersistentVolumeClaim = claim.body
    body.status.phase = "Lost"
    body.status.accessModes = []
    body.status.capacity = NamedValues()
    look.update(Object(claim.metadata, body), subresource: "status")
    look.event(claim, reason, message, isWarning: true)
  }

  /// Binds a new claim to the volume that it names, if that volume is free and matches.
  private func request(
    _ volume: Object<PersistentVolume>, for claim: Claim, _ look: inout Reconciliation
  ) {
    if volume.spec.claimRef != nil, !isReserved(volume, for: claim) {
      guard claim.status.phase == "Pending" else { return }
      look.again(after: .seconds(15))
      return look.event(
        claim, "FailedBinding", "volume \(quoted(volume.name)) already bound to a different claim.",
        isWarning: true)
    }
    if volume.spec.claimRef == nil, claim.status.phase == "Pending",
      let cause = mismatch(claim, volume)
    {
      look.again(after: .seconds(15))
      return look.event(
        claim, "VolumeMismatch", "Cannot bind to requested volume \(quoted(volume.name)): \(cause)",
        isWarning: true)
    }
    bind(claim, volume, &look)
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

  /// The volumes that will do, of which the smallest wins; only the one that names the claim, if any (`findBestMatchForClaim`).
  func matches(_ claim: Claim, _ cache: ClusterCache) -> [Object<PersistentVolume>] {
    var found: [Object<PersistentVolume>] = []
    let isDelayed = delays(claim, cache)
    for case let volume as Object<PersistentVolume> in cache.table(Catalog.volumes).records {
      func holds(_ field: VolumeRequirement) -> Bool { field.conflict(claim.spec, volume) == nil }
      guard !volume.metadata.isBeingDeleted, holds(.volumeMode), holds(.accessModes),
        holds(.storage), volume.spec.capacity["storage"] != nil
      else { continue }
      if isReserved(volume, for: claim) { return [volume] }
      guard volume.spec.claimRef == nil, !isDelayed,
        ["Available", "Pending"].contains(volume.status.phase),
        holds(.storageClassName), holds(.selector)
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

  private func delays(_ claim: Object<PersistentVolumeClaim>, _ cache: ClusterCache) -> Bool {
    guard let name = claim.spec.storageClassName, !name.isEmpty else { return false }
    return cache.get(StorageClass.self, ObjectKey("", name))?.volumeBindingMode
      == "WaitForFirstConsumer"
  }

  func awaitsConsumer(_ claim: Object<PersistentVolumeClaim>, _ cache: ClusterCache) -> Bool {
    delays(claim, cache) && claim.metadata.annotations[Self.selectedNode] == nil
  }

  // MARK: Binding

  private func bind(
    _ claim: Object<PersistentVolumeClaim>, _ volume: Object<PersistentVolume>,
    _ look: inout Reconciliation
  ) {
    if volume.spec.claimRef?.uid != claim.uid {
      var metadata = volume.metadata
      if volume.spec.claimRef == nil { metadata.annotations[Self.boundByController] = "yes" }
      var body = volume.body
      var reference = ObjectReference(claim)
      reference.fieldPath = ""
      body.spec.claimRef = reference
      look.update(Object(metadata, body))
      look.explain(rationale(forBinding: claim, to: volume, look.cache))
      look.noteAction(
        "Volume \(volume.name) matches claim \(claim.key.text) and is bound to it.",
        "卷 \(volume.name) 适合申领 \(claim.key.text)，与之绑定。")
    } else if volume.status.phase != "Bound" {
      var body = volume.body
      body.status.phase = "Bound"
      body.status.lastPhaseTransitionTime = Time(look.now)
      look.update(Object(volume.metadata, body), subresource: "status")
    } else if claim.spec.volumeName != volume.name || claim.metadata.annotations[Self.bound] == nil
    {
      var metadata = claim.metadata
      metadata.annotations[Self.bound] = "yes"
      var body = claim.body
      if claim.spec.volumeName.isEmpty { metadata.annotations[Self.boundByController] = "yes" }
      body.spec.volumeName = volume.name
      look.update(Object(metadata, body))
      if volume.metadata.annotations[VolumeAnnotation.provisionedBy] != nil,
        volume.metadata.annotations[Self.boundByController] == nil
      {
        look.explain(rationale(forBinding: claim, to: volume, look.cache))
      }
    } else if claim.status.phase != "Bound" || claim.status.capacity != volume.spec.capacity {
      var body = claim.body
      body.status.phase = "Bound"
      body.status.accessModes = volume.spec.accessModes
      body.status.capacity = volume.spec.capacity
      look.update(Object(claim.metadata, body), subresource: "status")
    }
  }

  /// The provisioner of a class, or the CSI driver that replaces an in-tree one.
  package static func driver(of storageClass: Object<StorageClass>) -> String {
    InTreeVolume.all.first { $0.plugin == storageClass.provisioner }?.driver
      ?? storageClass.provisioner
  }

  /// Says what a claim waits for, and again every 15 seconds.
  private func wait(_ claim: Object<PersistentVolumeClaim>, _ look: inout Reconciliation) {
    look.again(after: .seconds(15))
    let name = claim.spec.storageClassName ?? ""
    guard !name.isEmpty else {
      return look.event(
        claim, "FailedBinding",
        "no persistent volumes available for this claim and no storage class is set")
    }
    guard let storageClass = look.cache.get(StorageClass.self, ObjectKey("", name)) else {
      return look.event(
        claim, "ProvisioningFailed",
        "storageclass.storage.k8s.io \(quoted(name)) not found", isWarning: true)
    }
    if awaitsConsumer(claim, look.cache) {
      if let pod = pods(using: claim.key, look.cache).first(where: { !$0.body.isTerminal }) {
        return look.event(
          claim, "WaitForPodScheduled", "waiting for pod \(pod.name) to be scheduled")
      }
      return look.event(
        claim, "WaitForFirstConsumer", "waiting for first consumer to be created before binding")
    }
    if storageClass.provisioner == "kubernetes.io/no-provisioner" {
      return look.event(
        claim, "FailedBinding",
        "no persistent volumes available for this claim and no storage class is set")
    }
    let provisioner: String = Self.driver(of: storageClass)
    if claim.metadata.annotations[Self.provisioner] != provisioner {
      let name = Value.string(provisioner)
      look.patch(
        claim, kind: Catalog.claims,
        [
          "metadata": [
            "annotations": [
              "volume.beta.kubernetes.io/storage-provisioner": name, Self.provisioner: name,
            ]
          ]
        ], type: .merge)
    }
    look.event(
      claim, "ExternalProvisioning",
      "Waiting for a volume to be created either by the external provisioner '\(provisioner)' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered."
    )
  }
}

extension Object where K == PersistentVolumeClaim {
  fileprivate var volumeKey: ObjectKey? {
    spec.volumeName.isEmpty ? nil : ObjectKey("", spec.volumeName)
  }

  /// A claim that names its volume waits too, until that exists.
  fileprivate var awaitsVolume: Bool {
    (spec.volumeName.isEmpty || status.phase == "Pending") && !metadata.isBeingDeleted
  }
}
