import ClusterAPI
import Resources
import Tree

/// Initializes a Node from its virtual machine, and deletes a Node that is not ready and whose
/// virtual machine is gone (cloud-provider's controllers/node and controllers/nodelifecycle).
enum CloudNodeController {
  private static let uninitializedTaint: String = "node.cloudprovider.kubernetes.io/uninitialized"

  static func reconcile(_ cloud: Cloud, _ context: inout Reconciliation) {
    guard let node = context.cache.get(Node.self, context.key) else { return }
    let isTainted = node.spec.taints.contains { $0.key == uninitializedTaint }
    let isReady = node.status.conditions.contains { $0.type == "Ready" && $0.status == "True" }
    if isReady, !isTainted, !node.spec.providerID.isEmpty { return }
    guard cloud.instances.contains(node.name) else {
      if isReady { return }
      context.event(
        node, "DeletingNode",
        "Deleting node \(node.name) because it does not exist in the cloud provider")
      return context.delete(node, kind: Catalog.nodes)
    }
    guard isTainted || node.spec.providerID.isEmpty else { return }
    var spec: Value = .emptyObject
    if node.spec.providerID.isEmpty {
      let zone = node.metadata.labels["topology.kubernetes.io/zone"] ?? ""
      spec["providerID"] = .string(
        cloud.isGKE ? "gce://\(Cloud.project)/\(zone)/\(node.name)" : "example://\(node.name)")
    }
    if isTainted {
      let taints = node.tree["spec"]?["taints"]?.array ?? []
      spec["taints"] = .array(taints.filter { $0["key"]?.string != uninitializedTaint })
    }
    context.note(
      "The controller initializes the Node from its virtual machine in the cloud.",
      "控制器根据云平台上的虚拟机初始化该节点。")
    context.patch(node, kind: Catalog.nodes, ["spec": spec], type: .merge)
    if isTainted { context.eventOnSuccess(node, "Synced", "Node synced successfully") }
  }
}
