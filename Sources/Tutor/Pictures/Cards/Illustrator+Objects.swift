import Cluster
import Messages
import Narration
import Resources
import Snapshots

// Arranges API objects with their owners or endpoints. A card is the box of one thing in a picture,
// and its `children` are at the end of arrows from it. `framing.subjects` are the things that the
// picture asks for, such as `deploy/web`. If it highlights a change, `change` is its kind and
// `subject` is the changed thing. A `kind` of type `Int` is an index into the API server's types.
extension Illustrator {
  static let noEndpoints = Text("no endpoints", "没有端点")

  /// Returns the objects that a subject names. A bare kind without a namespace omits system
  /// objects.
  func records(named subject: Framing.Subject) -> [any Record] {
    guard let kind = snapshot.kind(subject.kind) else { return [] }
    return world.api.store.tables[kind].sorted(namespace: subject.namespace) {
      subject.matches($0.name)
        && (subject.name != nil || subject.namespace != nil || Self.belongsToLearner($0))
    }
  }

  func objectCards(named subject: Framing.Subject) -> [Card] {
    guard let kind = snapshot.kind(subject.kind) else { return [] }
    let records: [any Record] = records(named: subject)
    if kind == Catalog.nodes { return records.isEmpty ? [] : nodeCards(records) }
    if kind == Catalog.pods { return cards(of: records) { card(of: $0) } }
    let namesPods: Bool = framing.subjects.contains { snapshot.kind($0.kind) == Catalog.pods }
    var cards: [Card] = []
    for record in records where cards.count <= Self.siblingLimit {
      if Self.has(sceneID(of: record), cards) { continue }
      add(Array(self.cards(around: record, kind: kind).prefix(namesPods ? 1 : .max)), to: &cards)
    }
    return cards
  }

  private static func belongsToLearner(_ record: any Record) -> Bool {
    !(record is Object<Namespace> ? record.name : record.namespace).isSystemNamespace
      && !record.isKubernetesService && record.name != "kube-root-ca.crt"
  }

  /// The learner's most recently changed workloads and Services, and Docker's containers.
  var recentCards: [Card] {
    let roots: [(kind: Int, record: any Record)] = Catalog.workloadKinds.flatMap { kind in
      world.api.store.tables[kind].sorted {
        Self.belongsToLearner($0) && $0.metadata.controller == nil
      }
      .map { (kind, $0) }
    }
    let recent = roots.sorted {
      $0.record.metadata.resourceVersion > $1.record.metadata.resourceVersion
    }.prefix(4)
    return recent.flatMap { cards(around: $0.record, kind: $0.kind) }
      + world.dockers.filter { !$0.containers.isEmpty }.map(card(ofHost:))
  }

  /// Returns the cards around a changed object, or a placeholder if it has been deleted.
  func cards(ofKind kind: Int, _ key: ObjectKey) -> [Card] {
    let name: String = world.api.type(kind).resource.kind
    let missing: Card = missingCard(name, key.name, id: name + " " + key.text)
    let record = world.api.store.get(kind, key)
    let isFramed = !framing.subjects.isEmpty
    if kind == Catalog.nodes { return machineCards(around: "") + (record == nil ? [missing] : []) }
    // A change that is about scheduling is drawn on the nodes.
    let isPlaced: Bool = wants(.scores, or: change == .unschedulable) || wants(.requests)
    if record is Object<Pod>, isPlaced, !isFramed { return machineCards(around: "") }
    if let record {
      // A pod that its controller has released is shown beside its former owner.
      let former: (any Record)? = change == .released ? previous.flatMap(owner) : nil
      return (former.map { [family(of: $0)] } ?? []) + cards(around: record, kind: kind)
    }
    // The object has been deleted.
    guard let last = previous, Catalog.workloadKinds.contains(kind) else { return [missing] }
    if let owner = owner(of: last) { return (isFramed ? [] : [family(of: owner)]) + [missing] }
    // Show a deleted owner's dependents, which the garbage collector has not removed yet.
    var card: Card = missing
    card.children = family(of: last).children
    return [card]
  }

  /// The object that the current change concerns.
  var current: (any Record)? {
    if case .object(let kind, let key) = subject { world.api.store.get(kind, key) } else { nil }
  }

