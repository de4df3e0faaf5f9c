import Files
import Hashing
import Simulation

// New containers: their configuration, volumes and names.
extension DockerEngine {
  mutating func create(
    _ order: DockerCreateOptions, at now: Instant, _ effects: inout [DockerEffect]
  )
    -> DockerResponse
  {
    guard let found = image(order.image) else { return Self.missingImage(order.image) }
    if !order.name.isEmpty, let problem = refusal(ofName: order.name) { return problem }
    if let problem = problem(of: order) {
      return .failure(400, problem, order.mounts.first { $0.problem == problem }?.reasonForProblem)
    }
    let image = images[found]
    let configuration = Self.configuration(image.configuration, order)
    if configuration.entrypoint.isEmpty, configuration.command.isEmpty {
      return .failure(400, "no command specified")
    }
    var container = DockerContainer(
      id: random.hexadecimal(words: 4), name: order.name, created: now, createOptions: order,
      imageID: image.id, configuration: configuration)
    if order.name.isEmpty { container.name = freeName() }
    container.limits = order.limits
    if let refusal = joinNetworks(&container) { return refusal }
    var mounts = order.mounts
    for index in mounts.indices {
      mounts[index].target = FilePath.absolute(mounts[index].target, in: "/")
      if mounts[..<index].contains(where: { $0.target == mounts[index].target }) {
        return .failure(400, "Duplicate mount point: \(mounts[index].target)")
      }
    }
    // For the same path, the container's own mounts win, then the last `--volumes-from`.
    for text in order.volumesFrom.reversed() {
      let name = String(text.prefix { $0 != ":" })
      guard let other = self.container(name) else {
        return Self.missing(name, .missing(container: name, among: containers))
      }
      for var mount in containers[other].mounts
      where mount.kind != .tmpfs && !mounts.contains(where: { $0.target == mount.target }) {
        mount.isReadOnly = mount.isReadOnly || text.hasSuffix(":ro")
        mount.skipsCopy = true
        mounts.append(mount)
      }
    }
    for path in configuration.volumes.map({ FilePath.absolute($0, in: "/") })
    where !mounts.contains(where: { $0.target == path }) {
      // The name is derived rather than random, so that an image's volumes do not change later IDs.
      let name = makeVolume(SHA256.hex(of: container.id + path), at: now, &effects)
      volumes[volumes.count - 1].isAnonymous = true
      mounts.append(DockerMount(.volume, source: name, target: path))
    }
    for var mount in mounts {
      if mount.kind == .volume { mount.source = makeVolume(mount.source, at: now, &effects) }
      container.mounts.append(mount)
    }
    containers.append(container)
    lastRemoved = nil
    effects += container.recording(
      .containerCreated(container.name, image: order.image, recreation: order.sources.recreation))
    if mounts.contains(where: { $0.kind == .volume }) {
      effects.append(.populateVolumes(container))
    }
    return .text(container.id)
  }

  /// The checks of moby's `verifyContainerSettings` that do not depend on networks.
  private func problem(of order: DockerCreateOptions) -> String? {
    if !order.workingDirectory.isEmpty, !order.workingDirectory.hasPrefix("/") {
      return
        "the working directory '\(order.workingDirectory)' is invalid, it needs to be an absolute path"
    }
    if !order.stopSignal.isEmpty, DockerSignal.name(order.stopSignal) == nil {
      return "invalid signal: \(order.stopSignal)"
    }
    let limits = order.limits
    if limits.memory > 0, limits.memory < 6 << 20 { return "Minimum memory limit allowed is 6MB" }
    if limits.swap > 0, limits.memory == 0 {
      return "You should always set the Memory limit when using Memoryswap limit, see usage"
    }
    if limits.swap > 0, limits.swap < limits.memory {
      return "Minimum memoryswap limit should be larger than memory limit, see usage"
    }
    if limits.restart.limit > 0, limits.restart.policy != .onFailure {
      return "invalid restart policy: maximum retry count can only be used with 'on-failure'"
    }
    if limits.cpu > 4000 {
      return "range of CPUs is from 0.01 to 4.00, as there are only 4 CPUs available"
    }
    for (field, names) in [
      ("CapAdd", order.addedCapabilities), ("CapDrop", order.droppedCapabilities),
    ] {
      for name in names.map({ $0.uppercased() })
      where name != "ALL"
        && Capabilities(adding: [name], dropping: ["ALL"], isPrivileged: false).isEmpty
      {
        return "invalid \(field): unknown capability: \"CAP_\(name.trimmingPrefix("CAP_"))\""
      }
    }
    return order.mounts.lazy.compactMap(\.problem).first
  }

  /// Sets a new container's endpoints, or the namespace that it shares. Returns the refusal, if any.
  private func joinNetworks(_ container: inout DockerContainer) -> DockerResponse? {
    let order = container.createOptions
    if order.network.hasPrefix("container:") {
      let name = String(order.network.dropFirst(10))
      let conflicts: [(isSet: Bool, text: String)] = [
        (!order.hostName.isEmpty, "hostname and the network mode"),
        (!order.dns.isEmpty, "dns and the network mode"),
        (!order.hosts.isEmpty, "custom host-to-IP mapping and the network mode"),
        (
          !order.ports.isEmpty || order.publishesAll,
          "port publishing and the container type network mode"
        ), (!order.exposed.isEmpty, "port exposing and the container type network mode"),
      ]
      if let conflict = conflicts.first(where: \.isSet) {
        return .failure(400, "conflicting options: \(conflict.text)")
      }
      guard let owner = self.container(name).map({ containers[$0] }) else {
        return .failure(
          404, "joining network namespace of container: No such container: \(name)",
          .missing(container: name, among: containers))
      }
      container.networkOwner = owner.networkOwner ?? owner.id
      container.sharedHostName = owner.hostName
      return nil
    }
    if container.usesHostNetwork { container.sharedHostName = host }
    container.isOnNoneNetwork = order.network == "none"
    if container.isOnNoneNetwork || container.usesHostNetwork { return nil }
    let first = DockerEndpoint(
      network: order.network, aliases: order.aliases, staticAddress: order.address)
    for var endpoint in [first] + order.otherNetworks {
      let name = endpoint.network
      guard let network = network(name).map({ networks[$0] }) else {
        return .failure(404, "network \(name) not found", .missing(network: name, among: networks))
      }
      guard network.isAttachable else {
        return .failure(
          403,
          "Could not attach to network \(name): rpc error: code = PermissionDenied desc = network \(name) not manually attachable"
        )
      }
      if let problem = Self.problem(of: endpoint, in: network) {
        return .failure(400, "invalid config for network \(network.name): \(problem)")
      }
      endpoint.network = network.name
      container.endpoints.append(endpoint)
    }
    return nil
  }

  /// Merges the create options into the image's configuration. A new entrypoint discards the
  /// image's command.
  private static func configuration(
    _ image: DockerImageConfiguration, _ order: DockerCreateOptions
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
    if !order.workingDirectory.isEmpty { result.workingDirectory = order.workingDirectory }
    if !order.stopSignal.isEmpty { result.stopSignal = order.stopSignal }
    if let health = order.health {
      result.health = health.test.isEmpty ? image.health?.overriding(with: health) : health
    }
    result.exposedPorts += order.exposed.filter { !result.exposedPorts.contains($0) }
    return result
  }

  /// Generates an unused name as Docker does, from an adjective and a scientist's surname.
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
