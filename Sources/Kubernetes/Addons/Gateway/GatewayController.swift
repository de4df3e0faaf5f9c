import Controllers
import Resources
import Simulation
import Tree

/// The control plane of NGINX Gateway Fabric 2: for each Gateway of its class it has an nginx run, and gives it the
/// configuration that follows from the routes. No request passes through it.
struct GatewayController: ControllerProgram {
  private static let group = GatewayGraph.group
  private static let proxies = "nginxproxies.gateway.nginx.org"
  /// The version of the Gateway API that a version of the controller was made for.
  private static let supported = [
    "2.0": "v1.3.0", "2.1": "v1.3.0", "2.2": "v1.3.0", "2.3": "v1.4.1", "2.4": "v1.4.1",
  ]

  static let name = "nginx-gateway"
  static let watched = [
    "gatewayclasses." + group, "gateways." + group, "httproutes." + group,
    "grpcroutes." + group,
    "referencegrants." + group, proxies, "customresourcedefinitions.apiextensions.k8s.io",
    "namespaces", "secrets", "services", "serviceaccounts", "pods", "deployments.apps",
    "endpointslices.discovery.k8s.io",
  ]

  private let className: String
  private let controller: String
  private let instance: String
  private let version: String

  init(_ home: ControllerContainer) {
    className = home.option("gatewayclass") ?? "nginx"
    controller = home.option("gateway-ctlr-name") ?? "gateway.nginx.org/nginx-gateway-controller"
    instance = home.pod.metadata.labels["app.kubernetes.io/instance"] ?? "nginx-gateway"
    let container = home.pod.spec.containers.first { home.place.isContainer($0.name) }
    let parts = (container?.image ?? "").split(separator: ":")
    version = String(parts.last ?? "")
  }

  /// Of all pods, only those of its Gateways and of the controller itself matter.
  func isConcerned(by record: any Record) -> Bool {
    !(record is Object<Pod>)
      || record.metadata.labels["app.kubernetes.io/instance"] == instance
  }

  mutating func reconcile(_ look: inout ReconcileContext) {
    let classes = look.all("gatewayclasses." + Self.group).filter {
      $0.content[path: ["spec", "controllerName"]]?.string == controller
    }
    let own = classes.first { $0.name == className }
    let proxy = own.flatMap { parameters(of: $0, look) }
    let graph = GatewayGraph(look, className: className, hasClass: own != nil)
    let isLeading = look.isLeading
    if isLeading { report(classes, hasProxy: proxy != nil, &look) }
    for gateway in graph.gateways {
      let objects = GatewayObjects(
        gateway: gateway.object, instance: instance,
        settings: proxy?.content[path: ["spec", "kubernetes"]] ?? .emptyObject, version: version)
      if isLeading {
        if gateway.isValid { provide(objects, &look) }
        report(gateway, objects, &look)
      }
      configure(gateway, graph.routes, objects, &look)
    }
    guard isLeading else { return }
    let time = Time(look.now)
    for route in graph.routes {
      look.setStatus(
        route.object, to: route.status(time, controller: controller),
        look.kinds[route.object.resource.groupResource] ?? 0)
    }
  }

  /// The NginxProxy that a class names.
  private func parameters(of own: CustomObject, _ look: ReconcileContext) -> CustomObject? {
    guard let reference = own.content[path: ["spec", "parametersRef"]] else { return nil }
    let key = ObjectKey(
      reference["namespace"]?.string ?? "", reference["name"]?.string ?? "")
    return look.all(Self.proxies).first { $0.key == key }
  }

  // MARK: Status

  private func report(_ classes: [CustomObject], hasProxy: Bool, _ look: inout ReconcileContext) {
    let kind = look.kinds["gatewayclasses." + Self.group] ?? 0
    for one in classes {
      var conditions = GatewayConditions(GatewayConditions.classAccepted)
      if one.name != className {
        conditions = GatewayConditions(GatewayConditions.classIgnored)
      } else {
        let wanted = Self.supported[Self.series(version)]
        if let wanted, let installed = installedVersion(look),
          Self.series(installed) != Self.series(wanted)
        {
          conditions.add(GatewayConditions.otherVersion(than: wanted))
        }
        if let name = one.content[path: ["spec", "parametersRef", "name"]]?.string {
          conditions.add(
            hasProxy
              ? GatewayConditions.parametersResolved : GatewayConditions.parametersMissing(name))
        }
      }
      look.setStatus(
        one, to: ["conditions": conditions.tree(Time(look.now), one.metadata.generation)], kind)
    }
  }

