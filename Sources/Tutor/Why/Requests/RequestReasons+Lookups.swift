import Cluster
import Machines
import Messages
import Narration
import Resources

// Finds the cause of a failed DNS lookup in a cluster. `name` is what the client looked up, and
// `targetSetting` is the setting that supplied it.
extension RequestReasons {
  /// Returns a reason if `host`, the first DNS label of `name`, is not a valid Service name.
  private func impossibleName(_ host: String, among services: [String], in namespace: String)
    -> Reason?
  {
    func isAllowed(_ character: Character) -> Bool {
      character.isASCII && (character.isLetter || character.isNumber || character == "-")
    }
    guard !host.allSatisfy(isAllowed) || host.first == "-" || host.last == "-" || host.count > 63
    else { return nil }
    let parts: [String] = name.split { !isAllowed($0) }.map(String.init)
    let intended: String? =
      Spelling.nearest(to: host, among: services) ?? parts.first { services.contains($0) }
    let problem: Text =
      if host.hasPrefix("_"), name.contains("._") {
        Text(
          "has the form of an SRV record's name (_PORT._PROTOCOL.SERVICE), not of a host name",
          "这是 SRV 记录的名称格式（_端口._协议.Service），不是主机名")
      } else if host.contains("$") {
        Text("contains a variable reference that was not expanded", "其中的变量引用没有被展开")
      } else if host.contains(":") || host.contains("/") {
        Text(
          "includes a scheme, port or path where only a host name belongs", "这里只能写主机名，不能带协议、端口或路径")
      } else {
        Text(
          "cannot be a Service's name: that has up to 63 letters, digits and inner hyphens",
          "Service 名称最长 63 个字符，只能包含字母、数字和位于中间的连字符")
      }
    let variable: String = name.filter { !"$(){}".contains($0) }
    let needsShell: Bool =
      host.hasPrefix("$") && targetVariable == nil
      && world.variables(at: request.place)[variable] != nil
    let expansion = Text(
      "Let a shell expand it: run the command with sh -c, and write $\(variable)",
      "交给 shell 展开：用 sh -c 运行该命令，并写成 $\(variable)")
    return Reason(
      subject, .invalid(targetSetting, value: name),
      Text(
        "\(sender) looks up \(name), which \(problem.english)",
        "\(sender) 查询的是 \(name)，但\(problem.chinese.first?.isASCII == true ? " " : "")\(problem.chinese)"
      ),
      fix: needsShell
        ? expansion
        : intended.map { Text("Use the Service's name, " + $0, "改用 Service 的名称 " + $0) }
          ?? Text("Use a Service's name", "改用 Service 的名称"),
      evidence: needsShell ? [] : [.kubectl("get service", in: namespace, shows: intended ?? "")]
    ).owned(by: client)
  }

