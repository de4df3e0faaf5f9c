import Resources
import Tree

/// A Gateway's listener, which accepts requests for a port, protocol and hostname.
struct GatewayListener: Sendable {
  let name: String
  let port: Int64
  /// The `protocol` field. Only those in `protocols` are valid.
  let scheme: String
  /// The hostname; empty for any host.
  let host: String
  /// `allowedRoutes.namespaces.from`: `Same`, `All` or `Selector`.
  let allowedNamespaces: String
  let selector: Selector
  /// The route kinds that may attach (`allowedRoutes.kinds`).
  let kinds: [Value]
  private(set) var conditions = GatewayConditions()
  private(set) var isValid = true
  /// The Secret with its certificate.
  private(set) var certificate: ObjectKey?
  var attachedRoutes = 0

  static let protocols = ["HTTP", "HTTPS"]
  private static let routeKinds: [String] = ["HTTPRoute", "GRPCRoute"]

  init(_ tree: Value) {
    name = tree["name"]?.string ?? ""
    port = tree["port"]?.int ?? 0
    scheme = tree["protocol"]?.string ?? ""
    host = tree["hostname"]?.string ?? ""
    let namespaces = tree["allowedRoutes"]?["namespaces"]
    allowedNamespaces = namespaces?["from"]?.string ?? "Same"
    let labels = namespaces?["selector"].flatMap { try? LabelSelector(tree: $0) }
    selector = labels?.requirements ?? .nothing
    let defaultKinds = Self.routeKinds.map { kind -> Value in
      ["group": .string(GatewayGraph.group), "kind": .string(kind)]
    }
    kinds = tree["allowedRoutes"]?["kinds"]?.array ?? defaultKinds
  }

  mutating func invalidate(_ conditions: [StandardCondition]) {
    self.conditions.add(conditions)
    isValid = false
  }

  /// Marks the listener invalid if its own settings are wrong. `GatewayGraph` checks for conflicts
  /// between listeners.
  mutating func validate(_ tree: Value, in namespace: String, _ references: GatewayReferences) {
    guard Self.protocols.contains(scheme) else {
      return invalidate(
        GatewayConditions.listenerRefused(
          "UnsupportedProtocol",
          "protocol: Unsupported value: \(quoted(scheme)): supported values: \"HTTP\", \"HTTPS\", \"TLS\""
        ))
    }
    if let unsupported = kinds.first(where: { !Self.isSupported($0) }) {
      let name: String =
        (unsupported["group"]?.string ?? GatewayGraph.group) + "/"
        + (unsupported["kind"]?.string ?? "")
      return invalidate(
        GatewayConditions.routeKindRefused(
          "Unsupported route kind for protocol \(scheme) \(quoted(name))"))
    }
    let tls = tree["tls"]
    if scheme == "HTTP" {
      guard tls != nil else { return }
      return invalidate(
        GatewayConditions.listenerRefused(
          "UnsupportedValue", "tls: Forbidden: tls is not supported for HTTP listener"))
    }
    guard let tls else {
      return invalidate(
        GatewayConditions.listenerRefused(
          "UnsupportedValue", "TLS: Required value: tls must be defined for HTTPS listener"))
    }
    guard let reference = tls["certificateRefs"]?[0] else {
      return invalidate(
        GatewayConditions.certificateRefused(
          "InvalidCertificateRef",
          "tls.certificateRefs: Required value: certificateRefs must be defined for TLS mode terminate"
        ))
    }
    for (field, supported) in [("kind", "Secret"), ("group", "")] {
      guard let actual = reference[field]?.string, actual != supported else { continue }
      return invalidate(
        GatewayConditions.certificateRefused(
          "InvalidCertificateRef",
          "tls.certificateRefs[0].\(field): Unsupported value: \(quoted(actual)): supported values: \(quoted(supported))"
        ))
    }
    let key = ObjectKey(
      reference["namespace"]?.string ?? namespace, reference["name"]?.string ?? "")
    if key.namespace != namespace,
      !references.allow("Secret", key, from: "Gateway", in: namespace)
    {
      return invalidate(
        GatewayConditions.certificateRefused(
          "RefNotPermitted",
          "Certificate ref to secret \(key.text) not permitted by any ReferenceGrant"))
    }
    if let problem = references.problem(ofCertificate: key) {
      return invalidate(
        GatewayConditions.certificateRefused(
          "InvalidCertificateRef",
          "tls.certificateRefs[0]: Invalid value: \(quoted(key.text)): \(problem)"))
    }
    certificate = key
  }

  private static func isSupported(_ kind: Value) -> Bool {
    (kind["group"]?.string ?? GatewayGraph.group) == GatewayGraph.group
      && routeKinds.contains(kind["kind"]?.string ?? "")
  }

  /// True if a route of this kind and namespace may attach. `gateway` is the Gateway's namespace.
  func allows(_ kind: String, in namespace: Object<Namespace>?, gateway: String) -> Bool {
    guard kinds.allSatisfy(Self.isSupported), kinds.contains(where: { $0["kind"]?.string == kind })
    else { return false }
    switch allowedNamespaces {
    case "All": return true
    case "Selector": return selector.matches(namespace?.metadata.labels ?? StringMap())
    default: return namespace?.name == gateway
    }
  }

  /// The intersection of a route's hostnames with the listener's; empty if they have none in
  /// common.
  func hosts(of route: [String]) -> [String] {
    if route.isEmpty { return [host.isEmpty ? GatewayGraph.anyHost : host] }
    return route.compactMap { Self.narrower(host, $0) }
  }

  /// The more specific of two hostnames if one covers the other; otherwise nil.
  private static func narrower(_ listener: String, _ route: String) -> String? {
    if listener.isEmpty || listener == route { return route }
    func covers(_ wide: String, _ narrow: String) -> Bool {
      wide.hasPrefix("*.") && narrow.hasSuffix(wide.dropFirst())
    }
    if covers(listener, route) { return route }
    return covers(route, listener) ? listener : nil
  }

  /// The listener's entry in the Gateway's status.
  func status(_ time: Time, _ generation: Int64) -> Value {
    var all = GatewayConditions(isValid ? GatewayConditions.listenerAccepted : [])
    all.add(conditions.all)
    return [
      "attachedRoutes": .int(Int64(attachedRoutes)),
      "conditions": all.tree(time, generation),
      "name": .string(name), "supportedKinds": .array(kinds.filter(Self.isSupported)),
    ]
  }
}
