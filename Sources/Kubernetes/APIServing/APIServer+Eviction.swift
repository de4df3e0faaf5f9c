import ClusterAPI
import Messages
import Resources
import Simulation
import Store
import Tree

extension APIServer {
  /// Handles `pods/eviction`: deletes a pod if its PodDisruptionBudget allows that.
  mutating func evict(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    guard let pod = store.get(Pod.self, ObjectKey(request.namespace, request.name)) else {
      throw .notFound(Pod.resource, request.name)
    }
    if !pod.body.isTerminal, pod.status.phase != "Pending", !pod.metadata.isBeingDeleted {
      try consumeDisruption(on: pod, moment)
    }
    try checkPreconditions(of: request, pod)
    var body = pod.body
    body.status.set(
      PodCondition(
        type: "DisruptionTarget", status: "True", reason: "EvictionByEvictionAPI",
        message: "Eviction API: evicting"),
      at: Time(moment.now))
    var statusUpdate = request
    statusUpdate.verb = .update
    statusUpdate.subresource = "status"
    statusUpdate.body = .record(Object(pod.metadata, body))
    _ = try update(statusUpdate, moment)
    var deletion = request
    deletion.verb = .delete
    deletion.subresource = ""
    deletion.body = .none
    // Adding the condition has changed the version that was checked.
    deletion.resourceVersion = ""
    return try delete(deletion, moment)
  }

  /// Uses up one allowed disruption of the pod's budget, if it has one. Throws if none is left.
  private mutating func consumeDisruption(on pod: Object<Pod>, _ moment: Moment) throws(Status) {
    let budgets = store.tables[Catalog.disruptionBudgets].sorted(namespace: pod.namespace)
      .compactMap { $0 as? Object<PodDisruptionBudget> }
      .filter { $0.spec.selector?.requirements?.matches(pod.metadata.labels) ?? false }
    guard let budget = budgets.first else { return }
    if budgets.count > 1 {
      throw Status(
        500, "InternalError",
        "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support."
      )
    }
    if !pod.status.isReady {
      // Evicting an unready pod uses no disruption while the budget has enough healthy pods.
      let isEnough =
        budget.status.currentHealthy >= budget.status.desiredHealthy
        && budget.status.desiredHealthy > 0
      if budget.spec.unhealthyPodEvictionPolicy == "AlwaysAllow" || isEnough { return }
    }
    guard budget.status.observedGeneration >= budget.metadata.generation else {
      throw Self.refusal(
        "The disruption budget \(budget.name) is still being processed by the server.")
    }
    guard budget.status.disruptionsAllowed > 0 else {
      throw Self.refusal(
        "The disruption budget \(budget.name) needs \(budget.status.desiredHealthy) healthy pods and has \(budget.status.currentHealthy) currently"
      ).because(
        Reason(
          .command,
          .denied(
            Setting(pod),
            by: .field(
              budget.spec.minAvailable == nil ? "spec.maxUnavailable" : "spec.minAvailable")),
          Text(
            "\(budget.title) allows no eviction: it needs \(budget.status.desiredHealthy) healthy pods and has \(budget.status.currentHealthy)",
            "\(budget.title) 不允许驱逐：它要求 \(budget.status.desiredHealthy) 个健康的 Pod，现有 \(budget.status.currentHealthy) 个"
          ), fix: Text("Add healthy replicas, or relax the budget", "增加健康的副本，或放宽预算")
        ).owned(by: .init(budget)).blocked(by: .init(budget)))
    }
    var body = budget.body
    body.status.disruptionsAllowed -= 1
    body.status.disruptedPods[pod.name] = Time(moment.now)
    store.put(
      Object(budget.metadata, body), kind: Catalog.disruptionBudgets, at: moment.now,
      cause: moment.cause)
  }

  private static func refusal(_ detail: String) -> Status {
    var status = Status(
      429, "TooManyRequests", "Cannot evict pod as it would violate the pod's disruption budget.")
    status.causes = [Status.Cause(reason: "DisruptionBudget", message: detail, field: "")]
    return status
  }
}
