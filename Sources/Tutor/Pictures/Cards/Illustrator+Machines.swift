import Cluster
import Narration
import Resources
import Simulation
import Snapshots

// Builds the cards (the boxes of a picture) for nodes with their pods, and for the components that
// run on them. If the picture highlights a change, `change` is its kind and `subject` is the
// changed thing. `wants(_:or:)` tells whether to show a detail; `or` decides if the picture names
// no details. A `Verdict` is the scheduler's result for a pod, with each node's score or rejection.
extension Illustrator {
  /// Returns a machine and its peers: all nodes, or all Docker hosts. An empty name means the
  /// nodes.
  func machineCards(around name: String) -> [Card] {
    if name.isEmpty || world.api.store.get(Node.self, ObjectKey("", name)) != nil {
      return nodeCards(world.api.store.tables[Catalog.nodes].sorted())
    }
    let hosts: [Card] = world.dockers.filter { $0.host != Place.workstationName }
      .map(card(ofHost:))
    let id: String = id(of: .machine(name))
    return Self.has(id, hosts) ? hosts : [Card("", name, id: id)]
  }

  /// Returns a card for the unscheduled pods, if any, followed by the nodes with their pods.
  func nodeCards(_ records: [any Record]) -> [Card] {
    let all = world.api.store.tables[Catalog.pods].sorted().compactMap { $0 as? Object<Pod> }
    let named = Set(framing.subjects.filter { $0.name != nil }.flatMap(records(named:)).map(\.uid))
    let subjectPod = all.first(where: isSubject)
    let live = all.filter { !$0.body.isTerminal }
    // Hide system pods and completed pods, unless the picture names or highlights them.
    let shown = all.filter {
      !$0.namespace.isSystemNamespace && $0.status.phase != "Succeeded" || $0 === subjectPod
        || named.contains($0.uid)
    }
    // The empty node name holds the unscheduled pods.
    let pods: [String: [Object<Pod>]] = Dictionary(grouping: shown, by: \.spec.nodeName)
    // The pod whose scheduling scores and resource requests are shown on the nodes.
    let pod: Object<Pod>? =
      (change == .bound || subjectPod?.spec.nodeName == "" ? subjectPod : nil)
      ?? shown.first { named.contains($0.uid) } ?? pods[""]?.first ?? subjectPod
    let isStuck: Bool = change == .unschedulable || subject == nil && pods[""] != nil
    let verdict = pod.flatMap { wants(.scores, or: isStuck) ? self.verdict(of: $0, live) : nil }
    let requested = Amounts(pod.flatMap { $0.spec.nodeName.isEmpty ? $0.requests : nil } ?? .init())
    // Name that pod beside the scores only if it would be unclear which one is meant.
    let label: String = pod === subjectPod || pods[""]?.last === pod ? "" : (pod?.name ?? "") + ":"
    // Nil is the box of the unscheduled pods.
    let nodes: [Object<Node>?] =
      (pods[""] == nil ? [] : [nil]) + records.map { $0 as? Object<Node> }
    return limited(nodes, keeping: { $0?.name == subjectPod?.spec.nodeName ?? subject?.name }) {
      node in
      var card: Card = node.map(card(ofNode:)) ?? Card("", say("no node", "未调度"), id: "Unscheduled")
      card.parts = cards(of: pods[node?.name ?? ""] ?? []) { self.card(of: $0, isOnNode: true) }
      guard let node else { return card }
      if wants(.requests, or: isStuck && requested != Amounts()) {
        let used = live.filter { $0.spec.nodeName == node.name }.map { Amounts($0.requests) }
        let hasMemory: Bool = shown.contains { $0.requests["memory"] != nil }
        card.facts += meters(used, requested, of: Amounts(node.status.allocatable)).prefix(
          hasMemory ? 2 : 1)
      }
      if let verdict, verdict.feasible.contains(node.name) {
        let score: String? = verdict.scores.first { $0.node == node.name }?.total.description
        card.note(
          label, score.map { say("score ", "得分 ") + $0 } ?? say("fits", "可容纳"), tone: .match)
      } else if let verdict {
        let reason: String = verdict.rejection(of: node.name)?.text[language] ?? verdict.obstacle
        card.note(label, reason, tone: .mismatch)
      }
      return card
    }
  }

  /// A node without its pods, or a machine that is not a node.
  func card(ofMachine name: String) -> Card {
    if let node = world.api.store.get(Node.self, ObjectKey("", name)) { return card(ofNode: node) }
    return card(ofHostNamed: name)
  }

  func card(ofHostNamed name: String) -> Card {
    var card = Card("", name, id: "Host " + name)
    if let fault = world.networkFault(of: name) {
      card.state = fault[language]
      card.health = .down
    }
    return card
  }

  private func card(ofNode node: Object<Node>) -> Card {
    var card: Card = card(of: node)
    card.kind = ""
    card.state =
      (node.isMarkedReady ? "Ready" : "NotReady")
      + (node.spec.unschedulable ? ",SchedulingDisabled" : "")
    if world.faults.cutOff.contains(node.name) {
      card.note("", ClusterStatus.cutOff[language], tone: .mismatch)
      card.health = .down
    }
    // Omit the built-in taints for readiness and cordoning, which the state already shows.
    let showsAll: Bool =
      wants(.tolerations) || isSubject(node) && [.tainted, .untainted].contains(change)
    for taint in node.taintTexts
    where showsAll || !taint.hasPrefix("node.kubernetes.io/") || taint.contains("pressure") {
      card.note(say("taint", "污点"), taint)
    }
    return card
  }

