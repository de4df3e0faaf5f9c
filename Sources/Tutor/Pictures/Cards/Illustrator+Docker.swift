import Cluster
import Docker
import Messages
import Narration
import Snapshots

// Builds the cards (the boxes of a picture) for Docker's hosts, containers, images, networks and
// volumes. A `Framing.Subject` is something that the picture asks for, such as `container/db`. A
// `VisibleChange.Subject` is the thing that an event changed. A card's `parts` are drawn inside it.
extension Illustrator {
  func dockerCards(named subject: Framing.Subject) -> [Card] {
    guard !subject.kind.hasPrefix("host") else {
      return world.dockers.filter { subject.matches($0.host) }.map(card(ofHost:))
    }
    let isIncluded = { subject.matches($0) || $0 == (subject.name ?? "") + ":latest" }
    return world.dockers.flatMap { cards(subject.kind, in: $0, isIncluded) }
  }

  func dockerCards(of subject: VisibleChange.Subject) -> [Card] {
    let (kind, host): (String, String)
    switch subject {
    case .container(_, let name):
      kind = "container"
      host = name
    case .image(_, let name):
      kind = "image"
      host = name
    case .dockerNetwork(_, let name):
      kind = "network"
      host = name
    case .volume(_, let name):
      kind = "volume"
      host = name
    case .layer(let steps):
      var card = Card("", "docker build", id: "Build")
      card.parts =
        steps.reversed().map { layer($0.instruction, size: $0.size, step: $0) } + [layer("FROM …")]
      return [card]
    default: return []
    }
    // A changed container is shown with the other containers of its host.
    let all: [Card] = world.dockers.filter { $0.host == host }
      .flatMap { cards(kind, in: $0) { kind == "container" || $0 == subject.name } }
    let id: String = id(of: subject)
    return Self.has(id, all) ? all : all + [missingCard(kind, subject.name, id: id)]
  }

  /// The registries that images have been pushed to, each with those images.
  var registryCards: [Card] {
    let names: [String] = world.registry.pushedNames
    let hosts: [String: [String]] = Dictionary(grouping: names) { String($0.prefix { $0 != "/" }) }
    return hosts.keys.sorted().map { host in
      var card = Card(say("registry", "镜像仓库"), host, id: "Registry " + host)
      card.parts = limited(hosts[host] ?? [], keeping: { _ in false }) {
        Card("image", String($0.dropFirst(host.count + 1)), id: "Pushed " + $0)
      }
      for index in card.parts.indices where card.parts[index].kind == "image" {
        card.parts[index].iconOverride = "Image"
      }
      return card
    }
  }

  func card(ofHost engine: DockerEngine) -> Card {
    var card: Card = card(ofHostNamed: engine.host)
    if card.health == nil, !snapshot.hidesCauses {
      let daemon = ClusterStatus(world).processes(["dockerd"], on: engine.host)[0].condition
      card.state = daemon == .running ? "" : "dockerd " + daemon.text[language]
      card.health = daemon.health
    }
    card.parts = cards("container", in: engine) { _ in true }
    if card.parts.isEmpty { card.note("", say("no containers", "没有容器")) }
    return card
  }

  /// Returns the cards of an engine's containers, images, networks or volumes, filtered by name.
  private func cards(_ kind: String, in engine: DockerEngine, _ isIncluded: (String) -> Bool)
    -> [Card]
  {
    func card(_ prefix: String, _ name: String, _ state: String, _ parts: [Card]) -> Card {
      var card = Card(kind, name, id: "\(prefix) \(name)@\(engine.host)", state: state)
      card.parts = parts
      card.enclosingID = "Host " + engine.host
      if engine.host != Place.workstationName { card.note("", engine.host) }
      return card
    }
    func users(_ isUser: (DockerContainer) -> Bool) -> [Card] {
      engine.containers.filter(isUser).map { self.card(of: $0, in: engine) }
    }
    switch kind {
    case "container": return users { isIncluded($0.name) }
    case "image":
      return engine.images.flatMap { image in
        image.tags.filter(isIncluded).map {
          card("Image", $0, DockerUnits.size(image.size), layers(of: image, steps: lastBuild($0)))
        }
      }
    case "network":
      return engine.networks.filter { !$0.subnet.isEmpty && isIncluded($0.name) }.map { net in
        let isUser = { (one: DockerContainer) in one.endpoints.contains { $0.network == net.name } }
        return card("Network", net.name, net.subnet, users(isUser))
      }
    default: return engine.volumes.map(\.name).filter(isIncluded).map { card("Volume", $0, "", []) }
    }
  }

