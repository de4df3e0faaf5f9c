import Controllers
import Resources
import Simulation
import Tree

/// The control plane of NGINX Gateway Fabric 2. For each Gateway of its class, it deploys an nginx
/// and configures it from the attached routes. No traffic passes through the controller.
struct GatewayController: ControllerProgram {
  private static let group = GatewayGraph.group
  private static let proxies = "nginxproxies.gateway.nginx.org"
  /// The Gateway API version that each minor version of the controller supports.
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

  /// Ignores pods other than the controller's own and its Gateways' nginx pods.
  func isConcerned(by record: any Record) -> Bool {
    !(record is Object<Pod>)
      || record.metadata.labels["app.kubernetes.io/instance"] == instance
  }

  mutating func reconcile(_ context: inout ReconcileContext) {
    let classes = context.all("gatewayclasses." + Self.group).filter {
      $0.content[path: ["spec", "controllerName"]]?.string == controller
    }
    let gatewayClass = classes.first { $0.name == className }
    let proxy = gatewayClass.flatMap { parameters(of: $0, context) }
    let graph = GatewayGraph(context, className: className, hasClass: gatewayClass != nil)
    let isLeading = context.isLeading
    if isLeading { report(classes, hasProxy: proxy != nil, &context) }
    for gateway in graph.gateways {
      let objects = GatewayObjects(
        gateway: gateway.object, instance: instance,
        settings: proxy?.content[path: ["spec", "kubernetes"]] ?? .emptyObject, version: version)
      if isLeading {
        if gateway.isValid { provision(objects, &context) }
        report(gateway, objects, &context)
      }
      configure(gateway, graph.routes, objects, &context)
    }
    guard isLeading else { return }
    let time = Time(context.now)
    for route in graph.routes {
      context.setStatus(
        route.object, to: route.status(time, controller: controller),
        context.kinds[route.object.resource.groupResource] ?? 0)
    }
  }

  /// The NginxProxy in a GatewayClass's `parametersRef`.
  private func parameters(of gatewayClass: CustomObject, _ context: ReconcileContext)
    -> CustomObject?
  {
    guard let reference = gatewayClass.content[path: ["spec", "parametersRef"]] else { return nil }
    let key = ObjectKey(
      reference["namespace"]?.string ?? "", reference["name"]?.string ?? "")
    return context.all(Self.proxies).first { $0.key == key }
  }

  // MARK: Status

  private func report(_ classes: [CustomObject], hasProxy: Bool, _ context: inout ReconcileContext)
  {
    let kind = context.kinds["gatewayclasses." + Self.group] ?? 0
    for gatewayClass in classes {
      var conditions = GatewayConditions(GatewayConditions.classAccepted)
      if gatewayClass.name != className {
        conditions = GatewayConditions(GatewayConditions.classIgnored)
      } else {
        let recommended = Self.supported[Self.minorVersion(version)]
        if let recommended, let installed = installedVersion(context),
          Self.minorVersion(installed) != Self.minorVersion(recommended)
        {
          conditions.add(GatewayConditions.otherVersion(than: recommended))
        }
        if let name = gatewayClass.content[path: ["spec", "parametersRef", "name"]]?.string {
          conditions.add(
            hasProxy
              ? GatewayConditions.parametersResolved : GatewayConditions.parametersMissing(name))
        }
      }
      context.setStatus(
        gatewayClass,
        to: ["conditions": conditions.tree(Time(context.now), gatewayClass.metadata.generation)],
        kind)
    }
  }

  private static func minorVersion(_ version: String) -> String {
    version.split(separator: ".").prefix(2).joined(separator: ".")
  }

  /// The installed Gateway API version, from the CRD's `bundle-version` annotation.
  private func installedVersion(_ context: ReconcileContext) -> String? {
    context.cache.get(CustomResourceDefinition.self, ObjectKey("", "gateways." + Self.group))?
      .metadata.annotations[Self.group + "/bundle-version"]
  }

  private func report(
    _ gateway: GatewayGraph.Gateway, _ objects: GatewayObjects, _ context: inout ReconcileContext
  ) {
    let service = context.cache.get(Service.self, objects.key)
    // Wait for the Service, because the status includes its address.
    if gateway.isValid, service == nil { return }
    var addresses: [String] = []
    if let service, service.spec.type == "LoadBalancer" {
      let ingressPoints = service.status.loadBalancer["ingress"]?.array ?? []
      addresses = ingressPoints.compactMap { $0["ip"]?.string ?? $0["hostname"]?.string }
    } else if let service {
      addresses = [service.spec.clusterIP]
    }
    context.setStatus(
      gateway.object, to: gateway.status(Time(context.now), addresses: addresses),
      context.kinds["gateways." + Self.group] ?? 0)
  }

  // MARK: nginx

  /// Creates a Gateway's missing objects, and keeps its Service's ports in line with the listeners.
  private func provision(_ objects: GatewayObjects, _ context: inout ReconcileContext) {
    if context.cache.get(ServiceAccount.self, objects.key) == nil {
      context.create(objects.account, Catalog.serviceAccounts)
    }
    if let service = context.cache.get(Service.self, objects.key) {
      syncPorts(service, objects.service, &context)
    } else {
      context.create(objects.service, Catalog.services)
    }
    if context.cache.get(Deployment.self, objects.key) == nil {
      context.create(objects.deployment, Catalog.deployments)
    }
  }

  private func syncPorts(
    _ service: Object<Service>, _ desired: Value, _ context: inout ReconcileContext
  ) {
    let ports = desired[path: ["spec", "ports"]]?.array ?? []
    let currentPorts = service.spec.ports.map { Int64($0.port) }.sorted()
    guard ports.compactMap({ $0["port"]?.int }) != currentPorts else { return }
    var tree = service.tree
    tree.set("spec", "ports", to: .array(ports))
    context.update(service, to: tree, Catalog.services)
  }

  /// Generates a Gateway's configuration and sends it to each of its nginx pods.
  private func configure(
    _ gateway: GatewayGraph.Gateway, _ routes: [GatewayRoute], _ objects: GatewayObjects,
    _ context: inout ReconcileContext
  ) {
    let cache = context.cache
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
    for pod in context.all(Pod.self, in: objects.key.namespace)
    where !pod.metadata.isBeingDeleted
      && pod.metadata.labels["app.kubernetes.io/name"] == objects.key.name
      && pod.metadata.labels["app.kubernetes.io/instance"] == instance
    {
      context.configure(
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
