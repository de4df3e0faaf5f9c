import Cluster
import Narration
import Resources
import Snapshots
import Tree

// Builds the web page's picture. A card is the box of one thing, with an ID such as `Pod
// default/web`. The other extensions produce trees of cards. This one merges them into a
// `CardGraph`, nests cards in their `holders` (such as a pod in its node), and adds the links that
// cross trees. A *backdrop* card is only context. `framing` lists what the picture asks for, and
// `subject` is the thing whose change it highlights.
extension Illustrator {
  package var graph: CardGraph {
    var graph = CardGraph()
    // Add the picture's own cards. `cards` would add a packet's path or recent workloads to
    // `namedCards`, which the page does not need.
    let requests: [Card] = addsTraffic && !framing.namesTraffic ? cards(of: traffic ?? []) : []
    var isHop: Bool = false
    if case .packet = subject { isHop = true }
    let isUnframed: Bool = framing.subjects.isEmpty && subject == nil
    for card in goalCards + (isHop || isUnframed ? namedCards : cards) + requests {
      graph.add(card)
    }
    // Add the backdrop, and mark the places that a highlighted packet passes.
    addStage(to: &graph)
    if let subject, isHop {
      let names: [String] = snapshot.sceneNames(of: subject)
      for id in graph.order where names.contains(String(id.prefix { $0 != "@" })) {
        graph.cards[id]?.isMarked = true
      }
    }
    // Nest cards in the card that they name as their container. An image brings its host along.
    for id in graph.order where graph.holders[id] == nil {
      guard let home = graph.cards[id]?.enclosingID else { continue }
      if id.hasPrefix("Image "), graph.cards[home] == nil {
        var host = Card("", String(home.dropFirst("Host ".count)), id: home)
        host.isBackdrop = true
        graph.add(host)
      }
      if graph.cards[home] != nil { graph.nest(id, in: home) }
    }
    // Link the API objects. A card with its own icon, such as an etcd key, only borrows an object's
    // ID.
    let records: [any Record] = graph.order.filter { graph.cards[$0]?.iconOverride == nil }
      .compactMap(
        record(withID:))
    let pods = PodIndex(records)
    for record in records {
      addOwner(of: record, among: records, to: &graph)
      addLinks(of: record, among: pods, to: &graph)
      addControllers(of: record, among: records, to: &graph)
    }
    for case let service as Object<Service> in records {
      let id: String = sceneID(of: service)
      graph.cards[id] = graph.cards[id].map { namingProblem(of: service, on: $0) }
    }
    // Group cards by machine, owner and namespace.
    placeComponents(&graph)
    contain(&graph)
    for record in records { placeInNamespace(record, &graph) }
    joinComponents(&graph)
    graph.demoteIdleEndpoints()
    for id in graph.order {
      // Drop a detail that only repeats the name of the enclosing card, such as a pod's node.
      guard let holder = graph.holders[id], let name = graph.cards[holder]?.name else { continue }
      graph.cards[id]?.facts.removeAll { $0.label.isEmpty && $0.text == name }
    }
    return graph
  }

  func record(withID id: String) -> (any Record)? {
    let (kind, key): (String, ObjectKey) = Card.kindAndKey(ofID: id)
    return world.api.types.indices.lazy.filter { world.api.types[$0].resource.kind == kind }
      .compactMap { world.api.store.get($0, key) }.first
  }

  /// Links to the owner, or else to the owner's owner, as for a pod whose ReplicaSet is not drawn.
  private func addOwner(
    of record: any Record, among records: [any Record], to graph: inout CardGraph
  ) {
    let lineage: [String] = [
      record.metadata.controller?.uid, owner(of: record)?.metadata.controller?.uid,
    ].compactMap { $0 }
    let owners: [any Record] = lineage.flatMap { uid in records.filter { $0.uid == uid } }
    guard let owner = owners.first, !(owner is Object<Node>) else { return }
    graph.connect(sceneID(of: owner), .owns, sceneID(of: record))
  }

  private func addLinks(of record: any Record, among pods: PodIndex, to graph: inout CardGraph) {
    let id: String = sceneID(of: record)
    if let pod = record as? Object<Pod>, var card = graph.cards[id] {
      noteLostNode(of: pod, on: &card)
      if pod.metadata.controller?.kind == "Node" {
        card.note("", say("mirror of a static pod", "静态 Pod 的镜像 Pod"))
      }
      graph.cards[id] = card
    }
    if record is Object<Service> { graph.connect("Balancer " + record.key.text, .uses, id) }
    for link in record.links(among: pods) {
      if link.kind == .mounts, wants(.mounts), graph.cards[link.to] == nil {
        let (kind, key): (String, ObjectKey) = Card.kindAndKey(ofID: link.to)
        let target: Card? = self.record(withID: link.to).map { card(of: $0) }
        graph.add(target ?? missingCard(kind, key.name, id: link.to))
      }
      guard graph.cards[link.from] != nil, graph.cards[link.to] != nil else { continue }
      let kind: CardGraph.Link.Kind = link.kind == .routes && !isServed(record) ? .uses : link.kind
      graph.connect(link.from, kind, link.to, label: link.labels.first ?? "")
    }
  }