  /// Explains a failed DNS lookup by comparing the name with the cluster's Ingresses, Services and
  /// pods.
  var nameCauses: [Reason] {
    // An Ingress serves this host name, but no DNS record exists for it.
    let ingresses: [Object<Ingress>] = investigation.all(Ingress.self)
    if let ingress = ingresses.first(where: { $0.spec.rules.contains { $0.host == name } }) {
      return [
        Reason(
          subject, .missing(.address(name)),
          Text(
            "\(name) has no DNS record, and \(ingress.title) doesn't create one",
            "\(name) 没有 DNS 记录，\(ingress.title) 也不会创建记录"),
          fix: Text(
            "Add the Ingress's address and \(name) to /etc/hosts",
            "把 Ingress 的地址和 \(name) 写入 /etc/hosts"),
          evidence: [.kubectl("get ingress", in: ingress.namespace, shows: name)])
      ]
    }
    let dnsLabels: [String] = name.lowercased().split(separator: ".").map(String.init)
    let namespaces: [String] = world.api.store.tables[Catalog.namespaces].records.map(\.name)
    let namedNamespace: String? = dnsLabels.dropFirst().first(where: namespaces.contains)
    // A public name that mentions no namespace is not meant for the cluster.
    guard let host = dnsLabels.first, namedNamespace != nil || !OutsideHosts.isPublic(name) else {
      return []
    }
    let namesakes: [Object<Service>] = investigation.all(Service.self).filter { $0.name == host }
    // Outside a pod, only a short or namespace-qualified name can mean a Service, and even then
    // cluster DNS is out of reach.
    guard namedNamespace != nil || dnsLabels.count == 1 || request.pod != nil else { return [] }
    guard let pod = request.pod else { return namesakes.first.map { unreachable($0, name) } ?? [] }
    let namespace: String = namedNamespace ?? pod.namespace
    // A StatefulSet's pod has the DNS name `POD.SERVICE`.
    let namedPod: Object<Pod>? = world.api.store.get(Pod.self, ObjectKey(namespace, host))
    let subdomain: String? = namedPod?.spec.rest["subdomain"]?.string
    let localServices: [Object<Service>] = investigation.all(Service.self, in: namespace)
    let parentService: Object<Service>? = localServices.first {
      $0.name == dnsLabels.dropFirst().first
    }
    // The pod exists, but its subdomain is not the Service in the name, or is no Service at all.
    if let namedPod, let subdomain,
      (parentService ?? localServices.first { $0.name == subdomain })?.name != subdomain
    {
      let key = ObjectKey(namespace, namedPod.metadata.controller?.name ?? "")
      let owner: any Record = world.api.store.get(Catalog.statefulSets, key) ?? namedPod
      let field: String = owner is Object<Pod> ? "subdomain" : "serviceName"
      let selecting = localServices.filter {
        Selector(labels: $0.spec.selector).matches(namedPod.metadata.labels)
      }
      let headless: String? = (parentService ?? selecting.first { $0.spec.clusterIP == "None" })?
        .name
      return [
        Reason(
          subject, .mismatch(.field("spec." + field), wanted: subdomain, found: headless),
          Text(
            "\(owner.title) has \(field) \(subdomain), \(headless.map { "so its pods get no DNS names under Service " + $0 } ?? "but no Service has that name")",
            "\(owner.title) 的 \(field) 是 \(subdomain)，\(headless.map { "因此它的 Pod 在 Service \($0) 下没有 DNS 名称" } ?? "但没有同名的 Service")"
          ),
          fix: Text(
            "\(headless.map { "Re-create it with \(field): " + $0 } ?? "Create the headless Service " + subdomain)",
            "\(headless.map { "用 \(field): \($0) 重新创建它" } ?? "创建无头 Service " + subdomain)"),
          evidence: [.yaml(owner, shows: "\(field): \(subdomain)")]
        ).owned(by: .init(owner))
      ]
    }
    guard
      let service = localServices.first(where: { $0.name == subdomain ?? host }) ?? namesakes.first
    else {
      // No Service has the name. If the second label is a Service rather than a namespace, the pod
      // is what is missing.
      if let parentService, namedNamespace != parentService.name {
        return [
          Reason(
            subject, .missing(.address(name), namedBy: targetSetting),
            Text(
              "No pod has hostname \(host) and subdomain \(parentService.name), so \(parentService.title) has no such DNS name",
              "没有 Pod 的 hostname 是 \(host) 且 subdomain 是 \(parentService.name)，因此 \(parentService.title) 下没有该 DNS 名称"
            ),
            fix: Text(
              "Use the name \(parentService.name), or that of an existing pod of its StatefulSet",
              "改用名称 \(parentService.name)，或其 StatefulSet 中现有 Pod 的名称"),
            evidence: [.kubectl("get pods", in: namespace)]
          ).owned(by: client)
        ].map { $0.blocked(by: .object(kind: Catalog.statefulSets, parentService.key)) }
      }
      // Suggest creating a Service only if the name has the form of a cluster name.
      guard namedNamespace != nil || dnsLabels.count == 1 || dnsLabels.contains("svc") else {
        return []
      }
      if let reason = impossibleName(host, among: localServices.map(\.name), in: namespace) {
        return [reason]
      }
      var missing: Reason = .missing(
        Service.resource, ObjectKey(namespace, host),
        among: world.api.store.tables[Catalog.services], for: sender, subject, field: nil,
        verb: Text("looks up the name of", "查询的名称对应"))
      let names: [String] = localServices.map(\.name).filter { $0 != "kubernetes" }
      let start: Text =
        names.isEmpty
        ? Text("Create", "创建")
        : Text(
          "Use a Service's name (here: \(names.brief)), or create",
          "改用 Service 的名称（现有：\(names.brief)），或创建")
      missing.fix = Text(
        "\(start.english) Service \(host); a pod or Deployment has no DNS name by itself",
        "\(start.chinese) Service \(host)；Pod 和 Deployment 本身没有 DNS 名称")
      return [missing]
    }
    // The Service exists. Either the pod asked the wrong DNS server, the right name has no address,
    // or the search domains did not lead to the right name.
    if let found = resolverCauses { return found }
    let full: String =
      "\(host).\(subdomain.map { $0 + "." } ?? "")\(service.namespace).svc.cluster.local"
    let searched: [String] = ["", ".svc.cluster.local", ".\(pod.namespace).svc.cluster.local"]
    let queries: [String] =
      request.stages.queries.isEmpty ? searched.map { name + $0 } : request.stages.queries
    if queries.contains(full) {
      if let alias = service.tree["spec"]?["externalName"]?.string, !OutsideHosts.isPublic(alias) {
        return [
          Reason(
            subject, .missing(.address(alias), namedBy: .field("spec.externalName")),
            Text(
              "\(service.title) is an alias for \(alias), which DNS resolves without search domains and doesn't find",
              "\(service.title) 是 \(alias) 的别名，DNS 解析它时不使用搜索域，因此没有找到"),
            fix: Text(
              "Set externalName to an existing full name, such as NAME.NAMESPACE.svc.cluster.local",
              "把 externalName 设为现有的完整域名，如 名称.命名空间.svc.cluster.local"),
            evidence: [.yaml(service, shows: "externalName: " + alias)]
          ).owned(by: .init(service))
        ]
      }
      let sentence = Text("DNS has no address for \(full)", "DNS 中没有 \(full) 的地址")
      let records: [any Record] = [namedPod as (any Record)?, service].compactMap { $0 }
      return [
        Reason(subject, .symptom, sentence).because(
          namedPod == nil ? world.reason(of: service, nil, hasFailed: true) : nil
        ).blocked(by: records.map { .init($0) })
      ]
    }
    return [
      Reason(
        subject, .mismatch(targetSetting, wanted: name, found: full),
        Text(
          "\(service.title) is in namespace \(service.namespace), so the name is \(full), but \(sender) looked up \(queries.first ?? name)",
          "\(service.title) 位于命名空间 \(service.namespace)，因此名称是 \(full)，但 \(sender) 查询的是 \(queries.first ?? name)"
        ), fix: Text("Use the name \(full)", "改用名称 \(full)"),
        evidence: [Evidence("kubectl get service -A", shows: service.namespace)]
          + (namespace == service.namespace || localServices.contains { $0.name.hasPrefix(host) }
            ? []
            : [Evidence.kubectl("get service -o name", in: namespace).lacking("service/" + host)])
      ).owned(by: client)
    ]
  }