  /// The same object before its last write.
  var previous: (any Record)? {
    guard case .object(let kind, let key) = subject else { return nil }
    return world.api.store.history.reversed().prefix(2_000)
      .first { $0.kind == kind && $0.key == key }?.old
  }

  /// Returns an object's controller if that is a workload.
  func owner(of record: any Record) -> (any Record)? {
    let owner: (any Record)? = world.api.controller(of: record)
    return Catalog.workloadKinds.contains {
      world.api.type($0).resource.kind == owner?.resource.kind
    }
      ? owner : nil
  }

  /// Returns the cards of a possibly long list of objects, always including the subject's.
  func cards(of records: [any Record], card: (any Record) -> Card) -> [Card] {
    limited(records, keeping: isSubject, card: card)
  }

  /// The tree of owners and dependents that an object belongs to.
  func family(of record: any Record) -> Card {
    var root: any Record = record
    for _ in 0..<3 { root = owner(of: root) ?? root }
    guard !(root is Object<Pod>) else { return card(of: root) }
    let dependents: [String: [any Record]] = Dictionary(
      grouping: Catalog.workloadKinds.flatMap {
        world.api.store.tables[$0].sorted(namespace: record.namespace)
      }
    ) { $0.metadata.controller?.uid ?? "" }
    func tree(_ owner: any Record, depth: Int, isRolling: Bool) -> Card {
      // Hide a Deployment's old, empty ReplicaSets.
      let owned: [any Record] = (depth < 3 ? dependents[owner.uid] ?? [] : []).filter {
        $0.uid == record.uid || $0.name == subject?.name || dependents[$0.uid] != nil
          || ($0 as? Object<ReplicaSet>)?.spec.replicas != 0
      }
      var card: Card = card(of: owner, isRolling: isRolling)
      let isRolling: Bool = isRolling || owner is Object<Deployment> && owned.count > 1
      card.children += cards(of: owned) { tree($0, depth: depth + 1, isRolling: isRolling) }
      // Count the pods directly, because the controller's status can lag behind them.
      guard let desired = owner.tree.value(at: ".spec.replicas")?.int else { return card }
      let pods = (owned + owned.flatMap { dependents[$0.uid] ?? [] }).filter { !$0.isBeingDeleted }
      let ready: Int = pods.count { ($0 as? Object<Pod>)?.status.isReady == true }
      let hasSurplus: Bool = pods.count { $0 is Object<Pod> } > desired
      let isSettled: Bool = ready >= desired && !hasSurplus && !owner.isBeingDeleted
      let settledHealth: Health? = desired > 0 ? .ok : nil
      card.health = owner.rolloutHealth ?? (isSettled ? settledHealth : .pending)
      return card
    }
    return tree(root, depth: 0, isRolling: false)
  }

  /// Returns a Service's card with its endpoints as children.
  func endpoints(of service: Object<Service>) -> Card {
    let endpoints: [Endpoint] = world.api.endpoints(of: service)
    var card: Card = card(of: service)
    card.children = limited(endpoints, keeping: { $0.title == subject?.name }) { endpoint in
      let isReady: Bool = endpoint.conditions.ready != false
      let pod = world.api.store.get(Pod.self, ObjectKey(service.namespace, endpoint.title))
      // An endpoint outlives its pod for a moment.
      let name: String = endpoint.title
      let other: Card =
        endpoint.targetRef?.kind != "Pod"
        ? Card("", name) : missingCard("Pod", name, id: "Pod \(service.namespace)/\(name)")
      var card: Card = pod.map { self.card(of: $0, isOnNode: true) } ?? other
      // Show the endpoint's own readiness, which lags slightly behind its pod's.
      let state: String = isReady ? say("ready", "就绪") : say("not ready", "未就绪")
      card.facts.append(
        Card.Fact(
          label: say("endpoint", "端点"), text: state, tone: isReady ? .match : .mismatch,
          isRoutine: isReady))
      return card.reached(by: "", isReady ? .sends : .selects)
    }
    guard service.spec.type != "ExternalName" else { return card }
    if endpoints.isEmpty {
      card.children = [Card("", Self.noEndpoints[language], id: Card.absenceID).reached(by: "")]
    }
    return card
  }
}
