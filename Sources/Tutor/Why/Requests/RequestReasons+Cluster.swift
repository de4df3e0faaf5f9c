import Cluster
import Machines
import Messages
import Narration
import Resources

// Finds the cause of a failed connection, by comparing it with the cluster's Services, pods and
// nodes. `address` and `port` are what the client asked for, `sender` is its display name, and
// `machine` is its host. In `.mismatch`, `wanted` is what the faulty setting asks for and `found`
// is what exists. `owned(by:)` names the object or container to edit, and `blocked(by:)` what to
// investigate next.
extension RequestReasons {
  /// Explains a failed connection by comparing its address and port with Services, pods and nodes.
  var connectionCauses: [Reason] {
    let services: [Object<Service>] = investigation.all(Service.self)
    let node: String? = investigation.node(at: address)
    let isLocal: Bool = request.stages.address?.isLoopback == true
    let service: Object<Service>? = investigation.service(at: address, port)
    let pods: [Object<Pod>] = investigation.all(Pod.self).filter { !$0.spec.hostNetwork }
    let pod: Object<Pod>? = pods.first { $0.status.podIP == address && !$0.body.isTerminal }
    let target: (any Record)? = service?.spec.clusterIP == address ? service : pod
    // The sender is outside the cluster, where cluster and pod IPs are not routed.
    if let target, world.kubelets[machine] == nil { return unreachable(target, address) }
    if let service { return causes(at: service, port, "TCP") }
    // The pod that refused may be behind a port-forward or a hostPort.
    if case .noTCPListener(let port)? = request.drop?.reason, !isLocal || request.pod == nil,
      let pod = pods.first(where: { $0.key.text == request.dropSite?.name })
    {
      return listenerCauses(in: pod, port)
    }
    guard request.stages.failure == .connection(.connectionRefused) else { return networkCauses() }
    // The connection was refused. Look for a Service that uses this port number in any role.
    let candidates = services.filter { $0.namespace != "kube-system" && $0.name != "kubernetes" }
      .flatMap { service in service.spec.ports.map { (service, $0) } }
    let matches = candidates.filter {
      [$1.port, $1.nodePort].contains(Int32(port)) || $1.targetPort == .int(Int(port))
    }
    // A pod refused. If it called localhost on the port of a Service that does not select it, it
    // probably meant that Service.
    if let targetPod = isLocal ? request.pod : pod {
      guard isLocal, let (meantService, _) = matches.first,
        !world.listeningPorts(of: targetPod).contains(port),
        meantService.spec.selector.contains(where: { targetPod.metadata.labels[$0.key] != $0.value }
        )
      else { return listenerCauses(in: targetPod, port) }
      let listing = Evidence("kubectl get service -A", shows: meantService.name)
      return localhost(instead: "\(meantService.name).\(meantService.namespace)", [listing])
    }
    // What remains is an attempt to enter the cluster through localhost or a node.
    guard isLocal || node != nil else { return [] }
    let ingress = [80, 443].contains(port) ? investigation.all(Ingress.self).first : nil
    if let reason = ingress.flatMap(investigation.rejection) { return [reason] }
    // An unknown port in the node port range is probably a guess at some Service's node port.
    let isGuess: Bool = matches.isEmpty && (30000...32767).contains(port)
    let exposed = (isGuess ? candidates : matches).filter { $1.nodePort != 0 }
    // For a web port in a cluster with an Ingress, prefer the ingress controller's Service.
    let entrance = exposed.first { ingress != nil && $0.0.name.contains("ingress") }
    guard
      let (meantService, servicePort) = entrance ?? exposed.first
        ?? (ingress == nil ? matches.first : nil)
    else { return [] }
    guard servicePort.nodePort != 0 else {
      return unreachable(meantService, "\(meantService.name):\(servicePort.port)")
    }
    let host: String = world.kubelets[node ?? world.kubelets.names.first ?? ""]?.address ?? ""
    return [
      Reason(
        subject, .mismatch(.port(Int(port)), wanted: "\(port)", found: "\(servicePort.nodePort)"),
        Text(
          "Nothing listens on \(name):\(port); from outside, \(meantService.title) is at a node's address and nodePort \(servicePort.nodePort)",
          "\(name):\(port) 上没有程序监听；从外部访问 \(meantService.title) 要用节点的地址和 nodePort \(servicePort.nodePort)"
        ),
        fix: Text("Use \(host):\(servicePort.nodePort)", "改用 \(host):\(servicePort.nodePort)"),
        evidence: [.yaml(meantService, shows: "nodePort: \(servicePort.nodePort)")])
    ]
  }

