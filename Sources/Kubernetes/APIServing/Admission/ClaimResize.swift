import ClusterAPI
import Resources
import Store
import Tree

/// Lets a claim grow where its StorageClass allows it (`PersistentVolumeClaimResize`).
enum ClaimResize {
  static func admit(
    _ claim: Object<PersistentVolumeClaim>, old: Object<PersistentVolumeClaim>, _ store: Store
  ) throws(Status) {
    guard let size = claim.spec.resources.requests["storage"],
      let before = old.spec.resources.requests["storage"], before < size
    else { return }
    func refuse(_ reason: String) -> Status { .forbidden(claim.resource, claim.name, reason) }
    guard old.status.phase == "Bound" else {
      throw refuse("Only bound persistent volume claims can be expanded")
    }
    let name = claim.spec.storageClassName ?? ""
    guard store.get(StorageClass.self, ObjectKey("", name))?.allowVolumeExpansion == true else {
      throw refuse(
        "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize"
      )
    }
  }
}
