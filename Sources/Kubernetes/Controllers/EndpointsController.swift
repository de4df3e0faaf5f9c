import Resources
import Simulation
import Tree

/// Maintains each Service's Endpoints object, which lists the addresses of the selected pods
/// (`pkg/controller/endpoint`).
enum EndpointsController {
  static func reconcile(
    _ pods: [Object<Pod>], _ triggers: inout TriggerTimes, _ context: inout Reconciliation
  ) {
    guard let service = context.cache.get(Service.self, context.key) else {
      triggers.forget(context.key)
      if let old = context.cache.get(Endpoints.self, context.key) {
        context.delete(old, kind: Catalog.index(of: Endpoints.self))
      }
      return
    }
    // The user manages the Endpoints of a Service without a selector.
    guard !service.spec.selector.isEmpty, service.spec.type != "ExternalName" else { return }
    let trigger = triggers.change(service, pods)
    let subsets = subsets(of: service, pods)
    var labels = service.metadata.labels
    if service.spec.clusterIP == "None" { labels["service.kubernetes.io/headless"] = "" }
    if let old = context.cache.get(Endpoints.self, context.key) {
      guard old.subsets != subsets || old.metadata.labels != labels else { return }
      var metadata = old.metadata
      metadata.labels = labels
      TriggerTimes.annotate(&metadata, trigger)
      var body = old.body
      body.subsets = subsets
      context.update(Object(metadata, body))
    } else {
      var metadata = Metadata(name: service.name, namespace: service.namespace, labels: labels)
      TriggerTimes.annotate(&metadata, trigger)
      var body = Endpoints()
      body.subsets = subsets
      context.create(Object(metadata, body))
    }
  }

  private static func subsets(
    of service: Object<Service>, _ pods: [Object<Pod>]
  ) -> [EndpointSubset] {
    var found: [EndpointSubset] = []
    let pods = pods.filter {
      !$0.status.podIP.isEmpty && !$0.body.isTerminal && !$0.metadata.isBeingDeleted
    }
    for pod in pods {
      let ports = service.spec.ports.compactMap { port -> EndpointPort? in
        guard let number = pod.spec.port(port) else { return nil }
        var endpoint = EndpointPort()
        endpoint.name = port.name
        endpoint.port = number
        endpoint.protocol = port.protocol
        return endpoint
      }
      if ports.isEmpty, !service.spec.ports.isEmpty { continue }
      var address = EndpointAddress()
      address.ip = pod.status.podIP
      address.nodeName = pod.spec.nodeName
      var target = ObjectReference()
      target.kind = "Pod"
      target.namespace = pod.namespace
      target.name = pod.name
      target.uid = pod.uid
      address.targetRef = target
      let index = found.firstIndex { $0.ports == ports } ?? found.count
      if index == found.count {
        var subset = EndpointSubset()
        subset.ports = ports
        found.append(subset)
      }
      if pod.status.isReady || service.spec.publishNotReadyAddresses {
        found[index].addresses.append(address)
      } else {
        found[index].notReadyAddresses.append(address)
      }
    }
    return found
  }
}

extension PodSpec {
  /// Resolves a Service's target port to a number; nil if no container has a port with that name.
  package func port(_ port: ServicePort) -> Int32? {
    switch port.targetPort {
    case .int(let number)?: return Int32(clamping: number)
    case .string(let name)?:
      for container in containers {
        for candidate in container.ports
        where candidate.name == name && candidate.protocol == port.protocol {
          return candidate.containerPort
        }
      }
      return nil
    case nil: return port.port
    }
  }
}
