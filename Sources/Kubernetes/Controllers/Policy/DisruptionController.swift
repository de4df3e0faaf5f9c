import Resources
import Simulation
import Tree

/// Computes how many evictions each PodDisruptionBudget allows (`pkg/controller/disruption`).
enum DisruptionController {
  static func reconcile(_ pods: [Object<Pod>], _ context: inout Reconciliation) {
    guard let budget = context.cache.get(PodDisruptionBudget.self, context.key),
      !budget.metadata.isBeingDeleted
    else { return }
    if pods.isEmpty {
      context.event(budget, "NoPods", "No matching pods found")
    }
    let now = Time(context.now)
    var status = budget.status
    let evicted = status.disruptedPods
    status.disruptedPods = NamedValues()
    for pod in pods where !pod.metadata.isBeingDeleted {
      // An evicted pod that has not been deleted after two minutes no longer counts as disrupted.
      if let since = evicted[pod.name], now.unixSeconds - since.unixSeconds < 120 {
        status.disruptedPods[pod.name] = since
        context.requeue(after: .seconds(120 - (now.unixSeconds - since.unixSeconds)))
      }
    }
    let healthy = Int32(
      pods.filter {
        $0.isActive && $0.status.isReady && status.disruptedPods[$0.name] == nil
      }.count)
    let expected = expected(budget, pods, context.cache)
    status.currentHealthy = healthy
    status.expectedPods = expected.pods
    status.desiredHealthy = expected.healthy
    status.disruptionsAllowed =
      expected.pods > 0 && healthy > expected.healthy ? healthy -| expected.healthy : 0
    status.observedGeneration = budget.metadata.generation
    context.holds?.explainBudget(budget, pods, context.cache)
    let isAllowed = status.disruptionsAllowed > 0
    status.conditions.set(
      StandardCondition(
        "DisruptionAllowed", isAllowed ? "True" : "False",
        isAllowed ? "SufficientPods" : "InsufficientPods", at: now,
        generation: budget.metadata.generation))
    context.updateStatus(of: budget, \.status, to: status)
  }

  /// The budget's `expectedPods` and `desiredHealthy`.
  private static func expected(
    _ budget: Object<PodDisruptionBudget>, _ pods: [Object<Pod>], _ cache: ClusterCache
  ) -> (pods: Int32, healthy: Int32) {
    if case .int(let minAvailable)? = budget.spec.minAvailable {
      return (Int32(pods.count), Int32(clamping: minAvailable))
    }
    let total = replicas(of: pods, cache)
    if let maxUnavailable = budget.spec.maxUnavailable {
      return (total, max(0, total -| maxUnavailable.count(of: total)))
    }
    if let minAvailable = budget.spec.minAvailable {
      return (total, minAvailable.count(of: total))
    }
    return (total, total)
  }

  /// The sum of the desired replicas of the pods' owners, counting each owner once.
  private static func replicas(of pods: [Object<Pod>], _ cache: ClusterCache) -> Int32 {
    var seen: [String] = []
    var total: Int32 = 0
    for pod in pods {
      guard let owner = pod.metadata.controller else { continue }
      let top = topLevelOwner(owner, pod.namespace, cache)
      if !seen.contains(top.uid) {
        seen.append(top.uid)
        total = total +| top.replicas
      }
    }
    return total
  }

  /// The workload that sets a pod's replica count: a ReplicaSet's Deployment, or else the owner
  /// itself. An unknown owner has 0 replicas.
  private static func topLevelOwner(
    _ owner: OwnerReference, _ namespace: String, _ cache: ClusterCache
  ) -> (uid: String, replicas: Int32) {
    let key = ObjectKey(namespace, owner.name)
    switch owner.kind {
    case "ReplicaSet":
      guard let set = cache.get(ReplicaSet.self, key) else { break }
      if let parent = set.metadata.controller, parent.kind == "Deployment",
        let deployment = cache.get(Deployment.self, ObjectKey(namespace, parent.name))
      {
        return (deployment.uid, deployment.spec.replicas ?? 1)
      }
      return (set.uid, set.spec.replicas ?? 1)
    case "ReplicationController":
      if let set = cache.get(ReplicationController.self, key) {
        return (set.uid, set.spec.replicas ?? 1)
      }
    case "StatefulSet":
      if let set = cache.get(StatefulSet.self, key) { return (set.uid, set.spec.replicas ?? 1) }
    default: break
    }
    return (owner.uid, 0)
  }
}
