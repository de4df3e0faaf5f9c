import Cluster
import Resources

// Nodes with their pods, and the components that run on them.
extension Illustrator {
  /// A machine among its peers: the nodes, or the Docker hosts.
  func machineCards(around name: String) -> [Card] {
    if name.isEmpty || world.api.store.get(Node.self, ObjectKey("", name)) != nil {
      return nodeCards(world.api.store.tables[Catalog.nodes].sorted())
    }
    let hosts: [Card] = world.dockers.filter { $0.host != Place.workstationName }
      .map(card(ofHost:))
    let id: String = id(of: .machine(name))
    return Self.has(id, hosts) ? hosts : [Card("", name, id: id)]
  }

  func nodeCards(_ records: [any Record]) -> [Card] {
    let marked: String? = subject.map(id(of:))
    let pods: [String: [any Record]] = Dictionary(
      grouping: world.api.store.tables[Catalog.pods].sorted {
        !Panorama.isSystem($0.namespace) || Panorama.id(of: $0) == marked
      }
    ) { ($0 as? Object<Pod>)?.spec.nodeName ?? "" }
    let nodes: [Object<Node>] = records.compactMap { $0 as? Object<Node> }
    return limited(nodes, keeping: { Panorama.id(of: $0) == marked }) { node in
      var card: Card = card(of: node)
      card.kind = ""
      card.state =
        (node.isMarkedReady ? "Ready" : "NotReady")
        + (node.spec.unschedulable ? ",SchedulingDisabled" : "")
      card.health = !node.isMarkedReady ? .down : node.spec.unschedulable ? .pending : .ok
      if world.faults.cutOff.contains(node.name) {
        card.facts.append(Card.Fact(text: ClusterStatus.cutOff[language], tone: .mismatch))
        card.health = .down
      }
      card.facts += node.taintTexts.map { Card.Fact(label: say("taint", "污点"), text: $0) }
      card.parts = cards(of: pods[node.name] ?? []) { self.card(of: $0, isOnNode: true) }
      return card
    }
  }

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
      (plane.map(\.name) + ["etcd"])
      + world.kubelets.names.prefix(1).flatMap { status.agents(on: $0).map(\.name) }
    return names.flatMap { name in
      componentCards(name, on: "").filter { subject.matches(name) || subject.matches($0.name) }
    }
  }

  private var plane: [Component] {
    [.apiServer, .scheduler, .controllerManager] + (world.hasCloud ? [.cloudControllerManager] : [])
  }

  /// Every instance of a component, with its state.
  func componentCards(_ name: String, on host: String) -> [Card] {
    let status = ClusterStatus(world)
    func card(_ part: ComponentStatus, on node: String) -> Card {
      // The new holder of a Lease has not seen the response yet.
      let holder: String? = world.api.store.get(Lease.self, ObjectKey("kube-system", part.name))?
        .spec.holderIdentity
      let isElected: Bool =
        [.waitsForLease, .standsBy].contains(part.condition)
        && holder?.hasPrefix(node + "_") == true
      let condition: ComponentStatus.Condition = isElected ? .leads : part.condition
      let title: String = part.name + (node.isEmpty ? "" : "@" + node)
      var card = Card("", title, id: "Component " + title)
      card.state = condition == .running ? say("running", "运行中") : condition.text[language]
      card.health = condition.health
      return card
    }
    if name.hasPrefix("etcd") {
      return status.etcdMembers.enumerated().map { index, member in
        var shown: Card = card(member, on: "")
        if world.etcd.leader == index { shown.state = say("leader", "领导者") }
        return shown
      }
    }
    let cards: [Card] = world.kubelets.names.prefix(Self.siblingLimit).flatMap { node in
      (status.controlPlane(on: node) + status.agents(on: node)).filter { $0.name.hasSuffix(name) }
        .map { card($0, on: node) }
    }
    guard cards.isEmpty else { return cards }
    guard let component = plane.first(where: { $0.name.hasSuffix(name) }) else {
      let title: String = name + (host.isEmpty ? "" : "@" + host)
      return world.isLaboratory || !world.kubelets.names.contains(host)
        ? [Card("", title, id: "Component " + title)] : machineCards(around: host)
    }
    let condition: ComponentStatus.Condition = status.condition(of: component)
    return [
      card(
        ComponentStatus(name: component.name, component: component, condition: condition), on: "")
    ]
  }
}
