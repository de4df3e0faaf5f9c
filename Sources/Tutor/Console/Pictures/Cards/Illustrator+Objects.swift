import Cluster
import Resources
import Tree

// Arranges API objects with their owners, endpoints or neighbors.
extension Illustrator {
  /// Without a namespace, a bare kind leaves out the system's objects.
  func objectCards(named subject: Framing.Subject) -> [Card] {
    guard let kind = console.kind(subject.kind) else { return [] }
    let records: [any Record] = world.api.store.tables[kind].sorted(namespace: subject.namespace) {
      subject.matches($0.name)
        && (subject.name != nil || subject.namespace != nil || Self.isLearners($0))
    }
    if kind == Catalog.nodes { return nodeCards(records) }
    var cards: [Card] = []
    for record in records where cards.count <= Self.siblingLimit {
      if Self.has(Panorama.id(of: record), cards) { continue }
      add(self.cards(around: record, kind: kind), to: &cards)
    }
    return cards
  }

  private static func isLearners(_ record: any Record) -> Bool {
    !Panorama.isSystem(record.namespace) && record.key != ObjectKey("default", "kubernetes")
      && record.name != "kube-root-ca.crt"
  }

  /// The learner's workloads and Services, the last changed first, and Docker's containers.
  var recentCards: [Card] {
    let roots: [(kind: Int, record: any Record)] = Panorama.kinds.flatMap { kind in
      world.api.store.tables[kind].sorted { Self.isLearners($0) && $0.metadata.controller == nil }
        .map { (kind, $0) }
    }
    let recent = roots.sorted {
      $0.record.metadata.resourceVersion > $1.record.metadata.resourceVersion
    }.prefix(4)
    return recent.flatMap { cards(around: $0.record, kind: $0.kind) }
      + world.dockers.filter { !$0.containers.isEmpty }.map(card(ofHost:))
  }

  func cards(ofKind kind: Int, _ key: ObjectKey) -> [Card] {
    let name: String = world.api.type(kind).resource.kind
    let missing: Card = gone(name, key.name, id: name + " " + key.text)
    let record: (any Record)? = world.api.store.get(kind, key)
    if kind == Catalog.nodes { return machineCards(around: "") + (record == nil ? [missing] : []) }
    if let record {
      let cards: [Card] = cards(around: record, kind: kind)
      let isAlone: Bool = cards.count == 1 && cards[0].children.isEmpty
      return isAlone && !Panorama.kinds.contains(kind) && framing.subjects.isEmpty
        ? neighbors(kind, key) : cards
    }
    let last: (any Record)? = world.api.store.history.reversed().prefix(2_000)
      .first { $0.kind == kind && $0.key == key }?.old
    guard let last, Panorama.kinds.contains(kind), !(last is Object<Service>) else {
      return (framing.subjects.isEmpty ? neighbors(kind, key) : []) + [missing]
    }
    if let owner = owner(of: last) { return [family(of: owner), missing] }
    // What a deleted owner leaves behind is for the garbage collector.
    var card: Card = missing
    card.children = family(of: last).children
    return [card]
  }

  /// An object with what it belongs to or leads to.
  func cards(around record: any Record, kind: Int) -> [Card] {
    if let service = record as? Object<Service> { return [endpoints(of: service)] }
    if Panorama.kinds.contains(kind) { return [family(of: record)] }
    var card: Card = card(of: record)
    let (tree, namespace): (Value, String) = (record.tree, record.namespace)
    if kind == Catalog.autoscalers, let name = tree.value(at: ".spec.scaleTargetRef.name")?.string,
      let target = world.api.store.get(Catalog.deployments, ObjectKey(namespace, name))
    {
      card.children = [family(of: target).reached(by: "")]
    }
    let backends: [String] = Self.backends(in: namespace.isEmpty ? [:] : tree["spec"] ?? [:])
    card.children += Set(backends).sorted { $0.precedes($1) }.map { name in
      let service = world.api.store.get(Service.self, ObjectKey(namespace, name))
      return (service.map(endpoints) ?? gone("Service", name, id: "Service \(namespace)/\(name)"))
        .reached(by: "")
    }
    return [card]
  }

