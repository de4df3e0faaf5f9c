import Resources
import Simulation
import Tree

/// Deletes pods whose node is gone, or is marked as out of service (`pkg/controller/podgc`).
enum PodGarbageCollector {
  /// How long a node must have been gone.
  private static let quarantine = Milliseconds.seconds(40)

  /// True when an administrator has said that a node which is not ready is shut down (KEP-2268).
  static func isOutOfService(_ node: Object<Node>) -> Bool {
    node.spec.taints.contains { $0.key == "node.kubernetes.io/out-of-service" }
      && !node.status.conditions.contains { $0.type == "Ready" && $0.status == "True" }
  }

  private static func collectTerminating(_ pods: [ObjectKey], _ look: inout Reconciliation) {
    for key in pods {
      guard let pod = look.cache.get(Pod.self, key), pod.metadata.isBeingDeleted else { continue }
      look.delete(pod, kind: Catalog.pods, gracePeriod: 0)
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
      look.delete(pod, kind: Catalog.pods, gracePeriod: 0)
      look.note(
        "\(pod.name) was on \(look.key.name), which is gone, and is deleted.",
        "\(pod.name) 所在的节点 \(look.key.name) 已不存在，该 Pod 被删除。")
    }
  }
}
