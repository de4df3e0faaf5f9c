import Resources
import Store

extension Store {
  /// The slices of a Service, in order.
  package func slices(of service: Object<Service>) -> [Object<EndpointSlice>] {
    tables[Catalog.endpointSlices].sorted(namespace: service.namespace) {
      $0.metadata.labels[EndpointSlice.serviceLabel] == service.name
    }.compactMap { $0 as? Object<EndpointSlice> }
  }

  /// The slices that the mirroring controller would make of the Endpoints of a Service without a selector.
  package func mirroredSlices(of key: ObjectKey) -> [Object<EndpointSlice>] {
    guard let endpoints = get(Endpoints.self, key),
      get(Service.self, key)?.spec.selector.isEmpty == true
    else { return [] }
    return endpoints.subsets.map { subset in
      var slice = EndpointSlice()
      slice.addressType = "IPv4"
      slice.ports = subset.ports.map { port in
        var one = SlicePort()
        one.name = port.name
        one.protocol = port.protocol.isEmpty ? "TCP" : port.protocol
        one.port = port.port
        return one
      }
      slice.endpoints = subset.addresses.map { address in
        var one = Endpoint()
        one.addresses = [address.ip]
        one.nodeName = address.nodeName
        one.hostname = address.hostname.isEmpty ? nil : address.hostname
        return one
      }
      return Object(Metadata(name: key.name, namespace: key.namespace), slice)
    }
  }
}
