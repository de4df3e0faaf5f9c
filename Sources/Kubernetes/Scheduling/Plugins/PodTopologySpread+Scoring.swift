import Resources
import Tree

extension PodTopologySpread {
  /// The state for the soft constraints, computed before nodes are scored (scoring.go).
  struct ScoreState: Sendable {
    let rules: [SpreadRule]
    private var tally = Tally()
    private var weights: [Int128] = []

    /// - Parameter feasible: the slots of the nodes that passed the filters.
    init?(_ demand: PodDemand.Content, _ snapshot: NodeSnapshot, feasible: [Int32]) {
      rules = demand.preferredSpread
      if rules.isEmpty { return nil }
      weigh(snapshot, feasible)
      if tally.counts.isEmpty { return }
      for info in snapshot.nodes where hasAllLabels(info.node, rules) { count(info, demand) }
    }

    /// True if a node lacks a rule's topology label, which excludes it from scoring.
    func isIgnored(_ node: Object<Node>) -> Bool { !hasAllLabels(node, rules) }

    /// Weights the rules: the more topology domains a rule has, the more each pod counts.
    private mutating func weigh(_ snapshot: NodeSnapshot, _ feasible: [Int32]) {
      var sizes = rules.map { _ in 0 }
      var counted = 0
      for slot in feasible {
        let node = snapshot[Int(slot)].node
        if isIgnored(node) { continue }
        counted += 1
        for (index, rule) in rules.enumerated() where rule.topologyKey != hostname {
          let value = node.metadata.labels[rule.topologyKey] ?? ""
          let domain = Domain(key: rule.topologyKey, value: value)
          if tally.index(of: domain) == nil {
            tally.add(0, to: domain)
            sizes[index] += 1
          }
        }
      }
      weights = rules.enumerated().map { index, rule in
        NaturalLogarithm.fixed((rule.topologyKey == hostname ? counted : sizes[index]) + 2)
      }
    }

    private mutating func count(_ info: NodeRecord, _ demand: PodDemand.Content) {
      for rule in rules where rule.topologyKey != hostname && includesNode(info.node, rule, demand)
      {
        let value = info.node.metadata.labels[rule.topologyKey] ?? ""
        let domain = Domain(key: rule.topologyKey, value: value)
        guard tally.index(of: domain) != nil else { continue }
        tally.add(rule.count(on: info, namespace: demand.namespace), to: domain)
      }
    }

    /// The weighted number of matching pods in the node's topology domains. Lower is better.
    func score(_ demand: PodDemand.Content, _ info: NodeRecord) -> Int64 {
      var sum: Int128 = 0
      let labels = info.node.metadata.labels
      for (index, rule) in rules.enumerated() {
        guard let value = labels[rule.topologyKey] else { continue }
        let count =
          rule.topologyKey == hostname
          ? rule.count(on: info, namespace: demand.namespace)
          : tally.count(Domain(key: rule.topologyKey, value: value)) ?? 0
        sum += Int128(count) * weights[index]
        sum += Int128(max(1, rule.maxSkew) - 1) << NaturalLogarithm.fractionBits
      }
      return NaturalLogarithm.rounded(sum)
    }
  }

  /// Scales scores to at most 100 and inverts them, so that the node with the fewest pods wins.
  static func normalize(_ scores: inout [Int64]) {
    guard let highest = scores.max(), let lowest = scores.min() else { return }
    // Adjacent nodes usually have the same score, and a comparison is cheaper than a division.
    var score = lowest
    var normalized: Int64 = 100
    for index in scores.indices {
      if scores[index] != score {
        score = scores[index]
        normalized = 100 * (highest + lowest - score) / highest
      }
      scores[index] = normalized
    }
  }

  /// Like `normalize(_:)`, but ignored nodes get 0 and do not affect the scale.
  static func normalize(_ scores: inout [Int64], ignored: [Bool]) {
    var lowest = Int64.max
    var highest: Int64 = 0
    for (index, score) in scores.enumerated() where !ignored[index] {
      lowest = min(lowest, score)
      highest = max(highest, score)
    }
    for index in scores.indices {
      if ignored[index] {
        scores[index] = 0
      } else {
        scores[index] = highest == 0 ? 100 : 100 * (highest + lowest - scores[index]) / highest
      }
    }
  }
}
