import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

/// Deletes the contents of a terminating namespace, and then finalizes the namespace
/// (`pkg/controller/namespace`).
enum NamespaceController {
  /// The delay before it starts to delete a namespace's content (`namespaceDeletionGracePeriod`).
  static let gracePeriod: Milliseconds = .seconds(5)

  /// The objects that remain in a namespace, counted by kind and by finalizer.
  private struct RemainingContent {
    var kinds: [(name: String, count: Int)] = []
    var finalizers: [(name: String, count: Int)] = []
    /// Up to two objects of each kind, which `why` reports as blockers.
    var samples: [any Record] = []

    mutating func add(_ records: [any Record], _ resource: Resource) {
      if records.isEmpty { return }
      samples += records.prefix(2)
      kinds.append((resource.plural + "." + resource.group, records.count))
      for name in records.flatMap(\.metadata.finalizers) {
        if let index = finalizers.firstIndex(where: { $0.name == name }) {
          finalizers[index].count += 1
        } else {
          finalizers.append((name, 1))
        }
      }
    }
  }

  static func reconcile(_ context: inout Reconciliation) {
    guard let namespace = context.cache.get(Namespace.self, context.key),
      namespace.metadata.isBeingDeleted, !namespace.spec.finalizers.isEmpty
    else { return }
    var remains = RemainingContent()
    for kind in 0..<context.cache.kinds
    where kind >= Catalog.builtIn.count || Catalog.builtIn[kind].resource.isNamespaced {
      let records = context.cache.table(kind).sorted(namespace: namespace.name)
      guard let first = records.first, isServed(first, context.cache) else { continue }
      remains.add(records, first.resource)
      for record in records where !record.metadata.isBeingDeleted {
        context.delete(record, kind: kind, propagation: .background)
        context.because(Text("Deleting a namespace deletes everything in it.", "删除命名空间会删除其中的所有对象。"))
      }
    }
    let failingAPIs = unavailableServices(context.cache)
      .map { ($0.spec["group"]?.string ?? "") + "/" + ($0.spec["version"]?.string ?? "") }
      .sortedByBytes()
    if remains.kinds.isEmpty, failingAPIs.isEmpty {
      var body = namespace.body
      body.spec.finalizers = []
      context.update(Object(namespace.metadata, body), subresource: "finalize")
    } else {
      context.holds?.add(
        Reason(
          .init(namespace), .symptom,
          Text(
            "\(namespace.title) stays Terminating until every API confirms that it has no objects left",
            "\(namespace.title) 会一直处于 Terminating，直到所有 API 都确认其中已没有对象"),
          evidence: [.yaml(namespace, shows: "phase: Terminating")]),
        blockedBy: unavailableServices(context.cache) + remains.samples)
      writeConditions(remains, failingAPIs, of: namespace, &context)
      // Poll, because the removal of the contents does not requeue the namespace.
      context.requeue(after: .seconds(remains.kinds.isEmpty ? 5 : 1))
    }
  }

  /// False for a custom object that outlived its definition, which discovery no longer finds.
  private static func isServed(_ record: any Record, _ cache: ClusterCache) -> Bool {
    guard record is CustomObject else { return true }
    return cache.get(CustomResourceDefinition.self, ObjectKey("", record.resource.groupResource))
      != nil
  }

  /// The APIs whose discovery fails. They may have objects in the namespace, so it cannot be
  /// finalized.
  private static func unavailableServices(_ cache: ClusterCache) -> [Object<APIService>] {
    cache.all(APIService.self).filter { $0.status["conditions"]?[0]?["status"]?.string == "False" }
  }

  /// Sets the status conditions that report what blocks the deletion (`status_condition_utils.go`).
  private static func writeConditions(
    _ remains: RemainingContent, _ failingAPIs: [String], of namespace: Object<Namespace>,
    _ context: inout Reconciliation
  ) {
    let kinds = remains.kinds.map { "\($0.name) has \($0.count) resource instances" }
      .sortedByBytes().joined(separator: ", ")
    let finalizers = remains.finalizers.map { "\($0.name) in \($0.count) resource instances" }
      .sortedByBytes().joined(separator: ", ")
    var conditions = [
      condition(
        "NamespaceDeletionDiscoveryFailure", "ResourcesDiscovered",
        "All resources successfully discovered"),
      condition(
        "NamespaceDeletionGroupVersionParsingFailure", "ParsedGroupVersions",
        "All legacy kube types successfully parsed"),
      condition(
        "NamespaceDeletionContentFailure", "ContentDeleted",
        "All content successfully deleted, may be waiting on finalization"),
      condition(
        "NamespaceContentRemaining", "SomeResourcesRemain",
        "Some resources are remaining: " + kinds, isTrue: true),
    ]
    if !failingAPIs.isEmpty {
      let errors = failingAPIs.map { "\($0): stale GroupVersion discovery: \($0)" }
      conditions[0] = condition(
        "NamespaceDeletionDiscoveryFailure", "DiscoveryFailed",
        "Discovery failed for some groups, \(failingAPIs.count) failing: unable to retrieve the complete list of server APIs: "
          + errors.joined(separator: ", "), isTrue: true)
    }
    if remains.kinds.isEmpty {
      conditions[3] = condition(
        "NamespaceContentRemaining", "ContentRemoved", "All content successfully removed")
    }
    conditions.append(
      finalizers.isEmpty
        ? condition(
          "NamespaceFinalizersRemaining", "ContentHasNoFinalizers",
          "All content-preserving finalizers finished")
        : condition(
          "NamespaceFinalizersRemaining", "SomeFinalizersRemain",
          "Some content in the namespace has finalizers remaining: " + finalizers, isTrue: true))
    var body = namespace.body
    for index in conditions.indices {
      let old = body.status.conditions.first { $0.type == conditions[index].type }
      conditions[index].lastTransitionTime =
        old?.status == conditions[index].status ? old?.lastTransitionTime : Time(context.now)
    }
    guard conditions != body.status.conditions else { return }
    body.status.conditions = conditions
    context.update(Object(namespace.metadata, body), subresource: "status")
  }

  private static func condition(
    _ type: String, _ reason: String, _ message: String, isTrue: Bool = false
  ) -> WorkloadCondition {
    var condition = WorkloadCondition()
    condition.type = type
    condition.status = isTrue ? "True" : "False"
    condition.reason = reason
    condition.message = message
    return condition
  }
}
