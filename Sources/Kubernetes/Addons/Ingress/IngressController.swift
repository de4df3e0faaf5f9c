import Controllers
import Resources
import Simulation
import Tree

/// The part of ingress-nginx that writes to the API. It records an event for each changed Ingress,
/// and publishes its addresses in their status once a minute (`internal/ingress/status/status.go`).
/// `IngressStore` generates the nginx configuration.
struct IngressController: ControllerProgram {
  static let name = "nginx-ingress-controller"
  static let watched = [
    "ingresses.networking.k8s.io", "ingressclasses.networking.k8s.io", "services", "nodes", "pods",
  ]
  /// The interval between status updates (`--status-update-interval`).
  private static let interval = Milliseconds.seconds(60)

  /// The resource version of each Ingress at the last reconcile.
  private var versions: [ObjectKey: String] = [:]
  private var nextStatus: Instant?

  init(_ home: ControllerContainer) {}

  /// The other watched kinds affect only the addresses, which are polled.
  func isConcerned(by record: any Record) -> Bool {
    record is Object<Ingress> || record is Object<IngressClass>
  }

  mutating func reconcile(_ context: inout ReconcileContext) {
    let controller = context.home.option("controller-class") ?? IngressStore.controllerClass
    let classes = context.all(IngressClass.self).filter { $0.body.spec.controller == controller }
      .map(\.name)
    let ingresses = context.all(Ingress.self).filter {
      IngressConfiguration.selects($0, classes: classes, for: context.home)
    }
    reportChanges(served: ingresses, &context)
    guard context.now >= (nextStatus ?? context.now) else { return }
    nextStatus = context.now + Self.interval
    context.requeue(after: Self.interval)
    guard context.isLeading else { return }
    let published = addresses(context)
    for ingress in ingresses {
      var tree = ingress.tree
      let status: Value = ["loadBalancer": published.isEmpty ? [:] : ["ingress": .array(published)]]
      if (tree["status"]?["loadBalancer"]?["ingress"]?.array ?? []) == published { continue }
      tree["status"] = status
      context.update(
        ingress, to: tree, context.kinds["ingresses.networking.k8s.io"] ?? 0, subresource: "status")
    }
  }

  /// Records an event for each served Ingress that is new or changed. Logs every new Ingress,
  /// including those that it ignores.
  private mutating func reportChanges(served: [Object<Ingress>], _ context: inout ReconcileContext)
  {
    var known: [ObjectKey: String] = [:]
    for ingress in context.all(Ingress.self) {
      known[ingress.key] = ingress.metadata.resourceVersion
      if versions[ingress.key] == ingress.metadata.resourceVersion { continue }
      let isNew = versions[ingress.key] == nil
      let name = ingress.spec.ingressClassName
      if served.contains(where: { $0.key == ingress.key }) {
        context.event(ingress, "Sync", "Scheduled for sync")
        if isNew {
          context.log(
            "\"Found valid IngressClass\" ingress=\"\(ingress.key.text)\" ingressclass=\"\(name ?? "nginx")\""
          )
        }
      } else if isNew {
        let problem =
          name.map { "no object matching key \"\($0)\" in local store" }
          ?? "ingress does not contain a valid IngressClass"
        context.log(
          "\"Ignoring ingress because of error while validating ingress class\" ingress=\"\(ingress.key.text)\" error=\(quoted(problem))"
        )
      }
    }
    versions = known
  }

  /// The addresses to publish: those of the `--publish-service` Service, or else those of the nodes
  /// that run the controller's pods.
  private func addresses(_ context: ReconcileContext) -> [Value] {
    if let name = context.home.option("publish-service") {
      let parts = name.split(separator: "/").map(String.init)
      let key = ObjectKey(parts.first ?? "", parts.last ?? "")
      guard let service = context.cache.get(Service.self, key) else { return [] }
      let external: [Value] = service.spec.externalIPs.map { ["ip": .string($0)] }
      if service.spec.type == "NodePort", !external.isEmpty { return external }
      guard service.spec.type == "LoadBalancer" else {
        return [["ip": .string(service.spec.clusterIP)]]
      }
      let balancerAddresses: [Value] = (service.status.loadBalancer["ingress"]?.array ?? [])
        .compactMap {
          item in
          let address = item["ip"].map { ("ip", $0) } ?? item["hostname"].map { ("hostname", $0) }
          return address.map { .object([$0.0: $0.1]) }
        }
      return balancerAddresses + external.filter { !balancerAddresses.contains($0) }
    }
    let labels = context.home.pod.metadata.labels
    let nodes = context.all(Pod.self, in: context.home.pod.namespace).filter { pod in
      pod.isReady && labels.allSatisfy { pod.metadata.labels[$0.key] == $0.value }
    }.map(\.spec.nodeName)
    let addresses = nodes.compactMap { name -> String? in
      let all = context.cache.get(Node.self, ObjectKey("", name))?.status.addresses ?? []
      return ["ExternalIP", "InternalIP"].lazy
        .compactMap { type in all.first { $0.type == type }?.address }.first
    }
    return Array(Set(addresses)).sortedByBytes().map { ["ip": .string($0)] }
  }
}
