import ClusterAPI
import Resources
import Simulation
import Store

/// A cache of pod specs after defaulting and admission. The next pod from the same template reuses
/// the result, unless an object that admission reads has changed.
package struct AdmissionCache: Sendable {
  private struct Entry: Sendable {
    let original: Shared<PodSpec>
    let namespace: String
    let owner: String
    /// The revision of the latest write to any of `kinds` when the entry was added.
    let revision: Int64
    let admitted: Shared<PodSpec>
  }

  private static let limit = 8
  /// The kinds that pod admission reads.
  private static let kinds = [
    Catalog.serviceAccounts, Catalog.index(of: LimitRange.self),
    Catalog.index(of: PriorityClass.self), Catalog.index(of: RuntimeClass.self),
  ]

  private var entries: [Entry] = []

  package init() {}

  private static func revision(_ store: Store) -> Int64 {
    kinds.reduce(0) { max($0, store.latestRevision(of: $1)) }
  }

  /// The admitted spec of an earlier pod with the same template and owner, or nil on a cache miss.
  func admitted(_ pod: Object<Pod>, _ store: Store) -> Shared<PodSpec>? {
    guard pod.metadata.annotations.isEmpty, let owner = pod.metadata.controllerUID,
      let index = entries.firstIndex(where: {
        $0.original.isIdentical(to: pod.body.sharedSpec) && $0.owner == owner
          && $0.namespace == pod.namespace
      }), entries[index].revision == Self.revision(store)
    else { return nil }
    return entries[index].admitted
  }

  mutating func remember(_ original: Object<Pod>, _ admitted: Object<Pod>, _ store: Store) {
    guard original.metadata.annotations.isEmpty,
      admitted.metadata.isIdentical(to: original.metadata),
      let owner = original.metadata.controllerUID
    else { return }
    entries.removeAll { $0.original.isIdentical(to: original.body.sharedSpec) }
    if entries.count == Self.limit { entries.removeFirst() }
    entries.append(
      Entry(
        original: original.body.sharedSpec, namespace: original.namespace, owner: owner,
        revision: Self.revision(store), admitted: admitted.body.sharedSpec))
  }
}

extension APIServer {
  /// Applies defaults and mutating admission to a new object, using the cache for pods.
  mutating func admitted(
    _ record: any Record, _ request: Request, _ moment: Moment
  ) throws(Status) -> any Record {
    let type = types[request.kind]
    guard let pod = record as? Object<Pod> else {
      return try admitMutating(type.withDefaults(record), old: nil, request, moment)
    }
    if let spec = admissions.admitted(pod, store) {
      try NamespaceLifecycle.admit(pod, old: nil, store, type.resource)
      var body = pod.body
      body.sharedSpec = sharedSpecs.shared(spec)
      return Object(pod.metadata, body)
    }
    let changed = try admitMutating(type.withDefaults(pod), old: nil, request, moment)
    guard let changed = changed as? Object<Pod> else { return changed }
    let sharing = sharingSpec(changed)
    admissions.remember(pod, sharing, store)
    return sharing
  }

  /// Makes the pod share its spec's storage with a recent pod that has an equal spec.
  private mutating func sharingSpec(_ pod: Object<Pod>) -> Object<Pod> {
    let shared = sharedSpecs.shared(pod.body.sharedSpec)
    if shared.isIdentical(to: pod.body.sharedSpec) { return pod }
    var body = pod.body
    body.sharedSpec = shared
    return Object(pod.metadata, body)
  }
}
