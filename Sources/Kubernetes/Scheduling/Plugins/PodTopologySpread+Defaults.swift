import Resources
import Tree

extension PodTopologySpread {
  /// Scores nodes by the default constraints, which spread the pods of a Service or workload over
  /// nodes and zones if they have no constraints of their own (`systemDefaultConstraints` in
  /// plugin.go). The pod counts are updated incrementally as nodes change.
  struct DefaultConstraints: Sendable {
    static let zoneLabel = "topology.kubernetes.io/zone"
    private static let hostSkew: Int64 = 3
    private static let zoneSkew: Int64 = 5

    /// A node's topology labels.
    private struct NodeTopology: Sendable {
      /// The index in `zones`; -1 if the node has no zone or the pod cannot run on it.
      var zone: Int16 = -1
      var hasHostname = false
    }

    private let rule: SpreadRule
    private var topologies: [NodeTopology] = []
    /// The number of matching pods by slot; -1 if it must be recounted. It is separate from
    /// `topologies` because every search reads hundreds of these counts.
    private var matchingPods: [Int32] = []
    /// The number of nodes without a hostname label.
    private var nodesWithoutHostname = 0
    /// The slots to recount before the next scoring, without duplicates.
    private var uncounted: [Int32] = []
    private var zones: [String] = []
    /// The number of matching pods in each of `zones`, on nodes where the pod may run.
    private var totals: [Int64] = []

    /// - Returns: nil if the pod has its own constraints, or belongs to no Service or workload.
    init?(_ demand: PodDemand.Content, _ snapshot: NodeSnapshot) {
      if demand.hasSpreadRules { return nil }
      let matcher = snapshot.companions.defaultSelector(of: demand)
      if matcher.isEmpty { return nil }
      rule = SpreadRule(maxSkew: Self.hostSkew, topologyKey: hostname, matcher: matcher)
      topologies = Array(repeating: NodeTopology(), count: snapshot.slots.count)
      matchingPods = Array(repeating: -1, count: topologies.count)
      uncounted = topologies.indices.map { Int32($0) }
    }

    /// Discards a changed node's count.
    mutating func update(_ slot: Int, _ demand: PodDemand.Content, _ snapshot: NodeSnapshot) {
      while topologies.count <= slot {
        uncounted.append(Int32(topologies.count))
        topologies.append(NodeTopology())
        matchingPods.append(-1)
      }
      if matchingPods[slot] < 0 { return }
      let old = topologies[slot]
      if old.zone >= 0 { totals[Int(old.zone)] -= Int64(matchingPods[slot]) }
      if !old.hasHostname { nodesWithoutHostname -= 1 }
      topologies[slot] = NodeTopology()
      matchingPods[slot] = -1
      uncounted.append(Int32(slot))
    }

    private mutating func count(
      _ slot: Int, _ demand: PodDemand.Content, _ snapshot: NodeSnapshot
    ) {
      let info = snapshot[slot]
      let labels = info.node.metadata.labels
      var topology = NodeTopology()
      topology.hasHostname = labels[hostname] != nil
      let pods = rule.count(on: info, namespace: demand.namespace)
      if let zone = labels[Self.zoneLabel] {
        let zoneIndex = zones.firstIndex(of: zone) ?? zones.count
        if zoneIndex == zones.count {
          zones.append(zone)
          totals.append(0)
        }
        // Pods on nodes where this one cannot be do not count for the zone.
        if includesNode(info.node, rule, demand) {
          topology.zone = Int16(zoneIndex)
          totals[zoneIndex] += pods
        }
      }
      topologies[slot] = topology
      matchingPods[slot] = Int32(clamping: pods)
      if !topology.hasHostname { nodesWithoutHostname += 1 }
    }

    /// The nodes' scores out of 100: higher with fewer matching pods in their topology domains.
    mutating func scores(
      of feasible: [Int32], _ demand: PodDemand.Content, _ snapshot: NodeSnapshot
    ) -> [Int64] {
      countAll(demand, snapshot)
      if let points = hostPoints(of: feasible) {
        return feasible.map { points[matchingPods[Int($0)]] }
      }
      var scores = weighted(feasible)
      normalize(&scores)
      return scores
    }

