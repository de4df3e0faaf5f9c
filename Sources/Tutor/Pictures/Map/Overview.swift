import Narration
import Resources
import Tree

/// A selection of cards that can be as large as the world: a scene of the web view, or a `map`.
///
/// It is a flat list, in which a card names its holder by `enclosingID`, so its cost is linear.
package struct Overview: Hashable, Sendable {
  package var cards: [Card] = []
  package var links: [CardGraph.Link] = []
  /// The number of cards of each kind that are counted but not listed.
  package var omitted: [String: Int] = [:]
  /// In the map of a namespace, the label keys that its selectors use.
  var selectorKeys: Set<String> = []

  package init() {}

  /// Selects API objects, each inside its controller.
  ///
  /// - Parameter outline: returns an object's card.
  init(of records: [any Record], outline: (any Record) -> Card) {
    let ids = Dictionary(records.map { ($0.uid, sceneID(of: $0)) }) { first, _ in first }
    cards = records.map { (record: any Record) -> Card in
      var card: Card = outline(record)
      card.enclosingID = record.metadata.controller.flatMap { ids[$0.uid] }
      return card
    }
  }

  mutating func add(_ card: Card, in holder: String? = nil) {
    cards.append(card)
    cards[cards.count - 1].enclosingID = holder
  }

  /// `Overview` in `Web/Data/js/types/frame.d.ts`.
  package var tree: Value {
    var tree: Value = [
      "cards": .array(cards.map(\.listedTree)), "links": .array(links.map(\.tree)),
    ]
    let kinds: [String] = Array(omitted.keys).sortedByBytes()
    guard !kinds.isEmpty else { return tree }
    tree["omitted"] = .object(Fields(kinds.map { ($0, .int(Int64(omitted[$0] ?? 0))) }))
    return tree
  }
}

extension Card {
  /// The values by which an overview's cards are searched, ordered and grouped.
  package struct Listing: Hashable, Sendable {
    var namespace: String = ""
    var labels = StringMap()
    /// In Unix milliseconds.
    var created: Int64?
    /// The node of a scheduled pod.
    var node: String?
    /// The name of a pod's top-level workload, or of a container's Compose project.
    var group: String?
    var interface: Interface?
  }

  /// The state of a network device.
  struct Interface: Hashable, Sendable {
    var addresses: [String]
    var isDown: Bool
    /// True for a hand-made veth end without a bridge, an address or a route.
    var isLoose: Bool
  }

  /// True in a namespace that belongs to the cluster rather than to its users.
  var isSystem: Bool { listing?.namespace.isSystemNamespace == true }

  /// The card with its holder and its listing.
  var listedTree: Value {
    var tree: Value = tree
    tree["parent"] = enclosingID.map(Value.string)
    guard let listing else { return tree }
    if !listing.namespace.isEmpty { tree["namespace"] = .string(listing.namespace) }
    if !listing.labels.isEmpty { tree["labels"] = listing.labels.tree }
    if isSystem { tree["isSystem"] = true }
    tree["created"] = listing.created.map(Value.int)
    tree["node"] = listing.node.map(Value.string)
    tree["group"] = listing.group.map(Value.string)
    guard let interface = listing.interface else { return tree }
    tree["addresses"] = .array(interface.addresses.map(Value.string))
    tree["isDown"] = .bool(interface.isDown)
    tree["isLoose"] = .bool(interface.isLoose)
    return tree
  }
}
