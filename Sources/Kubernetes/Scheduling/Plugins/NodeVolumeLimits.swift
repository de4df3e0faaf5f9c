import Resources

/// Rejects nodes that would exceed a CSI driver's limit on attached volumes
/// (pkg/scheduler/framework/plugins/nodevolumelimits).
///
/// CSINode objects are not simulated, so the limit comes from their predecessor, the node's
/// allocatable `attachable-volumes-csi-DRIVER`.
enum NodeVolumeLimits {
  static let name = "NodeVolumeLimits"

  static func filter(_ info: NodeRecord, _ state: VolumeBinding.State) -> Rejection? {
    for volume in state.bound where !volume.driver.isEmpty {
      let resource = "attachable-volumes-csi-\(volume.driver)"
      guard info.node.status.allocatable[resource] != nil else { continue }
      let used = info.pods.reduce(0) { $0 + $1.demand.content.claims.count }
      if used + state.names.count > Int(info.allocatable[resource]) {
        return Rejection(name, .unschedulable, "node(s) exceed max volume count")
      }
    }
    return nil
  }
}
