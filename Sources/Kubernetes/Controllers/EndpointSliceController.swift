import ClusterAPI
import Resources
import Simulation
import Tree

/// Writes the addresses behind each Service into slices of at most a hundred (`pkg/controller/endpointslice`).
enum EndpointSliceController {
  static let name = "endpointslice-controller.k8s.io"
  static let most = 100

  static func reconcile(
    _ pods: [Object<Pod>], _ tracker: inout EndpointSliceTracker, _ triggers: inout TriggerTimes,
    _ look: inout Reconciliation
  ) {
    guard let service = look.cache.get(Service.self, look.key) else {
      return triggers.forget(look.key)
    }
    guard !service.spec.selector.isEmpty, service.spec.type != "ExternalName",
      !service.metadata.isBeingDeleted
    else { return }
    let known: [Object<EndpointSlice>] = tracker.slices(of: look.key, managedBy: name, look.cache)
    var groups: [(ports: [SlicePort], endpoints: [Endpoint])] = []
    for pod in pods {
      guard !pod.status.podIP.isEmpty, !pod.body.isTerminal else { continue }
      let ports = ports(of: service, pod)
      if ports.isEmpty, !service.spec.ports.isEmpty { continue }
      let place = groups.firstIndex { $0.ports == ports } ?? groups.count
      if place == groups.count { groups.append((ports, [])) }
      // A node's new zone waits for the next reconcile: `updateNode` serves only topology-aware routing.
      let node = look.cache.get(Node.self, ObjectKey("", pod.spec.nodeName))
      groups[place].endpoints.append(endpoint(pod, service, zone: node?.metadata.labels[zoneLabel]))
    }
    // PreferSameZone is the newer name of PreferClose.
    if ["PreferClose", "PreferSameZone"].contains(service.spec.rest["trafficDistribution"]?.string)
    {
      for place in groups.indices { addHints(to: &groups[place].endpoints) }
    }
    // A Service without pods keeps one empty slice.
    if groups.isEmpty { groups = [([], [])] }
    let slices: [EndpointSlice] = groups.flatMap { group in
      stride(from: 0, to: max(1, group.endpoints.count), by: most).map { start in
        var slice = EndpointSlice()
        slice.addressType = "IPv4"
        slice.ports = group.ports
        slice.endpoints = Array(group.endpoints[start...].prefix(most))
        return slice
      }
    }
    let trigger: Time? = triggers.change(service, pods)
    write(slices, metadata(of: service), over: known, &look) { TriggerTimes.annotate(&$0, trigger) }
    tracker.expectWrites(of: look)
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

  /// `trafficDistribution: PreferClose`: each endpoint is meant for its own zone, where all have one.
  private static func addHints(to endpoints: inout [Endpoint]) {
    guard endpoints.allSatisfy({ $0.zone != nil }) else { return }
    for place in endpoints.indices {
      endpoints[place].rest["hints"] = [
        "forZones": [["name": .string(endpoints[place].zone ?? "")]]
      ]
    }
  }

  private static func endpoint(
    _ pod: Object<Pod>, _ service: Object<Service>, zone: String?
  ) -> Endpoint {
    var endpoint = Endpoint()
    endpoint.zone = zone
    endpoint.addresses = [pod.status.podIP]
    let isEnding = pod.metadata.isBeingDeleted
    let isServing = pod.status.isReady
    endpoint.conditions.ready =
      service.spec.publishNotReadyAddresses || (isServing && !isEnding)
    endpoint.conditions.serving = isServing
    endpoint.conditions.terminating = isEnding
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

  /// Updates, creates and deletes slices until `known` matches `slices`. A slice of another owner is replaced.
  /// `annotate` applies to each one that is written.
  static func write(
    _ slices: [EndpointSlice], _ template: Metadata, over known: [Object<EndpointSlice>],
    _ look: inout Reconciliation, annotate: (inout Metadata) -> Void
  ) {
    var left = known
    for slice in slices {
      let old: Object<EndpointSlice>? = left.firstIndex {
        $0.metadata.controllerUID == template.controllerUID && $0.addressType == slice.addressType
          && ($0.ports == slice.ports || $0.endpoints.isEmpty)
      }.map { left.remove(at: $0) }
      var metadata: Metadata = old?.metadata ?? template
      metadata.labels = template.labels
      annotate(&metadata)
      guard let old else {
        look.create(Object(metadata, slice))
        if let former = left.first(where: { differInPorts($0.body, slice) }) {
          look.explain(Rationale(.counterpart(former.body)))
        }
        continue
      }
      if old.body != slice || old.metadata.labels != template.labels
        || template.annotations.contains(where: { old.metadata.annotations[$0.key] != $0.value })
      {
        look.update(Object(metadata, slice))
      }
    }
    for slice in left {
      look.delete(slice, kind: Catalog.endpointSlices)
      if let successor = slices.first(where: { differInPorts($0, slice.body) }) {
        look.explain(Rationale(.counterpart(successor)))
      }
    }
  }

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
