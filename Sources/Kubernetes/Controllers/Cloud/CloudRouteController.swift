import ClusterAPI
import Resources
import Tree

/// Keeps a route to each node's pod range in the cloud, and reports it in the node's
/// NetworkUnavailable condition (cloud-provider's controllers/route). Packets between pods still
/// use the pod network's own overlay.
enum CloudRouteController {
  static func reconcile(_ cloud: inout Cloud, _ context: inout Reconciliation) {
    guard let node = context.cache.get(Node.self, context.key), !node.spec.podCIDR.isEmpty else {
      return cloud.routes[context.key.name] = nil
    }
    cloud.routes[node.name] = node.spec.podCIDR
    let isAvailable = node.status.conditions.contains {
      $0.type == "NetworkUnavailable" && $0.status == "False"
    }
    if isAvailable { return }
    let time = Time(context.now).tree
    let condition: Value = [
      "type": "NetworkUnavailable", "status": "False", "reason": "RouteCreated",
      "message": "RouteController created a route", "lastHeartbeatTime": time,
      "lastTransitionTime": time,
    ]
    context.patch(
      node, kind: Catalog.nodes, ["status": ["conditions": [condition]]], subresource: "status")
  }
}
