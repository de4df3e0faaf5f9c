import Resources
import Simulation

// New containers: their configuration, volumes and names.
extension DockerEngine {
  mutating func create(_ order: DockerOrder, at now: Instant) -> DockerAnswer {
    guard let found = image(order.image) else { return Self.missingImage(order.image) }
    if !order.name.isEmpty, let problem = refusal(ofName: order.name) { return problem }
    let image = images[found]
    let configuration = Self.configuration(image.configuration, order)
    if configuration.entrypoint.isEmpty, configuration.command.isEmpty {
      return .failure(400, "no command specified")
    }
    var container = DockerContainer(
      id: random.hexadecimal(words: 4), name: order.name, created: now, order: order,
      imageID: image.id, configuration: configuration)
    if order.name.isEmpty { container.name = freeName() }
    container.limits = order.limits
    for mount in order.mounts + Self.ownVolumes(configuration, order) {
      var mount = mount
      if mount.kind == .volume { mount.source = makeVolume(mount.source, at: now) }
      container.mounts.append(mount)
    }
    if order.network != "none", order.network != "host" {
      guard let net = network(order.network) else {
        return .failure(404, "network \(order.network) not found")
      }
      guard networks[net].isAttachable else {
        return .failure(
          403,
          "Could not attach to network \(order.network): rpc error: code = PermissionDenied desc = network \(order.network) not manually attachable"
        )
      }
      var endpoint = DockerEndpoint(network: networks[net].name)
      endpoint.aliases = order.aliases
      container.endpoints = [endpoint]
    }
    containers.append(container)
    return .text(container.id)
  }

  /// The image's words with the order's over them: a new entrypoint drops the image's command.
  private static func configuration(
    _ image: DockerImageConfiguration, _ order: DockerOrder
  ) -> DockerImageConfiguration {
    var result = image
    if let entrypoint = order.entrypoint {
      result.entrypoint = entrypoint.filter { !$0.isEmpty }
      result.command = order.command
    } else if !order.command.isEmpty {
      result.command = order.command
    }
    for variable in order.environment {
      let name = variable.prefix { $0 != "=" } + "="
      result.environment.removeAll { $0.hasPrefix(name) }
      result.environment.append(variable)
    }
    result.labels = image.labels.merging(order.labels)
    if !order.user.isEmpty { result.user = order.user }
    if !order.folder.isEmpty { result.folder = order.folder }
    if !order.stopSignal.isEmpty { result.stopSignal = order.stopSignal }
    if let health = order.health { result.health = health }
    result.exposedPorts += order.exposed.filter { !result.exposedPorts.contains($0) }
    return result
  }

  /// Volumes without a name for the folders that the image wants kept.
  private static func ownVolumes(
    _ configuration: DockerImageConfiguration, _ order: DockerOrder
  ) -> [DockerMount] {
    configuration.volumes.filter { folder in !order.mounts.contains { $0.target == folder } }
      .map { DockerMount(.volume, source: "", target: $0) }
  }

  /// An adjective and somebody who is remembered for their work, as Docker names what nobody has named.
  private mutating func freeName() -> String {
    while true {
      let name =
        Self.adjectives[random.below(Self.adjectives.count)] + "_"
        + Self.people[random.below(Self.people.count)]
      if !containers.contains(where: { $0.name == name }) { return name }
      let numbered = name + String(random.below(10))
      if !containers.contains(where: { $0.name == numbered }) { return numbered }
    }
  }

  private static let adjectives = [
    "brave", "bold", "calm", "clever", "cool", "eager", "elastic", "epic", "fervent", "gallant",
    "gifted", "happy", "hopeful", "jolly", "keen", "kind", "lucid", "modest", "nifty", "patient",
    "quirky", "relaxed", "serene", "sharp", "stoic", "tender", "trusting", "vibrant", "wise", "zen",
  ]
  private static let people = [
    "allen", "babbage", "bardeen", "bell", "bohr", "curie", "darwin", "easley", "einstein",
    "elion", "euler", "faraday", "fermat", "franklin", "galileo", "goodall", "hamilton", "hopper",
    "hypatia", "johnson", "kepler", "lamarr", "lovelace", "meitner", "mirzakhani", "noether",
    "pasteur", "ritchie", "shannon", "tu", "turing", "wu", "yonath",
  ]
}
