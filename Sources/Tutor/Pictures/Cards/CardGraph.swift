import Tree

/// A picture for a page: one card for each thing, and typed links between any two.
package struct CardGraph: Hashable, Sendable {
  struct Link: Hashable, Sendable {
    enum Kind: String, Sendable { case owns, selects, mounts, uses, routes, sends, blocked }

    let from: String
    let to: String
    var kind: Kind
    var labels: [String] = []
    var traffic: Card.Traffic?
  }

  /// The IDs in reading order.
  private(set) var order: [String] = []
  /// Without their parts and children.
  var cards: [String: Card] = [:]
  /// The ID of the card that each part is in.
  private(set) var holders: [String: String] = [:]
  private(set) var links: [Link] = []

  /// Adds a tree, and returns the ID of its root. A thing that has a card already gains the new facts.
  @discardableResult
  mutating func add(_ tree: Card, under scope: String = "", isPart: Bool = false) -> String {
    var card: Card = tree
    card.parts = []
    card.children = []
    // A note belongs to one list, and a layer is drawn in each stack that shares it.
    if card.id == "More" || card.kind == "layer" {
      card.id += " in " + scope
      while card.kind == "layer", cards[card.id] != nil { card.id += "+" }
    }
    if var known = cards[card.id] {
      let facts: [Card.Fact] = card.facts.filter { !known.facts.contains($0) }
      known.facts += facts
      known.isMarked = known.isMarked || card.isMarked
      if known.cause.isEmpty { known.cause = card.cause }
      if known.state.isEmpty { known.state = card.state }
      known.isBackdrop = known.isBackdrop && card.isBackdrop
      known.role = known.role ?? card.role
      if known.stream.isEmpty { known.stream = card.stream }
      known.health = known.health ?? card.health
      cards[card.id] = known
    } else {
      order.append(card.id)
      cards[card.id] = card
    }
    let hasParts: Bool = holders.values.contains(card.id)
    if isPart, holders[card.id] == nil || card.home != scope { nest(card.id, in: scope) }
    for part in tree.parts where part.kind != "layer" || !hasParts {
      add(part, under: card.id, isPart: true)
    }
    for child in tree.children { add(child: child, of: card.id) }
    return card.id
  }

  private mutating func add(child: Card, of parent: String) {
    guard child.id != Card.absenceID else {
      let fact = Card.Fact(text: child.name, tone: .mismatch)
      if cards[parent]?.facts.contains(fact) == false { cards[parent]?.facts.append(fact) }
      return
    }
    let id: String = add(child, under: parent)
    add(
      Link(
        from: child.isReply ? id : parent, to: child.isReply ? parent : id, kind: child.relation,
        labels: [child.arrow ?? ""].filter { !$0.isEmpty }, traffic: child.traffic))
  }

  /// Puts a card inside another. If it is in one already, it is linked instead.
  mutating func nest(_ id: String, in holder: String) {
    guard holders[id] != holder, !isWithin(holder, id) else { return }
    if holders[id] == nil { holders[id] = holder } else { connect(id, .uses, holder) }
  }

  private func isWithin(_ inner: String, _ outer: String) -> Bool {
    sequence(first: inner) { holders[$0] }.contains(outer)
  }

  /// Links two cards, if both are in the picture and nothing joins them yet.
  mutating func connect(_ from: String, _ kind: Link.Kind, _ to: String, label: String = "") {
    // A chain of causes has only the general kind of link.
    if kind == .owns { links.removeAll { $0.from == from && $0.to == to && $0.kind == .uses } }
    guard cards[from] != nil, cards[to] != nil, !isWithin(from, to), !isWithin(to, from),
      !links.contains(where: { $0.from == from && $0.to == to || $0.from == to && $0.to == from })
    else { return }
    links.append(Link(from: from, to: to, kind: kind, labels: label.isEmpty ? [] : [label]))
  }

  /// What requests did replaces what they could do, and the counts of equal links add up.
  private mutating func add(_ link: Link) {
    guard link.from != link.to else { return }
    let isParallel: (Link) -> Bool = { $0.from == link.from && $0.to == link.to }
    if link.traffic != nil {
      let ends: [String?] = [link.to, holders[link.to]]
      links.removeAll { $0.from == link.from && ends.contains($0.to) && $0.traffic == nil }
    } else if links.contains(where: { isParallel($0) && $0.traffic != nil }) {
      return
    }
    guard let index = links.firstIndex(where: { isParallel($0) && $0.kind == link.kind }) else {
      return links.append(link)
    }
    let labels: [String] = link.labels.filter { label in
      !links[index].labels.contains { $0 == label || $0.hasSuffix(" " + label) }
    }
    links[index].labels += labels
    links[index].traffic?.count += link.traffic?.count ?? 0
  }

  /// Only real requests are drawn as such. Without any, a Service merely selects its pods.
  mutating func demoteIdleEndpoints() {
    for (index, link) in links.enumerated()
    where link.kind == .sends && link.traffic == nil && cards[link.from]?.kind == "Service" {
      links[index].kind = .selects
    }
  }

  private func cards(in holder: String?) -> [Card] {
    order.filter { holders[$0] == holder }.compactMap { (id: String) -> Card? in
      var card: Card? = cards[id]
      card?.parts = cards(in: id)
      return card
    }
  }

  /// Sets `picture` and `links`, as `Web/Data/js/types/frame.d.ts` describes them.
  package func write(to frame: inout Value) {
    frame["picture"] = .array(cards(in: nil).map(\.tree))
    frame["links"] = .array(links.map(\.tree))
  }
}

extension CardGraph.Link {
  fileprivate var tree: Value {
    var tree: Value = ["from": .string(from), "to": .string(to), "kind": .string(kind.rawValue)]
    let label: String = labels.prefix(3).joined(separator: ", ") + (labels.count > 3 ? ", …" : "")
    if !label.isEmpty { tree["label"] = .string(label) }
    if let traffic {
      tree["count"] = .int(Int64(traffic.count))
      tree["hop"] = .int(Int64(traffic.hop))
    }
    return tree
  }
}
