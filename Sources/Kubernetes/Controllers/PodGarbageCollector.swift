import Resources
import Simulation
import Tree

/// Deletes pods whose node is gone, or is marked as out of service (`pkg/controller/podgc`).
enum PodGarbageCollector {
  /// How long a node must have been gone.
  private static let quarantine = Milliseconds.seconds(40)
  /// The average wait for the collector's next pass, which is half of `gcCheckPeriod`.
  static let detectionDelay = Milliseconds.seconds(10)

  /// True when an administrator has said that a node which is not ready is shut down (KEP-2268).
  static func isOutOfService(_ node: Object<Node>) -> Bool {
    node.spec.taints.contains { $0.key == "node.kubernetes.io/out-of-service" }
      && !node.status.conditions.contains { $0.type == "Ready" && $0.status == "True" }
  }

  /// The work queue key for the check of terminated pods. Other keys name nodes, which have no namespace.
  static let terminatedKey = ObjectKey("pods", "terminated")

  /// Deletes the terminated pods in excess of a limit: evicted pods first, then the oldest (`gcTerminated`).
  static func collectTerminated(over limit: Int, _ look: inout Reconciliation) {
    func rank(_ pod: Object<Pod>) -> (Int, Time) {
      (pod.status.reason == "Evicted" ? 0 : 1, pod.metadata.creationTimestamp ?? Time(.zero))
    }
    let pods = look.cache.all(Pod.self).filter(\.body.isTerminal).sorted { rank($0) < rank($1) }
    for pod in pods.dropLast(limit) {
      look.delete(pod, kind: Catalog.pods, gracePeriod: 0)
      look.note(
        "\(pod.name) is deleted because more than \(limit) pods have terminated.",
        "已终止的 Pod 超过 \(limit) 个，\(pod.name) 被删除。")
    }
    look.again(after: .seconds(20))
  }

  /// A Job removes its finalizer only from a pod that has ended, which no kubelet will report (`markFailedAndDeletePod`).
  private static func failAndDelete(_ pod: Object<Pod>, _ look: inout Reconciliation) {
    if !pod.metadata.finalizers.isEmpty, !pod.body.isTerminal {
      look.patch(pod, kind: Catalog.pods, ["status": ["phase": "Failed"]], subresource: "status")
    }
    look.delete(pod, kind: Catalog.pods, gracePeriod: 0)
  }

  private static func collectTerminating(_ pods: [ObjectKey], _ look: inout Reconciliation) {
    for key in pods {
      guard let pod = look.cache.get(Pod.self, key), pod.metadata.isBeingDeleted else { continue }
      failAndDelete(pod, &look)
      look.note(
        "\(look.key.name) is out of service: \(pod.name) is deleted without waiting for its kubelet.",
        "\(look.key.name) 已标记为停止服务：不再等待 kubelet，直接删除 \(pod.name)。")
    }
    // `gcCheckPeriod`.
    look.again(after: .seconds(20))
  }

  static func reconcile(
    _ pods: [ObjectKey], isFirst: Bool, _ look: inout Reconciliation
  ) {
    if let node = look.cache.get(Node.self, look.key) {
      if isOutOfService(node) { collectTerminating(pods, &look) }
      return
    }
    if isFirst { return look.again(after: quarantine) }
    for key in pods {
      guard let pod = look.cache.get(Pod.self, key), pod.spec.nodeName == look.key.name else {
        continue
      }
      failAndDelete(pod, &look)
      look.note(
        "\(pod.name) is deleted because its node \(look.key.name) does not exist.",
        "\(pod.name) 所在的节点 \(look.key.name) 不存在，该 Pod 被删除。")
    }
  }
}
