import Simulation

/// A thing that an engine has its machine do.
package enum DockerEffect: Sendable {
  /// Fills the empty volumes of a new container from its image.
  case populateVolumes(DockerContainer)
  case makeVolume(DockerVolume)
  case removeVolume(DockerVolume)
  /// Starts a container's program.
  case start(DockerContainer)
  case signal(container: String, String)
  /// Stops (SIGSTOP by the freezer) or lets go on.
  case freeze(container: String, Bool)
  /// A container may use so many bytes from now on; 0 for all that there are.
  case limit(container: String, memory: Int64)
  /// A container is no more: its files and its log go.
  case remove(container: String)
  case answer(pid: Int, DockerResponse)
  case wake(DockerWake, after: Milliseconds)
  case connect(DockerContainer, DockerEndpoint)
  case disconnect(DockerContainer, DockerEndpoint)
  case makeNetwork(DockerNetwork)
  case removeNetwork(DockerNetwork)
  /// An image goes to a registry, from which everybody can pull it.
  case push(DockerImage, reference: String)
  /// A change that needs no action, for the journal.
  case record(DockerOccurrence)
}

/// A moment for which an engine has set its clock.
package enum DockerWake: Hashable, Sendable {
  /// An image has arrived.
  case pulled(String, pid: Int)
  /// The same for the layers that a build begins with.
  case fetched(String, pid: Int)
  /// The grace period of a stopping container has expired.
  case kill(container: String, startedAt: Instant)
  case restart(container: String)
  case check(container: String, startedAt: Instant)
  /// A health check has timed out; `program` is the world's ID of the process that still runs it.
  case endCheck(container: String, program: Int)
  case swarm(SwarmWake)
  /// A container that goes when it has ended, after those who are attached to it have seen its last words (`--rm`).
  case remove(container: String)
}

/// dockerd on a machine: images, containers, networks and volumes.
package struct DockerEngine: Sendable {
  /// The address of docker0, which `host-gateway` stands for.
  static let defaultGateway: String = "172.17.0.1"

  package let host: String
  package internal(set) var images: [DockerImage] = []
  /// The steps of earlier builds, and the bases that BuildKit has fetched for them.
  var builds: [DockerImage] = []
  /// In the order in which they were made.
  package internal(set) var containers: [DockerContainer] = []
  package internal(set) var networks: [DockerNetwork] = []
  package internal(set) var volumes: [DockerVolume] = []
  /// The latest container of `--rm` or of a RUN step, with its reasons, until another is created.
  package internal(set) var lastRemoved: (container: DockerContainer, reasons: [Reason])?
  /// By the volume or host directory that holds the database.
  var databaseSetups: [String: DatabaseSetup] = [:]
  var random: Random
  /// True from the end of dockerd to its next start: no restart policy holds meanwhile.
  var isShutDown = false
  /// Programs that wait for a container's end, for `stop` or `wait`.
  var waiting: [Waiting] = []

  /// The programs that show what containers print.
  var attached: [Attached] = []

  struct Attached: Hashable, Sendable {
    let pid: Int
    let container: String
    let end: DockerAttachmentEnd
  }

  struct Waiting: Hashable, Sendable {
    let pid: Int
    let container: String
    /// `docker wait` wants the status; `stop`, `kill` and `restart` only the end.
    let wantsStatus: Bool
  }

  package init(host: String, seed: UInt64) {
    self.host = host
    random = Random(seed: seed)
    networks = ["bridge", "host", "none"].map { name in
      var network = DockerNetwork(
        id: random.hexadecimal(words: 4), name: name, driver: name == "none" ? "null" : name)
      if name == "bridge" {
        network.subnet = "172.17.0.0/16"
        network.gateway = Self.defaultGateway
      }
      return network
    }
  }

  /// Carries a request out; nil where the answer comes later.
  mutating func handle(
    _ request: DockerRequest, from pid: Int, at now: Instant, _ registry: ImageRegistry,
    _ effects: inout [DockerEffect]
  ) -> DockerResponse? {
    switch request {
    case .version: return .done
    case .images, .image, .pull, .push, .tag, .removeImage, .pruneImages, .commitImage, .save,
      .transfer,
      .load:
      return handleImages(request, from: pid, at: now, registry, &effects)
    case .build(let request): return handleBuilds(request, from: pid, registry, &effects)
    case .networks, .createNetwork, .removeNetwork, .connect, .disconnect, .pruneNetworks:
      return handleNetworks(request, at: now, &effects)
    case .volumes, .createVolume, .removeVolume, .pruneVolumes:
      return handleVolumes(request, at: now, &effects)
    default: return handleContainers(request, from: pid, at: now, &effects)
    }
  }

  // MARK: Finding things by what people call them

  /// The containers that `why` can be asked about.
  package var recentContainers: [DockerContainer] {
    containers + [lastRemoved?.container].compactMap { $0?.isBuildStep == false ? $0 : nil }
  }

  /// A container by its ID, its name, or the beginning of its ID.
  package func container(_ name: String) -> Int? {
    let name = name.hasPrefix("/") ? String(name.dropFirst()) : name
    if let place = containers.firstIndex(where: { $0.id == name || $0.name == name }) {
      return place
    }
    let alike = containers.indices.filter { !name.isEmpty && containers[$0].id.hasPrefix(name) }
    return alike.count == 1 ? alike[0] : nil
  }

  static func missing(_ name: String, _ reason: Reason? = nil) -> DockerResponse {
    .failure(404, "No such container: \(name)", reason)
  }
}

extension DockerNetwork {
  init(id: String, name: String, driver: String) {
    self.id = id
    self.name = name
    self.driver = driver
  }
}
