import Resources
import Tree

/// Implements pod affinity and anti-affinity (pkg/scheduler/framework/plugins/interpodaffinity).
enum InterPodAffinity {
  static let name = "InterPodAffinity"
  static let weight: Int64 = 2

  typealias Domain = PodTopologySpread.Domain

  /// Counts by topology domain; a domain whose count reaches zero is removed.
  struct Counts: Sendable {
    private var numbers: [Domain: Int64] = [:]

    var isEmpty: Bool { numbers.isEmpty }
    subscript(domain: Domain) -> Int64 { numbers[domain] ?? 0 }

    mutating func add(_ number: Int64, _ key: String, of node: Object<Node>) {
      guard let value = node.metadata.labels[key] else { return }
      let domain = Domain(key: key, value: value)
      let sum = self[domain] + number
      numbers[domain] = sum == 0 ? nil : sum
    }
  }
}

extension InterPodAffinity {
  /// The state for the required terms, computed before nodes are filtered (filtering.go).
  struct FilterState: Sendable {
    private let demand: PodDemand.Content
    private let namespaceLabels: StringMap
    private let companions: Companions
    /// The existing pods' anti-affinity terms that match this pod, by topology domain.
    private var existingAntiAffinityCounts = Counts()
    /// The existing pods that match all of this pod's affinity terms.
    private var affinityCounts = Counts()
    /// The existing pods that match one of this pod's anti-affinity terms.
    private var antiAffinityCounts = Counts()

    init?(_ pod: Object<Pod>, _ demand: PodDemand.Content, _ snapshot: NodeSnapshot) {
      let hasTerms = !demand.requiredAffinity.isEmpty || !demand.requiredAntiAffinity.isEmpty
      if !hasTerms && snapshot.podsWithRequiredAntiAffinity == 0 { return nil }
      self.demand = demand
      companions = snapshot.companions
      namespaceLabels = companions.labels(ofNamespace: demand.namespace)
      for info in snapshot.nodes {
        if !hasTerms && info.podsWithRequiredAntiAffinity == 0 { continue }
        for placed in info.pods { count(placed, on: info.node, pod, sign: 1) }
      }
      if !hasTerms && existingAntiAffinityCounts.isEmpty { return nil }
    }

    private mutating func count(
      _ placed: NodeRecord.Placed, on node: Object<Node>, _ pod: Object<Pod>, sign: Int64
    ) {
      for term in placed.demand.content.requiredAntiAffinity
      where term.matches(pod.metadata, namespaceLabels) {
        existingAntiAffinityCounts.add(sign, term.topologyKey, of: node)
      }
      if demand.requiredAffinity.isEmpty && demand.requiredAntiAffinity.isEmpty { return }
      let metadata = placed.pod.metadata
      let labels = companions.labels(ofNamespace: metadata.namespace)
      if matchesAll(metadata, labels) {
        for term in demand.requiredAffinity { affinityCounts.add(sign, term.topologyKey, of: node) }
      }
      for term in demand.requiredAntiAffinity where term.matches(metadata, labels) {
        antiAffinityCounts.add(sign, term.topologyKey, of: node)
      }
    }

    private func matchesAll(_ metadata: Metadata, _ labels: StringMap) -> Bool {
      !demand.requiredAffinity.isEmpty
        && demand.requiredAffinity.allSatisfy { $0.matches(metadata, labels) }
    }

    mutating func assume(
      _ other: NodeRecord.Placed, on node: Object<Node>, _ pod: Object<Pod>, sign: Int64
    ) {
      count(other, on: node, pod, sign: sign)
    }

    func filter(_ demand: PodDemand.Content, _ info: NodeRecord) -> Rejection? {
      let labels = info.node.metadata.labels
      if !satisfiesAffinity(labels) {
        return Rejection(name, .unresolvable, "node(s) didn't match pod affinity rules")
      }
      for term in demand.requiredAntiAffinity {
        guard let value = labels[term.topologyKey] else { continue }
        if antiAffinityCounts[Domain(key: term.topologyKey, value: value)] > 0 {
          return Rejection(name, .unschedulable, "node(s) didn't match pod anti-affinity rules")
        }
      }
      if !existingAntiAffinityCounts.isEmpty {
        for label in labels
        where existingAntiAffinityCounts[Domain(key: label.key, value: label.value)] > 0 {
          return Rejection(
            name, .unschedulable, "node(s) didn't satisfy existing pods anti-affinity rules")
        }
      }
      return nil
    }

    /// True if a node with these labels satisfies the pod's required affinity.
    func satisfiesAffinity(_ labels: StringMap) -> Bool {
      var hasMatchingPods = true
      for term in demand.requiredAffinity {
        guard let value = labels[term.topologyKey] else { return false }
        if affinityCounts[Domain(key: term.topologyKey, value: value)] <= 0 {
          hasMatchingPods = false
        }
      }
      if hasMatchingPods { return true }
      // The first pod of a group with affinity to itself may go anywhere, or it could never be
      // scheduled.
      var metadata = Metadata()
      metadata.namespace = demand.namespace
      metadata.labels = demand.labels
      return affinityCounts.isEmpty && matchesAll(metadata, namespaceLabels)
    }
  }
}
