import Cluster
import Messages
import Narration
import Resources
import Snapshots

// Collects the reasons that `why` gives for nodes, machines and stopped components. On a `Reason`,
// `because` attaches known causes, `blocked(by:)` names subjects to investigate next, `fix` is
// advice, and `fixed(by:)` is a command that carries it out.
extension Investigation {
  /// Explains why a node is not ready, or which node problem or stopped component blocks an object.
  func nodeReasons(of record: any Record) -> [Reason] {
    if let node = record as? Object<Node> { return reasons(of: node) }
    if let pod = record as? Object<Pod>, let reason = nodeProblem(of: pod) { return [reason] }
    // A static pod's manifest has no effect if a later file defines the same pod.
    if let pod = record as? Object<Pod>, pod.metadata.annotations[StaticPod.source] != nil,
      let reason = world.overriddenManifests(on: pod.spec.nodeName, of: pod.key).first,
      reason.severity == .fault
    {
      return [reason]
    }
    // A DaemonSet stops counting a node that is not ready, so its status looks complete.
    if record is Object<DaemonSet>, !record.namespace.hasPrefix("kube-") {
      let pods: [Object<Pod>] = all(Pod.self, in: record.namespace)
      let ownedPods = pods.lazy.filter { $0.metadata.controllerUID == record.uid }
      if let reason = ownedPods.compactMap(nodeProblem).first { return [reason] }
    }
    guard let component = nextActors(for: record).first(where: world.faults.isDownOrHung) else {
      return []
    }
    let sentence = Text(
      "\(record.title) is waiting for \(component.name)",
      "\(record.title) 在等待 \(component.shortName)")
    return [Reason(.init(record), .symptom, sentence).blocked(by: .component(component))]
  }

  /// Why a component does not work; empty if it does.
  func reasons(of component: Component) -> [Reason] {
    world.outage(of: component).map { [$0] } ?? []
  }

  func reasons(ofMachine name: String) -> [Reason] {
    guard world.faults.cutOff.contains(name) else {
      return [world.missingNode(name), world.missingMachine(name)].compactMap { $0 }
    }
    return [
      Reason(
        .machine(name), .unavailable(.network),
        Text("\(name) is cut off from the API server's network", "\(name) 与 API 服务器之间的网络已断开"),
        fix: Text(
          "Reconnect it; here, type plug \(name) or heal", "恢复它的网络；在这里可输入 plug \(name) 或 heal"),
        evidence: [Evidence("kubectl get nodes", shows: name)])
    ]
  }

  /// Resolves the NAME of `why NAME` to an essential component, such as a kubelet, or a machine.
  func machineSubject(named name: String) -> Reason.Subject? {
    if let component = (try? ProgramName(name).components(in: world))?.first,
      world.essentialComponents.contains(component)
    {
      return .component(component)
    }
    return world.machineNames.contains(name) ? .machine(name) : nil
  }

  /// Adapts a reason's evidence for when the API server is down. It drops kubectl commands, and
  /// replaces `kubectl logs` with `crictl logs` on the node.
  func withoutKubectl(_ reason: Reason) -> Reason {
    var adapted: Reason = reason
    adapted.evidence = reason.evidence.compactMap { item in
      guard item.command.hasPrefix("kubectl "), !item.command.hasPrefix("kubectl config ") else {
        return item
      }
      guard item.command.contains(" logs "),
        case .container(.container(node: let node, pod: _, name: let name)) = reason.subject
      else { return nil }
      return .on(
        node, "'sudo crictl logs $(sudo crictl ps -aq --name \(name) | head -1)'",
        shows: item.excerpt)
    }
    return adapted
  }

