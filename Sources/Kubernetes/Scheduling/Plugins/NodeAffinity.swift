import Resources

/// Filters and scores nodes by the pod's node selector and node affinity
/// (pkg/scheduler/framework/plugins/nodeaffinity).
enum NodeAffinity {
  static let name = "NodeAffinity"
  static let weight: Int64 = 2

  /// Restricts the search to the nodes that the pod's terms select by name, if they do.
  static func prepare(_ cycle: inout Cycle) {
    guard let names = cycle.demand.requiredNodeAffinity.names else { return }
    if names.isEmpty {
      cycle.preFilterRejection = Rejection(name, .unresolvable, "pod affinity terms conflict")
    } else {
      cycle.onlyNodes = (names, name)
    }
  }

  static func filter(_ demand: PodDemand.Content, _ info: NodeRecord) -> Rejection? {
    if demand.requiredNodeAffinity.isEmpty || demand.requiredNodeAffinity.match(info.node) {
      return nil
    }
    return Rejection(name, .unresolvable, "node(s) didn't match Pod's node affinity/selector")
  }

  /// The total weight of the preferred terms that the node matches.
  static func score(_ demand: PodDemand.Content, _ info: NodeRecord) -> Int64 {
    var sum: Int64 = 0
    for preference in demand.preferredNodes where preference.term.matches(info.node) {
      sum += preference.weight
    }
    return sum
  }
}
