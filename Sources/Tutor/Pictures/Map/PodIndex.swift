import Resources

/// Finds the pods that a selector matches without testing every pod against every selector.
struct PodIndex {
  private var byNamespace: [String: [Object<Pod>]] = [:]
  /// By `NAMESPACE KEY=VALUE`.
  private var byLabel: [String: [Object<Pod>]] = [:]

  init(_ records: [any Record]) {
    for case let pod as Object<Pod> in records {
      byNamespace[pod.namespace, default: []].append(pod)
      for label in pod.metadata.labels {
        byLabel[pod.namespace + " " + label.key + "=" + label.value, default: []].append(pod)
      }
    }
  }

  /// - Parameter required: labels that the selector requires; they narrow the search.
  func matching(_ selector: Selector, with required: StringMap, in namespace: String)
    -> [Object<Pod>]
  {
    let lists = required.map { byLabel[namespace + " " + $0.key + "=" + $0.value] ?? [] }
    let candidates = lists.min { $0.count < $1.count } ?? byNamespace[namespace] ?? []
    return candidates.filter { selector.matches($0.metadata.labels) }
  }
}
