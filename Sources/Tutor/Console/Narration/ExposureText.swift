import Cluster
import Resources
import Tree

/// Where requests for a Service, an Ingress or an HTTPRoute end, for whoever asks why they fail.
struct ExposureText {
  @Shared private var world: World
  private let language: Language

  init(_ world: World, _ language: Language) {
    self.world = world
    self.language = language
  }

  /// Empty for objects of other kinds.
  func text(of record: any Record) -> String {
    let lines: [Text]
    if let ingress = record as? Object<Ingress> {
      lines = reader(of: ingress).map { [$0] } ?? paths(of: ingress)
    } else if let route = record as? CustomObject, route.resource.kind == "HTTPRoute" {
      lines = parents(of: route) + (isAccepted(route) ? backends(of: route) : [])
    } else if let service = record as? Object<Service> {
      lines = ServiceFaults(service, world).lines
    } else {
      return ""
    }
    guard !lines.isEmpty else { return "" }
    return Text("Its requests:\n", "它的请求：\n")[language]
      + lines.map { "  " + $0[language] + "\n" }.joined()
  }

  // MARK: Ingresses

  /// Why no controller reads an Ingress; nil where one does.
  private func reader(of ingress: Object<Ingress>) -> Text? {
    let classes = all(IngressClass.self)
    let names = classes.map(\.name).joined(separator: ", ")
    let others = Text(
      names.isEmpty ? "there is none in this cluster" : "there is \(names)",
      names.isEmpty ? "集群中一个也没有" : "现有 \(names)")
    let old = ingress.metadata.annotations["kubernetes.io/ingress.class"]
    guard let name = ingress.spec.ingressClassName ?? old else {
      return Text(
        "404: it names no IngressClass (\(others.english)), so no controller handles it",
        "404：它没有指定 IngressClass（\(others.chinese)），因此没有控制器读取它")
    }
    guard let own = classes.first(where: { $0.name == name }) else {
      return Text(
        "404: there is no IngressClass \(name) (\(others.english)), so no controller handles it",
        "404：不存在 IngressClass \(name)（\(others.chinese)），因此没有控制器读取它")
    }
    let flag = "--controller-class=" + own.body.spec.controller
    let isRead = all(Pod.self).contains { pod in
      pod.isReady && pod.spec.containers.contains { $0.args.contains(flag) }
    }
    // Of other controllers the model knows nothing.
    guard !isRead, own.body.spec.controller == World.ingressController else { return nil }
    return Text(
      "no response: the controller \(own.body.spec.controller) has no ready pods",
      "无人应答：控制器 \(own.body.spec.controller) 没有就绪的 Pod")
  }

  private func paths(of ingress: Object<Ingress>) -> [Text] {
    var lines: [Text] = []
    for rule in ingress.spec.rules {
      for path in rule.http?.paths ?? [] {
        guard let service = path.backend.service else { continue }
        let isExact = path.pathType == "Exact"
        let place = (rule.host.isEmpty ? "*" : rule.host) + (path.path.isEmpty ? "/" : path.path)
        let end = end(
          of: ObjectKey(ingress.namespace, service.name), number: Int64(service.port.number),
          name: service.port.name)
        lines.append(
          Text(
            place + (isExact ? " (Exact: 404 for all below it)" : "") + ": " + end.english,
            place + (isExact ? "（Exact：其下的路径为 404）" : "") + "：" + end.chinese))
      }
    }
    if let service = ingress.spec.defaultBackend?.service {
      let end = end(
        of: ObjectKey(ingress.namespace, service.name), number: Int64(service.port.number),
        name: service.port.name)
      lines.append(Text("all others: " + end.english, "其余请求：" + end.chinese))
    }
    return lines
  }

  // MARK: Routes

  /// True where a Gateway sends requests by it.
  private func isAccepted(_ route: CustomObject) -> Bool {
    let parents: [Value] = route.content[path: ["status", "parents"]]?.array ?? []
    return parents.flatMap { (parent: Value) -> [Value] in parent["conditions"]?.array ?? [] }
      .contains { $0["type"]?.string == "Accepted" && $0["status"]?.string == "True" }
  }

