import Cluster
import Resources

extension Investigation {
  /// Why a pod has no node or lacks a volume, and why a claim or a volume is not bound.
  func placementReasons(of record: any Record) -> [Reason] {
    if let pod = record as? Object<Pod> { return placementReasons(ofPod: pod) }
    return world.controllers.storageReasons(record) { DynamicProvisioning.reason($0, $1, world) }
  }

  private func placementReasons(ofPod pod: Object<Pod>) -> [Reason] {
    if pod.metadata.isBeingDeleted || pod.body.isTerminal { return [] }
    let subPaths: [Reason] = VolumeMounter.subPathReasons(for: pod, world.api.store)
    guard pod.status.phase == "Pending" else {
      return subPaths + [world.scheduler.remark(about: pod)].compactMap { $0 }
    }
    let claims: [Reason] = pod.spec.volumes.compactMap(\.persistentVolumeClaim).compactMap {
      missing(PersistentVolumeClaim.self, $0.claimName, for: pod, field: "claimName")
    }
    guard claims.isEmpty else { return claims }
    if pod.spec.nodeName.isEmpty { return world.scheduler.reasons(for: pod) }
    return missing(Node.self, pod.spec.nodeName, for: pod, field: "nodeName").map { [$0] }
      ?? VolumeMounter.reasons(for: pod, world) + subPaths
  }
}
