import Cluster
import Narration
import Resources
import Tree

// Builds the cards (the boxes of a picture) for a Gateway's listeners and for the routes that name
// it. `snapshot.hidesCauses` is set while the learner must find a fault unaided, so failed
// conditions are then not marked.
extension Illustrator {
  /// Empty for any object other than a Gateway.
  func listenerCards(of gateway: any Record) -> [Card] {
    let tree: Value = gateway.tree
    return limited(tree.list(at: ".spec.listeners"), keeping: { _ in false }) { listener in
      let name: String = listener.text(at: ".name")
      var card = Card(say("listener", "监听器"), name, id: "Listener \(gateway.key.text)/\(name)")
      card.state = listener.text(at: ".protocol") + " :" + listener.text(at: ".port")
      card.note("", listener.text(at: ".hostname"))
      card.note(say("routes from", "路由来源"), listener.text(at: ".allowedRoutes.namespaces.from"))
      let status: Value? = tree.list(at: ".status.listeners").first { $0.text(at: ".name") == name }
      guard let conditions = status?.list(at: ".conditions"), !snapshot.hidesCauses else {
        return card
      }
      let failure: String? = conditions.failedCondition
      card.health = failure == nil ? .ok : .down
      card.note("", failure ?? "", tone: .mismatch)
      return card
    }
  }

  /// Returns the routes that name a Gateway. A route that it has not accepted gets a blocked link.
  func routeCards(of gateway: any Record) -> [Card] {
    var cards: [Card] = []
    for route in world.api.entrances where route.gateways.contains(gateway.key) {
      guard var card = link("httproute", route.name, in: route.namespace).first else { continue }
      let isRejected: Bool = route.routeConditions.contains {
        $0["type"] == "Accepted" && $0["status"] == "False"
      }
      if isRejected, !snapshot.hidesCauses { card.relation = .blocked }
      cards.append(card)
    }
    return cards
  }
}
