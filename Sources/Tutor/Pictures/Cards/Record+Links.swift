import Cluster
import Narration
import Resources
import Tree

// The relations between API objects, other than ownership. Pictures, overviews and `map` all read
// them here.
extension Record {
  /// The links from the references and the selector in this object. A reference can name an object
  /// that does not exist, and still gets a link.
  ///
  /// - Parameter pods: the pods that a selector may match.
  func links(among pods: PodIndex) -> [CardGraph.Link] {
    let id: String = sceneID(of: self)
    func link(_ kind: CardGraph.Link.Kind, _ title: String, _ name: String, in namespace: String)
      -> [CardGraph.Link]
    {
      let target: String = title + " " + ObjectKey(namespace, name).text
      return name.isEmpty ? [] : [CardGraph.Link(from: id, to: target, kind: kind)]
    }
    var routes: [CardGraph.Link] {
      backends.flatMap { link(.routes, "Service", $0.service.name, in: $0.service.namespace) }
    }
    switch resource.kind {
    case "Pod":
      return ((self as? Object<Pod>)?.requiredObjects ?? []).map {
        CardGraph.Link(from: id, to: $0.id, kind: $0.isMounted ? .mounts : .uses)
      }
    case "Service", "NetworkPolicy", "PodDisruptionBudget":
      return pods.selected(by: self).map {
        CardGraph.Link(from: id, to: sceneID(of: $0), kind: .selects)
      }
    case "HorizontalPodAutoscaler":
      let target: Value = tree.value(at: ".spec.scaleTargetRef") ?? .null
      return link(.scales, target.text(at: ".kind"), target.text(at: ".name"), in: namespace)
    case "PersistentVolumeClaim":
      let spec: Value = tree["spec"] ?? .null
      return link(.uses, "PersistentVolume", spec.text(at: ".volumeName"), in: "")
        + link(.uses, "StorageClass", spec.text(at: ".storageClassName"), in: "")
    case "RoleBinding", "ClusterRoleBinding":
      let tree: Value = tree
      let role: String = tree.text(at: ".roleRef.kind")
      let accounts: [Value] = tree.list(at: ".subjects").filter { $0["kind"] == "ServiceAccount" }
      return link(.uses, role, tree.text(at: ".roleRef.name"), in: role == "Role" ? namespace : "")
        + accounts.flatMap {
          link(
            .uses, "ServiceAccount", $0.text(at: ".name"), in: $0["namespace"]?.string ?? namespace)
        }
    case "Ingress":
      let spec: Value = tree["spec"] ?? .null
      let secrets: [CardGraph.Link] = spec.list(at: ".tls").flatMap { (entry: Value) in
        link(.uses, "Secret", entry.text(at: ".secretName"), in: namespace).map {
          CardGraph.Link(from: id, to: $0.to, kind: .uses, labels: ["TLS " + entry.words(".hosts")])
        }
      }
      return routes + secrets
        + link(.uses, "IngressClass", spec.text(at: ".ingressClassName"), in: "")
    case "HTTPRoute":
      return gateways.map { CardGraph.Link(from: "Gateway " + $0.text, to: id, kind: .routes) }
        + routes
    default:
      guard self is CustomObject else { return [] }
      return link(.uses, "CustomResourceDefinition", resource.groupResource, in: "")
    }
  }

  /// The Gateways that an HTTPRoute names.
  var gateways: [ObjectKey] {
    tree.list(at: ".spec.parentRefs").map {
      ObjectKey($0["namespace"]?.string ?? namespace, $0.text(at: ".name"))
    }
  }

