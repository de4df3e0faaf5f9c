import Cluster
import Messages
import Narration
import Resources
import Snapshots
import Timeline

/// Builds the cards of a picture from the world at one moment.
///
/// A `Framing` names the picture's subjects and the facts to show, and a `Focus` adds the current
/// change, whose subject is marked. `cards` returns card trees for the terminal, and `graph` a
/// `CardGraph` for the web page. Anything that needs a request or a lookup runs in a copy of the
/// world.
///
/// `cards(named:)` dispatches each subject to an extension:
///
/// - API objects: `Objects`, `Outlines`, `Links`, `Facts`, `Details`, `Pods`, `Usage`, `Gateways` and
///   `Selectors`.
/// - Machines and tools: `Machines`, `Docker`, `Etcd`, `Releases`, `Credentials` and `Overviews`.
/// - Requests: `Traffic`, `Stream`, `Traces`, `Lookups` and `Forwarding`.
/// - The chain of a `why` answer: `Causes`.
/// - Only for the web page: `Graph`, `Containment`, `Stage` and `Goals`.
///
/// `objectScene` and `ClusterScene` select the same cards for the page's overviews.
package struct Illustrator {
  /// The maximum number of sibling cards. Further ones are replaced by a count.
  static let siblingLimit: Int = 12

  let snapshot: Snapshot
  @Shared var world: World
  var language: Language { snapshot.language }
  var framing: Framing
  /// The subject of the current change, which is marked.
  let subject: VisibleChange.Subject?
  let change: VisibleChange.Kind?
  /// The store's revision at this moment.
  let revision: Int64
  /// The number of events up to this moment.
  let eventCount: Int
  let traffic: [RequestTally]?
  let addsTraffic: Bool
  let commands: [EndedLine]?
  let goals: [Framing.Subject]
  let stage: Stage

  /// - Parameter past: An earlier change to draw. Its API objects are rebuilt from the store's
  ///   history instead of by a replay, and all other state remains that of the present.
  package init(_ snapshot: Snapshot, _ focus: Focus, revertedTo past: VisibleChange? = nil) {
    let world: World =
      past.flatMap(snapshot.store(at:)).map(snapshot.world.showing) ?? snapshot.world
    _world = Shared(wrappedValue: world)
    var shown: Snapshot = snapshot
    if focus.stage.hidesCauses { shown.hidesCauses = true }
    self.snapshot = shown
    framing = focus.framing ?? Framing()
    subject = focus.subject
    change = focus.change
    goals = focus.goals
    stage = focus.stage
    revision = past?.revision ?? world.api.store.revision
    eventCount = past?.position.events ?? snapshot.eventCount
    traffic = focus.traffic
    addsTraffic = focus.addsTraffic
    commands = focus.commands
  }

  /// The cards of the framing's subjects, plus the changed subject if they do not include it.
  package var cards: [Card] {
    var cards: [Card] = namedCards
    if let subject, !Self.has(id(of: subject), cards) { add(self.cards(of: subject), to: &cards) }
    if cards.isEmpty, framing.subjects.isEmpty { cards = recentCards }
    let parts = Dictionary(grouping: cards.flatMap(\.parts), by: \.id)
    let marked: String? = subject.map(id(of:))
    let shared: String = say("shared", "共享")
    for index in cards.indices {
      cards[index].update { $0.isMarked = $0.isMarked || $0.id == marked }
      cards[index].update {
        if $0.kind == "layer", parts[$0.id]?.count ?? 0 > 1 { $0.tag([shared]) }
      }
    }
    return limited(cards)
  }

  /// False if the named subjects leave out the subject of the change, although it exists.
  package var framesSubject: Bool {
    guard let subject, !framing.subjects.isEmpty else { return true }
    let id: String = id(of: subject)
    return Self.has(id, namedCards)
      || cards(of: subject).flatMap(\.all).contains { $0.id == id && $0.state == missingState }
  }

  /// True if a framing's subject matches something that exists.
  package func finds(_ subject: Framing.Subject) -> Bool { !cards(named: subject).isEmpty }

  var namedCards: [Card] {
    var cards: [Card] = []
    for subject in framing.subjects {
      let new: [Card] = self.cards(named: subject)
      // A path is drawn even if its client is in the picture already.
      if subject.kind == "traffic" || subject.sendsRequest {
        cards += new
      } else {
        add(new, to: &cards)
      }
    }
    return cards
  }

  func cards(named subject: Framing.Subject) -> [Card] {
    switch subject.kind {
    case "component", "components": return componentCards(named: subject)
    case "control-plane": return controlPlaneCards
    case "compose": return composeCards(in: subject.name ?? "compose.yaml")
    case "credentials": return credentialCards(named: subject)
    case "commands": return commandCards(named: subject)
    case "traffic", "request": return requestCards(named: subject)
    case "customer" where snapshot.kind("customer") == nil: return [customerCard]
    case "registry" where snapshot.kind("registry") == nil: return registryCards
    case "kubectl": return [kubectlCard]
    case "host" where world.isLaboratory, "hosts" where world.isLaboratory:
      return laboratoryCards(named: subject)
    case "host", "hosts", "container", "image", "network", "volume":
      return dockerCards(named: subject)
    case "etcd": return etcdCards(under: subject.name)
    case "release", "releases": return releaseCards(in: subject.namespace, where: subject.matches)
    case "selector": return selectorCards(in: subject.namespace)
    case "rules": return ruleCards(named: subject)
    case "balancer": return balancerCards(named: subject)
    case "lookup": return lookupCards(named: subject)
    case "cause": return causeCards(to: subject.name.map { [$0] } ?? framing.question)
    default: return objectCards(named: subject)
    }
  }

  func cards(of subject: VisibleChange.Subject) -> [Card] {
    switch subject {
    case .object(let kind, let key):
      let name: String? = world.api.store.get(kind, key)?.releaseName
      return name == nil ? cards(ofKind: kind, key) : releaseCards(in: key.namespace) { $0 == name }
    case .machine(let name): return machineCards(around: name)
    case .component(let name, let host): return componentCards(name, on: host)
    case .container, .image, .dockerNetwork, .volume, .layer: return dockerCards(of: subject)
    case .packet(let path): return Self.chain(path.map { Card("", $0, id: "Hop " + $0) })
    }
  }

  /// The ID of a subject's card.
  package func id(of subject: VisibleChange.Subject) -> String {
    switch subject {
    case .layer: "Layer " + subject.name
    case .packet: "Hop " + subject.name
    case .image(let name, let host): "Image \(name)@\(host)"
    case .volume(let name, let host): "Volume \(name)@\(host)"
    case .machine(let name):
      (world.kubelets.names.contains(name) ? "Node " : "Host ") + name
    case .component(let name, let host): componentID(name, on: host)
    case .object, .container, .dockerNetwork: snapshot.sceneNames(of: subject)[0]
    }
  }

  /// Links the cards into a path, each a child of the previous one. Returns the root, if any.
  static func chain(_ cards: [Card], _ kind: CardGraph.Link.Kind = .sends) -> [Card] {
    guard var first = cards.first else { return [] }
    first.children += chain(Array(cards.dropFirst()), kind).map {
      $0.reached(by: $0.arrow ?? "", $0.relation == .blocked ? .blocked : kind)
    }
    return [first]
  }

  /// Appends the cards that are not in the picture yet.
  func add(_ new: [Card], to cards: inout [Card]) {
    for card in new where !Self.has(card.id, cards) { cards.append(card) }
  }

  static func has(_ id: String, _ cards: [Card]) -> Bool {
    cards.contains { $0.id == id || has(id, $0.parts) || has(id, $0.children) }
  }

  private func limited(_ cards: [Card]) -> [Card] {
    limited(cards, keeping: { $0.all.contains(where: \.isMarked) }, card: { $0 })
  }

  /// Returns at most `siblingLimit` cards for a list. A longer list yields its first items, the
  /// first later item that satisfies `isKept`, and a note that counts the rest.
  func limited<Item>(_ items: [Item], keeping isKept: (Item) -> Bool, card: (Item) -> Card)
    -> [Card]
  {
    guard items.count > Self.siblingLimit else { return items.map(card) }
    let last: [Item] = Array(items.dropFirst(Self.siblingLimit - 2).lazy.filter(isKept).prefix(1))
    let kept: [Item] = items.prefix(Self.siblingLimit - 1 - last.count) + last
    let more: Int = items.count - kept.count
    let cards: [Card] = kept.map(card)
    var note = Card("", say("… and \(more) more", "……另有 \(more) 项"), id: "More")
    note.relation = cards[0].relation
    return cards + [note]
  }

  var missingState: String { say("(doesn't exist)", "（不存在）") }

  /// The card of something that does not exist at this moment.
  func missingCard(_ kind: String, _ name: String, id: String) -> Card {
    var card = Card(kind, name, id: id, state: missingState)
    card.health = .down
    return card
  }

  func say(_ english: String, _ chinese: String) -> String { Text(english, chinese)[language] }
}

extension Card {
  mutating func tag(_ texts: [String]) {
    facts += (texts.prefix(6) + (texts.count > 6 ? ["…"] : [])).map { Fact(text: $0, isTag: true) }
  }

  /// Returns this card as the target of a labeled link from its parent.
  func reached(by label: String, _ kind: CardGraph.Link.Kind = .sends) -> Card {
    var card: Card = self
    card.arrow = label
    card.relation = kind
    return card
  }
}
