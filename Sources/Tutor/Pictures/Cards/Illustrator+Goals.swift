import Cluster
import Snapshots

// `goals` are the things that a lesson's open task asks the learner to create, each as `KIND/NAME`.
// `finds` tells whether one exists yet. A card is the box of one thing in a picture.
extension Illustrator {
  /// Outlines of the objects that the current task still requires. Only the web page draws them.
  var goalCards: [Card] {
    let nonAPIKinds: [String: String] = [
      "image": "Image", "container": "Container", "volume": "Volume", "network": "Network",
      "release": "Release",
    ]
    return goals.compactMap { (goal: Framing.Subject) -> Card? in
      let type: String? = snapshot.kind(goal.kind).map { world.api.type($0).resource.kind }
      guard let kind = nonAPIKinds[goal.kind] ?? type, let name = goal.name, !finds(goal)
      else { return nil }
      var card = Card(kind, name, id: "Goal " + goal.word, state: say("to create", "待创建"))
      card.iconOverride = kind
      card.isGoal = true
      return card
    }
  }
}
