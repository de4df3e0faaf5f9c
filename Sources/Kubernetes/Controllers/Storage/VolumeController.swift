import ClusterAPI
import Resources
import Simulation
import Tree

/// Keeps each volume's phase and finalizer, and reclaims a volume whose claim is gone (`syncVolume`
/// in `pkg/controller/volume/persistentvolume`, and `pkg/controller/volume/pvprotection`).
enum VolumeController {
  static func reconcile(_ context: inout Reconciliation) {
    guard let volume = context.cache.get(PersistentVolume.self, context.key) else { return }
    let needsProtection: Bool = !volume.metadata.isBeingDeleted
    if needsProtection || volume.status.phase != "Bound" {
      context.setFinalizer(
        PersistentVolume.finalizer, needsProtection, on: volume, kind: Catalog.volumes)
    }
    guard context.requests.isEmpty else { return }
    guard let reference = volume.spec.claimRef, !reference.uid.isEmpty else {
      return set(volume, "Available", &context)
    }
    guard let claim = context.cache.get(PersistentVolumeClaim.self, reference.claimKey),
      claim.uid == reference.uid
    else { return reclaim(volume, &context) }
    let isBoundElsewhere: Bool = !["", volume.name].contains(claim.spec.volumeName)
    if isBoundElsewhere { unbind(volume, &context) }
  }

  /// Frees a volume whose claim is bound to another volume. A `claimRef` that a user set keeps its
  /// name and loses only its UID.
  private static func unbind(_ volume: Object<PersistentVolume>, _ context: inout Reconciliation) {
    var metadata: Metadata = volume.metadata
    let isProvisioned: Bool = metadata.annotations[VolumeAnnotation.provisionedBy] != nil
    if isProvisioned, volume.spec.persistentVolumeReclaimPolicy == "Delete" {
      return reclaim(volume, &context)
    }
    var body: PersistentVolume = volume.body
    if metadata.annotations[VolumeBinder.boundByController] == nil {
      body.spec.claimRef?.uid = ""
    } else {
      body.spec.claimRef = nil
      metadata.annotations[VolumeBinder.boundByController] = nil
    }
    context.update(Object(metadata, body))
  }

  private static func reclaim(_ volume: Object<PersistentVolume>, _ context: inout Reconciliation) {
    if !["Released", "Failed"].contains(volume.status.phase) {
      return set(volume, "Released", &context)
    }
    guard volume.status.phase == "Released", !volume.metadata.isBeingDeleted,
      volume.spec.persistentVolumeReclaimPolicy == "Delete",
      // A provisioned volume is deleted by its provisioner.
      volume.metadata.annotations[VolumeAnnotation.provisionedBy] == nil
    else { return }
    guard let message = deletionProblem(of: volume) else {
      return context.delete(volume, kind: Catalog.volumes)
    }
    set(volume, "Failed", message: message, &context)
    context.event(volume, "VolumeFailedDelete", message, isWarning: true)
  }

  /// The error for deleting a statically created volume, or nil. The controller can delete only a
  /// hostPath volume in `/tmp`.
  private static func deletionProblem(of volume: Object<PersistentVolume>) -> String? {
    guard let path = volume.spec.hostPath["path"]?.string else {
      return
        "error getting deleter volume plugin for volume \(quoted(volume.name)): no deletable volume plugin matched"
    }
    return path.contains("/tmp/")
      ? nil : "host_path deleter only supports /tmp/.+ but received provided \(path)"
  }

  private static func set(
    _ volume: Object<PersistentVolume>, _ phase: String, message: String = "",
    _ context: inout Reconciliation
  ) {
    guard volume.status.phase != phase else { return }
    var body = volume.body
    body.status.phase = phase
    body.status.message = message
    body.status.lastPhaseTransitionTime = Time(context.now)
    context.update(Object(volume.metadata, body), subresource: "status")
  }
}

extension ObjectReference {
  /// The claim that a volume's `claimRef` names.
  var claimKey: ObjectKey { ObjectKey(namespace, name) }
}
