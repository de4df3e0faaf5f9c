import Cluster
import Messages
import Resources

// Collects the reasons that `why` gives for Services, Ingresses, Gateway routes and
// NetworkPolicies. `hasFailed` is true if a request to the Service has actually failed. A request's
// `hops` are the connections that it made through any proxies.
extension Investigation {
  /// Why a Service, an Ingress, a route or a NetworkPolicy does not pass the traffic that it describes.
  func routingReasons(of record: any Record) -> [Reason] {
    var found: [Reason?] = []
    if let service = record as? Object<Service> {
      let ports: [ServicePort?] = service.spec.ports.isEmpty ? [nil] : service.spec.ports
      found = ports.map { world.reason(of: service, $0, hasFailed: false) } + [pending(service)]
    } else if let policy = record as? Object<NetworkPolicy> {
      found = world.api.store.emptySelectors(of: policy) + [effect(of: policy)]
      if found.contains(where: { $0?.severity == .fault }) { return found.compactMap { $0 } }
    } else if record is Object<Ingress> || record.resource.group == "gateway.networking.k8s.io" {
      found = [rejection(of: record)] + rules(of: record).map { backend(of: $0) }
      for rule in (record as? Object<Ingress>)?.spec.rules ?? [] {
        found += reasons(forCertificateOf: rule.host).filter { $0.subject == .init(record) }
      }
    }
    return found.compactMap { $0 }
  }

  /// Why a connection to a Service's port or node port failed.
  func reasons(ofService service: Object<Service>, port: Int32, protocol kind: String = "TCP")
    -> [Reason]
  {
    let all: [ServicePort] = service.spec.ports.filter { $0.protocol == kind }
    let servicePort: ServicePort? = all.first { $0.port == port || $0.nodePort == port }
    return reasons(of: service, servicePort, named: "\(port)/\(kind)", hasFailed: true)
  }

  /// Explains a Service's port. `port` is nil if the Service has no port called `name`.
  func reasons(
    of service: Object<Service>, _ port: ServicePort?, named name: String, hasFailed: Bool
  ) -> [Reason] {
    guard port == nil, service.spec.type != "ExternalName" else {
      return world.reason(of: service, port, hasFailed: hasFailed).map { [$0] } ?? []
    }
    let ports: [String] = service.spec.ports.map { "\($0.port)/\($0.protocol)" }
    let reason: Reason = Reason(
      .init(service), .mismatch(.field("spec.ports"), wanted: ports.brief, found: name),
      Text(
        "\(service.title) has no port \(name), only \(ports.brief)",
        "\(service.title) 没有端口 \(name)，只有 \(ports.brief)"),
      fix: Text("Use the Service's port, or correct it", "使用 Service 的端口，或改正它"),
      evidence: [.describe(service, shows: ports.first ?? "")])
    return [reason]
  }

  /// Returns the Service that has this address or, if the address is a node's, this node port.
  package func service(at address: String, _ port: UInt16) -> Object<Service>? {
    all(Service.self).first { service in
      let balancers = service.status.loadBalancer["ingress"]?.array?.map { $0["ip"]?.string } ?? []
      return ([service.spec.clusterIP] + service.spec.externalIPs + balancers).contains(address)
        || port != 0 && service.spec.ports.contains { $0.nodePort == port }
          && node(at: address) != nil
    }
  }

  func node(at address: String) -> String? {
    world.kubelets.names.first { world.kubelets[$0]?.address == address }
  }