  /// Returns bars for CPU and memory: the requests on a node, plus those of a pending pod.
  private func meters(_ used: [Amounts], _ requested: Amounts, of total: Amounts) -> [Card.Fact] {
    [("cpu", "m"), ("memory", "Mi")].map { name, unit in
      let part: (Amounts) -> Int64 = { name == "cpu" ? $0.cpu : $0.memory >> 20 }
      let shares: [Int64] = [used.map(part).reduce(0, +|)] + [part(requested)].filter { $0 > 0 }
      let text: String = shares.map { "\($0)" }.joined(separator: "+") + "/\(part(total))\(unit)"
      return Card.Fact(
        label: name, text: text, meter: shares.map { Int($0.percent(of: max(1, part(total)))) })
    }
  }

  /// The scheduler's decision for a bound pod, or what it would find now for a pending one.
  private func verdict(of pod: Object<Pod>, _ pods: [Object<Pod>]) -> Verdict? {
    let last: Verdict? = world.scheduler.verdict(of: pod.key)
    guard pod.spec.nodeName.isEmpty else { return last?.chosen == pod.spec.nodeName ? last : nil }
    // Only the running scheduler knows about volumes and its own profiles.
    guard pod.claimNames.isEmpty else { return last }
    let nodes = world.api.store.tables[Catalog.nodes].sorted().compactMap { $0 as? Object<Node> }
    let current: Verdict = Scheduler.verdict(of: pod, nodes: nodes, pods: pods)
    // Prefer the recorded verdict if it found the same feasible nodes.
    return !current.feasible.isEmpty && Set(last?.feasible ?? []) == Set(current.feasible)
      ? last : current
  }

  /// The card ID of a component's instance on a host, or of that node if there is no such card.
  func componentID(_ name: String, on host: String) -> String {
    let cards: [Card] = componentCards(name, on: host).flatMap(\.all)
    let card: Card? =
      name.hasPrefix("etcd")
      ? cards.first { $0.name == host || $0.name == name }
      : cards.first { $0.name.hasSuffix(name + "@" + host) }
        ?? cards.first { $0.name.contains(name) }
    return card?.id ?? "Node " + host
  }

  /// The components whose names match, such as `kube-scheduler`, `kubelet@node-1` or `etcd`.
  func componentCards(named subject: Framing.Subject) -> [Card] {
    let status = ClusterStatus(world)
    let names: [String] =
      (controlPlaneComponents.map(\.name) + ["etcd"])
      + world.kubelets.names.prefix(1).flatMap { status.agents(on: $0).map(\.name) }
    // Reading a component's status is slow, so a plain name rules out the others first.
    let requestedName = String(subject.name?.prefix { $0 != "@" } ?? "")
    return (names.contains(requestedName) ? [requestedName] : names).flatMap { name in
      componentCards(name, on: "").filter { subject.matches(name) || subject.matches($0.name) }
    }
  }

  /// The control plane's components, other than etcd. The API server is first.
  var controlPlaneComponents: [Component] {
    [.apiServer, .scheduler, .controllerManager] + (world.hasCloud ? [.cloudControllerManager] : [])
  }

  /// A component has no state while the learner must find a fault.
  ///
  /// - Parameter node: empty for a component that runs on no node.
  func card(of part: ComponentStatus, on node: String) -> Card {
    let title: String = part.name + (node.isEmpty ? "" : "@" + node)
    var card = Card("", title, id: "Component " + title)
    if wants(.versions) { card.facts = images(ofComponent: part.name, on: node) }
    if wants(.flannelRoutes), part.name == "flanneld" { card.facts += flannelRoutes(on: node) }
    guard !snapshot.hidesCauses else { return card }
    // Read the Lease from the store, because a new leader may not have seen the response yet.
    let holder: String? = world.api.store.get(Lease.self, ObjectKey("kube-system", part.name))?
      .spec.holderIdentity
    let isElected: Bool =
      [.waitsForLease, .standsBy].contains(part.condition) && holder?.hasPrefix(node + "_") == true
    let condition: ComponentStatus.Condition = isElected ? .leads : part.condition
    card.state = condition == .running ? say("running", "运行中") : condition.text[language]
    card.health = condition.health
    card.hasRoutineState = condition == .running
    return card
  }

  /// Every instance of a component, with its state.
  func componentCards(_ name: String, on host: String) -> [Card] {
    let status = ClusterStatus(world)
    if name.hasPrefix("etcd") {
      return status.etcdMembers.enumerated().compactMap { index, member in
        guard !world.etcd.members[index].isRemoved else { return nil }
        var shown: Card = card(of: member, on: "")
        if !snapshot.hidesCauses, world.etcd.leader == index {
          shown.state = say("leader", "领导者")
          shown.hasRoutineState = world.etcd.members.count == 1
        }
        return shown
      }
    }
    let isInCluster: Bool = host.isEmpty || world.kubelets.names.contains(host)
    let nodes = world.kubelets.names.prefix(isInCluster ? Self.siblingLimit : 0)
    let cards: [Card] = nodes.flatMap { node in
      (status.controlPlane(on: node) + status.agents(on: node)).filter { $0.name.hasSuffix(name) }
        .map { card(of: $0, on: node) }
    }
    // If no node runs it, it is a control plane component without a node, or some other program.
    guard cards.isEmpty else { return cards }
    guard let component = controlPlaneComponents.first(where: { $0.name.hasSuffix(name) }) else {
      let title: String = name + (host.isEmpty ? "" : "@" + host)
      return world.isLaboratory || !world.kubelets.names.contains(host)
        ? [Card("", title, id: "Component " + title)] : machineCards(around: host)
    }
    let condition: ComponentStatus.Condition = status.condition(of: component)
    return [
      card(
        of: ComponentStatus(name: component.name, component: component, condition: condition),
        on: "")
    ]
  }
}
