import ClusterAPI
import Resources
import Simulation
import Tree

/// Keeps each ReplicaSet's pods at its desired replicas. A second instance does the same for
/// ReplicationControllers, as in kube-controller-manager.
package struct ReplicaSetController: Sendable {
  private var replicas = ReplicaManager()

  package init() {}

  mutating func forget(_ key: ObjectKey) { replicas.forget(key) }
  mutating func observe(_ old: Object<Pod>?, _ new: Object<Pod>?, _ cache: ClusterCache) {
    replicas.observe(old, new)
  }

  /// Handles the response to a pod creation or deletion, and returns the events to record.
  mutating func handleResponse(
    _ request: Request, _ response: Response, _ key: ObjectKey, owner: (any Record)?
  ) -> [EventDraft] {
    guard request.kind == Catalog.pods else { return [] }
    if let failure = response.failure {
      replicas.failed(request, failure, key)
    } else {
      replicas.succeeded(request, key)
    }
    guard let owner else { return [] }
    return ReplicaEvents.drafts(request, response, owner)
  }

  mutating func reconcile(_ context: inout Reconciliation) {
    guard let set = context.cache.get(ReplicaSet.self, context.key) else {
      return replicas.forget(context.key)
    }
    let owner = ReplicaManager.Owner(
      record: set, kind: Catalog.replicaSets, replicas: set.spec.replicas ?? 1,
      template: set.spec.template,
      tallied: TalliedOwner(
        uid: set.uid, selector: set.spec.selector?.requirements ?? .nothing,
        templateLabels: set.spec.template.metadata.labels),
      minReadySeconds: set.spec.minReadySeconds, status: set.status)
    let status = replicas.reconcile(owner, &context)
    context.updateStatus(of: set, \.status, to: status)
  }

  mutating func reconcileReplicationController(_ context: inout Reconciliation) {
    guard let controller = context.cache.get(ReplicationController.self, context.key) else {
      return replicas.forget(context.key)
    }
    let owner = ReplicaManager.Owner(
      record: controller, kind: Catalog.replicationControllers,
      replicas: controller.spec.replicas ?? 1, template: controller.spec.template,
      tallied: TalliedOwner(
        uid: controller.uid,
        selector: controller.spec.selector.isEmpty
          ? .nothing : Selector(labels: controller.spec.selector),
        templateLabels: controller.spec.template.metadata.labels),
      minReadySeconds: controller.spec.minReadySeconds, status: controller.status)
    let status = replicas.reconcile(owner, &context)
    context.updateStatus(of: controller, \.status, to: status)
  }
}

/// The events that workload controllers record for the creation or deletion of a pod.
enum ReplicaEvents {
  static func drafts(
    _ request: Request, _ response: Response, _ owner: any Record
  ) -> [EventDraft] {
    switch (request.verb, response.failure) {
    case (.create, nil):
      [draft(owner, "SuccessfulCreate", "Created pod: \(response.record?.name ?? "")")]
    case (.delete, nil): [draft(owner, "SuccessfulDelete", "Deleted pod: \(request.name)")]
    case (.create, let failure?) where failure.causes.first?.reason != "NamespaceTerminating":
      [draft(owner, "FailedCreate", "Error creating: \(failure.message)", isWarning: true)]
    case (.delete, let failure?) where failure.code != 404:
      [draft(owner, "FailedDelete", "Error deleting: \(failure.message)", isWarning: true)]
    default: []
    }
  }

  private static func draft(
    _ owner: any Record, _ reason: String, _ message: String, isWarning: Bool = false
  ) -> EventDraft {
    EventDraft(
      object: owner, reason: reason, message: message, isWarning: isWarning)
  }
}
