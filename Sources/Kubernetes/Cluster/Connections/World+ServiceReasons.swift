import Messages
import Resources
import Store

// Tells `why` the reason that a Service leads to no server: its selector, its endpoints, or what
// listens behind its ports. A `Reason` has a subject, the rule that is broken, and `evidence`:
// commands that confirm it. `blocked(by:)` names the subjects to examine next, and the severity
// `.remark` marks something that may be intended.
extension World {
  /// Explains why a Service's port leads to no server; nil if it works. `port` is nil for a
  /// headless Service without ports, and `hasFailed` is true after a failed request.
  package func reason(of service: Object<Service>, _ port: ServicePort?, hasFailed: Bool) -> Reason?
  {
    let title = service.title
    let selector = Selector(labels: service.spec.selector)
    if service.spec.type == "ExternalName" { return nil }
    if selector.isEmpty {
      guard let port, api.store.slices(of: service).ready(on: port).isEmpty else { return nil }
      return Reason(
        .init(service), .missing(.selector("spec.selector")),
        Text(
          "\(title) has no selector, and no Endpoints or EndpointSlice for it has an address with the port name \(quoted(port.name))",
          "\(title) 没有 selector，也没有 Endpoints 或 EndpointSlice 为它提供端口名为 \(quoted(port.name)) 的地址"),
        fix: Text("Add a selector, or list such an address", "添加 selector，或列出这样的地址"),
        evidence: [Evidence.yaml(service, shows: "").lacking("selector:")])
    }
    let selected: [Object<Pod>] = pods(in: service.namespace, matching: selector)
    if selected.isEmpty { return noPods(for: service, selector, hasFailed) }
    let ready = selected.filter { $0.isReady || service.spec.publishNotReadyAddresses }
    if !ready.isEmpty { return port.flatMap { reason(for: $0, of: service, ready, hasFailed) } }
    let text = Text("No pod behind \(title) is ready", "\(title) 选中的 Pod 都未就绪")
    return Reason(.init(service), .symptom, text).blocked(by: selected.prefix(3).map { .init($0) })
  }

  private func pods(in namespace: String?, matching selector: Selector) -> [Object<Pod>] {
    let table: Table = api.store.tables[Catalog.pods]
    let found = table.sorted(namespace: namespace) { selector.matches($0.metadata.labels) }
    return found.compactMap { $0 as? Object<Pod> }
  }

  /// Explains a selector that matches no pod.
  private func noPods(for service: Object<Service>, _ selector: Selector, _ hasFailed: Bool)
    -> Reason
  {
    let title: String = service.title
    let namespace: String = service.namespace
    let kinds: [Int] = [Catalog.deployments, Catalog.statefulSets, Catalog.daemonSets]
    // If a workload's pod template matches, the selector is right and the workload lacks pods.
    for owner in kinds.flatMap({ api.store.tables[$0].sorted(namespace: namespace) }) {
      let labels = owner.tree[path: ["spec", "template", "metadata", "labels"]]
      if service.spec.selector.contains(where: { labels?[$0.key]?.string != $0.value }) { continue }
      let text = Text("\(title) has no endpoints", "\(title) 没有端点")
      let idle: Reason = Reason(
        .init(owner), .applies(.field("spec.replicas")),
        Text("\(owner.title) has replicas: 0", "\(owner.title) 的 replicas 为 0"),
        fix: Text("Scale it up", "为它扩容"), evidence: [.describe(owner, shows: "0 desired")])
      let causes: [Reason] = owner.tree["spec"]?["replicas"]?.int == 0 ? [idle] : []
      // Scaling to zero is deliberate until a request fails, unless the cluster itself needs the Service.
      if !causes.isEmpty, !hasFailed, namespace != "kube-system" {
        return Reason(
          .init(service), idle.rule,
          Text(
            "\(owner.title) has replicas: 0, so \(title) has no endpoints",
            "\(owner.title) 的 replicas 为 0，因此 \(title) 没有端点"), severity: .remark,
          evidence: idle.evidence
        ).owned(by: .init(owner))
      }
      return Reason(.init(service), .symptom, text).because(causes).blocked(by: .init(owner))
    }
    // The pods that were meant usually have a related name, or else run a server.
    let local: [Object<Pod>] = pods(in: namespace, matching: .everything)
    let related = local.filter { $0.name.hasPrefix(service.name.prefix { $0 != "-" }) }
    if related.isEmpty, let pod = pods(in: nil, matching: selector).first {
      return Reason(
        .init(service),
        .mismatch(.field("metadata.namespace"), wanted: namespace, found: pod.namespace),
        Text(
          "\(title) is in namespace \(namespace), but the pods that match its selector \(selector) are in \(pod.namespace)",
          "\(title) 位于命名空间 \(namespace)，但匹配其 selector \(selector) 的 Pod 位于 \(pod.namespace)"),
        fix: Text("Put the Service and its pods in one namespace", "把 Service 和 Pod 放在同一个命名空间"),
        evidence: [
          Evidence("kubectl get service -A", shows: service.name),
          Evidence("kubectl get pods -A -l \(selector)", shows: pod.name),
        ])
    }
    // Report the pod with the nearest labels, from the first of these groups that has any pods.
    let groups = [related, local.filter { !listeningPorts(of: $0).isEmpty }, local]
    let near = Mismatch.labels(selector, among: groups.first { !$0.isEmpty }?.suffix(200) ?? [])
    let found = near.map { $0.mismatch.found ?? $0.record.metadata.labels.selectorText } ?? ""
    let nearest: String? = near.map { "\($0.record.name) (\(found.orNone))" }
    return Reason(
      .init(service),
      .mismatch(.selector("spec.selector"), wanted: selector.text, found: near?.mismatch.found),
      Text(
        "The selector \(selector) of \(title) matches no pod\(nearest.map { "; the nearest is " + $0 } ?? "")",
        "\(title) 的 selector \(selector) 没有匹配任何 Pod\(nearest.map { "；最接近的是 " + $0 } ?? "")"),
      fix: Text(
        "Match the pod template's labels, or deploy the pods", "与 Pod 模板的标签保持一致，或部署所需的 Pod"),
      evidence: [
        .describe(service, shows: selector.text),
        .kubectl("get pods --show-labels", in: namespace, shows: found),
      ])
  }

