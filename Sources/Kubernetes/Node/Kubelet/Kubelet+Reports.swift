import ClusterAPI
import Resources
import Simulation

// The kubelet's reports to the API server about its pods.
extension Kubelet {
  mutating func event(
    _ worker: PodWorker, _ reason: String, _ message: String, container: String? = nil,
    isWarning: Bool = false, rationale: Rationale? = nil, _ effects: inout Effects
  ) {
    var draft = EventDraft(
      object: worker.pod, fieldPath: worker.path(of: container), reason: reason, message: message,
      isWarning: isWarning)
    draft.rationale = rationale
    recorder.record(draft, &effects)
  }

  /// False when the API server has no object for the pod: it was deleted, or a static pod has no mirror yet.
  func canReport(_ worker: PodWorker) -> Bool {
    if worker.isGone { return false }
    guard let entry = statics[worker.uid] else { return true }
    return entry.mirrorMetadata != nil
  }

  /// Writes the pod's status if it differs from the last one sent.
  func report(_ worker: inout PodWorker, isForced: Bool = false, _ effects: inout Effects) {
    guard canReport(worker) else { return }
    let shared = Shared(wrappedValue: status(of: worker, now: effects.now))
    if let sent = worker.sent, sent == shared, !isForced { return }
    worker.sent = shared
    worker.hasStaleStatus = false
    var body = worker.pod.body
    body.sharedStatus = shared
    var metadata = statics[worker.uid]?.mirrorMetadata ?? worker.pod.metadata
    metadata.resourceVersion = ""
    var request = Request(
      .update, Catalog.pods, namespace: worker.pod.namespace, name: worker.pod.name)
    request.subresource = "status"
    request.isStatusPatch = true
    request.body = .record(Object(metadata, body))
    request.user = user
    effects.send(request, .report)
  }

  /// Checks whether another component has changed a status that the kubelet owns, as the node
  /// controller does after missed heartbeats (`needsReconcile` in pkg/kubelet/status).
  mutating func compareStatus(of worker: inout PodWorker, with stored: Object<Pod>) {
    guard let sent = worker.sent else { return }
    worker.hasStaleStatus =
      !sent.isIdentical(to: stored.body.sharedStatus) && !stored.body.isTerminal
      && sent.wrappedValue.keepingOthersConditions(of: stored.status) != stored.status
    if worker.hasStaleStatus { connection.hasStaleStatus = true }
  }

  /// Rewrites the statuses that `compareStatus` found stale. Runs every 10 seconds (`syncBatch`).
  mutating func reconcileStatuses(_ effects: inout Effects) {
    guard connection.hasStaleStatus else { return }
    connection.hasStaleStatus = false
    for worker in workers.values where worker.hasStaleStatus {
      withWorker(worker.uid) { $0.report(&$1, isForced: true, &effects) }
    }
  }

  /// Deletes the pod from the API server after all of its containers have ended.
  mutating func confirmDeletion(_ worker: PodWorker, _ effects: inout Effects) {
    var request = Request(
      .delete, Catalog.pods, namespace: worker.pod.namespace, name: worker.pod.name)
    request.gracePeriod = 0
    request.preconditionUID = worker.pod.uid
    request.user = user
    effects.send(request, .report)
  }
}
