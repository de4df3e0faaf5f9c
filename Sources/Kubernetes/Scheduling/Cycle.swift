import Resources
import Simulation
import Tree

/// One scheduling attempt for one pod, with the state that the plugins compute before they filter
/// individual nodes (`framework.CycleState`).
struct Cycle: Sendable {
  let pod: Object<Pod>
  let sharedDemand: PodDemand
  var spread: PodTopologySpread.FilterState?
  var podAffinity: InterPodAffinity.FilterState?
  var volumes: VolumeBinding.State?
  /// The names of this pod's ReadWriteOncePod claims.
  var exclusiveClaims: [String] = []
  /// The number of other pods that use one of `exclusiveClaims`.
  var claimConflicts: Int64 = 0
  /// The only nodes to consider, and the plugin that restricted them (`PreFilterResult`).
  var onlyNodes: (names: [String], plugin: String)?
  /// A PreFilter rejection, which applies to every node.
  var preFilterRejection: Rejection?

  /// Runs the PreFilter plugins (`RunPreFilterPlugins`).
  init(_ pod: Object<Pod>, _ demand: PodDemand, _ snapshot: NodeSnapshot) {
    self.pod = pod
    sharedDemand = demand
    if demand.content.runsFilter(NodeAffinity.name) { NodeAffinity.prepare(&self) }
    if preFilterRejection != nil { return }
    VolumeRestrictions.prepare(&self, snapshot)
    if preFilterRejection != nil { return }
    VolumeBinding.prepare(&self, snapshot)
    if preFilterRejection != nil { return }
    spread = PodTopologySpread.FilterState(demand.content, snapshot)
    podAffinity = InterPodAffinity.FilterState(pod, demand.content, snapshot)
  }

  /// The pod's demand, read in place because the struct is large.
  var demand: PodDemand.Content { _read { yield sharedDemand.content } }

  /// True when each node's filter result depends on that node alone.
  var isLocal: Bool { spread == nil && podAffinity == nil && volumes == nil }

  /// The first rejection by the local filters, which depend only on the demand and this node.
  static func localRejection(_ demand: PodDemand.Content, _ info: NodeRecord) -> Rejection? {
    if let rejection = NodeUnschedulable.filter(demand, info), demand.runsFilter(rejection.plugin) {
      return rejection
    }
    if let rejection = TaintToleration.filter(demand, info), demand.runsFilter(rejection.plugin) {
      return rejection
    }
    if let rejection = NodeAffinity.filter(demand, info), demand.runsFilter(rejection.plugin) {
      return rejection
    }
    if let rejection = NodePorts.filter(demand, info), demand.runsFilter(rejection.plugin) {
      return rejection
    }
    return demand.runsFilter(NodeResourcesFit.name) ? NodeResourcesFit.filter(demand, info) : nil
  }

  /// The first rejection by the filters that also depend on other nodes or on volumes.
  func nonLocalRejection(_ info: NodeRecord, _ snapshot: NodeSnapshot) -> Rejection? {
    if let volumes {
      if let rejection = VolumeRestrictions.filter(self), demand.runsFilter(rejection.plugin) {
        return rejection
      }
      if let rejection = NodeVolumeLimits.filter(info, volumes), demand.runsFilter(rejection.plugin)
      {
        return rejection
      }
      if let rejection = VolumeBinding.filter(info, volumes, snapshot.storage),
        demand.runsFilter(rejection.plugin)
      {
        return rejection
      }
      if let rejection = VolumeZone.filter(info, volumes), demand.runsFilter(rejection.plugin) {
        return rejection
      }
    }
    if let rejection = spread?.filter(demand, info), demand.runsFilter(rejection.plugin) {
      return rejection
    }
    return demand.runsFilter(InterPodAffinity.name) ? podAffinity?.filter(demand, info) : nil
  }

  func rejection(_ info: NodeRecord, _ snapshot: NodeSnapshot) -> Rejection? {
    if let rejection = NodeName.filter(pod, info), demand.runsFilter(rejection.plugin) {
      return rejection
    }
    if let rejection = Cycle.localRejection(demand, info) { return rejection }
    return nonLocalRejection(info, snapshot)
  }

  /// Updates the state as if a pod were added to a node (`sign` 1) or removed from it (`sign` -1),
  /// like the plugins' `AddPod` and `RemovePod`.
  mutating func assume(_ other: NodeRecord.Placed, on node: Object<Node>, sign: Int64) {
    let demand = demand
    if VolumeRestrictions.conflicts(other, self) { claimConflicts += sign }
    spread?.assume(other, on: node, demand, sign: sign)
    podAffinity?.assume(other, on: node, pod, sign: sign)
  }

  /// Runs all filters, both with and without the nominated pods of equal or higher priority.
  /// Returns nil if the pod fits (`RunFilterPluginsWithNominatedPods`).
  func rejection(
    _ info: NodeRecord, _ snapshot: NodeSnapshot, beside nominated: [NodeRecord.Placed]
  ) -> Rejection? {
    let ahead = nominated.filter {
      $0.demand.content.priority >= demand.priority && $0.pod.uid != pod.uid
    }
    if !ahead.isEmpty {
      var withNominated = info
      var cycle = self
      for other in ahead {
        withNominated.add(other)
        cycle.assume(other, on: info.node, sign: 1)
      }
      if let rejection = cycle.rejection(withNominated, snapshot) { return rejection }
    }
    return rejection(info, snapshot)
  }
}
