import Cluster
import Resources

extension Sandbox {
  /// Checks that every bound claim is the one that its volume names.
  func checkBindings() throws(Violation) {
    let volumes = world.all(PersistentVolume.self)
    for claim in world.all(PersistentVolumeClaim.self) where claim.status.phase == "Bound" {
      let volume = volumes.first { $0.name == claim.spec.volumeName }
      try require(volume?.spec.claimRef?.uid == claim.uid, "a volume has one claim", claim.name)
    }
  }

  /// Deletes the edited objects, volumes first, and checks that no finalizer but the script's own holds one back.
  mutating func checkDeletion() throws(Violation) {
    for record in world.api.store.tables.flatMap(\.records)
    where record.metadata.finalizers.contains("example.com/hold") {
      try type(
        EditGenerator.patch(
          "\(record.resource.groupResource) \(record.name)", "metadata: {finalizers: null}"))
    }
    try type("kubectl delete pv kept scratch --wait=false")
    try expect("kubectl delete namespace edits --timeout=300s", "deletions finish")
    try type("sleep 10")
    for volume in world.all(PersistentVolume.self) {
      let isHeld = volume.isBeingDeleted && volume.spec.claimRef?.namespace != "default"
      try require(!isHeld, "deletions finish", volume.name)
    }
  }
}
