import Resources

// The configuration of ingress-nginx, which its pod finds in its own folder.
extension World {
  /// The name by which an IngressClass chooses ingress-nginx.
  package static let ingressController = "k8s.io/ingress-nginx"

  /// The configuration of a controller as the objects are now; the moment that it takes to notice them is left out.
  func ingressConfiguration() -> String {
    let classes = api.store.tables[Catalog.index(of: IngressClass.self)].sorted()
      .compactMap { $0 as? Object<IngressClass> }
      .filter { $0.body.spec.controller == Self.ingressController }.map(\.name)
    let ingresses = api.store.tables[Catalog.index(of: Ingress.self)].sorted()
      .compactMap { $0 as? Object<Ingress> }
      .filter { IngressConfiguration.selects($0, classes: classes) }
      .enumerated().sorted { one, other in
        let left = one.element.metadata.creationTimestamp
        let right = other.element.metadata.creationTimestamp
        if let left, let right, left != right { return left < right }
        return one.offset < other.offset
      }.map(\.element)
    let world = self
    return IngressConfiguration(
      ingresses, certificate: { world.ingressCertificate(for: $0, $1) },
      find: { world.ingressBackend($0, $1) }
    ).text
  }

  /// The addresses of a Service's pods that are ready, which the controller asks without the Service.
  private func ingressBackend(
    _ wanted: IngressService, _ namespace: String
  ) -> IngressConfiguration.Backend {
    let port = wanted.port.name.isEmpty ? "\(wanted.port.number)" : wanted.port.name
    let name = "\(namespace)-\(wanted.name)-\(port)"
    guard let service = api.store.get(Service.self, ObjectKey(namespace, wanted.name)),
      let found = service.spec.ports.first(where: {
        wanted.port.name.isEmpty ? $0.port == wanted.port.number : $0.name == wanted.port.name
      })
    else { return IngressConfiguration.Backend(name: name, addresses: []) }
    return IngressConfiguration.Backend(
      name: name, addresses: slices(of: service).readyAddresses(on: found))
  }
}
