import Cluster
import Flags
import Resources
import Simulation
import Tree

// `docker compose up` and `run`: containers as the file wants them.
extension ComposeRun {
  func up(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    if !flags.bool("no-build") { _ = try build(&docker, always: flags.bool("build")) }
    try makeShared(&docker)
    var scales: [String: Int] = [:]
    for text in flags.list("scale") {
      let (name, count) = OrderFlags.pair(text)
      guard let number = Int(count), number >= 0 else {
        throw .failure("invalid --scale option \"\(text)\". Should be SERVICE=NUM")
      }
      scales[name] = number
    }
    let wanted = flags.positional
    if let unknown = wanted.first(where: { name in
      !project.services.contains { $0.name == name }
    }) {
      throw .failure("no such service: \(unknown)")
    }
    let services =
      flags.bool("no-deps")
      ? project.services.filter { wanted.contains($0.name) } : project.ordered(wanted)
    for service in services {
      if !flags.bool("no-deps") { try awaitDependencies(of: service, &docker) }
      let count = scales[service.name] ?? service.replicas
      guard count <= Self.mostContainers else {
        throw .failure(
          "service \(goQuoted(service.name)): the model runs up to \(Self.mostContainers) containers of a service, not \(count)"
        )
      }
      try bringUp(service, count: count, &docker)
    }
    if flags.bool("remove-orphans") { try removeOrphans(&docker) }
    if flags.bool("wait") {
      for service in services { try settle(service.name, .healthy, &docker) }
      return 0
    }
    if flags.bool("detach") { return 0 }
    if flags.bool("watch") { return try follow(changesOf: services, &docker) }
    docker.showProgress()
    let started = try containers(&docker, of: services.map(\.name))
    docker.system.print(
      "Attaching to \(started.map { Self.shortName($0) }.joined(separator: ", "))")
    for container in started { _ = try docker.try(.attach(container.id, .stop)) }
    return try follow(started, &docker)
  }

  private static let mostContainers = 200

  /// Networks and volumes that are not there yet.
  func makeShared(_ docker: inout DockerClient) throws(Halt) {
    guard case .networks(let networks) = try docker.ask(.networks) else { return }
    for network in project.usedNetworks
    where !networks.contains(where: { $0.name == network.name }) {
      guard !network.isExternal else {
        throw .failure(
          "network \(network.name) declared as external, but could not be found")
      }
      _ = try docker.ask(
        .createNetwork(
          network.name, subnet: "", gateway: "", isInternal: false,
          labels: [Self.projectLabel: project.name]))
      tell("Network \(network.name)", "Created", &docker)
    }
    guard case .volumes(let volumes) = try docker.ask(.volumes) else { return }
    for volume in project.volumes where !volumes.contains(where: { $0.name == volume.name }) {
      guard !volume.isExternal else {
        throw .failure("external volume \(goQuoted(volume.name)) not found")
      }
      _ = try docker.ask(.createVolume(volume.name, labels: [Self.projectLabel: project.name]))
      tell("Volume \"\(volume.name)\"", "Created", &docker)
    }
  }

  // MARK: Waiting

  private func awaitDependencies(
    of service: ComposeService, _ docker: inout DockerClient
  ) throws(Halt) {
    for other in service.dependencies where other.condition != .started {
      try settle(other.name, other.condition, &docker)
    }
  }

  /// Waits until a service is as another one needs it.
  private func settle(
    _ name: String, _ condition: ComposeService.Condition, _ docker: inout DockerClient
  ) throws(Halt) {
    for container in try containers(&docker, of: [name]) {
      while true {
        let now = try docker.container(container.id)
        if condition == .completed {
          if now.state == .exited {
            guard now.exitCode == 0 else {
              throw .failure(
                "service \(goQuoted(name)) didn't complete successfully: exit \(now.exitCode)")
            }
            tell("Container \(container.name)", "Exited", &docker)
            break
          }
        } else {
          if now.health == nil, now.isRunning { break }
          if now.health?.status == .healthy {
            tell("Container \(container.name)", "Healthy", &docker)
            break
          }
          guard now.health?.status != .unhealthy else {
            throw .failure("dependency failed to start: container \(container.name) is unhealthy")
          }
          guard now.isRunning || now.state == .restarting else {
            throw .failure(
              "dependency failed to start: container \(container.name) exited (\(now.exitCode))")
          }
        }
        try docker.system.sleep(.seconds(1))
      }
    }
  }

  // MARK: Containers

  private func order(for service: ComposeService, named name: String) -> DockerOrder {
    var order = service.order
    order.name = name
    order.labels[Self.projectLabel] = project.name
    order.labels[Self.serviceLabel] = service.name
    order.labels[Self.filesLabel] = project.files.joined(separator: ",")
    if let first = service.networks.first {
      order.network = network(first)
      order.aliases = [service.name] + (service.aliases[first] ?? [])
    }
    order.mounts = order.mounts.map { mount in
      var mount = mount
      if mount.kind == .volume, let known = project.volumes.first(where: { $0.key == mount.source })
      {
        mount.source = known.name
      }
      return mount
    }
    return order
  }

