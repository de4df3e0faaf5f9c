import Cluster
import Narration
import Resources
import Tree

// Adds Ingresses, Gateways and HTTPRoutes to a `Panorama`, the model of what `map` draws. Each
// becomes a `Thing`, with a `Tie` (an arrow) to each backend Service.
extension Panorama {
  /// The kinds through which requests enter a cluster. Their `Thing.labels` holds host names.
  static let entrances = ["Ingress", "Gateway", "HTTPRoute"]

  /// The Ingresses, Gateways and HTTPRoutes of all namespaces.
  static func routes(of api: APIServer) -> [any Record] {
    let group = ".gateway.networking.k8s.io"
    let ingresses: [any Record] = api.store.tables[Catalog.index(of: Ingress.self)].sorted()
    // The Gateway API's kinds are custom resources.
    guard api.types.count > Catalog.builtIn.count else { return ingresses }
    return ingresses + api.records(of: "gateways" + group) + api.records(of: "httproutes" + group)
  }

  mutating func addRoutes(_ records: [any Record]) {
    for case let ingress as Object<Ingress> in records {
      var thing = Thing(id: sceneID(of: ingress), kind: "Ingress", name: ingress.name)
      thing.state = ingress.status.loadBalancer.balancerAddresses.joined(separator: ",")
      thing.labels = ingress.spec.rules.map { $0.host.isEmpty ? "*" : $0.host }
        .joined(separator: ",")
      let backends =
        ingress.spec.rules.flatMap { $0.http?.paths ?? [] }.map(\.backend)
        + [ingress.spec.defaultBackend].compactMap { $0 }
      things.append(thing)
      link(thing.id, to: backends.compactMap { $0.service?.name }, in: ingress.namespace)
    }
    let custom = records.compactMap { $0 as? CustomObject }
    let gateways = custom.filter { $0.resource.kind == "Gateway" }
    for gateway in gateways {
      var thing = Thing(id: sceneID(of: gateway), kind: "Gateway", name: gateway.name)
      thing.state = (gateway.content[path: ["status", "addresses"]]?.array ?? [])
        .compactMap { $0["value"]?.string }.joined(separator: ",")
      thing.labels = (gateway.content[path: ["spec", "listeners"]]?.array ?? [])
        .map { ($0["hostname"]?.string ?? "*") + ":\($0["port"]?.int ?? 0)" }
        .joined(separator: ",")
      things.append(thing)
    }
    for route in custom where route.resource.kind == "HTTPRoute" {
      var thing = Thing(id: sceneID(of: route), kind: "HTTPRoute", name: route.name)
      thing.labels = (route.content[path: ["spec", "hostnames"]]?.array ?? [])
        .compactMap(\.string).joined(separator: ",")
      let parent = route.content[path: ["spec", "parentRefs"]]?[0]
      let key = ObjectKey(
        parent?["namespace"]?.string ?? route.namespace, parent?["name"]?.string ?? "")
      thing.parent = gateways.first { $0.key == key }.map { sceneID(of: $0) }
      things.append(thing)
      let rules = route.content[path: ["spec", "rules"]]?.array ?? []
      link(
        thing.id,
        to: rules.flatMap { $0["backendRefs"]?.array ?? [] }.compactMap { $0["name"]?.string },
        in: route.namespace)
    }
  }

  private mutating func link(_ id: String, to services: [String], in namespace: String) {
    var seen: [String] = []
    for name in services where !seen.contains(name) {
      seen.append(name)
      ties.append(Tie(kind: .leads, from: id, to: "Service " + namespace + "/" + name))
    }
  }
}

extension Object where K == Service {
  /// A Service's node ports or load balancer address; empty if it is not exposed externally.
  var externalEndpoint: String {
    switch spec.type {
    case "NodePort": "NodePort " + spec.ports.map { "\($0.nodePort)" }.joined(separator: ",")
    case "LoadBalancer": status.loadBalancer.balancerAddresses.first ?? "<pending>"
    default: ""
    }
  }
}

extension Value {
  /// The addresses or names in a `status.loadBalancer`.
  var balancerAddresses: [String] {
    (self["ingress"]?.array ?? []).compactMap { $0["ip"]?.string ?? $0["hostname"]?.string }
  }
}