  private static func series(_ version: String) -> String {
    version.split(separator: ".").prefix(2).joined(separator: ".")
  }

  /// The version of the Gateway API's definitions, as these have it in an annotation.
  private func installedVersion(_ look: ReconcileContext) -> String? {
    look.cache.get(CustomResourceDefinition.self, ObjectKey("", "gateways." + Self.group))?
      .metadata.annotations[Self.group + "/bundle-version"]
  }

  private func report(
    _ gateway: GatewayGraph.Gateway, _ objects: GatewayObjects, _ look: inout ReconcileContext
  ) {
    let service = look.cache.get(Service.self, objects.key)
    // Its Service comes first: the status has its address.
    if gateway.isValid, service == nil { return }
    var addresses: [String] = []
    if let service, service.spec.type == "LoadBalancer" {
      let given = service.status.loadBalancer["ingress"]?.array ?? []
      addresses = given.compactMap { $0["ip"]?.string ?? $0["hostname"]?.string }
    } else if let service {
      addresses = [service.spec.clusterIP]
    }
    look.setStatus(
      gateway.object, to: gateway.status(Time(look.now), addresses: addresses),
      look.kinds["gateways." + Self.group] ?? 0)
  }

  // MARK: nginx

  /// Makes what a Gateway needs and has not; a Service follows its listeners' ports.
  private func provide(_ objects: GatewayObjects, _ look: inout ReconcileContext) {
    if look.cache.get(ServiceAccount.self, objects.key) == nil {
      look.create(objects.account, Catalog.serviceAccounts)
    }
    if let service = look.cache.get(Service.self, objects.key) {
      follow(service, objects.service, &look)
    } else {
      look.create(objects.service, Catalog.services)
    }
    if look.cache.get(Deployment.self, objects.key) == nil {
      look.create(objects.deployment, Catalog.deployments)
    }
  }

  private func follow(
    _ service: Object<Service>, _ wanted: Value, _ look: inout ReconcileContext
  ) {
    let ports = wanted[path: ["spec", "ports"]]?.array ?? []
    let known = service.spec.ports.map { Int64($0.port) }.sorted()
    guard ports.compactMap({ $0["port"]?.int }) != known else { return }
    var tree = service.tree
    tree.set("spec", "ports", to: .array(ports))
    look.update(service, to: tree, Catalog.services)
  }

  /// Gives every running nginx of a Gateway the files that follow from its routes.
  private func configure(
    _ gateway: GatewayGraph.Gateway, _ routes: [GatewayRoute], _ objects: GatewayObjects,
    _ look: inout ReconcileContext
  ) {
    let cache = look.cache
    let configuration = GatewayConfiguration(gateway, routes) { backend in
      guard let service = cache.get(Service.self, backend.service),
        let port = service.spec.ports.first(where: { Int64($0.port) == backend.port })
      else { return [] }
      return cache.slices(of: service).readyAddresses(on: port)
    }
    var files = [
      ContainerConfiguration.File(
        path: GatewayConfiguration.folder + "http.conf", text: configuration.text),
      ContainerConfiguration.File(
        path: GatewayConfiguration.folder + "matches.json", text: configuration.matches),
    ]
    for key in configuration.certificates {
      guard let secret = cache.get(Secret.self, key) else { continue }
      files.append(
        ContainerConfiguration.File(
          path: GatewayConfiguration.path(ofCertificate: key), text: secret.keyPairText))
    }
    for pod in look.all(Pod.self, in: objects.key.namespace)
    where !pod.metadata.isBeingDeleted
      && pod.metadata.labels["app.kubernetes.io/name"] == objects.key.name
      && pod.metadata.labels["app.kubernetes.io/instance"] == instance
    {
      look.configure(
        ContainerConfiguration(
          place: .container(node: pod.spec.nodeName, pod: pod.uid, name: "nginx"), files: files))
    }
  }
}

extension ProcessContext.Place {
  /// True for a pod's container of this name.
  func isContainer(_ name: String) -> Bool {
    if case .container(_, _, name) = self { true } else { false }
  }
}
