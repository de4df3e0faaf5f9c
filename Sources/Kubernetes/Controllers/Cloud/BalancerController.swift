import ClusterAPI
import Resources
import Simulation
import Tree

/// The service controller of a cloud-controller-manager (cloud-provider's controllers/service): it orders an address
/// for each Service of type LoadBalancer. Without a cloud there is none, and such Services wait for ever.
package struct BalancerController: Sendable {
  static let finalizer = "service.kubernetes.io/load-balancer-cleanup"
  /// How long the cloud takes.
  private static let deliveryTime = Milliseconds.seconds(20)

  package var hasCloud = false
  /// When each Service's address was ordered, by UID.
  private var orders: [String: Instant] = [:]
  private var given: UInt32 = 0

  mutating func reconcile(_ look: inout Reconciliation) {
    guard hasCloud, let service = look.cache.get(Service.self, look.key) else { return }
    let isOrdered = service.metadata.finalizers.contains(Self.finalizer)
    // A Service of another load balancer class belongs to another controller.
    let isWanted =
      service.spec.type == "LoadBalancer" && !service.metadata.isBeingDeleted
      && service.spec.rest["loadBalancerClass"] == nil
    if isWanted {
      isOrdered ? deliver(to: service, &look) : order(for: service, &look)
    } else if isOrdered {
      giveBack(service, &look)
    }
  }

  private mutating func order(for service: Object<Service>, _ look: inout Reconciliation) {
    orders[service.uid] = look.now
    look.event(service, "EnsuringLoadBalancer", "Ensuring load balancer")
    let finalizers = service.metadata.finalizers + [Self.finalizer]
    look.patch(
      service, kind: Catalog.services,
      ["metadata": ["finalizers": .array(finalizers.map(Value.string))]], type: .merge)
    look.again(after: Self.deliveryTime)
  }

  private mutating func deliver(to service: Object<Service>, _ look: inout Reconciliation) {
    guard (service.status.loadBalancer["ingress"]?.array ?? []).isEmpty else { return }
    let ordered = orders[service.uid] ?? look.now
    orders[service.uid] = ordered
    guard look.now >= ordered + Self.deliveryTime else {
      return look.again(after: Self.deliveryTime)
    }
    given += 1
    // TEST-NET-3 of RFC 5737: addresses for examples.
    let address = IPv4Text.text(0xCB00_7100 + 9 + given % 200)
    look.patch(
      service, kind: Catalog.services,
      [
        "status": [
          "loadBalancer": ["ingress": [["ip": .string(address), "ipMode": "VIP"]]]
        ]
      ], type: .merge, subresource: "status")
    look.promise(service, "EnsuredLoadBalancer", "Ensured load balancer")
  }

  private mutating func giveBack(_ service: Object<Service>, _ look: inout Reconciliation) {
    orders[service.uid] = nil
    look.event(service, "DeletingLoadBalancer", "Deleting load balancer")
    if !service.metadata.isBeingDeleted {
      look.patch(
        service, kind: Catalog.services, ["status": ["loadBalancer": ["ingress": .null]]],
        type: .merge, subresource: "status")
    }
    let finalizers = service.metadata.finalizers.filter { $0 != Self.finalizer }
    look.patch(
      service, kind: Catalog.services,
      ["metadata": ["finalizers": .array(finalizers.map(Value.string))]], type: .merge)
    look.promise(service, "DeletedLoadBalancer", "Deleted load balancer")
  }
}
