import Tree

/// A picture for the web page. It merges card trees into a graph with one card for each ID and
/// typed links between cards.
package struct CardGraph: Hashable, Sendable {
  package struct Link: Hashable, Sendable {
    /// `owns` exists only while a picture is built. It then becomes nesting. `joins` is a network link.
    package enum Kind: String, Sendable {
      case owns, selects, mounts, uses, routes, sends, blocked, scales, joins
    }

    package let from: String
    package let to: String
    package var kind: Kind
    var labels: [String] = []
    var traffic: Card.Traffic?
  }

  /// The IDs in reading order.
  package private(set) var order: [String] = []
  /// The cards by ID, with their `parts` and `children` removed.
  var cards: [String: Card] = [:]
  /// Maps each nested card's ID to the ID of the card that contains it.
  private(set) var holders: [String: String] = [:]
  private(set) var links: [Link] = []

  /// Adds a card tree and returns the ID of its root. If a card with the same ID exists, the two
  /// are merged.
  ///
  /// - Parameter scope: The ID of the parent card.
  @discardableResult
  mutating func add(_ tree: Card, under scope: String = "", isPart: Bool = false) -> String {
    var card: Card = tree
    card.parts = []
    card.children = []
    // Give each list's "more" note, and each stack's copy of a shared layer, a unique ID.
    if card.id == "More" || card.kind == "layer" {
      card.id += " in " + scope
      while card.kind == "layer", cards[card.id] != nil { card.id += "+" }
    }
    if var existing = cards[card.id] {
      let facts: [Card.Fact] = card.facts.filter { !existing.facts.contains($0) }
      existing.facts += facts
      existing.isMarked = existing.isMarked || card.isMarked
      if existing.cause.isEmpty { existing.cause = card.cause }
      if existing.state.isEmpty { existing.state = card.state }
      existing.isBackdrop = existing.isBackdrop && card.isBackdrop
      existing.role = existing.role ?? card.role
      if existing.stream.isEmpty { existing.stream = card.stream }
      existing.health = existing.health ?? card.health
      cards[card.id] = existing
    } else {
      order.append(card.id)
      cards[card.id] = card
    }
    let hasParts: Bool = holders.values.contains(card.id)
    if isPart, holders[card.id] == nil || card.enclosingID != scope { nest(card.id, in: scope) }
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

  /// Puts a card inside another. If it already has a container, it is linked to `holder` instead.
  mutating func nest(_ id: String, in holder: String) {
    guard holders[id] != holder, !isWithin(holder, id) else { return }
    if holders[id] == nil { holders[id] = holder } else { connect(id, .uses, holder) }
  }

  /// Takes a card out of its container, and puts it inside `holder` if there is one.
  mutating func move(_ id: String, into holder: String?) {
    if let holder, isWithin(holder, id) { return }
    holders[id] = holder
  }

  /// Removes a card that holds no others, with its links.
  mutating func remove(_ id: String) {
    guard cards.removeValue(forKey: id) != nil else { return }
    order.removeAll { $0 == id }
    holders[id] = nil
    links.removeAll { $0.from == id || $0.to == id }
  }

  /// Removes the `owns` links, and returns their ends.
  mutating func takeOwnership() -> [(owned: String, owner: String)] {
    defer { links.removeAll { $0.kind == .owns } }
    return links.filter { $0.kind == .owns }.map { ($0.to, $0.from) }
  }

  /// Removes the links that only repeat a nesting.
  mutating func removeLinksWithinCards() {
    links = links.filter {
      $0.kind != .uses || !isWithin($0.from, $0.to) && !isWithin($0.to, $0.from)
    }
  }

  private func isWithin(_ inner: String, _ outer: String) -> Bool {
    sequence(first: inner) { holders[$0] }.contains(outer)
  }

  /// Links two cards, if both are in the picture and nothing joins them yet.
  mutating func connect(_ from: String, _ kind: Link.Kind, _ to: String, label: String = "") {
    // An ownership link replaces the generic `uses` link that a chain of causes adds.
    if kind == .owns { links.removeAll { $0.from == from && $0.to == to && $0.kind == .uses } }
    guard cards[from] != nil, cards[to] != nil, !isWithin(from, to), !isWithin(to, from),
      !links.contains(where: { $0.from == from && $0.to == to || $0.from == to && $0.to == from })
    else { return }
    links.append(Link(from: from, to: to, kind: kind, labels: label.isEmpty ? [] : [label]))
  }

  /// Adds a link from a card tree. A link with real traffic replaces parallel links without any,
  /// and the counts of equal links are summed.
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

  /// Turns a Service's `sends` links without traffic into `selects` links, so that only real
  /// requests are drawn as requests.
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
  var tree: Value {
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
