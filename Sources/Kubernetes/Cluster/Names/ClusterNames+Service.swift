import Machines
import Resources
import Wire

extension ClusterNames.Service {
  /// Builds CoreDNS's view of a Service.
  init(_ service: Object<Service>, _ slices: [Object<EndpointSlice>]) {
    self.init(service.name, in: service.namespace)
    if service.spec.type == "ExternalName" {
      alias = service.spec.externalName.lowercased()
      return
    }
    address = IPv4Address(parsing: service.spec.clusterIP)
    ports = service.spec.ports.map {
      ClusterNames.Port($0.name, $0.protocol, UInt16(truncatingIfNeeded: $0.port))
    }
    for slice in slices where slice.addressType == "IPv4" {
      let ports = slice.ports.compactMap { port in
        port.port.map {
          ClusterNames.Port(
            port.name ?? "", port.protocol ?? "TCP", UInt16(truncatingIfNeeded: $0))
        }
      }
      for endpoint in slice.endpoints where endpoint.conditions.ready ?? true {
        guard let address = endpoint.addresses.first.flatMap({ IPv4Address(parsing: $0) }),
          !hosts.contains(where: { $0.address == address })
        else { continue }
        hosts.append(ClusterNames.Host(endpoint.hostname, address, ports))
      }
    }
  }
}
