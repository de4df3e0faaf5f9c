import Resources
import Tree

/// The labels and fields that a pod requires of its node (`nodeaffinity.RequiredNodeAffinity` of component-helpers).
public struct RequiredNodeAffinity: Hashable, Sendable {
  public let selector: Selector
  /// A node must match at least one term. Nil if the pod has no required node affinity.
  public let terms: [NodeTerm]?
  /// The only nodes that can match, if every term restricts `metadata.name`. Otherwise nil.
  public let names: [String]?

  public init(_ spec: PodSpec) {
    selector = Selector(labels: spec.nodeSelector)
    let required = spec.affinity?.nodeAffinity?.required
    terms = required?.nodeSelectorTerms.map(NodeTerm.init)
    names = required.flatMap { Self.names(in: $0.nodeSelectorTerms) }
  }

  public var isEmpty: Bool { selector.isEmpty && terms == nil }

  public func match(_ node: Object<Node>) -> Bool {
    guard selector.matches(node.metadata.labels) else { return false }
    guard let terms else { return true }
    return terms.contains { $0.matches(node) }
  }

  private static func names(in terms: [NodeSelectorTerm]) -> [String]? {
    if terms.isEmpty { return nil }
    var union: [String] = []
    for term in terms {
      var names: [String]?
      for field in term.matchFields where field.key == "metadata.name" && field.operator == "In" {
        names =
          names.map { previous in previous.filter { field.values.contains($0) } } ?? field.values
      }
      guard let names else { return nil }
      for name in names where !union.contains(name) { union.append(name) }
    }
    return union.sortedByBytes()
  }
}

/// A node selector term, all of whose requirements must match. An empty term matches no node.
public struct NodeTerm: Hashable, Sendable {
  public let labels: Selector
  private let fields: [NodeSelectorRequirement]
  private let isEmpty: Bool

  public init(_ term: NodeSelectorTerm) {
    labels = Selector(nodeRequirements: term.matchExpressions)
    fields = term.matchFields
    isEmpty = term.matchExpressions.isEmpty && term.matchFields.isEmpty
  }

  public func matches(_ node: Object<Node>) -> Bool {
    if isEmpty { return false }
    return labels.matches(node.metadata.labels) && fields.allSatisfy { holds($0, for: node.name) }
  }

  private func holds(_ field: NodeSelectorRequirement, for name: String) -> Bool {
    guard field.key == "metadata.name", field.values.count == 1 else { return false }
    switch field.operator {
    case "In": return field.values[0] == name
    case "NotIn": return field.values[0] != name
    default: return false
    }
  }
}

/// A preferred node affinity term and its weight.
public struct NodePreference: Hashable, Sendable {
  public let weight: Int64
  public let term: NodeTerm

  /// Fails for a term that has no weight or no requirements, which the scheduler ignores.
  public init?(_ preferred: PreferredSchedulingTerm) {
    let term = preferred.preference
    if preferred.weight == 0 || (term.matchExpressions.isEmpty && term.matchFields.isEmpty) {
      return nil
    }
    weight = Int64(preferred.weight)
    self.term = NodeTerm(term)
  }
}
