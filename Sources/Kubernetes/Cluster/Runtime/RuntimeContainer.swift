import Files
import Resources
import Simulation

/// A container as its runtime has it, whoever had it made: a kubelet for a pod, or dockerd.
package struct RuntimeContainer: Sendable {
  package let machine: String
  /// Decides which programs it has.
  package let image: Image?
  package let imageName: String
  package let hostName: String
  package let address: String
  let user: FileUser
  /// The command line that the container was started with.
  let words: [String]
  let startedAt: Instant?
  let isRunning: Bool
  /// True when the container's main program is a server.
  let isServer: Bool
  /// True when nothing in the container's configuration sets it apart from others of its image.
  let isCommon: Bool
  /// True when the image's entrypoint script has run first.
  let hasScript: Bool
}

extension World {
  /// The runtime's view of a container.
  package func runtimeContainer(at place: ProcessContext.Place) -> RuntimeContainer? {
    if let container = orderedContainer(at: place) {
      let order = container.order
      return RuntimeContainer(
        machine: order.machine, image: order.image, imageName: order.imageName,
        hostName: order.hostName, address: order.address, user: order.user, words: order.words,
        startedAt: container.startedAt, isRunning: container.isRunning,
        isServer: container.isServer, isCommon: false, hasScript: !order.script.isEmpty)
    }
    guard let view = container(at: place), let worker = view.worker[container: view.spec.name]
    else { return nil }
    return RuntimeContainer(
      machine: view.node, image: view.image, imageName: view.spec.image, hostName: view.hostName,
      address: view.worker.address, user: ContainerIdentity(view.spec, view.pod.spec).fileUser,
      words: ContainerLine(view.spec, view.image).words, startedAt: worker.startedAt,
      isRunning: worker.isRunning, isServer: worker.isServer, isCommon: view.isCommon,
      hasScript: view.spec.command.first?.hasSuffix("entrypoint.sh") ?? true)
  }

  func orderedContainer(at place: ProcessContext.Place) -> OrderedContainer? {
    guard !orderedContainers.isEmpty, case .container(_, "", let id) = place else { return nil }
    return orderedContainers[id]
  }

  /// The variables that a container's programs get.
  func variables(at place: ProcessContext.Place) -> StringMap {
    if let order = orderedContainer(at: place)?.order { return order.variables }
    return container(at: place).map(environment) ?? StringMap()
  }

  /// The other containers with which one shares its network.
  func companions(of place: ProcessContext.Place) -> [ProcessContext.Place] {
    guard let view = container(at: place) else { return [place] }
    return view.worker.allContainers.map {
      .container(node: view.node, pod: view.worker.uid, name: $0.name)
    }
  }

  /// Tells whoever had a container made that its program has ended.
  mutating func tellOwner(
    of place: ProcessContext.Place, ended status: Int32, isOutOfMemory: Bool = false,
    afterMicroseconds delay: Int64 = 0, cause: EventID?
  ) {
    guard case .container(let machine, let pod, let name) = place else { return }
    guard pod.isEmpty else {
      var exit = ContainerExit(status)
      exit.isOutOfMemory = isOutOfMemory
      exit.lastWords = lastWords(at: place, status)
      schedule(
        .wake(.kubelet(machine), .runtime(pod: pod, container: name, .exited(exit))),
        afterMicroseconds: delay, cause: cause)
      return
    }
    guard orderedContainers[name]?.isRunning == true else { return }
    orderedContainers[name]?.isRunning = false
    endFaults(at: place)
    servers[place] = nil
    removePrograms(in: place)
    orderedContainerEnded(name, on: machine, status, isOutOfMemory: isOutOfMemory, cause: cause)
  }

  /// A container's termination message for its status: the text of its termination log or, if
  /// `terminationMessagePolicy` asks for it, the end of its log.
  private func lastWords(at place: ProcessContext.Place, _ status: Int32) -> String {
    guard let view = container(at: place) else { return "" }
    let spot = Self.podFolder(view.pod.uid) + "/" + Self.lastWordsFile(view.spec.name)
    if case .node(let node)? = files[Self.hostDisk(view.node), spot], let text = node.text,
      !text.isEmpty
    {
      return String(text.unicodeScalars.prefix(4096))
    }
    guard status != 0,
      view.spec.rest["terminationMessagePolicy"]?.string == "FallbackToLogsOnError",
      let log = containerLogs[place]
    else { return "" }
    let lines = ContainerLog.lines(log.current).suffix(80).map { $0.text + "\n" }
    return String(lines.joined().unicodeScalars.suffix(2048))
  }
}
