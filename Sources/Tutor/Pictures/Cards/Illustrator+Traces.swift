import Cluster
import Machines
import Messages
import Narration
import Resources
import Snapshots
import Why
import Wire

// Draws the path of a packet that the `trace` command follows. A `TraceWalk` has a step for each
// frame seen at an interface, and `position` is the step that the learner has reached. A card is
// the box of one thing in the picture. A machine's card has an empty `kind`, unlike a pod's.
extension Illustrator {
  /// Returns the cards that a traced packet has reached, without machines that only forwarded it.
  func cards(of walk: TraceWalk) -> [Card] {
    var path: [Card] = []
    // The current source and destination, as `ADDRESS:PORT`.
    var ends: [String] = []
    // The destination of the previous SYN, as `ADDRESS:PORT`. A change reveals DNAT.
    var target: String = ""
    // True if the last card in `path` is a machine that has so far only forwarded the packet.
    var isTransit: Bool = false
    var host: String = walk.steps[0].frame.host
    // The source address of the previous SYN. A change reveals SNAT.
    var source: String = ""
    // The endpoints that have opened a connection. A packet to one of them is a reply.
    var clients: Set<String> = []
    var isReply: Bool = false
    var translations: [Translation] = []
    // Build the path from the packets that open connections.
    for step in walk.steps[...walk.position] {
      let layers = Array(step.dissection.layers.drop { $0.name != "IPv4" })
      // This picture omits ARP, tunnels and DNS.
      guard layers.count > 1, layers[1].name != "UDP" else { continue }
      host = step.frame.host
      ends = ["source", "destination"].map {
        (layers[0].value($0) ?? "") + (layers[1].value($0 + " port").map { ":" + $0 } ?? "")
      }
      isReply = clients.contains(ends[1])
      guard layers[1].value("flags") ?? "SYN" == "SYN" else {
        // The next SYN opens a proxy's own connection, so its new source address is not SNAT.
        source = ""
        continue
      }
      if !isReply { clients.insert(ends[0]) }
      if target != ends[1], host == path.last?.name, let service = service(at: target) {
        // A Service is a rule on this node, not a hop on the path.
        path[path.count - 1].note("Service", service.name)
        translations.append(Translation(host: host, isOfSource: false, old: target, new: ends[1]))
        isTransit = false
      }
      let sender: String = layers[0].value("source") ?? ""
      if !source.isEmpty, source != sender, !isReply, host == path.last?.name, path.count > 1 {
        translations.append(Translation(host: host, isOfSource: true, old: source, new: sender))
      }
      source = sender
      target = ends[1]
      var hop: Card = card(ofHop: host)
      if path.isEmpty { hop.role = .client } else if hop.kind.isEmpty { hop.role = .proxy }
      if Self.has(hop.id, path) { continue }
      if isTransit { path.removeLast() }
      if path.count == 1 { path += balancer(walk.address) }
      isTransit = !path.isEmpty && hop.kind.isEmpty
      path.append(path.isEmpty ? hop : hop.reached(by: target))
    }
    // Note each address translation on the machine that applied it.
    for translation in translations {
      guard let index = path.firstIndex(where: { $0.name == translation.host }) else { continue }
      path[index].facts.append(translation.fact(reply: isReply ? ends : nil, language))
    }
    if path.count > 1, !walk.location.isEmpty { path[1].arrow = walk.location }
    let here: Card = card(ofHop: host)
    if isReply, let currentIndex = path.firstIndex(where: { $0.id == here.id }) {
      // A reply goes back to the nearest proxy, or else to the client.
      let start: Int = path.dropLast().prefix(currentIndex + 1).lastIndex { $0.kind == "Pod" } ?? 0
      for index in path.indices.dropFirst(start + 1) {
        path[index].isReply = true
        path[index].arrow = say("reply", "应答")
      }
      // A trace has no hop at a load balancer.
      path.removeAll { $0.isReply && $0.id.hasPrefix("Balancer ") }
    }
    // Link the cards, and mark the one that has the packet now.
    var cards: [Card] = Self.chain(path) + (Self.has(here.id, path) ? [] : [here])
    let isLost: Bool = walk.position == walk.count - 1 && !walk.trace.isAnswered
    cards[cards.count - 1].update {
      guard $0.id == here.id else { return }
      $0.isMarked = true
      for (label, end) in zip([say("from", "源"), say("to", "目标")], ends) { $0.note(label, end) }
      if isLost { $0.relation = .blocked }
      if isLost { $0.note("", walk.result[language], tone: .mismatch) }
    }
    return cards
  }

  /// The Service that has `ADDRESS:PORT` as its cluster IP or node port.
  private func service(at target: String) -> Object<Service>? {
    Investigation(snapshot).all(Service.self).first { service in
      target.hasPrefix(service.spec.clusterIP + ":") && !target.hasPrefix(":")
        || service.spec.ports.contains { target.hasSuffix(":\($0.nodePort)") }
    }
  }

  func balancer(_ address: IPv4Address?) -> [Card] {
    world.balancer(of: address).map {
      [Card(say("load balancer", "负载均衡器"), $0.externalEndpoint, id: "Balancer " + $0.key.text)]
    } ?? []
  }

  func card(at place: Place) -> Card {
    let container: String? = world.dockerContainer(at: place)?.name
    return card(ofHop: world.container(at: place)?.pod.key.text ?? container ?? place.machineName)
  }

  /// A machine or a container by its name, or a pod by its namespace and name.
  func card(ofHop name: String) -> Card {
    if world.isLaboratory,
      let pod = laboratoryCards(named: .init("hosts")).flatMap(\.parts).first(where: {
        $0.id == "Pod " + name
      })
    {
      return pod
    }
    let parts: [String] = name.split(separator: "/").map(String.init)
    let pod = parts.count == 2 ? world.api.store.get(Pod.self, ObjectKey(parts[0], parts[1])) : nil
    return pod.map { card(of: $0) } ?? dockerCards(named: .init("container/" + name)).first
      ?? Card("", name, id: id(of: .machine(name)))
  }
}

/// An address translation (SNAT or DNAT) that a machine applied to a request.
private struct Translation {
  let host: String
  let isOfSource: Bool
  let old: String
  let new: String

  /// - Parameter reply: the source and destination of the packet, with ports, if it is a reply.
  func fact(reply: [String]?, _ language: Language) -> Card.Fact {
    let name: String = isOfSource ? "SNAT" : "DNAT"
    guard let reply, isOfSource ? reply[1].hasPrefix(old + ":") : reply[0] == old else {
      return Card.Fact(label: name, text: old + " → " + new)
    }
    let label = Text("\(name) reversed", "\(name) 已还原")
    return Card.Fact(label: label[language], text: new + " → " + old)
  }
}

extension World {
  /// The Service whose load balancer has an address.
  func balancer(of address: IPv4Address?) -> Object<Service>? {
    api.store.tables[Catalog.services].sorted().lazy.compactMap { $0 as? Object<Service> }
      .first { $0.externalEndpoint == address?.description }
  }
}