  /// Explains why the ready `pods` of a Service do not serve its port; nil if they do.
  private func reason(
    for port: ServicePort, of service: Object<Service>, _ pods: [Object<Pod>], _ hasFailed: Bool
  ) -> Reason? {
    let title: String = service.title
    let target: String = port.targetPort?.text ?? ""
    let endpoints: [Object<Pod>] = pods.filter { $0.spec.port(port) != nil }
    func number(_ pod: Object<Pod>) -> UInt16 { UInt16(clamping: pod.spec.port(port) ?? 0) }
    func program(_ pod: Object<Pod>) -> Substring { pod.spec.imageNames.prefix { $0 != ":" } }
    func serves(_ pod: Object<Pod>) -> Bool {
      servers(of: pod).contains { $0.accepts(number(pod), at: pod.status.podIP) }
    }
    // Explain one pod, preferably a failing one. If a pod with another image does serve the port,
    // the selector is too broad.
    let pod: Object<Pod> = endpoints.first { !serves($0) } ?? endpoints.first ?? pods[0]
    if let other = endpoints.first(where: { program($0) != program(pod) && serves($0) }) {
      return Reason(
        .init(service),
        .invalid(.selector("spec.selector"), value: service.spec.selector.selectorText),
        Text(
          "The selector of \(title) matches both \(other.title) and \(pod.title), which run different images",
          "\(title) 的 selector 同时匹配 \(other.title) 和 \(pod.title)，而它们运行不同的镜像"),
        severity: !serves(pod) ? .fault : .remark,
        fix: Text("Select by a label that only the intended pods have", "改用只有目标 Pod 才有的标签"),
        evidence: [
          .describe(service, shows: service.spec.selector.selectorText),
          .kubectl(
            "get pods -l \(service.spec.selector.selectorText)", in: pod.namespace, shows: pod.name),
        ])
    }
    let declared = pod.spec.containers.flatMap(\.ports)
    let open = listeningPorts(of: pod)
    let known: [UInt16] = declared.map { UInt16(clamping: $0.containerPort) }
    // `nc -l` does not count as a server, and simulated servers omit secondary ports, such as those
    // for metrics.
    let sleeps: Bool = pod.spec.containers.allSatisfy { ($0.command + $0.args).first == "sleep" }
    let isSecondary: Bool = known.contains(number(pod)) && known.contains { open.contains($0) }
    let names: String = declared.map(\.name).filter { !$0.isEmpty }.brief
    let ports: String = open.map(String.init).brief
    // By default, blame the Service's targetPort. `podRule` is set if the pod is at fault instead.
    var problem = Text("listens on \(ports)", "监听的是 \(ports)")
    var podRule: Reason.Rule?
    var fix = Text(
      "Set targetPort to the port that the server listens on", "把 targetPort 设为服务实际监听的端口")
    if endpoints.isEmpty {
      problem = Text(
        "has no \(port.protocol) port of that name (names: \(names))", "没有该端口名（现有：\(names)）")
    } else if open.contains(number(pod)), !serves(pod) {
      problem = Text("listens only on 127.0.0.1:\(number(pod))", "只监听 127.0.0.1:\(number(pod))")
      podRule = .invalid(.address("127.0.0.1"))
      fix = Text("Bind the server to 0.0.0.0", "把服务绑定到 0.0.0.0")
    } else if serves(pod) || !hasFailed && (isSecondary || open.isEmpty && !sleeps) {
      // The port works, or it may have a listener that is not simulated and no request has failed.
      return nil
    } else if open.isEmpty {
      problem = Text("runs no server", "没有运行服务程序")
      podRule = .missing(.port(Int(number(pod))), namedBy: .command)
      fix = Text("Make the container's command start the server", "让容器的命令启动服务程序")
    }
    let index: Int = service.spec.ports.firstIndex(of: port) ?? 0
    let declaration: Evidence = .kubectl(
      "get pod \(pod.name) -o jsonpath='{..ports}'", in: pod.namespace)
    let targetText: String =
      target + (endpoints.isEmpty || Int(target) != nil ? "" : " (\(number(pod)))")
    return Reason(
      .init(service),
      podRule
        ?? .mismatch(
          .field("spec.ports[\(index)].targetPort"), wanted: target,
          found: open.first.map(String.init)),
      Text(
        "\(title) sends port \(port.port) to targetPort \(targetText), but \(pod.title) \(problem.english)",
        "\(title) 把端口 \(port.port) 转发到 targetPort \(targetText)，但 \(pod.title) \(problem.chinese)"),
      severity: hasFailed || service.spec.clusterIP != "None" ? .fault : .remark, fix: fix,
      evidence: [.yaml(service, shows: "targetPort: " + target)]
        + (endpoints.isEmpty
          ? [declaration.lacking("\"name\":\"\(target)\"")]
          : listenerEvidence(of: pod, lacking: number(pod)))
    ).owned(by: podRule == nil ? nil : .container(serverPlace(of: pod)))
  }
}
