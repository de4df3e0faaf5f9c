import Messages
import Resources
import Store

// Explains for `why` how ingress-nginx interprets an Ingress, and why it ignores one.
extension IngressStore {
  package func rules(of ingress: Object<Ingress>) -> [ProxyRule] {
    var rules: [ProxyRule] = []
    for (index, rule) in ingress.spec.rules.enumerated() {
      for (number, path) in (rule.http?.paths ?? []).enumerated() {
        guard let service = path.backend.service else { continue }
        rules.append(
          ProxyRule(
            owner: ingress, host: rule.host, path: path.path.isEmpty ? "/" : path.path,
            isExact: path.pathType == "Exact", service: ObjectKey(ingress.namespace, service.name),
            port: service.portText, upstream: service.upstream(in: ingress.namespace),
            hostField: "spec.rules[\(index)].host",
            pathField: "spec.rules[\(index)].http.paths[\(number)].path"))
      }
    }
    guard let service = ingress.spec.defaultBackend?.service else { return rules }
    return rules + [
      ProxyRule(
        owner: ingress, host: "", path: "/", isExact: false,
        service: ObjectKey(ingress.namespace, service.name), port: service.portText,
        upstream: service.upstream(in: ingress.namespace), hostField: "spec.defaultBackend",
        pathField: "spec.defaultBackend", isDefaultBackend: true)
    ]
  }

  /// Why no controller serves an Ingress; nil if one does.
  package func unservedReason(of ingress: Object<Ingress>) -> Reason? {
    let title: String = ingress.title
    let classes: [String] = classes
    let listing: [Evidence] = [Evidence("kubectl get ingressclass", shows: classes.first ?? "")]
    guard home != nil else {
      let pod = store.tables[Catalog.pods].records.first { $0.name.contains("ingress-nginx-contr") }
      let text = Text("No Ingress controller runs to serve \(title)", "没有 Ingress 控制器处理 \(title)")
      if let pod { return Reason(.init(ingress), .symptom, text).blocked(by: .init(pod)) }
      let fix = Text("Install or start one, such as ingress-nginx", "安装或启动一个控制器，如 ingress-nginx")
      return Reason(
        .init(ingress), .missing(.program("ingress-nginx")), text, fix: fix, evidence: listing)
    }
    if serving(ingress) != nil { return nil }
    let legacyClass: String? = ingress.metadata.annotations["kubernetes.io/ingress.class"]
    let name: String = ingress.spec.ingressClassName ?? legacyClass ?? "<none>"
    let manifest: Evidence = .yaml(
      ingress,
      shows: (ingress.spec.ingressClassName == nil ? "ingress.class: " : "ingressClassName: ")
        + name)
    let shown: Evidence =
      (ingress.spec.ingressClassName ?? legacyClass) == nil
      ? manifest.lacking("ingressClassName:") : manifest
    return Reason(
      .init(ingress),
      .mismatch(.field("spec.ingressClassName"), wanted: name, found: classes.first),
      Text(
        "\(title) has ingressClassName \(name), but the controller serves only IngressClass \(classes.brief)",
        "\(title) 的 ingressClassName 是 \(name)，但控制器只处理 IngressClass \(classes.brief)"),
      fix: Text("Set ingressClassName to the controller's class", "把 ingressClassName 设为控制器的类"),
      evidence: [shown] + listing)
  }

  /// Why the controller answers 503 for an Ingress with basic authentication.
  package func authenticationReason(of ingress: Object<Ingress>) -> Reason? {
    let annotations = IngressAnnotations(ingress: ingress)
    guard let key = annotations.authSecret, passwords(for: annotations) == nil else { return nil }
    guard let secret = store.get(Secret.self, key) else {
      return .missing(
        Secret.resource, key, among: store.tables[Catalog.secrets], for: ingress.title,
        .init(ingress), field: IngressAnnotations.prefix + "auth-secret")
    }
    let keys: String = secret.body.data.map(\.key).brief
    return Reason(
      .init(ingress), .mismatch(.field("data"), wanted: keys, found: "auth"),
      Text(
        "\(ingress.title) reads its passwords from the key auth, but \(secret.title) has \(keys)",
        "\(ingress.title) 从键 auth 读取密码，但 \(secret.title) 中的键是 \(keys)"),
      fix: Text(
        "Re-create the Secret with --from-file=auth=FILE", "用 --from-file=auth=文件 重新创建该 Secret"),
      evidence: [Evidence.yaml(secret, shows: "").lacking(" auth:")]
    ).owned(by: .init(secret))
  }

  /// Why a host gets the controller's default certificate instead of the one in a Secret.
  package func certificateReason(for host: String, _ ingress: Object<Ingress>) -> Reason? {
    guard host != "", let served = certificate(for: host, ingress),
      served.path == IngressFiles.fakeCertificatePath,
      let name = served.secret ?? ingress.spec.tls.first?.secretName, !name.isEmpty
    else { return nil }
    let key = ObjectKey(ingress.namespace, name)
    let rule = "tls.secretName"
    let title = ingress.title
    let table: Table = store.tables[Catalog.secrets]
    guard table[key] != nil else {
      return .missing(Secret.resource, key, among: table, for: title, .init(ingress), field: rule)
    }
    let hosts: String = (served.secret == nil ? ingress.spec.tls.flatMap(\.hosts) : served.hosts)
      .brief
    return Reason(
      .init(ingress), .mismatch(.field("spec.tls"), wanted: host, found: hosts),
      Text(
        "\(title) has no certificate for \(host): Secret \(name) covers \(hosts)",
        "\(title) 没有 \(host) 的证书：Secret \(name) 涵盖的是 \(hosts)"),
      fix: Text("Use a valid certificate and key for that host", "使用签给该主机的有效证书和密钥"),
      evidence: [.describe(ingress, shows: name)])
  }
}