  /// Links an Ingress or a Gateway to the pods that read it.
  private func addControllers(
    of record: any Record, among records: [any Record], to graph: inout CardGraph
  ) {
    guard ["Ingress", "Gateway"].contains(record.resource.kind) else { return }
    for case let pod as Object<Pod> in records where serves(pod, record) {
      graph.connect(sceneID(of: pod), .uses, sceneID(of: record), label: say("reads", "读取"))
    }
  }

  /// True if the pod is the controller of an Ingress's or a Gateway's class.
  private func serves(_ pod: Object<Pod>, _ entrance: any Record) -> Bool {
    let arguments: [String] = pod.spec.containers.flatMap(\.args)
    guard entrance is Object<Ingress> else {
      return arguments.contains(
        "--gatewayclass=" + entrance.tree.text(at: ".spec.gatewayClassName"))
    }
    let name: String = entrance.tree.text(at: ".spec.ingressClassName")
    guard let type = record(withID: "IngressClass " + name) else { return false }
    return arguments.contains("--controller-class=" + type.tree.text(at: ".spec.controller"))
  }

  private func placeInNamespace(_ record: any Record, _ graph: inout CardGraph) {
    let id: String = sceneID(of: record)
    let namespace: String = "Namespace " + record.namespace
    guard graph.cards[namespace]?.isBackdrop == false, graph.holders[id] == nil else { return }
    // Leave unnamed pods and Services outside the namespace box, so that request paths stay clear.
    guard !(record is Object<Pod> || record is Object<Service>) || graph.cards[id]?.isNamed == true
    else { return }
    graph.nest(id, in: namespace)
  }

  /// Puts each component into its machine, and adds the machine if the picture lacks it.
  private func placeComponents(_ graph: inout CardGraph) {
    // An etcd member has its machine's name.
    for member in world.etcd.members where graph.cards["Node " + member.name] != nil {
      let id: String = "Component " + member.name
      guard graph.cards[id] != nil, graph.holders[id] == nil else { continue }
      graph.nest(id, in: "Node " + member.name)
      graph.cards[id]?.name = "etcd"
    }
    for id in graph.order where id.hasPrefix("Component ") {
      let words: [String] = id.split { " @".contains($0) }.map(String.init)
      // The ID has the form `Component NAME@MACHINE`.
      guard words.count > 2, let component = graph.cards[id] else { continue }
      let machine: String = words[2]
      // A machine card with a role and no health is only a hop on a request's path.
      var holder: String? = ["Node " + machine, "Host " + machine].first { name in
        graph.cards[name].map { $0.health != nil || $0.role == nil } ?? false
      }
      if holder == nil, graph.holders[id] == nil {
        var card: Card = card(ofMachine: machine)
        card.isBackdrop = component.isBackdrop
        holder = graph.add(card)
      }
      guard let holder else { continue }
      graph.nest(id, in: holder)
      graph.cards[id]?.name = words[1]
    }
  }

  /// Links components to the API server, if there is just one.
  private func joinComponents(_ graph: inout CardGraph) {
    let ids: [String] = graph.order.filter { $0.hasPrefix("Component ") }
    let servers: [String] = ids.filter { $0.hasPrefix("Component kube-apiserver") }
    let clients: [String] =
      controlPlaneComponents.dropFirst().map(\.name) + ["kubelet", "kube-proxy"]
    for id in ids {
      let words: [String] = id.split { " @".contains($0) }.map(String.init)
      guard words.count > 1 else { continue }
      guard servers.count == 1,
        [id, servers[0]].allSatisfy({ graph.cards[$0]?.isBackdrop == false })
      else { continue }
      // A machine has no room for lines between its components.
      let holder: String? = graph.holders[id]
      if holder?.hasPrefix("Node ") == true, holder == graph.holders[servers[0]] { continue }
      let isDown: Bool = graph.cards[servers[0]]?.health == .down
      if clients.contains(words[1]), graph.cards[id]?.health != .down {
        graph.connect(id, isDown ? .blocked : .uses, servers[0])
      }
      if words[1] == "etcd", !isDown { graph.connect(servers[0], .uses, id) }
    }
  }
}