  /// Why the NetworkPolicies that exist did not block a connection that reached a pod.
  func policyAllowReasons(of request: SentRequest) -> [Reason] {
    let policies: [Object<NetworkPolicy>] = all(NetworkPolicy.self)
    // Consider only a request from elsewhere to a pod, sent after the last change to any policy.
    guard !policies.isEmpty, let hop = request.hops.last, let (place, port) = hop.server,
      let peer = hop.peer, let pod = world.container(at: place)?.pod, hop.pod?.uid != pod.uid,
      policies.allSatisfy({ Int64($0.metadata.resourceVersion) ?? 0 <= request.revision })
    else { return [] }
    // The policy that should have dropped it, checking ingress and then egress.
    let drop: Reason? = [false, true].lazy.compactMap {
      world.api.store.policyDrop(from: "\(peer)", to: pod.status.podIP, port, "TCP", isEgress: $0)
    }.first
    // If there is none, blame a selector that matches no pod, or name the rules that allowed it.
    guard let policy = drop.flatMap({ record(of: $0.subject) }) as? Object<NetworkPolicy> else {
      let typos: [Reason] = policies.filter {
        $0.namespace == pod.namespace && world.api.store.pods(of: $0).isEmpty
      }.flatMap(world.api.store.emptySelectors).filter { $0.severity == .fault }
      if !typos.isEmpty { return typos }
      return pod.spec.hostNetwork
        ? [] : world.api.store.policyAdmissions(from: "\(peer)", to: pod, port)
    }
    // A policy forbids it, so either nothing enforces the policy or this path is exempt.
    let unenforced: Reason = effect(of: policy)
    if unenforced.severity == .fault { return [unenforced] }
    let isFromNode: Bool =
      hop.place.machineName == pod.spec.nodeName && hop.pod?.spec.hostNetwork != false
    guard peer.isLoopback || isFromNode else { return [] }
    let path: Text =
      peer.isLoopback
      ? Text(
        "kubectl port-forward connects from inside the pod", "kubectl port-forward 是从 Pod 内部发起连接的")
      : Text("traffic from a pod's own node is always allowed", "来自 Pod 所在节点的流量总是被放行")
    return [
      Reason(
        .init(policy), .applies(.network),
        Text(
          "\(policy.title) did not block the request to \(pod.title), because \(path.english)",
          "\(policy.title) 没有拦截发往 \(pod.title) 的请求：\(path.chinese)"), severity: .remark,
        fix: Text("Test the policy from another pod", "从另一个 Pod 测试该策略"))
    ]
  }

  /// Explains why a LoadBalancer Service has no external IP.
  private func pending(_ service: Object<Service>) -> Reason? {
    guard service.spec.type == "LoadBalancer", service.status.loadBalancer["ingress"]?[0] == nil,
      service.spec.externalIPs.isEmpty
    else { return nil }
    let name: String? = service.spec.rest["loadBalancerClass"]?.string
    var cause = Text("this cluster has no cloud controller to create a load balancer", "集群没有云控制器")
    if world.hasCloud {
      cause = Text("the cloud has not created its load balancer yet", "负载均衡器尚未建好")
    }
    if let name { cause = Text("nothing handles loadBalancerClass \(name)", "没有控制器处理类 \(name)") }
    let tool: String = world.kubelets["minikube"] == nil ? "MetalLB" : "minikube tunnel"
    var reason: Reason = Reason(
      .init(service), .missing(.program("cloud-controller-manager"), namedBy: .field("spec.type")),
      Text(
        "The external IP of \(service.title) is pending, because \(cause.english)",
        "\(service.title) 的外部 IP 仍为 pending，因为\(cause.chinese)"),
      fix: Text("Use its node port or, on a real cluster, \(tool)", "改用节点端口；真实集群中也可用 \(tool)"),
      evidence: [.kubectl("get service " + service.name, in: service.namespace, shows: "<pending>")]
    )
    guard world.hasCloud, name == nil else { return reason }
    reason.severity = .waiting
    reason.fix = nil
    return reason.blocked(by: .component(.cloudControllerManager))
  }

  /// Describes what a NetworkPolicy does, or reports that the network plugin does not enforce it.
  private func effect(of policy: Object<NetworkPolicy>) -> Reason {
    let pods: [Object<Pod>] = world.api.store.pods(of: policy)
    let title = policy.title
    let names = pods.map(\.name).brief
    let types = policy.spec.policyTypes
    guard let pod = pods.first(where: { $0.isReady && !world.enforcesPolicies($0) }) else {
      return Reason(
        .init(policy), .applies(.field("spec.policyTypes")),
        Text(
          "\(title) selects the pods \(names), whose \(types.brief) traffic passes only if a policy's rule allows it",
          "\(title) 选中了 Pod \(names)，其 \(types.brief) 流量须被某条策略的规则放行才能通过"), severity: .remark,
        evidence: [.describe(policy, shows: "Policy Types: " + types.brief)])
    }
    return Reason(
      .init(policy), .missing(.program("calico-node")),
      Text(
        "\(title) has no effect on \(pod.title), whose network plugin does not enforce NetworkPolicy",
        "\(title) 对 \(pod.title) 不起作用：该 Pod 的网络插件不执行 NetworkPolicy"),
      fix: Text(
        "Re-create the pods after installing Calico or Canal", "安装 Calico 或 Canal 之后重建 Pod"),
      evidence: [
        .kubectl("get networkpolicy", in: policy.namespace, shows: policy.name),
        Evidence("kubectl get daemonsets -A"),
      ])
  }
}
