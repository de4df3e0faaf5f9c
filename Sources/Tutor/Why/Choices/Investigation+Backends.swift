import Cluster
import Machines
import Messages
import Resources
import Wire

// Which of a Service's endpoints a connection reached, and why.
extension Investigation {
  func backendChoice(of request: SentRequest) -> Choice? {
    guard let place = request.server?.place, let pod = world.container(at: place)?.pod else {
      return nil
    }
    return request.peer?.isLoopback == true
      ? forwardChoice(of: request, pod)
      : serviceChoice(of: request, endpoint: pod.status.podIP) ?? headlessChoice(of: request, pod)
  }

  /// Returns pod names keyed by pod IP, without host-network and finished pods.
  func podNames(in namespace: String? = nil) -> [String: String] {
    let pods: [Object<Pod>] = all(Pod.self, in: namespace).filter {
      !$0.spec.hostNetwork && !$0.body.isTerminal
    }
    return Dictionary(pods.map { ($0.status.podIP, $0.name) }, uniquingKeysWith: { $1 })
  }

  /// Explains why kube-proxy chose the endpoint at `address`. Returns nil unless the request was
  /// sent to a Service that has this endpoint.
  func serviceChoice(of request: SentRequest, endpoint address: String) -> Choice? {
    guard let target = request.stages.address, let number = request.stages.port,
      let service = service(
        at: target.isLoopback
          ? world.kubelets[request.place.machineName]?.address ?? "-" : "\(target)", number),
      let port = ProxyPort.ports(of: service, world.api.store.slices(of: service)).first(where: {
        [$0.port, $0.nodePort].contains(number)
      }),
      let chosen = port.endpoints.first(where: { "\($0.address)" == address })
    else { return nil }
    let pods: [String: String] = podNames(in: service.namespace)
    func name(_ endpoint: ProxyEndpoint) -> String { pods["\(endpoint.address)"] ?? endpoint.text }
    // `externalTrafficPolicy` does not apply to traffic from pods or from the node itself.
    let isExternal: Bool =
      request.pod == nil && request.place.machineName != chosen.node
      && (node(at: "\(target)") ?? "") != request.place.machineName
    let isLocal: Bool =
      target == port.address ? port.isInternalPolicyLocal : port.isExternalPolicyLocal && isExternal
    let policy: String = target == port.address ? "internalTrafficPolicy" : "externalTrafficPolicy"
    let hasHints: Bool = !isLocal && port.endpoints.allSatisfy { !$0.isReady || !$0.zones.isEmpty }
    let zone: String? = world.api.store.get(
      Catalog.nodes, ObjectKey("", node(at: "\(target)") ?? request.place.machineName))?.metadata
      .labels["topology.kubernetes.io/zone"]
    // Returns why an endpoint was not eligible, or nil if it was.
    func exclusionReason(_ other: ProxyEndpoint) -> Text? {
      if !other.isReady, chosen.isReady || !other.isServing {
        return other.isTerminating ? Text("terminating", "正在终止") : Text("not ready", "未就绪")
      }
      if isLocal, other.node != chosen.node { return Text("on " + other.node, "位于 " + other.node) }
      guard hasHints, let zone, chosen.zones.contains(zone), !other.zones.contains(zone) else {
        return nil
      }
      return Text("for another zone", "属于其他可用区")
    }
    let others: [ProxyEndpoint] = port.endpoints.filter { $0 != chosen }
    let eligible: [ProxyEndpoint] = others.filter { exclusionReason($0) == nil }
    var evidence: [Evidence] = [
      .kubectl(
        "get endpointslices -l kubernetes.io/service-name=" + service.name, in: service.namespace)
    ]
    var basis: Choice.Basis = .onlyCandidate
    if let seconds = port.affinitySeconds, !eligible.isEmpty {
      basis = .rule(
        .field("spec.sessionAffinity"),
        Text(
          "sessionAffinity: ClientIP keeps each client address on the pod that it first reached at random, until it is idle for \(seconds) s",
          "sessionAffinity: ClientIP 会把同一客户端地址固定到首次随机选中的 Pod，直到它空闲 \(seconds) 秒"))
      evidence = [.yaml(service, shows: "sessionAffinity: ClientIP")]
    } else if isLocal, others.contains(where: { $0.node != chosen.node }) {
      basis = .rule(
        .field("spec." + policy),
        Text(
          "\(policy): Local allows only the pods on \(chosen.node), the node that handled the packet",
          "\(policy): Local 只允许使用处理该数据包的节点 \(chosen.node) 上的 Pod"))
      evidence = [.yaml(service, shows: policy + ": Local")]
    } else if others.contains(where: { $0.isReady && exclusionReason($0) != nil }) {
      basis = .rule(
        .field("hints"),
        Text("topology hints keep traffic in the client's zone", "拓扑提示让流量留在客户端所在的可用区"))
    } else if !eligible.isEmpty {
      basis = .tie(
        ([chosen] + eligible).map(name),
        Text(
          "the choice was random, not round robin; it is made once for each connection",
          "结果是随机的，并非轮询；每个连接只选择一次"))
    } else if !others.isEmpty, chosen.isReady {
      basis = .rule(.field("readinessProbe"), Text("it is the only ready endpoint", "只有这个端点已就绪"))
    }
    let ranked: [ProxyEndpoint] = [chosen] + eligible + others.filter { exclusionReason($0) != nil }
    return Choice(
      .backend, by: "kube-proxy", for: service.title,
      among: ranked.map { Choice.Candidate(name($0), exclusionReason($0)) }, winner: name(chosen),
      basis,
      evidence: evidence)
  }

  /// Explains the pod that `kubectl port-forward` chose; nil if the command named the pod itself.
  private func forwardChoice(of request: SentRequest, _ pod: Object<Pod>) -> Choice? {
    guard
      let forward = world.portForwards.last(where: {
        $0.pod == pod.key && $0.place == request.place
      }), !forward.line.contains(pod.name)
    else { return nil }
    return Choice(
      .backend, by: "kubectl port-forward",
      for: "\(request.stages.name):\(request.stages.port ?? 0)",
      among: [Choice.Candidate(pod.name)], winner: pod.name,
      .rule(
        .command,
        Text(
          "it picks one pod when it starts and tunnels every connection there, without a Service's load balancing",
          "它在启动时选定一个 Pod，之后所有连接都经隧道直达该 Pod，不经过 Service 的负载均衡")))
  }

  /// Explains the pod reached through a headless Service; nil for any other kind of Service.
  private func headlessChoice(of request: SentRequest, _ pod: Object<Pod>) -> Choice? {
    let key = ObjectKey(pod.namespace, String(request.stages.name.prefix { $0 != "." }))
    guard let service = world.api.store.get(Service.self, key), service.spec.clusterIP == "None"
    else { return nil }
    return Choice(
      .backend, by: request.pod?.title ?? request.program, for: service.title,
      among: [Choice.Candidate(pod.name)], winner: pod.name,
      .rule(
        .field("spec.clusterIP"),
        Text(
          "a headless Service does no load balancing: DNS lists its pods, and the client took the first address",
          "无头 Service 不做负载均衡：DNS 返回各个 Pod 的地址，客户端使用了第一个")),
      evidence: [.yaml(service, shows: "clusterIP: None")])
  }
}