  /// Explains a DNS server that did not respond.
  var nameServerCauses: [Reason] {
    resolverCauses ?? clusterDNS.map { causes(at: $0, 53, "UDP") } ?? networkCauses()
  }

  private var clusterDNS: Object<Service>? {
    request.pod == nil
      ? nil : world.api.store.get(Service.self, ObjectKey("kube-system", "kube-dns"))
  }

  /// Reports a pod that queries a server other than the cluster's DNS; nil if it uses cluster DNS.
  private var resolverCauses: [Reason]? {
    guard let queried = request.stages.nameServer?.description, let spec = request.pod?.spec,
      let clusterServer = clusterDNS?.spec.clusterIP, queried != clusterServer
    else { return nil }
    let setting: String = spec.dnsPolicy + (spec.hostNetwork ? ", hostNetwork: true" : "")
    let policy: String = spec.hostNetwork ? "ClusterFirstWithHostNet" : "ClusterFirst"
    return [
      Reason(
        subject, .mismatch(.field("spec.dnsPolicy"), wanted: queried, found: clusterServer),
        Text(
          "\(sender) (dnsPolicy: \(setting)) asks DNS server \(queried), not the cluster's \(clusterServer)",
          "\(sender)（dnsPolicy: \(setting)）查询的是 DNS 服务器 \(queried)，而不是集群的 \(clusterServer)"),
        fix: policy == spec.dnsPolicy
          ? nil : Text("Set dnsPolicy: \(policy)", "设置 dnsPolicy: \(policy)"),
        evidence: world.execEvidence(
          "cat /etc/resolv.conf", at: request.place, shows: "nameserver " + queried) + [
            .kubectl("get service kube-dns", in: "kube-system", shows: clusterServer)
          ]
      ).owned(by: request.pod.map { .init($0) })
    ]
  }
}
