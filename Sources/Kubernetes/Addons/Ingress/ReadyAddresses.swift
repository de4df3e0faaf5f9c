import Controllers
import Resources
import Store

extension [Object<EndpointSlice>] {
  /// The ready endpoints of a Service port, each with its target port. `orTerminating` adds those
  /// that are terminating but still serving.
  package func ready(
    on port: ServicePort, orTerminating: Bool = false
  ) -> [(address: String, port: Int32, node: String)] {
    flatMap { slice -> [(address: String, port: Int32, node: String)] in
      guard let number = slice.body.ports.first(where: { ($0.name ?? "") == port.name })?.port
      else {
        return []
      }
      return slice.body.endpoints.filter {
        ($0.conditions.ready ?? true) || (orTerminating && $0.conditions.serving == true)
      }.compactMap { endpoint in
        endpoint.addresses.first.map { ($0, number, endpoint.nodeName ?? "") }
      }
    }
  }

  /// The ready endpoints as sorted `ADDRESS:PORT` strings, for an nginx that connects to the pods
  /// directly.
  func readyAddresses(on port: ServicePort) -> [String] {
    ready(on: port).map { "\($0.address):\($0.port)" }.sortedByBytes()
  }
}

extension ClusterCache {
  /// A Service's EndpointSlices, sorted by name.
  func slices(of service: Object<Service>) -> [Object<EndpointSlice>] {
    table(Catalog.endpointSlices).sorted(namespace: service.namespace) {
      $0.metadata.labels[EndpointSlice.serviceLabel] == service.name
    }.compactMap { $0 as? Object<EndpointSlice> }
  }
}