    /// A fast path that adds the weighted scores to `totals`. Returns false and adds nothing if
    /// `hostPoints` does not apply.
    mutating func add(
      of feasible: [Int32], _ demand: PodDemand.Content, _ snapshot: NodeSnapshot,
      to totals: inout [Int64]
    ) -> Bool {
      countAll(demand, snapshot)
      guard let points = hostPoints(of: feasible) else { return feasible.isEmpty }
      let weighted = points.points.map { $0 * weight }
      let minCount = points.minCount
      totals.withUnsafeMutableBufferPointer { totals in
        matchingPods.withUnsafeBufferPointer { matchingPods in
          feasible.withUnsafeBufferPointer { feasible in
            weighted.withUnsafeBufferPointer { weighted in
              for index in feasible.indices {
                totals[index] += weighted[Int(matchingPods[Int(feasible[index])] - minCount)]
              }
            }
          }
        }
      }
      return true
    }

    private mutating func countAll(_ demand: PodDemand.Content, _ snapshot: NodeSnapshot) {
      for slot in uncounted {
        if snapshot.slots[Int(slot)] == nil {
          // Treat a removed node as having its hostname label: it is never scored.
          topologies[Int(slot)].hasHostname = true
          matchingPods[Int(slot)] = 0
        } else {
          count(Int(slot), demand, snapshot)
        }
      }
      uncounted.removeAll(keepingCapacity: true)
    }

    /// The scores before normalization, which are higher for more matching pods. As upstream, a
    /// constraint contributes count × ln(domains + 2) + maxSkew - 1.
    private func weighted(_ feasible: [Int32]) -> [Int64] {
      var isPresent = zones.map { _ in false }
      var isZoneless = false
      for slot in feasible {
        let zone = topologies[Int(slot)].zone
        if zone >= 0 { isPresent[Int(zone)] = true } else { isZoneless = true }
      }
      let zoneCount = isPresent.count { $0 } + (isZoneless ? 1 : 0)
      let hostWeight = NaturalLogarithm.fixed(feasible.count + 2)
      let zoneWeight = NaturalLogarithm.fixed(zoneCount + 2)
      return feasible.map { slot in
        let topology = topologies[Int(slot)]
        var sum: Int128 = 0
        if topology.hasHostname {
          sum += Int128(matchingPods[Int(slot)]) * hostWeight
          sum += Int128(Self.hostSkew - 1) << NaturalLogarithm.fractionBits
        }
        if topology.zone >= 0 {
          sum += Int128(totals[Int(topology.zone)]) * zoneWeight
          sum += Int128(Self.zoneSkew - 1) << NaturalLogarithm.fractionBits
        }
        return NaturalLogarithm.rounded(sum)
      }
    }

    /// A table of scores by a node's number of matching pods, starting at `minCount`.
    private struct HostPoints {
      let minCount: Int32
      let points: [Int64]
      subscript(matchingPods: Int32) -> Int64 { points[Int(matchingPods - minCount)] }
    }

    /// Without zones, a node's score depends only on its pod count, so each score is computed once.
    /// Nil if there are zones or a node lacks its hostname label.
    private func hostPoints(of feasible: [Int32]) -> HostPoints? {
      guard zones.isEmpty, nodesWithoutHostname == 0,
        let (minCount, maxCount) = bounds(of: feasible)
      else {
        return nil
      }
      let weight = NaturalLogarithm.fixed(feasible.count + 2)
      var points = (minCount...maxCount).map { matchingPods in
        NaturalLogarithm.rounded(
          Int128(matchingPods) * weight + Int128(Self.hostSkew - 1) << NaturalLogarithm.fractionBits
        )
      }
      normalize(&points)
      return HostPoints(minCount: minCount, points: points)
    }

    /// The lowest and highest numbers of matching pods among the feasible nodes.
    private func bounds(of feasible: [Int32]) -> (minCount: Int32, maxCount: Int32)? {
      if feasible.isEmpty { return nil }
      return matchingPods.withUnsafeBufferPointer { matchingPods in
        feasible.withUnsafeBufferPointer { feasible in
          var minCount = Int32.max
          var maxCount = Int32.min
          for slot in feasible {
            minCount = min(minCount, matchingPods[Int(slot)])
            maxCount = max(maxCount, matchingPods[Int(slot)])
          }
          return (minCount, maxCount)
        }
      }
    }
  }
}
