import Files
import Simulation

// Runs an engine's containers on its machine's container runtime.
extension DockerDaemon {
  static func start(
    _ container: DockerContainer, on host: String, cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard let engineIndex = env.docker.engineIndex(on: host) else { return }
    for endpoint in container.endpoints {
      DockerNetworking.plug(container, endpoint, on: host, cause: cause, &env)
    }
    if container.endpoints.isEmpty {
      DockerNetworking.prepareNamespace(of: container, on: host, cause: cause, &env)
    }
    for mount in container.mounts where mount.kind == .tmpfs {
      env.files.remove(tmpfsDisk(mount, of: container))
    }
    var problem: String? = prepareMounts(of: container, on: host, &env)
    var status: Int32 = 127
    do throws(AccountProblem) {
      if problem == nil {
        let spec = try containerSpec(for: container, on: host, env)
        makeWorkingDirectory(of: spec, &env)
        env.recordDatabaseSetup(of: container, on: engineIndex)
        problem = env.startContainer(spec, cause: cause).map { $0 + ": unknown" }
      }
    } catch {
      problem = error.text
      status = 128
      if container.createOptions.groups.isEmpty,
        let index = env.docker.engines[engineIndex].container(container.id)
      {
        env.docker.engines[engineIndex].containers[index].refusal = .unknownUser(
          of: container, on: host)
      }
    }
    DockerNetworking.publish(on: host, cause: cause, &env)
    guard let problem else { return }
    if case .exec(_, .denied)? = env.runtime.notes[Place(container: container.id, on: host)]?
      .failure
    {
      status = 126
    }
    for endpoint in container.endpoints {
      DockerNetworking.unplug(container, endpoint, on: host, cause: cause, &env)
    }
    env.docker.engines[engineIndex].failed(container.id, problem, status: status, at: env.now)
    env.keepReasons(ofTemporary: container.id, on: engineIndex)
    if container.createOptions.isRemovedAtEnd {
      env.scheduleWake(
        .remove(container: container.id), on: host, afterMicroseconds: 50_000,
        cause: cause)
    }
  }

  private static func makeWorkingDirectory(
    of spec: ContainerSpec, _ env: inout some DockerEnvironment
  ) {
    let view = spec.fileView(kernelMounts: [])
    guard (try? view.find(spec.workingDirectory, env.files)) == nil,
      let mount = view.mount(of: spec.workingDirectory),
      let disk = mount.disk
    else { return }
    let path =
      mount.folder + spec.workingDirectory.dropFirst(mount.point == "/" ? 0 : mount.point.count)
    env.files[disk, path] = .node(FileNode(.folder, changed: env.now.unixSeconds))
  }

  /// The part of a container's spec that comes from its image's layers.
  static func imageSpec(
    for container: DockerContainer, on host: String, _ env: some DockerEnvironment
  ) -> ContainerSpec {
    let image = env.docker.engine(on: host)?.images.first { $0.id == container.imageID }
    let catalogImage = env.registry.find(image?.base ?? "")
    var spec = ContainerSpec(id: container.id, machine: host)
    spec.image = catalogImage
    spec.imageName = image?.base ?? ""
    spec.layers = (image?.layers ?? []).reversed().map(\.files).filter { !$0.isEmpty }
    if let layer = catalogImage?.layer { spec.layers.append(layer) }
    return spec
  }