  func card(of container: DockerContainer, in engine: DockerEngine) -> Card {
    let policy = container.limits.restart.policy
    var card = Card("container", container.name, id: container.cardID(on: engine.host))
    card.enclosingID = "Host " + engine.host
    let check: String? = container.isRunning ? container.health.map { " (\($0.status))" } : nil
    card.state = container.stateText + (check ?? "")
    card.health = container.condition
    if container.isRunning, world.networkFault(of: engine.host) != nil {
      card.health = .down
      card.state = say("unreachable, still running", "无法访问，仍在运行")
    }
    if change == .killing, subject.map(id(of:)) == card.id {
      card.state += say(", ", "，") + Self.signalSent[language]
    }
    card.tag(container.tags)
    if policy != .no { card.note("restart:", policy.rawValue) }
    if container.restarts > 0 { card.note(say("restarts:", "重启次数"), "\(container.restarts)") }
    if wants(.warnings), let count = container.health?.failures, count > 0 {
      card.note(say("failed checks", "检查失败次数"), "\(count)", tone: .mismatch)
    }
    let memory: Int64 = container.limits.memory >> 20
    if memory > 0 { card.note(say("memory limit", "内存限制"), "\(memory) MiB") }
    if container.isOutOfMemory, !container.isRunning { card.note("", "OOMKilled", tone: .mismatch) }
    for mount in container.mounts where framing.facts.contains(.mounts) {
      card.note("\(mount.kind)", "\(mount.source.truncated(to: 28)) → \(mount.target)")
    }
    guard framing.facts.contains(.layers) else { return card }
    let place = Place(container: container.id, on: engine.host)
    let size: Int64 = world.files[DiskName.layer(place)].map(DockerLayer.size) ?? 0
    var top: Card = layer(say("(writable)", "（可写）"), id: container.id, size: size)
    top.tag(DockerDaemon.changes(at: place, world))
    card.parts = [top] + (engine.image(named: container.imageID).map { layers(of: $0) } ?? [])
    return card
  }

  /// Returns an image's layers, top first. For a built image, the base image's layers form one
  /// card.
  private func layers(of image: DockerImage, steps: [BuildStep] = []) -> [Card] {
    let all = image.layers.filter { !$0.isEmpty }
    // A layer's `origin` is set only if it was built here, so the leading layers without one are
    // the base image's.
    var steps: [BuildStep] = all.allSatisfy(\.origin.isEmpty) ? [] : steps
    let base = all.prefix(all.firstIndex { !$0.origin.isEmpty } ?? 0)
    let from = "FROM " + FamiliarName.text(image.base)
    let size = base.map(\.size).reduce(0, +)
    return all.dropFirst(base.count).reversed().map {
      let name = $0.origin.isEmpty ? $0.createdBy : $0.origin.dropFirst(2).joined(separator: " ")
      return layer(name, id: $0.digest, size: $0.size, step: steps.popLast())
    } + base.suffix(1).map { layer(from, id: $0.digest, size: size) }
  }

  private func layer(_ name: String, id: String? = nil, size: Int64? = nil, step: BuildStep? = nil)
    -> Card
  {
    var card = Card("layer", name.firstLine.truncated(to: 44), id: "Layer " + (id ?? name))
    card.state = size.map { DockerUnits.size($0) } ?? ""
    if step?.isCached == true { card.note("", say("cached", "命中缓存"), tone: .match) }
    if step?.isCached == false { card.tag([say("built", "新构建")]) }
    return card
  }

  /// The steps of the last stage of a recent build with this tag.
  private func lastBuild(_ tag: String) -> [BuildStep] {
    // Search backward for the tagging, and then for the build stage that precedes it.
    var isFound: Bool = false
    for item in world.journal.occurrences.suffix(2_000).reversed() {
      if case .docker(.imageTagged(tag, isBuilt: true), _) = item.occurrence { isFound = true }
      if isFound, case .docker(.stageBuilt(let steps), _) = item.occurrence { return steps }
    }
    return []
  }
}
