import Files
import Resources
import Simulation

// The containers of engines as their machines run them.
extension World {
  static func place(of id: String, on host: String) -> ProcessContext.Place {
    .container(node: host, pod: "", name: id)
  }

  mutating func start(_ container: DockerContainer, on host: String, cause: EventID) {
    guard let place = dockers.firstIndex(where: { $0.host == host }) else { return }
    for endpoint in container.endpoints { plug(container, endpoint, on: host, cause: cause) }
    var (problem, status): (String?, Int32) = (nil, 127)
    do throws(AccountProblem) {
      problem = start(try order(for: container, on: host), cause: cause).map { $0 + ": unknown" }
    } catch { (problem, status) = (error.text, 128) }
    publish(on: host, cause: cause)
    guard let problem else { return }
    for endpoint in container.endpoints { unplug(container, endpoint, on: host, cause: cause) }
    dockers[place].failed(container.id, problem, status: status, at: now)
    if container.order.isRemovedAtEnd {
      schedule(
        .docker(.remove(container: container.id), host: host), afterMicroseconds: 50_000,
        cause: cause)
    }
  }

  /// A container as its machine's runtime is to run it.
  func order(
    for container: DockerContainer, on host: String
  ) throws(AccountProblem) -> ContainerOrder {
    let image = dockerEngine(on: host)?.images.first { $0.id == container.imageID }
    let catalogued = registry.find(image?.base ?? "")
    var order = ContainerOrder(id: container.id, machine: host)
    order.image = catalogued
    order.imageName = image?.base ?? ""
    order.layers = (image?.layers ?? []).reversed().map(\.files).filter { !$0.isEmpty }
    if let layer = catalogued?.layer { order.layers.append(layer) }
    order.words = ContainerLine(container.line, catalogued).words
    if container.line.count > 1 { order.script = container.line[0] }
    let who = try accounts(of: order).find(container.configuration.user)
    order.user = who.user
    order.user.bounds = Capabilities(
      adding: container.order.addedCapabilities, dropping: container.order.droppedCapabilities,
      isPrivileged: container.order.isPrivileged)
    order.variables = container.configuration.variables
    order.variables["HOSTNAME"] = container.hostName
    if order.variables["HOME"] == nil { order.variables["HOME"] = who.home }
    let folder = container.configuration.folder
    order.folder = FilePath.absolute(folder.isEmpty ? "/" : folder, in: "/")
    order.hostName = container.hostName
    order.address = container.endpoints.first { !$0.address.isEmpty }?.address ?? ""
    order.network = container.endpoints.isEmpty ? "" : Self.networkName(of: container)
    order.mounts = container.mounts.sorted { $0.target.utf8.count < $1.target.utf8.count }
      .map { mount($0, of: container, image, on: host) }
    order.hosts = container.order.hosts.map { host in
      let name = host.prefix { $0 != ":" && $0 != "=" }
      return (String(host.dropFirst(name.count + 1)), String(name))
    }
    order.isReadOnly = container.order.isReadOnly
    order.memory = container.limits.memory
    order.isInteractive = container.order.isInteractive
    order.hasTerminal = container.order.hasTerminal
    return order
  }

  /// The users and groups of a container's own files.
  private func accounts(of order: ContainerOrder) -> Accounts {
    let view = FileView([root(of: order)])
    func text(_ path: String) -> String { (try? view.find(path, files))?.node.text ?? "" }
    return Accounts(passwd: text("/etc/passwd"), group: text("/etc/group"))
  }

  /// A container that an engine has made and nobody has started yet; its files are there already.
  func createdContainer(at place: ProcessContext.Place) -> ContainerOrder? {
    guard !dockers.isEmpty, case .container(let host, "", let id) = place,
      let container = dockerEngine(on: host)?.containers.first(where: { $0.id == id })
    else { return nil }
    return try? order(for: container, on: host)
  }

  private func mount(
    _ mount: DockerMount, of container: DockerContainer, _ image: DockerImage?, on host: String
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
      result.disk = Self.disk(of: host)
      result.folder = DockerVolume(name: mount.source).mountpoint
      // An empty volume begins with what the image has at that place.
      let below =
        image?.layers.reversed().map(\.files).filter { !$0.names(in: mount.target).isEmpty } ?? []
      result.layers = below.map { MovedLayer($0, from: mount.target, to: result.folder) }
    case .bind:
      result.disk = Self.disk(of: host)
      result.folder = mount.source == "/" ? "" : mount.source
    }
    return result
  }

  /// A container's main program has ended.
  mutating func dockerContainerEnded(
    _ id: String, on host: String, _ status: Int32, isOutOfMemory: Bool, cause: EventID?
  ) {
    guard let engine = dockers.firstIndex(where: { $0.host == host }) else { return }
    var effects: [DockerEffect] = []
    dockers[engine].ended(id, status, isOutOfMemory: isOutOfMemory, at: now, &effects)
    apply(effects, on: host, cause: cause ?? EventID(0))
    publish(on: host, cause: cause)
    taskEnded(container: id, on: host, status, cause: cause ?? EventID(0))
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
