import ClusterAPI
import Resources
import Store
import Tree

// Routes watch events and reconciles to the controllers of the cloud controller manager.
extension Cloud {
  static let ingresses: Int = Catalog.index(of: Ingress.self)

  var watchedKinds: [Int] { [Catalog.nodes, Catalog.services] + (isGKE ? [Self.ingresses] : []) }

  /// The keys to reconcile after a change.
  func work(
    for kind: Int, old: (any Record)?, new: (any Record)?, _ cache: ClusterCache
  ) -> [ControllerManager.Route] {
    guard let key = (new ?? old)?.key else { return [] }
    var work: [(ControllerName, ObjectKey)] = []
    switch kind {
    case Catalog.services:
      work = [(.balancer, key)]
      if isGKE {
        work += cache.all(Ingress.self).filter { $0.namespace == key.namespace }
          .map { (.cloudIngress, $0.key) }
      }
    case Catalog.nodes:
      let before = old as? Object<Node>
      let after = new as? Object<Node>
      work = [(.cloudNode, key), (.cloudRoute, key)]
      if before.map(LoadBalancerController.isBackend) != after.map(LoadBalancerController.isBackend)
      {
        work += loadBalancers.map { (.balancer, $0.service) }
      }
    default: work = [(.cloudIngress, key)]
    }
    return work.map { ControllerManager.Route(controller: $0, key: $1) }
  }

  mutating func reconcile(_ context: inout Reconciliation) {
    switch context.controller {
    case .cloudNode: CloudNodeController.reconcile(self, &context)
    case .cloudRoute: CloudRouteController.reconcile(&self, &context)
    case .cloudIngress: GKEIngressController.reconcile(&self, &context)
    default: LoadBalancerController.reconcile(&self, &context)
    }
  }
}
