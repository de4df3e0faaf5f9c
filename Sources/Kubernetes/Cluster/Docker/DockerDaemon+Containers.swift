import Files
import Resources
import Simulation

// The containers of engines as their machines run them.
extension DockerDaemon {
  static func start(
    _ container: DockerContainer, on host: String, cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard let place = env.docker.engineIndex(on: host) else { return }
    for endpoint in container.endpoints {
      DockerNetworking.plug(container, endpoint, on: host, cause: cause, &env)
    }
    var (problem, status): (String?, Int32) = (nil, 127)
    do throws(AccountProblem) {
      problem = env.startContainer(try containerSpec(for: container, on: host, env), cause: cause)
        .map { $0 + ": unknown" }
    } catch { (problem, status) = (error.text, 128) }
    DockerNetworking.publish(on: host, cause: cause, &env)
    guard let problem else { return }
    for endpoint in container.endpoints {
      DockerNetworking.unplug(container, endpoint, on: host, cause: cause, &env)
    }
    env.docker.engines[place].failed(container.id, problem, status: status, at: env.now)
    if container.order.isRemovedAtEnd {
      env.scheduleWake(
        .remove(container: container.id), on: host, afterMicroseconds: 50_000,
        cause: cause)
    }
  }

  /// A container as its machine's runtime is to run it.
  static func containerSpec(
    for container: DockerContainer, on host: String, _ env: some DockerEnvironment
  ) throws(AccountProblem) -> ContainerSpec {
    let image = env.docker.engine(on: host)?.images.first { $0.id == container.imageID }
    let catalogued = env.registry.find(image?.base ?? "")
    var spec = ContainerSpec(id: container.id, machine: host)
    spec.image = catalogued
    spec.imageName = image?.base ?? ""
    spec.layers = (image?.layers ?? []).reversed().map(\.files).filter { !$0.isEmpty }
    if let layer = catalogued?.layer { spec.layers.append(layer) }
    spec.words = ContainerLine(container.line, catalogued).words
    if container.line.count > 1 { spec.script = container.line[0] }
    let who = try accounts(of: spec, env).find(container.configuration.user)
    spec.user = who.user
    spec.user.bounds = Capabilities(
      adding: container.order.addedCapabilities, dropping: container.order.droppedCapabilities,
      isPrivileged: container.order.isPrivileged)
    spec.variables = container.configuration.variables
    spec.variables["HOSTNAME"] = container.hostName
    if spec.variables["HOME"] == nil { spec.variables["HOME"] = who.home }
    let folder = container.configuration.folder
    spec.folder = FilePath.absolute(folder.isEmpty ? "/" : folder, in: "/")
    spec.hostName = container.hostName
    spec.address = container.endpoints.first { !$0.address.isEmpty }?.address ?? ""
    spec.network = container.endpoints.isEmpty ? "" : container.networkNamespace
    spec.mounts = container.mounts.sorted { $0.target.utf8.count < $1.target.utf8.count }
      .map { mount($0, of: container, image, on: host, env) }
    spec.hosts = container.order.hosts.map { host in
      let name = host.prefix { $0 != ":" && $0 != "=" }
      return (String(host.dropFirst(name.count + 1)), String(name))
    }
    spec.isReadOnly = container.order.isReadOnly
    spec.memory = container.limits.memory
    spec.isInteractive = container.order.isInteractive
    spec.hasTerminal = container.order.hasTerminal
    return spec
  }

  /// The users and groups of a container's own files.
  private static func accounts(of spec: ContainerSpec, _ env: some DockerEnvironment) -> Accounts {
    let view = FileView([spec.rootMount])
    func text(_ path: String) -> String { (try? view.find(path, env.files))?.node.text ?? "" }
    return Accounts(passwd: text("/etc/passwd"), group: text("/etc/group"))
  }

  /// A container that an engine has made and nobody has started yet; its files are there already.
  static func createdContainer(
    at place: ProcessContext.Place, _ env: some DockerEnvironment
  ) -> ContainerSpec? {
    guard !env.docker.engines.isEmpty, case .container(let host, "", let id) = place,
      let container = env.docker.engine(on: host)?.containers.first(where: { $0.id == id })
    else { return nil }
    return try? containerSpec(for: container, on: host, env)
  }

  private static func mount(
    _ mount: DockerMount, of container: DockerContainer, _ image: DockerImage?, on host: String,
    _ env: some DockerEnvironment
  ) -> Mount {
    var result = Mount(
      mount.target, source: mount.kind == .tmpfs ? "tmpfs" : "/dev/sda1",
      type: mount.kind == .tmpfs ? "tmpfs" : "ext4")
    result.isReadOnly = mount.isReadOnly
    switch mount.kind {
    case .tmpfs:
      result.disk = "tmpfs/\(container.id)\(mount.target)"
      result.root = .sharedFolder
    case .volume:
      result.disk = World.disk(of: host)
      result.folder = DockerVolume(name: mount.source).mountpoint
      // An empty volume begins with what the image has at that place.
      let below =
        image?.layers.reversed().map(\.files).filter { !$0.names(in: mount.target).isEmpty } ?? []
      result.layers = below.map { MovedLayer($0, from: mount.target, to: result.folder) }
    case .bind:
      result.disk = World.disk(of: host)
      result.folder = mount.source == "/" ? "" : mount.source
    }
    return result
  }

  /// A container's main program has ended.
  static func containerExited(
    _ id: String, on host: String, _ status: Int32, isOutOfMemory: Bool, cause: EventID?,
    _ env: inout some DockerEnvironment
  ) {
    guard let engine = env.docker.engineIndex(on: host) else { return }
    var effects: [DockerEffect] = []
    env.docker.engines[engine].ended(
      id, status, isOutOfMemory: isOutOfMemory, at: env.now, &effects)
    apply(effects, on: host, cause: cause ?? EventID(0), &env)
    DockerNetworking.publish(on: host, cause: cause, &env)
    SwarmManager.taskEnded(container: id, on: host, status, cause: cause ?? EventID(0), &env)
  }
}

/// A folder of a layer that is found at another place.
struct MovedLayer: FileLayer {
  private let layer: any FileLayer
  private let from: String
  private let to: String

  init(_ layer: any FileLayer, from: String, to: String) {
    (self.layer, self.from, self.to) = (layer, from, to)
  }

  private func moved(_ path: String) -> String? {
    FilePath.isWithin(path, to) ? from + path.dropFirst(to.count) : nil
  }

  subscript(path: String) -> FileEntry? { moved(path).flatMap { layer[$0] } }
  func names(in folder: String) -> [String] { moved(folder).map { layer.names(in: $0) } ?? [] }
}
