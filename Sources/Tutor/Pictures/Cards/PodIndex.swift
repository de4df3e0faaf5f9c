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

  /// The pods that an object's selector matches.
  func selected(by record: any Record) -> [Object<Pod>] {
    guard let selector = record.podSelector else { return [] }
    let namespace: String = record.namespace
    // Test only the pods that have the rarest of the labels that the selector requires.
    let required: StringMap? =
      (record as? Object<Service>)?.spec.selector
      ?? (record as? Object<NetworkPolicy>)?.spec.podSelector.matchLabels
    let lists: [[Object<Pod>]] = (required ?? StringMap()).map {
      byLabel[namespace + " " + $0.key + "=" + $0.value] ?? []
    }
    let candidates: [Object<Pod>] =
      lists.min { $0.count < $1.count } ?? byNamespace[namespace] ?? []
    return candidates.filter { selector.matches($0.metadata.labels) }
  }
}
