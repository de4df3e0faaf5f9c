import Files
import Machines
import Simulation

extension System {
  /// Sends a request to a machine's Docker engine; an empty name means the machine that the program runs on.
  package mutating func ask(
    docker request: DockerRequest, on machine: String
  ) throws(Halt) -> DockerResponse {
    let host = machine.isEmpty ? context.place.machineName : machine
    guard case .docker(let answer) = try perform(.docker(request, host: host)) else {
      preconditionFailure("an engine was answered by something else")
    }
    return answer
  }

  /// The full names of the repositories in the simulated registries.
  package var repositories: [String] { ImageRegistry.repositories }

  /// The place at which a container's programs run.
  package mutating func place(of container: DockerContainer) -> ProcessContext.Place {
    let world = world
    let answer = tape.perform(at: {
      .text(world.docker.engines.first { $0.containers.contains { $0.id == container.id } }?.host)
    })
    if case .text(let host?) = answer { return Place(container: container.id, on: host) }
    return Place(container: container.id, on: context.place.machineName)
  }

  /// The files that a container has changed over its image.
  package mutating func changedFiles(at place: ProcessContext.Place) -> FileTree {
    let world = world
    let answer = tape.perform(at: { .tree(world.files[DiskName.layer(place)] ?? FileTree()) })
    if case .tree(let files) = answer { return files }
    return FileTree()
  }

  /// A container's changes over its image, as `docker diff` lists them: A, C or D with a path.
  package mutating func changes(at place: ProcessContext.Place) -> [String] {
    let world = world
    let answer = tape.perform(at: { .names(DockerDaemon.changes(at: place, world)) })
    if case .names(let lines?) = answer { return lines }
    return []
  }

  /// The bytes in a volume of an engine's machine.
  package mutating func size(of volume: DockerVolume, on machine: String) -> Int64 {
    let world = world
    let host = machine.isEmpty ? context.place.machineName : machine
    let answer = tape.perform(at: {
      let files = world.files[DiskName.machine(host)]?.all(below: volume.mountpoint) ?? []
      let bytes = files.reduce(0) { sum, file in
        if case .node(let node) = file.entry, !node.isFolder { sum + node.size } else { sum }
      }
      return .number(bytes)
    })
    if case .number(let bytes) = answer { return Int64(bytes) }
    return 0
  }

  /// The bytes that a container has received and sent, apart from loopback.
  package mutating func traffic(of container: DockerContainer) -> (received: Int64, sent: Int64) {
    let world = world
    func total(_ count: (Device) -> UInt64) -> SyscallResult {
      guard let fabric = world.network?.fabric,
        let namespace = fabric.namespace(named: container.networkNamespace)
      else { return .number(0) }
      let devices = fabric.space(namespace).devices.compactMap { $0 }.filter { $0.name != "lo" }
      return .number(devices.reduce(0) { $0 + Int(clamping: count($1)) })
    }
    guard case .number(let received) = tape.perform(at: { total(\.statistics.receivedBytes) }),
      case .number(let sent) = tape.perform(at: { total(\.statistics.sentBytes) })
    else { return (0, 0) }
    return (Int64(received), Int64(sent))
  }

  /// The PID of a container's main process on its machine.
  package mutating func hostProcess(of container: DockerContainer) -> Int {
    processes(ofContainer: place(of: container)).first?.number ?? 0
  }

  /// Waits while a container's server initializes, so that its whole startup log can be shown.
  package mutating func awaitInitialization(at place: Place) throws(Halt) {
    while true {
      let isPending: Bool = world.servers(at: place).contains {
        $0.initialization?.end ?? .zero > world.now
      }
      guard case .flag(true) = tape.perform(at: { .flag(isPending) }) else { return }
      try sleep(.seconds(1))
    }
  }

  /// A container's current memory usage in bytes, CPU usage in millicores, and process count.
  package mutating func use(
    of container: DockerContainer
  ) -> (memory: Int64, processor: Int64, processes: Int) {
    guard container.isRunning else { return (0, 0, 0) }
    let place = place(of: container)
    let world = world
    let answer = tape.perform(at: { .table(world.processTable(at: place)) })
    guard case .table(let table) = answer else { return (0, 0, 0) }
    return (table.reduce(0) { $0 + $1.memory }, table.reduce(0) { $0 + $1.cpu }, table.count)
  }
}
