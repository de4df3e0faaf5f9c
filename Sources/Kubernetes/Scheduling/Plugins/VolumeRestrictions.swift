import Resources

/// Restricts a ReadWriteOncePod claim to one pod
/// (pkg/scheduler/framework/plugins/volumerestrictions).
enum VolumeRestrictions {
  static let name = "VolumeRestrictions"

  static func prepare(_ cycle: inout Cycle, _ snapshot: NodeSnapshot) {
    for name in cycle.demand.claims
    where snapshot.storage.claims[ObjectKey(cycle.demand.namespace, name)] == nil {
      cycle.preFilterRejection = Rejection(
        Self.name, .unresolvable, "persistentvolumeclaim \"\(name)\" not found")
      return
    }
    let exclusive = cycle.demand.claims.filter { name in
      let key = ObjectKey(cycle.demand.namespace, name)
      return snapshot.storage.claims[key]?.accessModes.contains("ReadWriteOncePod") ?? false
    }
    if exclusive.isEmpty { return }
    cycle.exclusiveClaims = exclusive
    for info in snapshot.nodes {
      for placed in info.pods where conflicts(placed, cycle) { cycle.claimConflicts += 1 }
    }
  }

  static func filter(_ cycle: Cycle) -> Rejection? {
    guard cycle.claimConflicts > 0 else { return nil }
    return Rejection(
      name, .unschedulable,
      "node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode"
    )
  }

  /// True if a placed pod uses one of the ReadWriteOncePod claims of the pod being scheduled.
  static func conflicts(_ placed: NodeRecord.Placed, _ cycle: Cycle) -> Bool {
    cycle.exclusiveClaims.contains { placed.demand.content.claims.contains($0) }
      && placed.demand.content.namespace == cycle.demand.namespace
  }
}
