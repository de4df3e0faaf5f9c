import ClusterAPI
import Resources

/// A pod affinity or anti-affinity term with its selectors parsed (`framework.AffinityTerm`).
package struct AffinityTerm: Hashable, Sendable {
  let namespaces: [String]
  let namespaceMatcher: Selector
  let matcher: Selector
  let topologyKey: String
  /// 1 to 100 for preferred terms; 1 for required ones.
  let weight: Int64

  init(_ term: PodAffinityTerm, weight: Int64 = 1, of pod: Metadata) {
    // A term with neither `namespaces` nor `namespaceSelector` applies to the pod's own namespace.
    let usesPodNamespace = term.namespaces.isEmpty && term.namespaceSelector == nil
    namespaces = usesPodNamespace ? [pod.namespace] : term.namespaces
    namespaceMatcher = Selector(term.namespaceSelector)
    var matcher = Selector(term.labelSelector)
    for key in term.matchLabelKeys {
      if let value = pod.labels[key] { matcher = matcher.requiring(key, in: [value]) }
    }
    for key in term.mismatchLabelKeys {
      if let value = pod.labels[key] {
        matcher = matcher.requiring(key, in: [value], negated: true)
      }
    }
    self.matcher = matcher
    topologyKey = term.topologyKey
    self.weight = weight
  }

  func matches(_ pod: Metadata, _ namespaceLabels: StringMap) -> Bool {
    guard namespaces.contains(pod.namespace) || namespaceMatcher.matches(namespaceLabels) else {
      return false
    }
    return matcher.matches(pod.labels)
  }
}

/// A topology spread constraint with its selector parsed.
package struct SpreadRule: Hashable, Sendable {
  let maxSkew: Int64
  let topologyKey: String
  let matcher: Selector
  let minDomains: Int
  let honorsNodeAffinity: Bool
  let honorsTaints: Bool

  init(_ constraint: TopologySpreadConstraint, of pod: Metadata) {
    maxSkew = Int64(constraint.maxSkew)
    topologyKey = constraint.topologyKey
    var matcher = Selector(constraint.labelSelector)
    for key in constraint.matchLabelKeys {
      if let value = pod.labels[key] { matcher = matcher.requiring(key, in: [value]) }
    }
    self.matcher = matcher
    minDomains = Int(constraint.minDomains ?? 1)
    honorsNodeAffinity = constraint.nodeAffinityPolicy != "Ignore"
    honorsTaints = constraint.nodeTaintsPolicy == "Honor"
  }

  /// A default constraint for the pods of a Service or workload.
  init(maxSkew: Int64, topologyKey: String, matcher: Selector) {
    self.maxSkew = maxSkew
    self.topologyKey = topologyKey
    self.matcher = matcher
    minDomains = 1
    honorsNodeAffinity = true
    honorsTaints = false
  }

  /// The number of matching pods in `namespace` on a node, excluding those being deleted.
  func count(on info: NodeRecord, namespace: String) -> Int64 {
    if matcher.isEmpty { return 0 }
    var count: Int64 = 0
    // Pods that share a demand have the same namespace and labels.
    for tally in info.tallies
    where tally.demand.content.namespace == namespace
      && matcher.matches(tally.demand.content.labels)
    { count += tally.count }
    return count
  }
}
