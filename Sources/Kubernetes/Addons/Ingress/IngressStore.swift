import Resources
import Store
import Tree

/// A view of the objects that ingress-nginx reads, from which its configuration is generated. It
/// reads the store directly rather than a watch cache.
package struct IngressStore: Sendable {
  /// The `spec.controller` value with which an IngressClass selects ingress-nginx.
  package static let controllerClass: String = "k8s.io/ingress-nginx"

  package let store: Store
  package let controllers: [PodController]

  package init(store: Store, controllers: [PodController]) {
    self.store = store
    self.controllers = controllers
  }

  /// The view of the controller in one container, since several installations can serve different
  /// classes.
  package func narrowed(to place: ProcessContext.Place) -> IngressStore {
    let matching: [PodController] = controllers.filter { $0.home.place == place }
    return matching.isEmpty ? self : IngressStore(store: store, controllers: matching)
  }

  /// The view of the last controller that serves an Ingress; nil if none does.
  func serving(_ ingress: Object<Ingress>) -> IngressStore? {
    controllers.map { IngressStore(store: store, controllers: [$0]) }.last {
      $0.home != nil && IngressConfiguration.selects(ingress, classes: $0.classes, for: $0.home)
    }
  }

  var classes: [String] {
    let controller: String = home?.option("controller-class") ?? Self.controllerClass
    return store.tables[Catalog.index(of: IngressClass.self)].sorted()
      .compactMap { $0 as? Object<IngressClass> }
      .filter { $0.body.spec.controller == controller }.map(\.name)
  }

  /// The container of the controller that started last; nil while none runs.
  var home: ControllerContainer? {
    controllers.last { $0.home.arguments.first?.hasSuffix(IngressController.name) == true }?.home
  }

  /// The ConfigMap in the controller's `--configmap` flag; nil if no controller is running.
  var settingsKey: ObjectKey? {
    home.map {
      ObjectKey($0.pod.namespace, String($0.option("configmap")?.split(separator: "/").last ?? ""))
    }
  }

  var settings: StringMap {
    settingsKey.flatMap { store.get(ConfigMap.self, $0) }?.body.data ?? StringMap()
  }

  /// The Ingresses of the controller's classes, oldest first.
  var servedIngresses: [Object<Ingress>] {
    let classes = self.classes
    let home = self.home
    return store.tables[Catalog.index(of: Ingress.self)].sorted()
      .compactMap { $0 as? Object<Ingress> }
      .filter { IngressConfiguration.selects($0, classes: classes, for: home) }
      .enumerated().sorted { first, second in
        let left = first.element.metadata.creationTimestamp
        let right = second.element.metadata.creationTimestamp
        if let left, let right, left != right { return left < right }
        return first.offset < second.offset
      }.map(\.element)
  }

  /// The nginx.conf for the current objects. The real controller's reload delay is not simulated.
  func configuration() -> String {
    IngressConfiguration(
      servedIngresses, settings: settings,
      certificate: { self.certificate(for: $0, $1) },
      hasPasswords: { self.passwords(for: IngressAnnotations(ingress: $0)) != nil },
      find: { self.backend($0, $1) }
    ).text
  }

  /// Resolves a backend to its ready pods' addresses, because nginx bypasses the Service's cluster
  /// IP.
  private func backend(
    _ reference: IngressService, _ namespace: String
  ) -> IngressConfiguration.Backend {
    let port: String = reference.portText
    let name: String = reference.upstream(in: namespace)
    let service = store.get(Service.self, ObjectKey(namespace, reference.name))
    if let service, service.spec.type == "ExternalName", reference.port.name.isEmpty {
      return IngressConfiguration.Backend(
        name: name, addresses: ["\(service.spec.externalName):\(port)"])
    }
    guard let service, let found = service.nginxPort(port)
    else { return IngressConfiguration.Backend(name: name, addresses: []) }
    return IngressConfiguration.Backend(
      name: name, addresses: store.slices(of: service).readyAddresses(on: found))
  }
}

extension Object<Service> {
  /// Finds a port by number or name. ingress-nginx also accepts the `targetPort`.
  package func nginxPort(_ text: String) -> ServicePort? {
    spec.ports.first { ["\($0.port)", $0.targetPort?.text, $0.name].contains(text) }
  }
}

extension IngressService {
  var portText: String { port.name.isEmpty ? "\(port.number)" : port.name }
  func upstream(in namespace: String) -> String { "\(namespace)-\(name)-\(portText)" }
}
