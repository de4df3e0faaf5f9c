import Cluster
import Resources

// Docker's hosts, containers, images, networks and volumes.
extension Illustrator {
  func dockerCards(named subject: Framing.Subject) -> [Card] {
    guard !subject.kind.hasPrefix("host") else {
      return world.dockers.filter { subject.matches($0.host) }.map(card(ofHost:))
    }
    return world.dockers.flatMap { cards(subject.kind, in: $0) }.filter { subject.matches($0.name) }
  }

  func dockerCards(of subject: VisibleChange.Subject) -> [Card] {
    let (kind, host): (String, String)
    switch subject {
    case .container(_, let name): (kind, host) = ("container", name)
    case .image(_, let name): (kind, host) = ("image", name)
    case .dockerNetwork(_, let name): (kind, host) = ("network", name)
    case .volume(_, let name): (kind, host) = ("volume", name)
    case .layer(let steps):
      return steps.map {
        Card(
          "", $0.instruction, id: "Layer " + $0.instruction,
          state: $0.isCached ? say("cached", "缓存") : say("built", "新建"))
      }
    default: return []
    }
    let all: [Card] = world.dockers.filter { $0.host == host }.flatMap { cards(kind, in: $0) }
    let id: String = id(of: subject)
    return Self.has(id, all) ? all : all + [gone(kind, subject.name, id: id)]
  }

  func card(ofHost engine: DockerEngine) -> Card {
    var card = Card("", engine.host, id: "Host " + engine.host)
    card.parts = cards("container", in: engine)
    return card
  }

  private func cards(_ kind: String, in engine: DockerEngine) -> [Card] {
    func card(_ prefix: String, _ name: String, _ state: String) -> Card {
      Card(kind, name, id: "\(prefix) \(name)@\(engine.host)", state: state)
    }
    switch kind {
    case "container":
      return engine.containers.map {
        let thing = Panorama.Thing($0)
        var card: Card = card(
          "Container", $0.name, thing.state + ($0.health.map { " (\($0.status))" } ?? ""))
        card.health = $0.condition
        card.facts = [Card.Fact(text: thing.labels)]
        return card
      }
    case "image":
      return engine.images.flatMap { image in image.tags.map { card("Image", $0, image.shortID) } }
    case "network":
      return engine.networks.filter { !$0.subnet.isEmpty }.map {
        card("Network", $0.name, $0.subnet)
      }
    default: return engine.volumes.map { card("Volume", $0.name, "") }
    }
  }
}