  /// The Services that an Ingress or a route names.
  private static func backends(in value: Value) -> [String] {
    let own: [Value] = (value["service"].map { [$0] } ?? []) + (value["backendRefs"]?.array ?? [])
    let parts: [Value] = value.array ?? value.object?.map(\.value) ?? []
    return own.compactMap { $0["name"]?.string } + parts.flatMap(backends)
  }

  private func neighbors(_ kind: Int, _ key: ObjectKey) -> [Card] {
    let namespace: String? = key.namespace.isEmpty ? nil : key.namespace
    let all: [any Record] = world.api.store.tables[kind].sorted(namespace: namespace) {
      $0.key == key || Self.isLearners($0)
    }
    // A long list is mostly the cluster's own objects, such as its ClusterRoles.
    return (all.count > Self.siblingLimit ? all.filter { $0.key == key } : all).map { card(of: $0) }
  }

  private func owner(of record: any Record) -> (any Record)? {
    guard let reference = record.metadata.controller else { return nil }
    return Panorama.kinds.lazy
      .compactMap { world.api.store.get($0, ObjectKey(record.namespace, reference.name)) }
      .first { $0.uid == reference.uid }
  }

  /// The cards of a list of objects that may be long.
  func cards(of records: [any Record], card: (any Record) -> Card) -> [Card] {
    let name: String? = subject?.name
    return limited(records, keeping: { $0.name == name }, card: card)
  }

  /// The tree of owners and dependents that an object belongs to.
  private func family(of record: any Record) -> Card {
    var root: any Record = record
    for _ in 0..<3 { root = owner(of: root) ?? root }
    guard !(root is Object<Pod>) else { return card(of: root) }
    let dependents: [String: [any Record]] = Dictionary(
      grouping: Panorama.kinds.flatMap {
        world.api.store.tables[$0].sorted(namespace: record.namespace)
      }
    ) { $0.metadata.controller?.uid ?? "" }
    func tree(_ owner: any Record, depth: Int) -> Card {
      // A Deployment keeps its old ReplicaSets, which are empty.
      let owned: [any Record] = (depth < 3 ? dependents[owner.uid] ?? [] : []).filter {
        $0.uid == record.uid || $0.name == subject?.name || dependents[$0.uid] != nil
          || ($0 as? Object<ReplicaSet>)?.spec.replicas != 0
      }
      var card: Card = card(of: owner)
      card.children = cards(of: owned) { tree($0, depth: depth + 1) }
      return card
    }
    return tree(root, depth: 0)
  }

  func endpoints(of service: Object<Service>) -> Card {
    let endpoints: [Endpoint] = world.api.store.tables[Catalog.endpointSlices]
      .sorted(namespace: service.namespace) {
        $0.metadata.labels[EndpointSlice.serviceLabel] == service.name
      }
      .flatMap { ($0 as? Object<EndpointSlice>)?.body.endpoints ?? [] }
    var card: Card = card(of: service)
    card.children = limited(endpoints, keeping: { $0.conditions.ready == false }) { endpoint in
      let isReady: Bool = endpoint.conditions.ready != false
      var card = Card("", endpoint.title, id: "Endpoint " + endpoint.title)
      card.state = isReady ? say("ready", "就绪") : say("not ready", "未就绪")
      card.health = isReady ? .ok : .down
      card.facts = [Card.Fact(text: endpoint.addresses.joined(separator: ","))]
      return card.reached(by: "")
    }
    if endpoints.isEmpty, service.spec.type != "ExternalName" {
      card.children = [Card("", say("no endpoints", "没有端点")).reached(by: "")]
      card.health = .down
    }
    return card
  }
}
