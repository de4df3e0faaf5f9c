import Cluster
import Files
import Flags
import Hashing
import Tree

// The containers of a service: their orders, and creating or recreating them.
extension ComposeRun {
  private static let maximumContainers: Int = 200
  private static let maximumPorts: Int = 4_000

  /// Creates, recreates and removes containers until the service has `count` that match its definition.
  ///
  /// - Returns: the containers, with the state to report if they are not started.
  func converge(
    _ service: ComposeService, count: Int, forces: Bool = false, _ docker: inout DockerClient
  ) throws(Halt) -> [(id: String, name: String, state: String)] {
    guard count <= Self.maximumContainers else {
      docker.system.report(ComposeLimitations.features["more than 200 containers of a service"])
      throw .failure(
        "service \(goQuoted(service.name)): the model runs up to \(Self.maximumContainers) containers of a service, not \(count)"
      )
    }
    guard count <= 1 || service.containerName.isEmpty else {
      throw .failure(
        "WARNING: The \(goQuoted(service.name)) service is using the custom container name \(goQuoted(service.containerName)). Docker requires each container to have a unique name. Remove the custom name to scale the service"
      )
    }
    let present = try containers(&docker, of: [service.name])
    for extra in present where extra.number > count { try remove(extra, &docker) }
    guard count > 0 else { return [] }
    let template = try order(for: service, &docker)
    var result: [(id: String, name: String, state: String)] = []
    for number in 1...count {
      var order = template
      order.name =
        service.containerName.isEmpty
        ? "\(project.name)-\(service.name)-\(number)" : service.containerName
      order.labels[Self.numberLabel] = String(number)
      order.aliases = [service.name] + order.aliases
      // Each replica takes the next port of a published range.
      for (index, port) in (service.definition["ports"]?.asList ?? []).enumerated() {
        guard let range = ComposeShortSyntax.range(port["published"]?.string?[...] ?? "") else {
          continue
        }
        order.ports[index].host = range.lowerBound + UInt16((number - 1) % range.count)
      }
      let old = present.first { $0.number == number }
      if let old {
        let isCurrent = try flags.bool("no-recreate") ? true : isCurrent(old, order, &docker)
        if isCurrent, !forces {
          result.append((old.id, old.name, old.isRunning ? "Running" : "Created"))
          continue
        }
        order.sources.recreation = recreation(of: old, as: order, isForced: isCurrent)
        if !flags.bool("renew-anon-volumes"),
          case .image(let image) = try docker.ask(.image(order.image))
        {
          order.inheritAnonymousVolumes(from: old, declared: image.configuration.volumes)
        }
        if old.isRunning { _ = try docker.ask(.stop(old.id, ending)) }
        _ = try docker.ask(.remove(old.id, force: true, volumes: false))
        docker.tell("Container \(order.name)", "Recreated")
      }
      result.append(
        (try create(order, service, &docker), order.name, old == nil ? "Created" : "Recreated"))
    }
    return result
  }

  /// True for a container that matches the files, and is made of the image that now has the name.
  private func isCurrent(
    _ container: DockerContainer, _ order: DockerCreateOptions, _ docker: inout DockerClient
  ) throws(Halt) -> Bool {
    if case .success(.image(let image)) = try docker.try(.image(order.image)),
      image.id != container.imageID
    {
      return false
    }
    return container.order.labels[Self.hashLabel] == order.labels[Self.hashLabel]
  }

  /// The order for a container of the service, with the engine's names. It reports the keys that have no effect.
  func order(for service: ComposeService, _ docker: inout DockerClient) throws(Halt)
    -> DockerCreateOptions
  {
    var order = service.order
    var keys = service.reader
    guard order.ports.count <= Self.maximumPorts else {
      docker.system.report(ComposeLimitations.features["more than 4,000 ports of a service"])
      throw .exit(1, "")
    }
    order.limits.restart = try restartPolicy(of: service, &keys)
    order.sources = sources(of: service)
    order.dependencies = service.dependencies.map(\.name)
    order.isExpectedToEnd = project.services.flatMap(\.dependencies)
      .contains { $0.name == service.name && $0.condition == .completed }
    keys.skip(
      "deploy.mode", "deploy.labels", "deploy.update_config", "deploy.rollback_config",
      "deploy.placement", "deploy.endpoint_mode", "deploy.resources.reservations.cpus")
    docker.system.report(composeKeys: keys.unread)
    let aliases = project.services.flatMap(\.links).compactMap { link in
      link.hasPrefix(service.name + ":") ? String(link.dropFirst(service.name.count + 1)) : nil
    }
    let endpoints = service.networks.map {
      DockerEndpoint(
        network: project.engineName(of: $0.network, in: "networks"), aliases: $0.aliases + aliases,
        staticAddress: $0.staticAddress)
    }
    if let first = endpoints.first {
      order.network = first.network
      order.aliases = first.aliases
      order.address = first.staticAddress
      order.otherNetworks = Array(endpoints.dropFirst())
    } else if order.network.hasPrefix("service:") {
      order.network =
        "container:" + (try firstID(of: order.network.dropFirst(8), "network namespace", &docker))
    }
    for (index, source) in order.volumesFrom.enumerated() {
      let name = source.prefix { $0 != ":" }
      order.volumesFrom[index] =
        name == "container"
        ? String(source.dropFirst(10))
        : try firstID(of: name, "volume", &docker) + source[name.endIndex...]
    }
    for (index, mount) in order.mounts.enumerated()
    where mount.kind == .volume && !mount.source.isEmpty {
      order.mounts[index].source = project.engineName(of: mount.source, in: "volumes")
    }
    order.mounts += try fileMounts(of: service, &docker)
    var hashed = service.definition
    for key in ServiceChange.ignoredKeys { hashed[key] = nil }
    if hashed["deploy"] != nil { hashed.set("deploy", "replicas", to: nil) }
    hashed["networks"] = [
      hashed["networks"] ?? .null, .object(project.resources("networks", usedBy: [service])),
    ]
    let references =
      [order.network] + order.aliases + order.volumesFrom + order.mounts.map(\.source)
    order.labels = order.labels.merging([
      Self.projectLabel: project.name, Self.serviceLabel: service.name, Self.singleLabel: "False",
      Self.filesLabel: project.sources.paths.joined(separator: ","),
      Self.projectLabel + ".working_dir": project.sources.directory,
      Self.hashLabel: SHA256.hex(of: hashed.json() + references.joined(separator: " ")),
    ])
    return order
  }

