import Files
import Resources
import Simulation

// Containers that no kubelet looks after: their owner starts, stops and removes them here.
extension World {
  /// The main program of such a container has ended: dockerd's business, which decides what becomes of it.
  mutating func orderedContainerEnded(
    _ id: String, on machine: String, _ status: Int32, isOutOfMemory: Bool, cause: EventID?
  ) {
    dockerContainerEnded(id, on: machine, status, isOutOfMemory: isOutOfMemory, cause: cause)
  }

  /// Starts a container; gives back why it cannot, in runc's words. One that ran before keeps its files and its log.
  package mutating func start(_ order: ContainerOrder, cause: EventID) -> String? {
    var order = order
    let place = order.place
    let program = order.words.first ?? ""
    let isServer = order.image?.serves(program) ?? false
    if !isServer, let problem = startProblem(of: program, order) {
      guard let words = Self.lastWords(of: order) else { return problem }
      order.words = words
    }
    orderedContainers[order.id] = OrderedContainer(
      order: order, startedAt: now, isRunning: true, isServer: isServer)
    sessions[place] = nil
    if isServer {
      startServer(at: place, cause: cause)
      return nil
    }
    var context = ProcessContext()
    context.place = place
    context.isInteractive = order.isInteractive
    context.isTerminal = order.hasTerminal
    start(
      Process(
        line: order.words.map(shellQuoted).joined(separator: " "), context: context,
        role: .container), cause: cause)
    return nil
  }

  /// nginx's script runs before anybody looks for the program: the shell that reads it says what `exec "$@"` on its line 47
  /// does not find. Nil for other images.
  private static func lastWords(of order: ContainerOrder) -> [String]? {
    guard order.script == "/docker-entrypoint.sh", order.image?.command.first == "nginx" else {
      return nil
    }
    let word = order.words.first { $0 != "exec" } ?? ""
    let message = "\(order.script): 47: exec: \(word): not found"
    return ["sh", "-c", "echo \(shellQuoted(message)) >&2; exit 127"]
  }

  private func startProblem(of program: String, _ order: ContainerOrder) -> String? {
    if registry.canStart(program, order.image) { return nil }
    // A program that the image's own layers hold.
    let view = FileView([root(of: order)])
    let path =
      program.contains("/")
      ? FilePath.absolute(program, in: order.folder) : SystemPackage.path(of: program)
    for path in [path, "/usr/sbin/" + program] where (try? view.find(path, files)) != nil {
      return nil
    }
    let reason =
      program.contains("/")
      ? "stat \(program): no such file or directory" : "executable file not found in $PATH"
    return
      "failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: \(quoted(program)): \(reason)"
  }

  /// Sends a signal to a container's first program; false where none runs.
  @discardableResult
  package mutating func signal(
    container place: ProcessContext.Place, _ name: String, cause: EventID?
  ) -> Bool {
    if let pid = containerPrograms[place] { return signal(pid, name, cause: cause) }
    guard let index = servers(at: place).firstIndex(where: { $0.process == nil }) else {
      return false
    }
    send(name, toServer: index, at: place, cause: cause)
    return true
  }

  /// Stops all programs of a container where they are, or lets them go on (`docker pause`).
  package mutating func freeze(
    container place: ProcessContext.Place, _ isFrozen: Bool, cause: EventID?
  ) {
    for pid in programs(at: place) { freeze(pid, isFrozen, cause: cause) }
    servers[place] = servers(at: place).map { server in
      var server = server
      server.isFrozen = isFrozen
      return server
    }
    if isFrozen { return }
    for question in faults.takeQuestions(for: place) { serve(question, cause: cause) }
  }

  /// Takes a container away with its files and its log.
  package mutating func remove(container place: ProcessContext.Place) {
    guard case .container(_, "", let id) = place else { return }
    endFaults(at: place)
    orderedContainers[id] = nil
    servers[place] = nil
    removePrograms(in: place)
    files.remove(Self.layerDisk(place))
    containerLogs[place] = nil
    sessions[place] = nil
  }

  // MARK: Files

  func root(of order: ContainerOrder) -> Mount {
    var root = Mount("/", source: "overlay", type: "overlay")
    root.disk = Self.layerDisk(order.place)
    root.isReadOnly = order.isReadOnly
    root.layers = order.layers
    root.layers.append(BaseFiles.layer(of: order.image?.base ?? .debian))
    return root
  }

  func view(of order: ContainerOrder) -> FileView {
    var view = FileView([root(of: order)])
    let disk = Self.layerDisk(order.place)
    for mount in kernelMounts(over: disk, at: order.place) { view.add(mount) }
    let (name, own) = (order.hostName, order.address)
    let hosts = order.hosts
    func file(_ path: String, _ text: @escaping @Sendable () -> String) {
      var mount = Mount(path, source: "/dev/sda1", type: "ext4")
      mount.disk = disk
      mount.folder = path
      mount.layers = [MadeFiles([path: text])]
      view.add(mount)
    }
    file("/etc/hostname") { name + "\n" }
    file("/etc/hosts") {
      "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n"
        + hosts.map { "\($0.address)\t\($0.name)\n" }.joined()
        + (own.isEmpty ? "" : "\(own)\t\(name)\n")
    }
    file("/etc/resolv.conf") { "nameserver 127.0.0.11\noptions ndots:0\n" }
    for mount in order.mounts { view.add(mount) }
    return view
  }

  /// The disk on which a machine keeps its own files, volumes among them.
  package static func disk(of machine: String) -> String {
    machine == "workstation" ? workstationDisk : hostDisk(machine)
  }
}
