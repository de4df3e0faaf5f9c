import Cluster
import Narration
import Resources
import Tree

/// One thing in a picture or an `Overview`, such as a pod or a node. The terminal draws it as a
/// row, and the web page as a box.
///
/// Cards form trees: `parts` are drawn inside a card, and `children` at the end of a link from it.
package struct Card: Hashable, Sendable {
  /// One detail on a card, such as a label or a restart count.
  package struct Fact: Hashable, Sendable {
    package enum Tone: String, Sendable { case match, mismatch }

    /// The fact's name, such as `cpu`; empty if the text needs none.
    var label: String = ""
    var text: String
    var tone: Tone?
    /// True for a short token, such as a label or an image, which the page draws as a chip.
    var isTag: Bool = false
    /// The segments of a bar, in percent of capacity: the used share, then any share that a pending
    /// pod requests.
    var meter: [Int] = []
    /// True for the heading of an HTTP response, which the web page draws large.
    var isHeading: Bool = false
    /// True for an unremarkable fact, which the web page shows only on the picture's subject.
    var isRoutine: Bool = false
  }

  /// A card's role in a request, which determines where the web page places a pod or machine.
  enum Role: String, Sendable { case client, proxy }

  /// The number of requests that crossed a link, and the link's index along their path.
  struct Traffic: Hashable, Sendable {
    var count: Int
    let hop: Int
  }

  /// One request of a stream.
  struct Journey: Hashable, Sendable {
    /// The IDs of the cards that the request passes, starting with its client.
    let cards: [String]
    let isServed: Bool
  }

  /// The ID of a placeholder child, such as "no endpoints", that says that a list is empty.
  static let absenceID: String = "None"

  /// The thing's ID, such as `Pod default/web-1`. An ID may occur several times in card trees, but
  /// only once in a `CardGraph` or an `Overview`.
  package var id: String
  /// Empty for a card without a kind label, such as the count of omitted items.
  var kind: String
  package var name: String
  package var state: String = ""
  package var health: Health?
  var facts: [Fact] = []
  /// The cards inside this one, in order: a pod's containers, a node's pods or an image's layers.
  var parts: [Card] = []
  /// The cards that this one owns or links to.
  var children: [Card] = []
  /// The label of the arrow from its parent, which may be empty; nil if the parent owns it.
  var arrow: String?
  /// The kind of the link from its parent.
  var relation: CardGraph.Link.Kind = .owns
  var traffic: Traffic?
  /// For a client, the sample of requests that the web page animates in a loop.
  var stream: [Journey] = []
  /// Overrides the icon that would be derived from `id`.
  var iconOverride: String?
  /// True if the arrow points back to its parent.
  var isReply: Bool = false
  /// True for the subject of the current change.
  var isMarked: Bool = false
  /// True for the outline of something that a task has yet to create.
  var isGoal: Bool = false
  /// True for a pod that the picture names, which keeps its details.
  var isNamed: Bool = false
  /// True for context from the `Stage`, as opposed to what the current step is about.
  var isBackdrop: Bool = false
  /// True for a component whose state adds nothing to its health, such as "running".
  var hasRoutineState: Bool = false
  var role: Role?
  /// The ID of the card that contains this one on the web page, if that card is in the picture.
  package var enclosingID: String?
  /// The root cause that `why` found, if it is in this thing.
  var cause: String = ""
  /// Nil outside of overviews.
  var listing: Listing?

  init(_ kind: String, _ name: String, id: String? = nil, state: String = "") {
    self.id = id ?? kind + " " + name
    self.kind = kind
    self.name = name
    self.state = state
  }

  /// The kind and the key in an ID such as `Pod default/web` or `Node node-1`.
  package static func kindAndKey(ofID id: String) -> (kind: String, key: ObjectKey) {
    let kind: Substring = id.prefix { $0 != " " }
    let rest: Substring = id.dropFirst(kind.count + 1)
    guard let slash = rest.firstIndex(of: "/") else {
      return (String(kind), ObjectKey("", String(rest)))
    }
    return (String(kind), ObjectKey(String(rest[..<slash]), String(rest[slash...].dropFirst())))
  }

  /// The kind in English, such as `Node`, even if the card shows none.
  package var idKind: String { String(id.prefix { $0 != " " }) }

  /// The texts of its facts, on one line.
  package var factsText: String { facts.map(\.text).joined(separator: " ") }

  /// This card and all its descendants.
  var all: [Card] { [self] + (parts + children).flatMap(\.all) }

  /// Applies `change` to this card and all its descendants.
  mutating func update(_ change: (inout Card) -> Void) {
    change(&self)
    for index in parts.indices { parts[index].update(change) }
    for index in children.indices { children[index].update(change) }
  }

  /// The name of the default icon, derived from the kind or ID; empty for a note.
  private var icon: String {
    if ["container", "init", "sidecar", "ephemeral"].contains(kind) { return "Container" }
    if id == "Host " + Place.outsideName { return "Client" }
    let word: String = idKind
    return ["Balancer": "LoadBalancer", "Subjects": "User", "More": "", "Unscheduled": ""][word]
      ?? word
  }

  /// The card as JSON: a `Card` in `Web/Data/js/types/frame.d.ts`.
  package var tree: Value {
    let facts: [Value] = facts.map {
      Self.object([
        ("label", .string($0.label)), ("text", .string($0.text)), ("isTag", .bool($0.isTag)),
        ("tone", .string($0.tone?.rawValue ?? "")), ("isRoutine", .bool($0.isRoutine)),
        ("isHeading", .bool($0.isHeading)), ("meter", .array($0.meter.map { .int(Int64($0)) })),
      ])
    }
    let stream: [Value] = stream.map {
      ["cards": .array($0.cards.map(Value.string)), "isServed": .bool($0.isServed)]
    }
    return Self.object([
      ("id", .string(id)), ("kind", .string(kind)), ("name", .string(name)),
      ("state", .string(state)), ("health", .string(health?.rawValue ?? "")),
      ("facts", .array(facts)), ("parts", .array(parts.map(\.tree))),
      ("icon", .string(iconOverride ?? icon)), ("isMarked", .bool(isMarked)),
      ("isGoal", .bool(isGoal)), ("cause", .string(cause)), ("isNamed", .bool(isNamed)),
      ("hasRoutineState", .bool(hasRoutineState)), ("isBackdrop", .bool(isBackdrop)),
      ("role", .string(role?.rawValue ?? "")), ("stream", .array(stream)),
    ])
  }

  /// Builds a JSON object, omitting empty and false fields.
  private static func object(_ fields: [(String, Value)]) -> Value {
    .object(Fields(fields.filter { ![.string(""), .array([]), .bool(false)].contains($0.1) }))
  }
}
