import Resources
import Simulation
import Store
import Tree

/// A cache of recent pod specs. A new pod reuses an equal spec, so that all pods of a template
/// share one copy in memory, which is validated only once.
struct SharedSpecs: Sendable {
  private static let limit = 8
  private var recent: [(spec: Shared<PodSpec>, isValid: Bool)] = []
  /// For each node, the spec of the last pod that was bound to it, before and after `nodeName` was
  /// set.
  private var onNodes = PagedDictionary<
    TextKey, (before: Shared<PodSpec>, after: Shared<PodSpec>)
  >()

  /// Returns an equal spec from the cache, or adds this one and returns it.
  mutating func shared(_ spec: Shared<PodSpec>) -> Shared<PodSpec> {
    if let index = recent.firstIndex(where: { $0.spec == spec }) {
      if index > 0 { recent.swapAt(0, index) }
      return recent[0].spec
    }
    if recent.count == Self.limit { recent.removeLast() }
    recent.insert((spec, false), at: 0)
    return spec
  }

  /// Returns the spec with `nodeName` set. Pods of one template on one node share the result.
  mutating func bound(_ spec: Shared<PodSpec>, to node: String) -> Shared<PodSpec> {
    if let cached = onNodes[TextKey(node)], cached.before.isIdentical(to: spec) {
      return cached.after
    }
    var bound = spec.wrappedValue
    bound.nodeName = node
    let after = Shared(wrappedValue: bound)
    onNodes[TextKey(node)] = (spec, after)
    return after
  }

  func isValid(_ spec: Shared<PodSpec>) -> Bool {
    recent.first { $0.spec.isIdentical(to: spec) }?.isValid ?? false
  }

  mutating func setValid(_ spec: Shared<PodSpec>) {
    if let index = recent.firstIndex(where: { $0.spec.isIdentical(to: spec) }) {
      recent[index].isValid = true
    }
  }
}
