import Cluster
import Files
import Messages
import Resources
import Servers

// Connects nginx's decisions with the Ingresses and routes that configure it.
extension Investigation {
  /// Returns the learner's file behind a bind-mounted nginx configuration. The line number is
  /// included if exactly one line has the directive.
  func origin(ofDirective name: String, in path: String, at place: Place) -> Origin? {
    guard place.machineName == Place.workstationName,
      let volume = account(at: place)?.surroundings.volumes.holding(path),
      case .host(let source) = volume.kind,
      let loaded = world.servers(at: place).flatMap(\.loaded).first(where: { $0.path == path })
    else { return nil }
    let lines: [Substring] = (FileNode(loaded.content).text ?? "").split(
      omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    let found: [Int] = lines.indices.filter {
      lines[$0].split(whereSeparator: \.isWhitespace).contains(name[...])
    }
    let file: String = source + path.dropFirst(volume.point.count)
    return Origin(
      found.isEmpty ? path : name,
      from: .file(file.fromHome, line: found.count == 1 ? found[0] + 1 : nil))
  }

  /// Returns the backend's log as evidence of the path that the proxy forwarded.
  func backendLog(of request: SentRequest) -> [Evidence] {
    guard let place = request.upstream.first?.server?.place,
      request.upstream.first?.decision != nil, let sent = request.decision?.forwarded?.request
    else { return [] }
    return world.logEvidence(at: place, shows: sent.method + " " + sent.path)
  }

  /// True if a proxy stripped a prefix, and its backend has the file neither with nor without it.
  func backendLacksFile(of request: SentRequest) -> Bool {
    guard let path = request.decision?.path, let sent = request.decision?.forwarded?.request.path,
      sent != path, path.hasSuffix(sent),
      let place = request.upstream.first?.server?.place,
      case .missingFile(let file, _)? = request.upstream.first?.refusal
    else { return false }
    return (try? world.fileView(at: place).find(file.dropLast(sent.count) + path, world.files))
      == nil
  }

  /// Why a client that asked ingress-nginx for a name got the default certificate.
  func reasons(forDefaultCertificateOf host: String, _ shown: [Evidence]) -> [Reason] {
    let owners: [Object<Ingress>] = all(Ingress.self).filter {
      rules(of: $0).contains { !$0.host.isEmpty && $0.covers(host: host) }
    }
    guard owners.allSatisfy(\.spec.tls.isEmpty) else { return reasons(forCertificateOf: host) }
    return [
      Reason(
        owners.first.map { .init($0) } ?? .command, .missing(.field("spec.tls")),
        Text(
          "No Ingress has both a rule and a tls entry for \(host), the name in the URL (SNI), so ingress-nginx presents its default certificate",
          "没有 Ingress 同时为 URL 中的名称 \(host)（SNI）配置规则和 tls，因此 ingress-nginx 出示了默认证书"),
        fix: Text(
          "List the host in the rules and in spec.tls, and put it in the URL (curl --resolve); a Host header is not enough",
          "在 rules 和 spec.tls 中都写上主机名，并在 URL 中使用它（curl --resolve）；只设置 Host 请求头不够"),
        evidence: shown + [Evidence("kubectl get ingress -A")])
    ]
  }

  /// Why ingress-nginx presents its default certificate for a host.
  func reasons(forCertificateOf host: String) -> [Reason] {
    all(Ingress.self).filter { $0.spec.rules.contains { $0.host == host } }
      .compactMap { rejection(of: $0) ?? world.ingressStore.certificateReason(for: host, $0) }
  }

  package func rules(of record: any Record) -> [ProxyRule] {
    (record as? Object<Ingress>).map(world.ingressStore.rules)
      ?? (record as? CustomObject)?.proxyRules(world.api) ?? []
  }

  /// Why no controller applies an Ingress, a Gateway or a route.
  package func rejection(of record: any Record) -> Reason? {
    if let object = record as? CustomObject { return object.gatewayReason(world.api) }
    guard let ingress = record as? Object<Ingress> else { return nil }
    return world.isGKE && GKEIngressController.selects(ingress)
      ? nil : world.ingressStore.unservedReason(of: ingress)
  }

  /// Explains why a rule's backend Service cannot serve requests; nil if it can.
  func backend(of rule: ProxyRule, hasFailed: Bool = false) -> Reason? {
    if rule.isRedirect { return nil }
    let title: String = rule.owner.title
    let owner: Reason.Subject = .init(rule.owner)
    let table = world.api.store.tables[Catalog.services]
    let key = rule.service
    guard let service = table[key] as? Object<Service> else {
      return .missing(Service.resource, key, among: table, for: title, owner, field: "backend")
    }
    var port = service.spec.ports.first { ["\($0.port)", $0.name].contains(rule.port) }
    if rule.owner is Object<Ingress>, !world.isGKE { port = service.nginxPort(rule.port) }
    let causes: [Reason] = reasons(of: service, port, named: rule.port, hasFailed: hasFailed)
    guard causes.contains(where: { $0.severity > .remark }) else { return nil }
    let goal: String = "\(key.name):\(rule.port)"
    let text = Text("\(title) routes to \(goal)", "\(title) 把请求转发到 \(goal)")
    return Reason(
      owner, .symptom, text,
      evidence: [.describe(rule.owner, shows: rule.owner is Object<Ingress> ? goal : key.name)]
    )
    .because(causes)
  }
}
