/// A cluster change that may help an unschedulable pod (`framework.ClusterEvent`).
enum ClusterChange: Sendable {
  case node(slot: Int)
  /// A pod has left its node, or its labels, requests or deletion state have changed.
  case podGone
  case podPlaced
  case storage
  case budget

  /// True when a pod should be retried, according to the queueing hints of the plugins that
  /// rejected it.
  func helps(_ entry: SchedulingQueue.Entry, _ snapshot: NodeSnapshot) -> Bool {
    let objectors = entry.rejectingPlugins
    func wasRejectedBy(_ plugins: [String]) -> Bool { objectors.contains { plugins.contains($0) } }
    switch self {
    case .node(let slot):
      guard snapshot.slots[slot] != nil else { return false }
      if wasRejectedBy([PodTopologySpread.name, InterPodAffinity.name, VolumeBinding.name]) {
        return true
      }
      return Cycle.localRejection(entry.demand.content, snapshot[slot]) == nil
    case .podGone:
      return wasRejectedBy([
        NodeResourcesFit.name, NodePorts.name, PodTopologySpread.name, InterPodAffinity.name,
        VolumeRestrictions.name, NodeVolumeLimits.name,
      ])
    case .podPlaced: return wasRejectedBy([PodTopologySpread.name, InterPodAffinity.name])
    case .storage:
      return wasRejectedBy([
        VolumeBinding.name, VolumeRestrictions.name, VolumeZone.name, NodeVolumeLimits.name,
      ])
    case .budget: return false
    }
  }
}
