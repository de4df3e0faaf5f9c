import ClusterAPI
import Resources
import Simulation
import Tree

/// GKE's Ingress controller (kubernetes/ingress-gce), which maintains an HTTP load balancer for
/// each Ingress. On GKE it is a separate process in the managed control plane. Here it runs in the
/// cloud controller manager.
package enum GKEIngressController {
  package static let classAnnotation: String = "kubernetes.io/ingress.class"
  static let finalizer: String = "networking.gke.io/ingress-finalizer-V2"
  private static let provisioningTime: Milliseconds = .seconds(60)

  /// True if this controller handles the Ingress. The class annotation decides. Without the
  /// annotation, GKE handles only an Ingress that has no `ingressClassName`.
  package static func selects(_ ingress: Object<Ingress>) -> Bool {
    ingress.metadata.annotations[classAnnotation].map { $0 == "gce" }
      ?? (ingress.spec.ingressClassName == nil)
  }

  static func reconcile(_ cloud: inout Cloud, _ context: inout Reconciliation) {
    let key = context.key
    let found = context.cache.get(Ingress.self, key)
    guard let ingress = found, selects(ingress), !ingress.metadata.isBeingDeleted else {
      cloud.httpLoadBalancers.removeAll { $0.ingress.key == key }
      guard let found, found.metadata.finalizers.contains(finalizer) else { return }
      if !found.metadata.isBeingDeleted { publish(.null, in: found, &context) }
      return context.setFinalizer(finalizer, false, on: found, kind: Cloud.ingresses)
    }
    context.setFinalizer(finalizer, true, on: ingress, kind: Cloud.ingresses)
    if let problem = problem(of: ingress, context.cache) {
      return context.event(
        ingress, "Translate", "Translation failed: invalid ingress spec: \(problem)",
        isWarning: true)
    }
    guard let index = cloud.httpLoadBalancers.firstIndex(where: { $0.ingress.key == key }) else {
      context.event(ingress, "Sync", "Scheduled for sync")
      cloud.httpLoadBalancers.append(
        Cloud.HTTPLoadBalancer(ingress: ingress, requested: context.now))
      return context.requeue(after: provisioningTime)
    }
    cloud.httpLoadBalancers[index].ingress = ingress
    let balancer = cloud.httpLoadBalancers[index]
    let remaining = balancer.requested + provisioningTime - context.now
    if remaining > .zero { return context.requeue(after: remaining) }
    guard let address = balancer.address ?? cloud.allocateAddress(isInternal: false) else {
      context.event(
        ingress, "Sync", "Error syncing to GCP: " + Cloud.addressLimit.text.english, isWarning: true
      )
      return context.requeue(after: .seconds(300))
    }
    cloud.httpLoadBalancers[index].address = address
    if ingress.status.loadBalancer["ingress"]?.array?.first?["ip"]?.string == address { return }
    publish([["ip": .string(address)]], in: ingress, &context)
    context.eventOnSuccess(ingress, "IPChanged", "IP is now \(address)")
  }

  private static func publish(
    _ addresses: Value, in ingress: Object<Ingress>, _ context: inout Reconciliation
  ) {
    context.patch(
      ingress, kind: Cloud.ingresses, ["status": ["loadBalancer": ["ingress": addresses]]],
      type: .merge, subresource: "status")
  }

  /// The error for the first backend whose Service or port does not exist.
  private static func problem(of ingress: Object<Ingress>, _ cache: ClusterCache) -> String? {
    let paths = ingress.spec.rules.flatMap { $0.http?.paths ?? [] }
    for case let backend? in [ingress.spec.defaultBackend?.service] + paths.map(\.backend.service) {
      let key = ObjectKey(ingress.namespace, backend.name)
      guard let service = cache.get(Service.self, key) else {
        return "could not find service \"\(key.text)\""
      }
      if port(of: backend, in: service) == nil {
        let port = "&ServiceBackendPort{Name:\(backend.port.name),Number:\(backend.port.number),}"
        return "could not find port \"\(port)\" in service \"\(key.text)\""
      }
    }
    return nil
  }

  package static func port(of backend: IngressService, in service: Object<Service>) -> ServicePort?
  {
    service.spec.ports.first {
      backend.port.name.isEmpty ? $0.port == backend.port.number : $0.name == backend.port.name
    }
  }
}