  /// Builds the spec from which the runtime runs a container. Throws if its user or group does not
  /// exist.
  static func containerSpec(
    for container: DockerContainer, on host: String, _ env: some DockerEnvironment
  ) throws(AccountProblem) -> ContainerSpec {
    var spec = imageSpec(for: container, on: host, env)
    let owner = env.docker.engine(on: host)?.networkOwner(of: container) ?? container
    spec.words = ContainerCommand(container.line, spec.image).words
    if container.line.count > 1 { spec.script = container.line[0] }
    spec.mounts = mounts(of: container, on: host, env)
    let accounts = accounts(of: spec, env)
    let account = try accounts.find(container.configuration.user)
    var groups = account.user.groups
    for name in container.createOptions.groups {
      groups.append(try accounts.find(":" + name).user.group)
    }
    spec.user = FileUser(user: account.user.user, group: account.user.group, groups: groups)
    spec.user.boundingSet = Capabilities(
      adding: container.createOptions.addedCapabilities,
      dropping: container.createOptions.droppedCapabilities,
      isPrivileged: container.createOptions.isPrivileged)
    spec.variables = container.configuration.variables
    if spec.variables["PATH"] == nil { spec.variables["PATH"] = ProgramSearch.defaultPath }
    if spec.variables["HOSTNAME"] == nil { spec.variables["HOSTNAME"] = container.hostName }
    if container.createOptions.hasTerminal, spec.variables["TERM"] == nil {
      spec.variables["TERM"] = "xterm"
    }
    if spec.variables["HOME"] == nil { spec.variables["HOME"] = account.home }
    let folder = container.configuration.workingDirectory
    spec.workingDirectory = FilePath.absolute(folder.isEmpty ? "/" : folder, in: "/")
    spec.hostName = container.hostName
    spec.address = owner.endpoints.first { !$0.address.isEmpty }?.address ?? ""
    spec.network = owner.usesHostNetwork ? "" : container.networkNamespace
    spec.hosts = owner.createOptions.hosts.map { entry in
      let name = entry.prefix { $0 != ":" && $0 != "=" }
      let address = String(entry.dropFirst(name.count + 1))
      return (address == "host-gateway" ? DockerEngine.defaultGateway : address, String(name))
    }
    spec.resolver = resolverFile(of: owner, env)
    spec.usesInit = container.createOptions.usesInit
    spec.isReadOnly = container.createOptions.isReadOnly
    spec.memory = container.limits.memory
    spec.isInteractive = container.createOptions.isInteractive
    spec.hasTerminal = container.createOptions.hasTerminal
    spec.isBuildStep = container.createOptions.labels["kubestep.build-step"] != nil
    return spec
  }

  /// Applies a running container's current mounts and networks to its files.
  static func refreshFiles(
    of container: DockerContainer, on host: String, _ env: inout some DockerEnvironment
  ) {
    guard var running = env.runtime.standalone[container.id], running.isRunning else { return }
    running.spec.mounts = mounts(of: container, on: host, env)
    if container.networkOwner == nil { running.spec.resolver = resolverFile(of: container, env) }
    env.runtime.markRunning(
      running.spec, isServer: running.isServer, at: running.startedAt ?? env.now)
  }

  /// Returns the container's `/etc/resolv.conf`. Only user-defined networks have the embedded DNS
  /// server, and there `--dns` sets that server's upstream.
  private static func resolverFile(
    of container: DockerContainer, _ env: some DockerEnvironment
  ) -> String {
    let order = container.createOptions
    let isEmbedded: Bool = container.hasEmbeddedDNS
    var lines = (isEmbedded ? ["127.0.0.11"] : order.dns).map { "nameserver " + $0 }
    if lines.isEmpty {
      lines = Lines.split(env.machineResolver).filter { $0.hasPrefix("nameserver") }
    }
    let domains = order.dnsSearch.filter { $0 != "." }
    if !domains.isEmpty { lines.append("search " + domains.joined(separator: " ")) }
    var options = order.dnsOptions
    if isEmbedded, !options.contains(where: { $0.hasPrefix("ndots:") }) {
      options.append("ndots:0")
    }
    if !options.isEmpty { lines.append("options " + options.joined(separator: " ")) }
    return Lines.join(lines)
  }

  /// Reads the users and groups from a container's root file system.
  private static func accounts(of spec: ContainerSpec, _ env: some DockerEnvironment) -> Accounts {
    let view = FileView([spec.rootMount])
    func text(_ path: String) -> String { (try? view.find(path, env.files))?.node.text ?? "" }
    return Accounts(passwd: text("/etc/passwd"), group: text("/etc/group"))
  }

  /// Returns the spec of a container that may never have started, so that its files can be read.
  package static func createdContainer(
    at place: ProcessContext.Place, _ env: some DockerEnvironment
  ) -> ContainerSpec? {
    guard !env.docker.engines.isEmpty, case .container(let host, "", let id) = place,
      let container = env.docker.engine(on: host)?.containers.first(where: { $0.id == id })
    else { return nil }
    return try? containerSpec(for: container, on: host, env)
  }

  /// Handles the exit of a container's main program.
  package static func containerExited(
    _ id: String, on host: String, _ status: Int32, isOutOfMemory: Bool, cause: EventID?,
    _ env: inout some DockerEnvironment
  ) {
    guard let engine = env.docker.engineIndex(on: host) else { return }
    var effects: [DockerEffect] = []
    env.docker.engines[engine].ended(
      id, status, isOutOfMemory: isOutOfMemory, at: env.now, &effects)
    env.keepReasons(ofTemporary: id, on: engine)
    apply(effects, on: host, cause: cause ?? EventID(0), &env)
    DockerNetworking.publish(on: host, cause: cause, &env)
    SwarmManager.taskEnded(container: id, on: host, status, cause: cause ?? EventID(0), &env)
  }
}