  /// The Services of an Ingress or an HTTPRoute, in the order of its rules.
  package var backends: [RouteBackend] {
    let spec: Value = tree["spec"] ?? .null
    let hosts: String = spec.list(at: ".hostnames").map(\.brief).joined(separator: ",")
    var backends: [RouteBackend] = []
    for rule in spec.list(at: ".rules") {
      backends += rule.list(at: ".http.paths").map {
        RouteBackend(
          service: ObjectKey(namespace, $0.text(at: ".backend.service.name")),
          match: rule.text(at: ".host") + $0.text(at: ".path"))
      }
      let paths: String = rule.list(at: ".matches").map { match in
        match.text(at: ".path.value")
          + match.list(at: ".headers").map { " \($0.text(at: ".name")): \($0.text(at: ".value"))" }
          .joined()
      }.joined(separator: ",")
      let targets: [Value] = rule.list(at: ".backendRefs")
      backends += targets.map {
        RouteBackend(
          service: ObjectKey($0["namespace"]?.string ?? namespace, $0.text(at: ".name")),
          match: hosts + paths, weight: targets.count > 1 ? $0["weight"]?.brief ?? "1" : nil)
      }
    }
    let fallback = ObjectKey(namespace, spec.text(at: ".defaultBackend.service.name"))
    return (backends + [RouteBackend(service: fallback)]).filter { !$0.service.name.isEmpty }
  }
}

package struct RouteBackend {
  package let service: ObjectKey
  /// The hosts, paths and headers that lead to it; nil for the default backend.
  var match: String?
  /// Nil for the only backend of a rule.
  var weight: String?
}

extension Object where K == Pod {
  /// The IDs of the ConfigMaps, Secrets, claims and the ServiceAccount that a pod requires.
  fileprivate var requiredObjects: [(id: String, isMounted: Bool)] {
    var ids: [String] = []
    func add(_ kind: String, _ source: Value?, _ field: String = "name") {
      guard let name = source?[field]?.string, !name.isEmpty, name != "kube-root-ca.crt",
        source?["optional"] != .bool(true)
      else { return }
      let id: String = kind + " " + namespace + "/" + name
      if !ids.contains(id) { ids.append(id) }
    }
    for volume in self.spec.volumes.map(\.tree) {
      add("ConfigMap", volume["configMap"])
      add("Secret", volume["secret"], "secretName")
      add("PersistentVolumeClaim", volume["persistentVolumeClaim"], "claimName")
      for source in volume["projected"]?["sources"]?.array ?? [] {
        add("ConfigMap", source["configMap"])
        add("Secret", source["secret"])
      }
    }
    let mounted: Int = ids.count
    for container in self.spec.initContainers + self.spec.containers {
      for source in container.rest["envFrom"]?.array ?? [] {
        add("ConfigMap", source["configMapRef"])
        add("Secret", source["secretRef"])
      }
      for variable in container.env.map(\.tree) {
        add("ConfigMap", variable["valueFrom"]?["configMapKeyRef"])
        add("Secret", variable["valueFrom"]?["secretKeyRef"])
      }
    }
    let account: String = self.spec.serviceAccountName
    if account != "default" { add("ServiceAccount", ["name": .string(account)]) }
    return ids.enumerated().map { ($0.element, $0.offset < mounted) }
  }
}

extension APIServer {
  /// The Ingresses, Gateways and HTTPRoutes of all namespaces.
  var entrances: [any Record] {
    let group: String = ".gateway.networking.k8s.io"
    let ingresses: [any Record] = store.tables[Catalog.index(of: Ingress.self)].sorted()
    // The Gateway API's kinds are custom resources.
    guard types.count > Catalog.builtIn.count else { return ingresses }
    return ingresses + records(of: "gateways" + group) + records(of: "httproutes" + group)
  }

  func endpoints(of service: any Record) -> [Endpoint] {
    store.tables[Catalog.endpointSlices]
      .sorted(namespace: service.namespace) {
        $0.metadata.labels[EndpointSlice.serviceLabel] == service.name
      }
      .flatMap { ($0 as? Object<EndpointSlice>)?.body.endpoints ?? [] }
  }

  /// Maps each Service's card ID to the card IDs of its ready pods.
  func readyEndpoints(in namespace: String? = nil) -> [String: Set<String>] {
    var pods: [String: Set<String>] = [:]
    let slices: [any Record] = store.tables[Catalog.endpointSlices].sorted(namespace: namespace)
    for case let slice as Object<EndpointSlice> in slices {
      guard let name = slice.metadata.labels[EndpointSlice.serviceLabel] else { continue }
      let endpoints: [Endpoint]? = slice.body.endpoints
      for endpoint in endpoints ?? [] where endpoint.conditions.ready != false {
        pods["Service \(slice.namespace)/\(name)", default: []].insert(
          "Pod \(slice.namespace)/\(endpoint.title)")
      }
    }
    return pods
  }
}
