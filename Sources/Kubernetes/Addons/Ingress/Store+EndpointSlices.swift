import Resources
import Store

extension Store {
  /// A Service's EndpointSlices, sorted by name.
  package func slices(of service: Object<Service>) -> [Object<EndpointSlice>] {
    tables[Catalog.endpointSlices].sorted(namespace: service.namespace) {
      $0.metadata.labels[EndpointSlice.serviceLabel] == service.name
    }.compactMap { $0 as? Object<EndpointSlice> }
  }
}
