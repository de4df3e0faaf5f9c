import Cluster
import Narration
import Resources
import Tree

// Selects what `map` draws of a namespace. Its cards hold only what it prints, so two maps are equal
// unless the learner can see a difference.
extension Overview {
  /// The objects of a namespace that own, select, route or run something.
  package init(of world: World, namespace: String) {
    let records: [any Record] = Self.records(of: world, in: namespace)
    let keys: Set<String> = records.selectorKeys
    self.init(of: records) { (record: any Record) -> Card in
      var card = Card(record.resource.kind, record.name, id: sceneID(of: record))
      card.state = record.statusSummary + record.entranceAddresses
      card.facts = record.tags(keys).map { Card.Fact(text: $0, isTag: true) }
      if record is Object<Pod> { card.listing = Card.Listing(record) }
      return card
    }
    selectorKeys = keys
    let pods = PodIndex(records)
    let ids = Set<String>(records.filter { $0.resource.kind == "Gateway" }.map(sceneID))
    var seen: Set<CardGraph.Link> = []
    for (index, record) in records.enumerated() where !(record is Object<Pod>) {
      let all: [CardGraph.Link] = record.links(among: pods).filter { seen.insert($0).inserted }
      let id: String = cards[index].id
      links += all.filter { $0.from == id && [.selects, .routes].contains($0.kind) }
      // A route is drawn under its Gateway.
      if let link = all.first(where: { ids.contains($0.from) && $0.to == id }) {
        cards[index].enclosingID = link.from
      }
    }
  }

  private static func records(of world: World, in namespace: String) -> [any Record] {
    let workloads: [any Record] = Catalog.workloadKinds.flatMap { kind in
      world.api.store.tables[kind].sorted(namespace: namespace) { !$0.isKubernetesService }
    }
    return workloads + world.api.entrances.filter { $0.namespace == namespace }
  }

  /// Adds the workstation's Docker containers, each inside its first network other than the default
  /// bridge.
  package mutating func addContainers(of world: World) {
    guard let engine = world.workstationEngine else { return }
    var docker = Overview()
    var networks: Set<String> = []
    for container in engine.containers {
      let network: String? = container.endpoints.map(\.network).first { $0 != "bridge" }
      if let network, networks.insert(network).inserted { docker.add(Card("Network", network)) }
      var card = Card("Container", container.name, id: "Container " + container.id)
      card.state = container.stateText
      card.facts = [Card.Fact(text: container.tags.joined(separator: " "), isTag: true)]
      docker.add(card, in: network.map { "Network " + $0 })
    }
    // Things on the learner's own machine are listed before the cluster.
    cards = docker.cards + cards
  }

  /// Sets each card's health, which decides its color in a terminal.
  package mutating func addHealth(from world: World, namespace: String) {
    var known: [String: Health] = [:]
    for record in Self.records(of: world, in: namespace) {
      known[sceneID(of: record)] = world.api.health(of: record)
    }
    for container in world.workstationEngine?.containers ?? [] {
      known["Container " + container.id] = container.condition
    }
    for index in cards.indices { cards[index].health = known[cards[index].id] }
  }
}

extension Record {
  /// The addresses of an Ingress or a Gateway; empty for any other object.
  fileprivate var entranceAddresses: String {
    if let ingress = self as? Object<Ingress> {
      return ingress.status.loadBalancer.balancerAddresses.joined(separator: ",")
    }
    guard resource.kind == "Gateway" else { return "" }
    return tree.list(at: ".status.addresses").map { $0.text(at: ".value") }.joined(separator: ",")
  }
}
