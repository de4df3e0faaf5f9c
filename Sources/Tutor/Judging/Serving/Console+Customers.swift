import Cluster
import Console
import Narration
import Pictures
import Resources
import Tree

/// Finds the applications of a world, and the clients that can reach them.
extension Console {
  /// The most URLs of one kind that are tried in search of an application.
  private static let mostTriedURLs: Int = 20

  /// The outermost customer whose request for a URL is served. The name of a Service, without
  /// a port, stands for its most public address.
  package func servedCustomer(of url: WebAddress) -> Customer? {
    let service: (any Record)? = url.statedPort == nil ? service(named: url.host) : nil
    let urls: [WebAddress] = service.map { self.urls(of: $0, path: url.path) } ?? [url]
    return urls.lazy.flatMap(customers(of:)).first { $0.reply(in: self)?.isServed == true }
  }

  /// The customers of the most public URLs that answer: those of routes, or else of exposed
  /// Services, or else of any Service.
  package var servedCustomers: [Customer] {
    let services: [any Record] = records(ofKind: "services").filter {
      $0.isApplication && $0.tree[["spec", "selector"]] != nil
    }
    let exposed: [any Record] = services.filter { $0.tree.text(at: ".spec.type") != "ClusterIP" }
    let groups: [[WebAddress]] =
      [routeURLs]
      + [exposed, services].map { $0.compactMap { WebAddress("\($0.name).\($0.namespace)") } }
    let served = groups.lazy.map { $0.prefix(Self.mostTriedURLs).compactMap(servedCustomer(of:)) }
    return served.first { !$0.isEmpty } ?? []
  }

  /// The ways to request a URL, from the outside in.
  func customers(of url: WebAddress) -> [Customer] {
    if let service = service(named: url.host) {
      return insiders(of: url, .service(service.key))
    }
    if world.isClusterIP(url.host) { return insiders(of: url, .resolver) }
    let lookups: [Customer.Lookup] = [.resolver] + publicAddresses(of: url.host).map { .record($0) }
    return [Place.workstationName, Place.outsideName].flatMap { machine in
      lookups.map { Customer(url: url, machine: machine, lookup: $0) }
    }
  }

  /// A customer on the ready node with the fewest applications, so that requests cross the pod
  /// network.
  private func insiders(of url: WebAddress, _ lookup: Customer.Lookup) -> [Customer] {
    let pods: [Object<Pod>] = records(ofKind: "pods").compactMap { $0 as? Object<Pod> }
    let loads = Dictionary(grouping: pods.filter { $0.isApplication }, by: \.spec.nodeName)
    let ready: [String] = records(ofKind: "nodes").filter { node in
      node.tree.list(at: ".status.conditions").contains {
        $0["type"] == "Ready" && $0["status"] == "True"
      }
    }.map { $0.name }
    let node: String? = ready.min { loads[$0]?.count ?? 0 < loads[$1]?.count ?? 0 }
    return node.map { [Customer(url: url, machine: $0, lookup: lookup)] } ?? []
  }

  /// The Service with a DNS name such as `web`, `web.shop` or `web.shop.svc.cluster.local`.
  private func service(named host: String) -> (any Record)? {
    let labels: [String] = host.split(separator: ".").map(String.init)
    guard ["svc", "cluster", "local"].starts(with: labels.dropFirst(2)) else { return nil }
    let namesakes: [any Record] = records(ofKind: "services").filter { $0.name == labels[0] }
    let namespace: String = labels.dropFirst().first ?? "default"
    return namesakes.first { $0.namespace == namespace }
      ?? (labels.count == 1 && namesakes.count == 1 ? namesakes[0] : nil)
  }

  private func urls(of service: any Record, path: String) -> [WebAddress] {
    let external: String = service.tree.text(at: ".status.loadBalancer.ingress[0].ip")
    let isDefault: Bool = service.namespace == "default"
    let name: String = isDefault ? service.name : "\(service.name).\(service.namespace)"
    let ports: [Int] = service.tree.list(at: ".spec.ports").compactMap { $0["port"]?.int }.map(
      Int.init)
    return [external, name].filter { !$0.isEmpty }.flatMap { host in
      ports.map { WebAddress(host: host, port: $0, path: path) }
    }
  }

  /// For each host of an Ingress or an HTTPRoute, the URL of its first path.
  private var routeURLs: [WebAddress] {
    var found: [(host: String, path: String)] = []
    for ingress in records(ofKind: "ingresses") {
      let address: String = ingress.tree.text(at: ".status.loadBalancer.ingress[0].ip")
      found += ingress.tree.list(at: ".spec.rules").map {
        ($0["host"]?.string ?? address, $0.text(at: ".http.paths[0].path"))
      }
    }
    for route in records(ofKind: "httproutes") {
      let path: String = route.tree.text(at: ".spec.rules[0].matches[0].path.value")
      found += route.tree.list(at: ".spec.hostnames").map { ($0.brief, path) }
    }
    var hosts: Set<String> = []
    return found.filter { hosts.insert($0.host).inserted }.compactMap {
      WebAddress($0.host + ($0.path == "/" ? "" : $0.path))
    }
  }

  /// The addresses to which the owner of an Ingress or an HTTPRoute would point its host.
  private func publicAddresses(of host: String) -> [String] {
    let ingresses: [any Record] = records(ofKind: "ingresses").filter {
      $0.tree.list(at: ".spec.rules").contains { $0["host"]?.string == host }
    }
    let isRouted: Bool = records(ofKind: "httproutes").contains {
      $0.tree.list(at: ".spec.hostnames").contains(.string(host))
    }
    let gateways: [any Record] = isRouted ? records(ofKind: "gateways") : []
    let addresses: [String] =
      ingresses.map { $0.tree.text(at: ".status.loadBalancer.ingress[0].ip") }
      + gateways.map { $0.tree.text(at: ".status.addresses[0].value") }
    return Set(addresses).subtracting([""]).sorted()
  }
}

extension Record {
  /// False for Kubernetes itself, its add-ons, and the proxies of Ingress and Gateway controllers.
  var isApplication: Bool {
    !namespace.isSystemNamespace && !["ingress-nginx", "nginx-gateway"].contains(namespace)
      && metadata.labels["gateway.networking.k8s.io/gateway-name"] == nil
  }
}
