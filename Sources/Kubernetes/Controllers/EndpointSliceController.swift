import ClusterAPI
import Resources
import Simulation
import Tree

/// Maintains the EndpointSlices of each Service that has a selector
/// (`pkg/controller/endpointslice`).
enum EndpointSliceController {
  static let name = "endpointslice-controller.k8s.io"
  static let maxEndpointsPerSlice = 100

  static func reconcile(
    _ pods: [Object<Pod>], _ tracker: inout EndpointSliceTracker, _ triggers: inout TriggerTimes,
    _ context: inout Reconciliation
  ) {
    guard let service = context.cache.get(Service.self, context.key) else {
      return triggers.forget(context.key)
    }
    guard !service.spec.selector.isEmpty, service.spec.type != "ExternalName",
      !service.metadata.isBeingDeleted
    else { return }
    let existing: [Object<EndpointSlice>] = tracker.slices(
      of: context.key, managedBy: name, context.cache)
    // A slice has one list of ports, but a named target port can differ between pods.
    var groups: [(ports: [SlicePort], endpoints: [Endpoint])] = []
    for pod in pods {
      guard !pod.status.podIP.isEmpty, !pod.body.isTerminal else { continue }
      let ports = ports(of: service, pod)
      if ports.isEmpty, !service.spec.ports.isEmpty { continue }
      let index = groups.firstIndex { $0.ports == ports } ?? groups.count
      if index == groups.count { groups.append((ports, [])) }
      // A change to a node's zone is picked up only by the next reconcile, because upstream's
      // `updateNode` requeues Services only for topology-aware routing.
      let node = context.cache.get(Node.self, ObjectKey("", pod.spec.nodeName))
      groups[index].endpoints.append(endpoint(pod, service, zone: node?.metadata.labels[zoneLabel]))
    }
    // PreferSameZone is the newer name of PreferClose.
    if ["PreferClose", "PreferSameZone"].contains(service.spec.rest["trafficDistribution"]?.string)
    {
      for index in groups.indices { addHints(to: &groups[index].endpoints) }
    }
    // A Service without pods keeps one empty slice.
    if groups.isEmpty { groups = [([], [])] }
    let slices: [EndpointSlice] = groups.flatMap { group in
      stride(from: 0, to: max(1, group.endpoints.count), by: maxEndpointsPerSlice).map { start in
        var slice = EndpointSlice()
        slice.addressType = "IPv4"
        slice.ports = group.ports
        slice.endpoints = Array(group.endpoints[start...].prefix(maxEndpointsPerSlice))
        return slice
      }
    }
    let trigger: Time? = triggers.change(service, pods)
    write(slices, metadata(of: service), over: existing, &context) {
      TriggerTimes.annotate(&$0, trigger)
    }
    tracker.expectWrites(of: context)
  }

  private static func ports(of service: Object<Service>, _ pod: Object<Pod>) -> [SlicePort] {
    service.spec.ports.compactMap { port in
      guard let number = pod.spec.port(port) else { return nil }
      var slicePort = SlicePort()
      slicePort.name = port.name
      slicePort.protocol = port.protocol
      slicePort.port = number
      slicePort.appProtocol = port.appProtocol
      return slicePort
    }
  }

  private static let zoneLabel = "topology.kubernetes.io/zone"

  /// Adds a hint for its own zone to each endpoint, for `trafficDistribution: PreferClose`. Does
  /// nothing unless every endpoint has a zone.
  private static func addHints(to endpoints: inout [Endpoint]) {
    guard endpoints.allSatisfy({ $0.zone != nil }) else { return }
    for index in endpoints.indices {
      endpoints[index].rest["hints"] = [
        "forZones": [["name": .string(endpoints[index].zone ?? "")]]
      ]
    }
  }

  private static func endpoint(
    _ pod: Object<Pod>, _ service: Object<Service>, zone: String?
  ) -> Endpoint {
    var endpoint = Endpoint()
    endpoint.zone = zone
    endpoint.addresses = [pod.status.podIP]
    let isTerminating = pod.metadata.isBeingDeleted
    let isServing = pod.status.isReady
    endpoint.conditions.ready =
      service.spec.publishNotReadyAddresses || (isServing && !isTerminating)
    endpoint.conditions.serving = isServing
    endpoint.conditions.terminating = isTerminating
    endpoint.nodeName = pod.spec.nodeName
    var target = ObjectReference()
    target.kind = "Pod"
    target.namespace = pod.namespace
    target.name = pod.name
    target.uid = pod.uid
    endpoint.targetRef = target
    if let hostname = pod.spec.rest["hostname"]?.string,
      pod.spec.rest["subdomain"]?.string == service.name
    {
      endpoint.hostname = hostname
    }
    return endpoint
  }

  /// Creates, updates and deletes slices until `existing` matches `slices`. A slice with another
  /// owner is replaced.
  ///
  /// - Parameters:
  ///   - template: the metadata of a new slice.
  ///   - annotate: edits the metadata of each slice before it is written.
  static func write(
    _ slices: [EndpointSlice], _ template: Metadata, over existing: [Object<EndpointSlice>],
    _ context: inout Reconciliation, annotate: (inout Metadata) -> Void
  ) {
    var unmatched = existing
    for slice in slices {
      let old: Object<EndpointSlice>? = unmatched.firstIndex {
        $0.metadata.controllerUID == template.controllerUID && $0.addressType == slice.addressType
          && ($0.ports == slice.ports || $0.endpoints.isEmpty)
      }.map { unmatched.remove(at: $0) }
      var metadata: Metadata = old?.metadata ?? template
      metadata.labels = template.labels
      annotate(&metadata)
      guard let old else {
        context.create(Object(metadata, slice))
        if let former = unmatched.first(where: { differInPorts($0.body, slice) }) {
          context.explain(Rationale(.counterpart(former.body)))
        }
        continue
      }
      if old.body != slice || old.metadata.labels != template.labels
        || template.annotations.contains(where: { old.metadata.annotations[$0.key] != $0.value })
      {
        context.update(Object(metadata, slice))
      }
    }
    for slice in unmatched {
      context.delete(slice, kind: Catalog.endpointSlices)
      if let successor = slices.first(where: { differInPorts($0, slice.body) }) {
        context.explain(Rationale(.counterpart(successor)))
      }
    }
  }

  /// True if two slices have the same addresses but different ports.
  private static func differInPorts(_ left: EndpointSlice, _ right: EndpointSlice) -> Bool {
    left.ports != right.ports && left.endpoints.map(\.addresses) == right.endpoints.map(\.addresses)
  }

  private static func labels(of service: Object<Service>) -> StringMap {
    var labels = service.metadata.labels
    labels[EndpointSlice.serviceLabel] = service.name
    labels[EndpointSlice.managerLabel] = name
    if service.spec.clusterIP == "None" { labels["service.kubernetes.io/headless"] = "" }
    return labels
  }

  private static func metadata(of service: Object<Service>) -> Metadata {
    var metadata = Metadata(
      name: "", namespace: service.namespace, labels: labels(of: service))
    metadata.generateName = service.name + "-"
    metadata.ownerReferences = [service.controllerReference]
    return metadata
  }
}