  /// Explains that a cluster-internal name or address is unreachable from the sender.
  func unreachable(_ record: any Record, _ target: String) -> [Reason] {
    // Nodes route to cluster and pod IPs, but do not use the cluster's DNS server.
    let inside: Text = target == address ? Text("pods and nodes", "Pod 和节点") : Text("pods", "Pod ")
    let shown: String = (record as? Object<Service>)?.spec.type ?? target
    return
      [
        Reason(
          subject, .unavailable(.address(target)),
          Text(
            "\(target) leads to \(record.title) only from the cluster's \(inside.english), and \(sender) is not one",
            "只有集群中的 \(inside.chinese)才能通过 \(target) 访问 \(record.title)，而 \(sender) 不在其中"),
          fix: Text(
            "Use kubectl port-forward, or a node's address and the nodePort of a NodePort Service",
            "使用 kubectl port-forward，或者节点的地址加 NodePort 类型 Service 的 nodePort"),
          evidence: [
            .kubectl(
              "get \(record.resource.cliName) \(record.name) -o wide", in: record.namespace,
              shows: shown)
          ])
      ]
  }

  /// Explains a failed connection to a Service. Port 0 means a ping, and `kind` is the protocol.
  func causes(at service: Object<Service>, _ port: UInt16, _ kind: String) -> [Reason] {
    if port == 0 {
      return [
        Reason(
          subject, .invalid(.command, value: "ping"),
          Text(
            "\(service.title) has a virtual IP that forwards only its ports, so ping gets no reply",
            "\(service.title) 的虚拟 IP 只转发它的端口，因此 ping 得不到应答"),
          fix: Text("Test a port with curl or nc", "用 curl 或 nc 测试某个端口"),
          evidence: [.describe(service, shows: address)])
      ]
    }
    // kube-proxy drops packets in these two iptables chains when a Service has no usable endpoint.
    if case .rule(_, "KUBE-SERVICES")? = request.drop?.reason,
      service.spec.internalTrafficPolicy == "Local"
    {
      return [
        Reason(
          subject, .applies(.field("spec.internalTrafficPolicy")),
          Text(
            "\(service.title) has internalTrafficPolicy: Local, and none of its ready pods runs on \(machine), the client's node",
            "\(service.title) 设置了 internalTrafficPolicy: Local，而客户端所在的 \(machine) 上没有它的就绪 Pod"),
          fix: Text("Run a pod on every node, or set it to Cluster", "在每个节点上都运行 Pod，或把它设为 Cluster"),
          evidence: [
            .yaml(service, shows: "internalTrafficPolicy: Local"),
            .kubectl("get pods -o wide", in: service.namespace),
          ]
        ).owned(by: .init(service))
      ]
    }
    if case .rule(_, "KUBE-EXTERNAL-SERVICES")? = request.drop?.reason {
      guard service.spec.externalTrafficPolicy == "Local" else { return [] }
      let node: String = request.dropSite?.machine ?? address
      return [
        Reason(
          subject, .applies(.field("spec.externalTrafficPolicy")),
          Text(
            "\(service.title) has externalTrafficPolicy: Local, and none of its ready pods runs on \(node)",
            "\(service.title) 设置了 externalTrafficPolicy: Local，而 \(node) 上没有它的就绪 Pod"),
          fix: Text("Use a node that has one, or set it to Cluster", "改用有 Pod 的节点，或把它设为 Cluster"),
          evidence: [
            .yaml(service, shows: "externalTrafficPolicy: Local"),
            .kubectl("get pods -o wide", in: service.namespace),
          ]
        ).owned(by: .init(service))
      ]
    }
    return investigation.reasons(ofService: service, port: Int32(port), protocol: kind)
      + staleRuleCauses(service) + networkCauses()
  }