  /// The complaints of a route's Gateways.
  private func parents(of route: CustomObject) -> [Text] {
    let said = route.content[path: ["status", "parents"]]?.array ?? []
    var lines: [Text] = []
    for reference in route.content[path: ["spec", "parentRefs"]]?.array ?? [] {
      let name = reference["name"]?.string ?? ""
      let namespace = reference["namespace"]?.string ?? route.namespace
      let answers = said.filter {
        $0["parentRef"]?["name"]?.string == name
          && $0["parentRef"]?["namespace"]?.string ?? namespace == namespace
      }
      if answers.isEmpty {
        let isThere = customs("gateways").contains { $0.key == ObjectKey(namespace, name) }
        lines.append(
          isThere
            ? Text(
              "no controller handles Gateway \(name); check its GatewayClass",
              "没有控制器负责 Gateway \(name)：请查看它的 gatewayClassName")
            : Text(
              "there is no Gateway \(name) in namespace \(namespace)",
              "命名空间 \(namespace) 中不存在 Gateway \(name)"))
      }
      for condition in answers.flatMap({ $0["conditions"]?.array ?? [] })
      where condition["status"]?.string == "False" {
        let status = condition["type"]?.string == "ResolvedRefs" ? "500" : "404"
        let (reason, message) = (
          condition["reason"]?.string ?? "", condition["message"]?.string ?? ""
        )
        lines.append(
          Text(
            "\(status) at Gateway \(name): \(reason): \(message)",
            "Gateway \(name) 返回 \(status)：\(reason)：\(message)"))
      }
    }
    return lines
  }

  private func backends(of route: CustomObject) -> [Text] {
    var lines: [Text] = []
    for rule in route.content[path: ["spec", "rules"]]?.array ?? [] {
      let places = (rule["matches"]?.array ?? []).map { $0["path"]?["value"]?.string ?? "/" }
        .reduce(into: [String]()) { if !$0.contains($1) { $0.append($1) } }
      for reference in rule["backendRefs"]?.array ?? [] {
        let key = ObjectKey(
          reference["namespace"]?.string ?? route.namespace, reference["name"]?.string ?? "")
        // Faults of the reference itself are among the Gateway's complaints.
        guard let port = reference["port"]?.int,
          let service = world.api.store.get(Service.self, key),
          service.spec.ports.contains(where: { Int64($0.port) == port })
        else { continue }
        let end = end(of: key, number: port, name: "")
        let place = places.joined(separator: ", ")
        lines.append(Text(place + ": " + end.english, place + "：" + end.chinese))
      }
    }
    return lines
  }

  // MARK: Services

  /// The Service and pods that answer, or the status of the error and its cause.
  private func end(of key: ObjectKey, number: Int64, name: String) -> Text {
    guard let service = world.api.store.get(Service.self, key) else {
      return Text(
        "503, there is no Service \(key.name) in namespace \(key.namespace)",
        "503，命名空间 \(key.namespace) 中不存在 Service \(key.name)")
    }
    let port = service.spec.ports.first {
      name.isEmpty ? Int64($0.port) == number : $0.name == name
    }
    guard let port else {
      let wanted = name.isEmpty ? "\(number)" : name
      let known = service.spec.ports.map { one in
        one.name.isEmpty ? "\(one.port)" : "\(one.name) (\(one.port))"
      }.joined(separator: ", ")
      return Text(
        "503, Service \(key.name) has no port \(wanted); it has \(known)",
        "503，Service \(key.name) 没有端口 \(wanted)；它的端口是 \(known)")
    }
    let ready = all(EndpointSlice.self).filter {
      $0.namespace == key.namespace && $0.metadata.labels[EndpointSlice.serviceLabel] == key.name
        && $0.body.ports.contains { $0.name ?? "" == port.name }
    }.flatMap { $0.body.endpoints }.count { $0.conditions.ready ?? true }
    if ready > 0 {
      return Text(
        "Service \(key.name), pods ready: \(ready)", "Service \(key.name)，就绪的 Pod：\(ready)")
    }
    let labels = service.spec.selector.selectorText
    let pods = all(Pod.self).count { pod in
      pod.namespace == key.namespace && !service.spec.selector.isEmpty
        && Selector(labels: service.spec.selector).matches(pod.metadata.labels)
    }
    if pods == 0 {
      return Text(
        "503, no pod matches the selector of Service \(key.name) (\(labels))",
        "503，没有 Pod 带有 Service \(key.name) 所选择的标签（\(labels)）")
    }
    return Text(
      "503, Service \(key.name) selects \(pods) pods, but none is ready on port \(port.port)",
      "503，Service \(key.name) 选中了 \(pods) 个 Pod，但端口 \(port.port) 上没有就绪的")
  }

  private func all<K: Kind>(_ kind: K.Type) -> [Object<K>] {
    world.api.store.tables[Catalog.index(of: kind)].sorted().compactMap { $0 as? Object<K> }
  }

  private func customs(_ plural: String) -> [CustomObject] {
    world.api.records(of: plural + ".gateway.networking.k8s.io").compactMap { $0 as? CustomObject }
  }
}
