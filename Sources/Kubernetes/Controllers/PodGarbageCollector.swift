import Resources
import Simulation
import Tree

/// Deletes pods whose node is gone, or is marked as out of service (`pkg/controller/podgc`).
enum PodGarbageCollector {
  /// How long a node must be missing before its pods are deleted.
  private static let quarantine = Milliseconds.seconds(40)
  /// The average wait for the collector's next pass, which is half of `gcCheckPeriod`.
  static let detectionDelay = Milliseconds.seconds(10)

  /// True if a node is not ready and an administrator has tainted it as shut down (KEP-2268).
  static func isOutOfService(_ node: Object<Node>) -> Bool {
    node.spec.taints.contains { $0.key == "node.kubernetes.io/out-of-service" }
      && !node.status.conditions.contains { $0.type == "Ready" && $0.status == "True" }
  }

  /// The work queue key for the check of terminated pods. Other keys name nodes, which have no
  /// namespace.
  static let terminatedKey = ObjectKey("pods", "terminated")

  /// Deletes the terminated pods in excess of a limit: evicted pods first, then the oldest
  /// (`gcTerminated`).
  static func collectTerminated(over limit: Int, _ context: inout Reconciliation) {
    func rank(_ pod: Object<Pod>) -> (Int, Time) {
      (pod.status.reason == "Evicted" ? 0 : 1, pod.metadata.creationTimestamp ?? Time(.zero))
    }
    let pods = context.cache.all(Pod.self).filter(\.body.isTerminal).sorted { rank($0) < rank($1) }
    for pod in pods.dropLast(limit) {
      context.delete(pod, kind: Catalog.pods, gracePeriod: 0)
      context.note(
        "\(pod.name) is deleted because more than \(limit) pods have terminated.",
        "已终止的 Pod 超过 \(limit) 个，\(pod.name) 被删除。")
    }
    context.requeue(after: .seconds(20))
  }

  /// Force-deletes a pod. A pod with finalizers is first marked Failed, because a Job removes its
  /// finalizer only from a terminated pod and no kubelet is left to report that
  /// (`markFailedAndDeletePod`).
  private static func failAndDelete(_ pod: Object<Pod>, _ context: inout Reconciliation) {
    if !pod.metadata.finalizers.isEmpty, !pod.body.isTerminal {
      context.patch(pod, kind: Catalog.pods, ["status": ["phase": "Failed"]], subresource: "status")
    }
    context.delete(pod, kind: Catalog.pods, gracePeriod: 0)
  }

  private static func collectTerminating(_ pods: [ObjectKey], _ context: inout Reconciliation) {
    for key in pods {
      guard let pod = context.cache.get(Pod.self, key), pod.metadata.isBeingDeleted else {
        continue
      }
      failAndDelete(pod, &context)
      context.note(
        "\(context.key.name) is out of service: \(pod.name) is deleted without waiting for its kubelet.",
        "\(context.key.name) 已标记为停止服务：不再等待 kubelet，直接删除 \(pod.name)。")
    }
    // `gcCheckPeriod`.
    context.requeue(after: .seconds(20))
  }

  /// Collects the pods of the node that the key names.
  ///
  /// - Parameter isFirst: true if the node has just been found missing, which starts the
  ///   quarantine.
  static func reconcile(
    _ pods: [ObjectKey], isFirst: Bool, _ context: inout Reconciliation
  ) {
    if let node = context.cache.get(Node.self, context.key) {
      if isOutOfService(node) { collectTerminating(pods, &context) }
      return
    }
    if isFirst { return context.requeue(after: quarantine) }
    for key in pods {
      guard let pod = context.cache.get(Pod.self, key), pod.spec.nodeName == context.key.name else {
        continue
      }
      failAndDelete(pod, &context)
      context.note(
        "\(pod.name) is deleted because its node \(context.key.name) does not exist.",
        "\(pod.name) 所在的节点 \(context.key.name) 不存在，该 Pod 被删除。")
    }
  }
}
