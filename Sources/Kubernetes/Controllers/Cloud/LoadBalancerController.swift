import ClusterAPI
import Resources
import Simulation
import Tree

/// The cloud controller manager's service controller (cloud-provider's controllers/service). It
/// maintains a load balancer for each Service of type LoadBalancer. Without a cloud, such Services
/// stay pending.
package enum LoadBalancerController {
  static let finalizer: String = "service.kubernetes.io/load-balancer-cleanup"
  /// GKE's annotation for an internal load balancer, and its older spelling.
  package static let typeAnnotations: [String] = [
    "networking.gke.io/load-balancer-type", "cloud.google.com/load-balancer-type",
  ]
  private static let provisioningTime: Milliseconds = .seconds(20)

  /// True if load balancers may send traffic to the node. Readiness is ignored, because the load
  /// balancer's health check detects failed nodes (KEP-3458).
  static func isBackend(_ node: Object<Node>) -> Bool {
    let label = node.metadata.labels["node.kubernetes.io/exclude-from-external-load-balancers"]
    return !node.metadata.isBeingDeleted && (label == nil || label == "false")
  }

  static func reconcile(_ cloud: inout Cloud, _ context: inout Reconciliation) {
    let key = context.key
    let service = context.cache.get(Service.self, key)
    // A Service of another load balancer class belongs to another controller.
    if let service, service.spec.type == "LoadBalancer", !service.metadata.isBeingDeleted,
      service.spec.rest["loadBalancerClass"] == nil
    {
      return ensure(service, &cloud, &context)
    }
    cloud.loadBalancers.removeAll { $0.service == key }
    if let service, service.metadata.finalizers.contains(finalizer) { release(service, &context) }
  }

  /// Requests a load balancer, waits `provisioningTime`, and publishes the address in the Service's
  /// status.
  private static func ensure(
    _ service: Object<Service>, _ cloud: inout Cloud, _ context: inout Reconciliation
  ) {
    let isInternal = typeAnnotations.contains {
      ["Internal", "internal"].contains(service.metadata.annotations[$0] ?? "")
    }
    // A change between external and internal replaces the load balancer.
    cloud.loadBalancers.removeAll {
      $0.service == service.key && ($0.uid != service.uid || $0.isInternal != isInternal)
    }
    if !cloud.loadBalancers.contains(where: { $0.service == service.key }) {
      context.event(service, "EnsuringLoadBalancer", "Ensuring load balancer")
      context.note(
        "The Service has no load balancer yet, so the controller requests one from the cloud.",
        "该 Service 还没有负载均衡器，控制器向云平台申请一个。")
      cloud.loadBalancers.append(
        Cloud.LoadBalancer(
          service: service.key, uid: service.uid, isInternal: isInternal, requested: context.now))
    }
    context.setFinalizer(finalizer, true, on: service, kind: Catalog.services)
    guard let index = cloud.loadBalancers.firstIndex(where: { $0.service == service.key }) else {
      return
    }
    var balancer = cloud.loadBalancers[index]
    let remaining = balancer.requested + provisioningTime - context.now
    if remaining > .zero { return context.requeue(after: remaining) }
    guard let address = balancer.address ?? cloud.allocateAddress(isInternal: isInternal) else {
      context.event(
        service, "SyncLoadBalancerFailed",
        "Error syncing load balancer: failed to ensure load balancer: \(Cloud.addressLimit.text.english)",
        isWarning: true)
      return context.requeue(after: .seconds(300))
    }
    balancer.address = address
    configure(&balancer, for: service, &context)
    cloud.loadBalancers[index] = balancer
    guard service.status.loadBalancer["ingress"]?.array?.first?["ip"]?.string != address else {
      return
    }
    context.patch(
      service, kind: Catalog.services,
      ["status": ["loadBalancer": ["ingress": [["ip": .string(address), "ipMode": "VIP"]]]]],
      type: .merge, subresource: "status")
    context.eventOnSuccess(service, "EnsuredLoadBalancer", "Ensured load balancer")
  }

  /// Updates the load balancer's settings and backends, and records events for what changed.
  private static func configure(
    _ balancer: inout Cloud.LoadBalancer, for service: Object<Service>,
    _ context: inout Reconciliation
  ) {
    let settings = Cloud.Settings(service)
    let nodes = context.cache.all(Node.self).filter(isBackend).map(\.name).sortedByBytes()
    defer {
      balancer.settings = settings
      balancer.nodes = nodes
    }
    if nodes.isEmpty, balancer.settings == nil || !balancer.nodes.isEmpty {
      context.event(
        service, "UnAvailableLoadBalancer", "There are no available nodes for LoadBalancer",
        isWarning: true)
    }
    guard let previous = balancer.settings else { return }
    if previous != settings {
      context.event(service, "EnsuringLoadBalancer", "Ensuring load balancer")
      context.event(service, "EnsuredLoadBalancer", "Ensured load balancer")
    } else if nodes != balancer.nodes, !nodes.isEmpty {
      context.event(service, "UpdatedLoadBalancer", "Updated load balancer with new hosts")
    }
  }

  /// Clears the Service's address and finalizer after its load balancer has been removed.
  private static func release(_ service: Object<Service>, _ context: inout Reconciliation) {
    context.event(service, "DeletingLoadBalancer", "Deleting load balancer")
    if !service.metadata.isBeingDeleted {
      context.patch(
        service, kind: Catalog.services, ["status": ["loadBalancer": ["ingress": .null]]],
        type: .merge, subresource: "status")
    }
    context.setFinalizer(finalizer, false, on: service, kind: Catalog.services)
    context.eventOnSuccess(service, "DeletedLoadBalancer", "Deleted load balancer")
  }
}
