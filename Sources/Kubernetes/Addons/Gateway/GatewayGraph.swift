import Resources
import Tree

/// The Gateways of a class with their listeners, and the routes that are attached to them.
struct GatewayGraph: Sendable {
  static let group = "gateway.networking.k8s.io"
  /// The nginx `server_name` pattern that matches every host.
  static let anyHost = "~^"

  /// A Gateway with its validated listeners.
  struct Gateway: Sendable {
    let object: CustomObject
    var listeners: [GatewayListener] = []
    var conditions = GatewayConditions()
    /// False if its GatewayClass does not exist.
    var isValid = true
  }

  private(set) var gateways: [Gateway]
  private(set) var routes: [GatewayRoute]

  init(_ context: ReconcileContext, className: String, hasClass: Bool) {
    let references = GatewayReferences(context)
    gateways = context.all("gateways." + Self.group)
      .filter { $0.content[path: ["spec", "gatewayClassName"]]?.string == className }
      .map { Self.gateway($0, references, hasClass: hasClass) }
    routes = ["httproutes.", "grpcroutes."].flatMap { context.all($0 + Self.group) }
      .map { GatewayRoute($0, references) }
    for index in routes.indices { attach(index, references) }
    // Ignore routes that refer to none of this controller's Gateways.
    routes.removeAll { $0.parents.isEmpty }
  }

  private static func gateway(
    _ object: CustomObject, _ references: GatewayReferences, hasClass: Bool
  ) -> Gateway {
    var gateway = Gateway(object: object)
    guard hasClass else {
      gateway.isValid = false
      gateway.conditions.add(
        GatewayConditions.gatewayRefused("Invalid", "GatewayClass doesn't exist"))
      return gateway
    }
    for tree in object.content[path: ["spec", "listeners"]]?.array ?? [] {
      var listener = GatewayListener(tree)
      listener.validate(tree, in: object.namespace, references)
      gateway.listeners.append(listener)
    }
    for index in gateway.listeners.indices {
      let listener = gateway.listeners[index]
      let hasProtocolConflict = gateway.listeners.contains {
        $0.port == listener.port && $0.scheme != listener.scheme
          && GatewayListener.protocols.contains($0.scheme)
      }
      if hasProtocolConflict {
        gateway.listeners[index].invalidate(GatewayConditions.listenerConflict(on: listener.port))
      }
    }
    return gateway
  }

  // MARK: Routes

  private mutating func attach(_ routeIndex: Int, _ references: GatewayReferences) {
    let object = routes[routeIndex].object
    for reference in object.content[path: ["spec", "parentRefs"]]?.array ?? [] {
      let key = ObjectKey(
        reference["namespace"]?.string ?? object.namespace, reference["name"]?.string ?? "")
      guard (reference["kind"]?.string ?? "Gateway") == "Gateway",
        (reference["group"]?.string ?? Self.group) == Self.group,
        let gateway = gateways.firstIndex(where: { $0.object.key == key })
      else { continue }
      let section = reference["sectionName"]?.string
      let port = reference["port"]?.int
      // A route gets no status for a Gateway without listeners.
      if section == nil, port == nil, gateways[gateway].listeners.isEmpty { continue }
      var parent = GatewayRoute.Parent(gateway: key, listener: section)
      let listenerIndexes = gateways[gateway].listeners.indices.filter { index in
        let listener = gateways[gateway].listeners[index]
        return (section == nil || section == listener.name)
          && (port == nil || port == listener.port)
      }
      // When only one listener applies, name it even though the route did not.
      if section == nil, port == nil, listenerIndexes.count == 1 {
        parent.listener = gateways[gateway].listeners[listenerIndexes[0]].name
      }
      bind(routes[routeIndex], to: listenerIndexes, of: gateway, &parent, references)
      routes[routeIndex].parents.append(parent)
    }
  }

  /// Attaches a route to those of the listeners that accept it. If none does, sets
  /// `parent.failure`.
  private mutating func bind(
    _ route: GatewayRoute, to listenerIndexes: [Int], of gateway: Int,
    _ parent: inout GatewayRoute.Parent,
    _ references: GatewayReferences
  ) {
    guard !listenerIndexes.isEmpty else {
      parent.failure = GatewayConditions.noMatchingParent
      return
    }
    var isAllowed = false
    let namespace = references.namespace(route.object.namespace)
    for index in listenerIndexes {
      let listener = gateways[gateway].listeners[index]
      guard
        listener.allows(
          route.object.resource.kind, in: namespace, gateway: gateways[gateway].object.namespace)
      else { continue }
      isAllowed = true
      // A hostname that another listener on the same port names exactly is left to that listener.
      let otherListenersHosts = gateways[gateway].listeners.filter {
        $0.port == listener.port && $0.name != listener.name && !$0.host.isEmpty
      }.map(\.host)
      let hosts = listener.hosts(of: route.hosts)
      guard !hosts.isEmpty else { continue }
      gateways[gateway].listeners[index].attachedRoutes += 1
      parent.hosts.append((listener.name, hosts.filter { !otherListenersHosts.contains($0) }))
    }
    if parent.hosts.isEmpty {
      parent.failure =
        isAllowed ? GatewayConditions.noMatchingHostname : GatewayConditions.notAllowed
    } else if !listenerIndexes.contains(where: { gateways[gateway].listeners[$0].isValid }) {
      parent.failure = GatewayConditions.listenerInvalid
    }
  }
}

extension GatewayGraph.Gateway {
  /// The Gateway's status, with the addresses at which it is reachable.
  func status(_ time: Time, addresses: [String]) -> Value {
    let generation = object.metadata.generation
    guard isValid else { return ["conditions": conditions.tree(time, generation)] }
    var all = GatewayConditions(GatewayConditions.gatewayAccepted)
    let valid = listeners.count { $0.isValid }
    if valid == 0 {
      all.add(
        GatewayConditions.gatewayRefused("ListenersNotValid", "Gateway has no valid listeners"))
    } else if valid < listeners.count {
      all.add(GatewayConditions.someListenersInvalid)
    }
    var status: Value = [
      "conditions": all.tree(time, generation),
      "listeners": .array(listeners.map { $0.status(time, generation) }),
    ]
    if !addresses.isEmpty {
      status["addresses"] = .array(
        addresses.map { ["type": "IPAddress", "value": .string($0)] })
    }
    return status
  }
}