  private func reasons(of node: Object<Node>) -> [Reason] {
    let name: String = node.name
    let subject: Reason.Subject = .init(node)
    let causes: [Reason] = outages(on: name) + [world.podNetworkProblem(on: name)].compactMap { $0 }
    var found: [Reason] = causes
    if node.status.conditions.first(where: { $0.type == "Ready" })?.status != "True" {
      found = [
        Reason(
          subject, .symptom, Text("Node \(name) is not ready", "节点 \(name) 未就绪"),
          evidence: [Evidence("kubectl get node " + name, shows: "NotReady")]
        ).because(causes)
      ]
    }
    for condition in node.status.conditions
    where condition.type.hasSuffix("Pressure") && condition.status == "True" {
      found.append(
        Reason(
          subject, .applies(.directive("evictionHard", file: NodePaths.kubeletConfig)),
          Text(
            "Node \(name) has \(condition.type): it is below an eviction threshold, or was in the last few minutes",
            "节点 \(name) 处于 \(condition.type) 状态：可用资源低于驱逐阈值，或者几分钟前曾低于阈值"),
          fix: Text(
            "Free that resource, or correct evictionHard in /var/lib/kubelet/config.yaml",
            "释放该资源，或者改正 /var/lib/kubelet/config.yaml 中的 evictionHard"),
          evidence: [.describe(node, shows: condition.reason)]))
    }
    found += world.manifestProblems(on: name) + world.overriddenManifests(on: name)
    guard node.spec.unschedulable else { return found }
    return found + [
      Reason(
        subject, .applies(.field("spec.unschedulable")),
        Text(
          "Node \(name) is cordoned, so it gets no new pods unless they tolerate that, as a DaemonSet's do, or set nodeName",
          "节点 \(name) 已被封锁，不会再接收新的 Pod，除非 Pod 能容忍封锁（如 DaemonSet 的 Pod）或指定了 nodeName"),
        severity: .remark, fix: Text("Run kubectl uncordon \(name)", "运行 kubectl uncordon \(name)"),
        evidence: [Evidence("kubectl get node " + name, shows: "SchedulingDisabled")]
      ).fixed(by: "kubectl uncordon " + name)
    ]
  }

  /// Returns the outages that keep a node's kubelet from acting or reporting.
  private func outages(on node: String) -> [Reason] {
    reasons(ofMachine: node)
      + [Component.unit("containerd", on: node), .kubelet(node)].filter {
        world.outage(of: $0) != nil
      }
      .flatMap(reasons(of:))
  }

  /// Returns a reason if a pod cannot start, terminate or become ready because of its node.
  private func nodeProblem(of pod: Object<Pod>) -> Reason? {
    let node: String = pod.spec.nodeName
    guard !node.isEmpty, pod.isBeingDeleted || !pod.isReady && !pod.body.isTerminal else {
      return nil
    }
    var causes: [Reason] = outages(on: node)
    if pod.status.podIP.isEmpty, !pod.spec.hostNetwork, !pod.isBeingDeleted {
      causes += [world.podNetworkProblem(on: node)].compactMap { $0 }
    }
    guard !causes.isEmpty else { return nil }
    let sentence: Text =
      pod.isBeingDeleted
      ? Text(
        "\(pod.title) stays Terminating until \(node) confirms that it has stopped",
        "\(pod.title) 会一直处于 Terminating，直到 \(node) 确认它已停止")
      : Text("\(pod.title) on \(node) is not ready", "\(node) 上的 \(pod.title) 未就绪")
    let listing = Evidence.kubectl("get pod \(pod.name) -o wide", in: pod.namespace, shows: node)
    return Reason(.init(pod), .symptom, sentence, evidence: [listing]).because(causes)
  }

  /// Returns the control plane components that must act next on an object.
  private func nextActors(for record: any Record) -> [Component] {
    if let pod = record as? Object<Pod> {
      let isDefault: Bool = ["", "default-scheduler"].contains(pod.spec.schedulerName)
      return pod.spec.nodeName.isEmpty && isDefault ? [.scheduler] : []
    }
    if let service = record as? Object<Service>, service.spec.type == "LoadBalancer" {
      let isPending: Bool = (service.status.loadBalancer["ingress"]?.array ?? []).isEmpty
      return isPending || service.isBeingDeleted ? [.cloudControllerManager] : []
    }
    // Without the controller manager, a workload's status is stale, so any of them may be waiting.
    guard world.faults.isDownOrHung(.controllerManager) else { return [] }
    let isWorkload: Bool = record.resource.group == "apps" || record.resource.group == "batch"
    return isWorkload || record.isBeingDeleted ? [.controllerManager] : []
  }
}