  /// `deploy.restart_policy` wins over `restart`. Without a swarm, its delay and window have no effect.
  private func restartPolicy(
    of service: ComposeService, _ keys: inout ComposeReader
  ) throws(Halt) -> DockerRestart {
    var text = service.restart
    if let policy = keys.take("deploy.restart_policy") {
      let condition = policy["condition"]?.string ?? "none"
      text = ["none": "no", "any": "always"][condition] ?? condition
      if text == "on-failure", let attempts = policy["max_attempts"]?.int { text += ":\(attempts)" }
    }
    guard let restart = try? OrderFlags.restart(text) else {
      throw .failure(
        "Error response from daemon: invalid restart policy: unknown policy '\(text)'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'"
      )
    }
    return restart
  }

  private func firstID(
    of service: Substring, _ shared: String, _ docker: inout DockerClient
  ) throws(Halt) -> String {
    guard let container = try containers(&docker, of: [String(service)]).first else {
      throw .failure("cannot share \(shared) with service \(service): container missing")
    }
    return container.id
  }

  /// Creates a container, and writes the secrets and configs into it that have no file to mount.
  func create(
    _ order: DockerCreateOptions, _ service: ComposeService, _ docker: inout DockerClient
  ) throws(Halt) -> String {
    var order = order
    if order.aliases.contains(service.name) {
      for index in order.otherNetworks.indices {
        order.otherNetworks[index].aliases.insert(service.name, at: 0)
      }
    }
    if order.network.hasPrefix("container:") || service.networks.isEmpty { order.aliases = [] }
    let files = try inlineFiles(of: service)
    guard case .text(let id) = try docker.ask(.create(order)) else { return "" }
    guard !files.isEmpty else { return id }
    var inside = docker.system.context
    inside.place = docker.system.place(of: try docker.container(id))
    inside.account = .root
    try docker.system.within(inside) { system throws(Halt) in
      for (path, node) in files {
        _ = system.makeFolders(FilePath.split(path).folder + "/")
        _ = system.write([TarArchive.Entry("", node)], below: path, keepsOwners: true)
      }
    }
    return id
  }

  // MARK: Secrets and configs

  private func fileMounts(
    of service: ComposeService, _ docker: inout DockerClient
  ) throws(Halt) -> [DockerMount] {
    var mounts: [DockerMount] = []
    for file in service.files {
      var keys = ComposeReader(project.model[file.section]?[file.source])
      let kind = file.section.dropLast()
      let name = keys.text("name")
      let path = keys.text("file")
      if keys.flag("external") { throw .failure("unsupported external \(kind) \(name)") }
      keys.skip("environment", "content", "labels")
      docker.system.report(composeKeys: keys.unread, in: file.section + ".")
      guard !path.isEmpty else { continue }
      if file.user != nil || file.group != nil || file.mode != nil {
        docker.system.printComposeWarning(
          "\(kind == "secret" ? "secrets" : "config") `uid`, `gid` and `mode` are not supported, they will be ignored"
        )
      }
      if kind == "secret", case .missing = try docker.system.probe(path) {
        docker.system.printComposeWarning("secret file \(name) does not exist")
      }
      var mount = DockerMount(.bind, source: path, target: file.target, isReadOnly: true)
      mount.createsSource = false
      mounts.append(mount)
    }
    return mounts
  }

  private func inlineFiles(of service: ComposeService) throws(Halt) -> [(String, FileNode)] {
    var files: [(String, FileNode)] = []
    for file in service.files {
      guard let source = project.model[file.section]?[file.source], source["file"] == nil else {
        continue
      }
      let title = "\(file.section.dropLast()) \(goQuoted(source["name"]?.string ?? ""))"
      guard !service.order.isReadOnly else {
        throw .failure(
          "cannot create \(title) in read-only service \(service.name): `file` is the sole supported option"
        )
      }
      var content = source["content"]?.string ?? ""
      if let variable = source["environment"]?.string {
        guard let value = project.sources.variables[variable] else {
          throw .failure(
            "environment variable \(goQuoted(variable)) required by \(title) is not set")
        }
        content = value
      }
      let node = FileNode(
        .text(content), user: file.user ?? 0, group: file.group ?? 0, mode: file.mode ?? 0o444)
      files.append((file.target, node))
    }
    return files
  }
}