  /// Explains a request that a node's rules sent to the address of a pod that is gone.
  private func staleRuleCauses(_ service: Object<Service>) -> [Reason] {
    guard let endpoint = request.endpoint?.description, !service.spec.selector.isEmpty,
      investigation.node(at: endpoint) == nil,
      !investigation.all(Pod.self).contains(where: { $0.status.podIP == endpoint })
    else { return [] }
    // A request from outside can enter through any node.
    let nodes: [String] = world.kubelets[machine] == nil ? Array(world.kubelets.names) : [machine]
    let sentence = Text(
      "The rules for \(service.title) still lead to \(endpoint), an address that no pod has now",
      "\(service.title) 的转发规则仍指向 \(endpoint)，而现在没有 Pod 使用这个地址")
    return [
      Reason(subject, .symptom, sentence).blocked(
        by: nodes.map { .component(.unit("kube-proxy", on: $0)) })
    ]
  }

  func listenerCauses(in pod: Object<Pod>, _ port: UInt16) -> [Reason] {
    let node: String = pod.spec.nodeName
    let names: [String] = pod.spec.containers.map(\.name)
    return listenerCauses(at: names.map { .container(node: node, pod: pod.uid, name: $0) }, port)
  }

  /// Nil unless a NetworkPolicy dropped the packet.
  var policyCauses: [Reason]? {
    guard let drop = request.drop, let flow = drop.flow else { return nil }
    let isEgress: Bool
    switch drop.reason {
    case .egressDenied: isEgress = true
    case .ingressDenied: isEgress = false
    default: return nil
    }
    let reason: Reason? = world.api.store.policyDrop(
      from: "\(flow.from)", to: "\(flow.to)", flow.port, flow.transport, isEgress: isEgress)
    return (reason.map { [$0] } ?? []) + networkCauses()
  }

  /// Reports the dropped packet, with the nodes and network agents on its path as blockers.
  func networkCauses() -> [Reason] {
    guard let drop = request.drop, let site = request.dropSite?.machine,
      let target = drop.flow?.to.description
    else { return [] }
    let sentence = Text(
      "\(site) drops the packet for \(target): \(drop.reason)",
      "\(site) 丢弃了发往 \(target) 的数据包：\(drop.reason.chinese)")
    if let tunnel = blockedTunnel(drop, on: site) { return [tunnel] }
    let targetNode = investigation.all(Pod.self).first { $0.status.podIP == target }?.spec.nodeName
    switch drop.reason {
    case .cableUnplugged, .partition, .chainPolicy, .rule, .forwardingDisabled:
      return [Reason(subject, .unavailable(.network), sentence)]
    case .noUDPListener where site != machine && world.missingFlannelDevice(on: site) != nil:
      return [Reason(subject, .symptom, sentence).blocked(by: .component(.flanneld(site)))]
    case .noTCPListener, .noUDPListener, .rejected: return [Reason(subject, .symptom, sentence)]
    default:
      // kube-proxy would have replaced a Service's address with a pod's.
      let proxy: [Component] = world.isClusterIP(target) ? [.unit("kube-proxy", on: machine)] : []
      let agents: [Component] = targetNode.map { [.flanneld($0), .flanneld(machine)] } ?? proxy
      let blockers: [Reason.Subject] =
        [.machine(targetNode ?? machine)] + agents.map { .component($0) }
      return [Reason(subject, .symptom, sentence).blocked(by: blockers)]
    }
  }

  /// Nil unless a node's firewall has stopped a VXLAN packet.
  private func blockedTunnel(_ drop: DropObservation, on node: String) -> Reason? {
    guard let flow = drop.flow, flow.transport == "UDP",
      world.network?.fabric.hasTunnelSocket(port: flow.port, drop.namespace) == true
    else { return nil }
    let evidence: Evidence
    switch drop.reason {
    case .chainPolicy(let table, let chain):
      evidence = .on(node, "sudo iptables -t \(table) -S \(chain)", shows: "-P \(chain) DROP")
    case .rule(let table, let chain):
      evidence = .on(node, "sudo iptables -t \(table) -S \(chain)", shows: "-j DROP")
    case .rejected: evidence = .on(node, "sudo iptables -S", shows: "-j REJECT")
    default: return nil
    }
    return Reason(
      subject, .denied(.network),
      Text(
        "The firewall of \(node) blocks the VXLAN tunnel between the nodes, on UDP port \(flow.port): \(drop.reason)",
        "\(node) 的防火墙阻断了节点之间的 VXLAN 隧道（UDP 端口 \(flow.port)）：\(drop.reason.chinese)"),
      fix: Text(
        "Accept UDP port \(flow.port) between the nodes", "在节点之间放行 UDP 端口 \(flow.port)"),
      evidence: [evidence])
  }
}
