import Resources
import Tree

/// Spreads pods over topology domains, such as zones or nodes
/// (pkg/scheduler/framework/plugins/podtopologyspread).
enum PodTopologySpread {
  static let name = "PodTopologySpread"
  static let weight: Int64 = 2
  static let hostname = "kubernetes.io/hostname"

  /// A topology domain: a node label with one of its values.
  struct Domain: Hashable, Sendable {
    let key: String
    let value: String
  }

  /// The number of matching pods in each topology domain.
  struct Tally: Sendable {
    private var indexes: [Domain: Int] = [:]
    private(set) var counts: [Int64] = []
    private var keys: [String] = []

    func index(of domain: Domain) -> Int? { indexes[domain] }
    func count(_ domain: Domain) -> Int64? { indexes[domain].map { counts[$0] } }

    mutating func add(_ count: Int64, to domain: Domain) {
      if let index = indexes[domain] {
        counts[index] += count
      } else {
        indexes[domain] = counts.count
        counts.append(count)
        keys.append(domain.key)
      }
    }

    /// The number of domains with a topology key, and the lowest pod count among them.
    func domains(of key: String) -> (count: Int, least: Int64) {
      var count = 0
      var least = Int64(Int32.max)
      for (index, known) in keys.enumerated() where known == key {
        count += 1
        least = min(least, counts[index])
      }
      return (count, least)
    }
  }

  static func hasAllLabels(_ node: Object<Node>, _ rules: [SpreadRule]) -> Bool {
    let labels = node.metadata.labels
    return rules.allSatisfy { labels[$0.topologyKey] != nil }
  }

  /// True if a rule's `nodeAffinityPolicy` and `nodeTaintsPolicy` include the node in its counts.
  static func includesNode(_ node: Object<Node>, _ rule: SpreadRule, _ demand: PodDemand.Content)
    -> Bool
  {
    if rule.honorsNodeAffinity, !demand.requiredNodeAffinity.match(node) { return false }
    return !rule.honorsTaints || TaintToleration.untolerated(node, demand.tolerations) == nil
  }
}

extension PodTopologySpread {
  /// The state for the hard constraints, computed before nodes are filtered (filtering.go).
  struct FilterState: Sendable {
    private let rules: [SpreadRule]
    private let isSelfMatching: [Bool]
    private var tally = Tally()
    /// For each rule, the lowest count in any domain, or 0 if there are fewer than `minDomains`.
    private var least: [Int64] = []

    init?(_ demand: PodDemand.Content, _ snapshot: NodeSnapshot) {
      guard !demand.requiredSpread.isEmpty else { return nil }
      rules = demand.requiredSpread
      isSelfMatching = rules.map { $0.matcher.matches(demand.labels) }
      for info in snapshot.nodes where hasAllLabels(info.node, rules) {
        // If two rules share a topology key, the later count overwrites the earlier, as upstream.
        var counted: [(domain: Domain, count: Int64)] = []
        for rule in rules where includesNode(info.node, rule, demand) {
          let domain = Domain(
            key: rule.topologyKey, value: info.node.metadata.labels[rule.topologyKey] ?? "")
          let count = rule.count(on: info, namespace: demand.namespace)
          counted.removeAll { $0.domain == domain }
          counted.append((domain, count))
        }
        for entry in counted { tally.add(entry.count, to: entry.domain) }
      }
      updateMinimums()
    }

    private mutating func updateMinimums() {
      least = rules.map { rule in
        let domains = tally.domains(of: rule.topologyKey)
        return domains.count < rule.minDomains ? 0 : domains.least
      }
    }

    func filter(_ demand: PodDemand.Content, _ info: NodeRecord) -> Rejection? {
      let message = "node(s) didn't match pod topology spread constraints"
      guard let rule = violation(info)?.rule else { return nil }
      return info.node.metadata.labels[rule.topologyKey] == nil
        ? Rejection(name, .unresolvable, message + " (missing required label)")
        : Rejection(name, .unschedulable, message)
    }

    /// The first rule that the pod would violate on a node, with the count in the node's domain and
    /// the global minimum. Both are 0 if the node lacks the topology label.
    func violation(_ info: NodeRecord) -> (rule: SpreadRule, count: Int64, least: Int64)? {
      for (index, rule) in rules.enumerated() {
        guard let value = info.node.metadata.labels[rule.topologyKey] else { return (rule, 0, 0) }
        let count = tally.count(Domain(key: rule.topologyKey, value: value)) ?? 0
        let skew = count + (isSelfMatching[index] ? 1 : 0) - least[index]
        if skew > rule.maxSkew { return (rule, count, least[index]) }
      }
      return nil
    }

    mutating func assume(
      _ other: NodeRecord.Placed, on node: Object<Node>, _ demand: PodDemand.Content, sign: Int64
    ) {
      let metadata = other.pod.metadata
      guard metadata.namespace == demand.namespace, hasAllLabels(node, rules) else { return }
      for rule in rules
      where rule.matcher.matches(metadata.labels) && includesNode(node, rule, demand) {
        let value = node.metadata.labels[rule.topologyKey] ?? ""
        tally.add(sign, to: Domain(key: rule.topologyKey, value: value))
      }
      updateMinimums()
    }
  }
}
