import ClusterAPI
import Resources
import Simulation
import Tree

/// Keeps the phase of each volume, and what becomes of it when its claim is gone.
enum VolumeController {
  static func reconcile(_ look: inout Reconciliation) {
    guard let volume = look.cache.get(PersistentVolume.self, look.key) else { return }
    if volume.metadata.isBeingDeleted { return unprotect(volume, &look) }
    guard let reference = volume.spec.claimRef, !reference.uid.isEmpty else {
      return set(volume, "Available", &look)
    }
    let key = ObjectKey(reference.namespace, reference.name)
    if let claim = look.cache.get(PersistentVolumeClaim.self, key), claim.uid == reference.uid {
      return
    }
    reclaim(volume, &look)
  }

  private static func reclaim(_ volume: Object<PersistentVolume>, _ look: inout Reconciliation) {
    if !["Released", "Failed"].contains(volume.status.phase) {
      return set(volume, "Released", &look)
    }
    guard volume.status.phase == "Released",
      volume.spec.persistentVolumeReclaimPolicy == "Delete",
      // A provisioned volume is deleted by its provisioner.
      volume.metadata.annotations[VolumeAnnotation.provisionedBy] == nil
    else { return }
    guard let message = deletionProblem(of: volume) else {
      return look.delete(volume, kind: Catalog.volumes)
    }
    set(volume, "Failed", message: message, &look)
    look.event(volume, "VolumeFailedDelete", message, isWarning: true)
  }

  /// Of the volumes that an administrator creates, the controller can delete only a hostPath in `/tmp`.
  private static func deletionProblem(of volume: Object<PersistentVolume>) -> String? {
    guard let path = volume.spec.hostPath["path"]?.string else {
      return
        "error getting deleter volume plugin for volume \(quoted(volume.name)): no deletable volume plugin matched"
    }
    return path.contains("/tmp/")
      ? nil : "host_path deleter only supports /tmp/.+ but received provided \(path)"
  }

  private static func unprotect(
    _ volume: Object<PersistentVolume>, _ look: inout Reconciliation
  ) {
    guard volume.status.phase != "Bound" else { return }
    look.setFinalizer(PersistentVolume.finalizer, false, on: volume, kind: Catalog.volumes)
  }

  private static func set(
    _ volume: Object<PersistentVolume>, _ phase: String, message: String = "",
    _ look: inout Reconciliation
  ) {
    guard volume.status.phase != phase else { return }
    var body = volume.body
    body.status.phase = phase
    body.status.message = message
    body.status.lastPhaseTransitionTime = Time(look.now)
    look.update(Object(volume.metadata, body), subresource: "status")
  }
}
