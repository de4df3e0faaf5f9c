import Cluster
import Narration
import Resources
import Snapshots
import Tree
import Why

// Follows the references between API objects, to draw an object with its neighbors. A card is the
// box of one thing in a picture, and its `children` are at the end of arrows from it. `family`
// builds a tree of owners and dependents. `wants` tells whether the picture asks for a detail,
// where `.plain` asks for as few as possible. A `kind` of type `Int` is an index into the API
// server's types.
extension Illustrator {
  /// Returns an object's card together with its owners, dependents or targets.
  func cards(around record: any Record, kind: Int) -> [Card] {
    if kind != Catalog.services, Catalog.workloadKinds.contains(kind) {
      return [family(of: record)]
    }
    var card: Card = (record as? Object<Service>).map(endpoints) ?? card(of: record)
    let tree: Value = record.tree
    let namespace: String = record.namespace
    var pods: [any Record] { world.api.store.tables[Catalog.pods].sorted(namespace: namespace) }
    switch card.kind {
    case "Service", "NetworkPolicy", "PodDisruptionBudget":
      let matches: (any Record) -> Bool = { [selector = record.podSelector] in
        selector?.matches($0.metadata.labels) == true
      }
      if kind != Catalog.services {
        card.children = cards(of: pods.filter(matches)) {
          self.card(of: $0).reached(by: "", .selects)
        }
      }
      // Also show the pods that do not match, so that their labels can be compared.
      if wants(.labels) {
        return [card] + cards(of: pods.filter { !matches($0) }) { self.card(of: $0) }
      }
    case "HorizontalPodAutoscaler":
      let target: Value = tree["spec"]?["scaleTargetRef"] ?? .null
      card.children = link(target.text(at: ".kind"), target.text(at: ".name"), in: namespace)
    case "PersistentVolumeClaim":
      let users = pods.filter { ($0 as? Object<Pod>)?.claimNames.contains(record.name) == true }
      card.note(say("used by", "使用者"), users.map(\.name).joined(separator: " "))
      if !wants(.plain) { card.children = link("pv", tree.text(at: ".spec.volumeName"), in: "") }
    case "RoleBinding", "ClusterRoleBinding":
      let role: String = tree.text(at: ".roleRef.kind")
      card.children = link(
        role, tree.text(at: ".roleRef.name"), in: role == "Role" ? namespace : "")
      let names: [String] = tree.list(at: ".subjects").map {
        $0.text(at: ".kind") + " " + $0.text(at: ".name")
      }
      var holders = Card("", names.joined(separator: ", "), id: "Subjects " + card.id)
      holders.children = [card.reached(by: "", .uses)]
      if !names.isEmpty { return [holders] }
    case "Ingress", "HTTPRoute": card.children = backends(of: record)
    case "Gateway":
      for condition in tree.list(at: ".status.conditions")
      where condition.text(at: ".status") == "True" {
        card.note("", condition.text(at: ".type"), tone: .match)
      }
      card.children = routeCards(of: record)
    case _ where record is CustomObject:
      let owned: [any Record] = Catalog.workloadKinds.flatMap {
        world.api.store.tables[$0].sorted(namespace: namespace) {
          $0.metadata.controller?.uid == record.uid
        }
      }
      card.children = cards(of: owned, card: family)
    default: break
    }
    return [card]
  }

  /// Returns a linked card for a referenced object, or a placeholder if the object does not exist.
  func link(_ type: String, _ name: String, in namespace: String, label: String = "") -> [Card] {
    guard !name.isEmpty, let kind = snapshot.kind(type) else { return [] }
    let key = ObjectKey(namespace, name)
    let title = world.api.type(kind).resource.kind
    // Do not follow a reference to an autoscaler, which could target itself and recurse forever.
    let record: (any Record)? = kind == Catalog.autoscalers ? nil : world.api.store.get(kind, key)
    let card: Card? = record.flatMap { cards(around: $0, kind: kind).first }
    let kinds: [String: CardGraph.Link.Kind] = [
      "Service": .routes, "HTTPRoute": .routes,
      "PersistentVolumeClaim": .mounts,
    ]
    let target: Card = card ?? missingCard(title, name, id: title + " " + key.text)
    return [target.reached(by: label, kinds[title] ?? .uses)]
  }

  /// A route that no controller serves gets plain links instead of routing arrows.
  func isServed(_ route: any Record) -> Bool { Investigation(snapshot).rejection(of: route) == nil }

  /// The Services of an Ingress or an HTTPRoute, with the hosts and paths that lead to each.
  private func backends(of route: any Record) -> [Card] {
    let isServed: Bool = isServed(route)
    return limited(route.backends, keeping: { _ in false }) { (backend: RouteBackend) -> Card in
      let weight: String = backend.weight.map { say(" weight ", " 权重 ") + $0 } ?? ""
      let label: String = (backend.match ?? say("default", "默认")) + weight
      let service: ObjectKey = backend.service
      var card: Card = link("service", service.name, in: service.namespace, label: label)[0]
      if !isServed { card.relation = .uses }
      if wants(.plain) { card.children = [] }
      return card
    }
  }
}