  func bringUp(
    _ service: ComposeService, count: Int, _ docker: inout DockerClient
  ) throws(Halt) {
    let present = try containers(&docker, of: [service.name])
    for number in 1...max(1, count) where number <= count {
      let name =
        service.containerName.isEmpty
        ? "\(project.name)-\(service.name)-\(number)" : service.containerName
      var order = order(for: service, named: name)
      order.labels[Self.numberLabel] = String(number)
      if let old = present.first(where: { $0.name == name }) {
        if try isCurrent(old, order, &docker), !flags.bool("force-recreate") {
          if old.isRunning {
            tell("Container \(name)", "Running", &docker)
          } else {
            _ = try docker.ask(.start(old.id))
            tell("Container \(name)", "Started", &docker)
          }
          continue
        }
        _ = try docker.ask(.remove(old.id, force: true, volumes: false))
      }
      _ = try docker.ask(.start(try create(order, service, &docker)))
      tell("Container \(name)", "Started", &docker)
    }
    for extra in present {
      let number = Int(extra.configuration.labels[Self.numberLabel] ?? "") ?? 0
      guard number > count else { continue }
      _ = try docker.ask(.remove(extra.id, force: true, volumes: false))
      tell("Container \(extra.name)", "Removed", &docker)
    }
  }

  /// True for a container that is as the file asks, and made of the image that now has the name.
  private func isCurrent(
    _ container: DockerContainer, _ order: DockerOrder, _ docker: inout DockerClient
  ) throws(Halt) -> Bool {
    if case .success(.image(let image)) = try docker.try(.image(order.image)),
      image.id != container.imageID
    {
      return false
    }
    return container.order == order
  }

  /// Makes a container in all networks of its service, and fetches the image where there is none.
  private func create(
    _ order: DockerOrder, _ service: ComposeService, _ docker: inout DockerClient
  ) throws(Halt) -> String {
    if case .failure(let refusal) = try docker.try(.image(order.image)), refusal.status == 404 {
      guard case .pulled = try docker.ask(.pull(order.image)) else { return "" }
      tell(service.name, "Pulled", &docker)
    }
    guard case .text(let id) = try docker.ask(.create(order)) else { return "" }
    for other in service.networks.dropFirst() {
      _ = try docker.ask(
        .connect(
          network: network(other), container: id,
          aliases: [service.name] + (service.aliases[other] ?? [])))
    }
    return id
  }

  /// Containers of services that the file no longer has.
  private func removeOrphans(_ docker: inout DockerClient) throws(Halt) {
    let known = project.services.map(\.name)
    for container in try docker.containers() {
      let labels = container.configuration.labels
      guard labels[Self.projectLabel] == project.name,
        !known.contains(labels[Self.serviceLabel] ?? "")
      else { continue }
      _ = try docker.ask(.remove(container.id, force: true, volumes: false))
      tell("Container \(container.name)", "Removed", &docker)
    }
  }

  /// `docker compose run`: one more container of a service, for one command.
  func runOnce(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard let name = flags.positional.first else {
      throw .failure("requires at least 1 arg(s), only received 0")
    }
    guard let service = project.services.first(where: { $0.name == name }) else {
      throw .failure("no such service: \(name)")
    }
    _ = try build(&docker, always: flags.bool("build"))
    try makeShared(&docker)
    if !flags.bool("no-deps") {
      for other in project.ordered([name]).dropLast() {
        try awaitDependencies(of: other, &docker)
        try bringUp(other, count: other.replicas, &docker)
      }
      try awaitDependencies(of: service, &docker)
    }
    let number = try docker.containers().count { $0.name.hasPrefix("\(project.name)-\(name)-run-") }
    var order = order(for: service, named: "")
    order.name =
      flags.isSet("name")
      ? flags.string("name")
      : "\(project.name)-\(name)-run-\(String(UInt64(docker.system.now().microseconds) &+ UInt64(number), radix: 16))"
    order.labels[Self.singleLabel] = "True"
    if !flags.bool("service-ports") { order.ports = [] }
    if flags.positional.count > 1 { order.command = Array(flags.positional.dropFirst()) }
    if flags.isSet("entrypoint") {
      order.entrypoint = BuildVariables.words(flags.string("entrypoint"))
    }
    order.environment += flags.list("env")
    if flags.isSet("user") { order.user = flags.string("user") }
    if flags.isSet("workdir") { order.folder = flags.string("workdir") }
    order.isRemovedAtEnd = flags.bool("rm")
    order.limits.restart = DockerRestart()
    order.isInteractive = true
    order.hasTerminal = !flags.bool("no-TTY") && docker.system.context.isTerminal
    let id = try create(order, service, &docker)
    let container = try docker.container(id)
    _ = try docker.ask(.start(id))
    if flags.bool("detach") {
      docker.system.print(container.name)
      return 0
    }
    return try DockerAttachment(
      container: container, isInteractive: true, hasTerminal: order.hasTerminal
    ).run(&docker)
  }
}
