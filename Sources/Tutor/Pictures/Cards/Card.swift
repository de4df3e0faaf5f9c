import Cluster
import Narration
import Tree

/// One thing in a picture. The terminal draws it as a row (`CardText`), and the page as a box.
package struct Card: Hashable, Sendable {
  package struct Fact: Hashable, Sendable {
    package enum Tone: String, Sendable { case match, mismatch }

    /// What the text is, such as `cpu`; empty if the text speaks for itself.
    var label: String = ""
    var text: String
    var tone: Tone?
    /// True for a short token, such as a label or an image, which the page draws as a chip.
    var isTag: Bool = false
    /// The used share of a capacity and the share that is asked for on top of it, in percent.
    var meter: [Int] = []
    /// True for what a customer reads on the response, which a page draws large.
    var isHeading: Bool = false
    /// True if a page shows it only on the subject.
    var isRoutine: Bool = false
  }

  /// A part in requests, which decides where a page puts a pod or a machine.
  enum Role: String, Sendable { case client, proxy }

  /// The real requests on a link, and the link's place on their path.
  struct Traffic: Hashable, Sendable {
    var count: Int
    let hop: Int
  }

  /// One request of a stream.
  struct Journey: Hashable, Sendable {
    /// The IDs of the cards that it passes, from its client on.
    let cards: [String]
    let isServed: Bool
  }

  /// The ID of a child that only says that there are none.
  static let absenceID: String = "None"

  /// The same as the thing's ID in the scenes. Trees can repeat a thing, and `CardGraph` does not.
  var id: String
  /// Empty for a note, such as the count of what is left out.
  var kind: String
  var name: String
  var state: String = ""
  var health: Health?
  var facts: [Fact] = []
  /// What is inside it, in order: a pod's containers, a node's pods, an image's layers.
  var parts: [Card] = []
  /// What it owns or leads to.
  var children: [Card] = []
  /// The label of the arrow from its parent, which may be empty; nil if the parent owns it.
  var arrow: String?
  /// What its parent does to it.
  var relation: CardGraph.Link.Kind = .owns
  var traffic: Traffic?
  /// The requests that a client sends again and again on a page.
  var stream: [Journey] = []
  /// Its icon, if it stands for another thing than its ID names.
  var form: String?
  /// True if the arrow points back to its parent.
  var isReply: Bool = false
  /// True for the subject of the current change.
  var isMarked: Bool = false
  /// True for the outline of something that a task has yet to create.
  var isGoal: Bool = false
  /// True for a pod that the picture names, which keeps its details.
  var isNamed: Bool = false
  /// True if it is only on the stage, and the step is about something else.
  var isBackdrop: Bool = false
  /// True for a component whose state says no more than its health.
  var hasRoutineState: Bool = false
  var role: Role?
  /// The ID of the card that a page puts it in, if that is in the picture.
  var home: String?
  /// The root cause that `why` found, if this thing has it.
  var cause: String = ""

  init(_ kind: String, _ name: String, id: String? = nil, state: String = "") {
    self.id = id ?? kind + " " + name
    self.kind = kind
    self.name = name
    self.state = state
  }

  /// The card and all below it.
  var all: [Card] { [self] + (parts + children).flatMap(\.all) }

  mutating func update(_ change: (inout Card) -> Void) {
    change(&self)
    for index in parts.indices { parts[index].update(change) }
    for index in children.indices { children[index].update(change) }
  }

  /// Its kind in English; empty for a note.
  private var icon: String {
    if ["container", "init", "sidecar", "ephemeral"].contains(kind) { return "Container" }
    if id == "Host " + Place.outsideName { return "Client" }
    let word = String(id.prefix { $0 != " " })
    return ["Balancer": "LoadBalancer", "Subjects": "User", "More": "", "Unscheduled": ""][word]
      ?? word
  }

  /// A `Card` of `Web/Data/js/types/frame.d.ts`.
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
      ("icon", .string(form ?? icon)), ("isMarked", .bool(isMarked)),
      ("isGoal", .bool(isGoal)), ("cause", .string(cause)), ("isNamed", .bool(isNamed)),
      ("hasRoutineState", .bool(hasRoutineState)), ("isBackdrop", .bool(isBackdrop)),
      ("role", .string(role?.rawValue ?? "")), ("stream", .array(stream)),
    ])
  }

  /// An object without its empty fields.
  private static func object(_ fields: [(String, Value)]) -> Value {
    .object(Fields(fields.filter { ![.string(""), .array([]), .bool(false)].contains($0.1) }))
  }
}
