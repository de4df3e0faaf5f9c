import Resources

// Builds `Evidence` for `why`: a command that the learner can run to confirm a cause, with the
// excerpt to look for in its output. These commands look inside a container, in a pod or in Docker.
extension World {
  /// A command that runs `line` in a container. Empty unless the container runs and has the usual
  /// tools.
  package func execEvidence(_ line: String, at place: Place, shows excerpt: String = "")
    -> [Evidence]
  {
    guard let running = runtimeContainer(at: place), running.isRunning,
      running.image?.base != .distroless
    else { return [] }
    if let docker = dockerContainer(at: place) {
      return [.on(place.machineName, "docker exec \(docker.name) \(line)", shows: excerpt)]
    }
    return container(at: place).map {
      [.kubectl("exec \(Self.operand($0)) -- \(line)", in: $0.pod.namespace, shows: excerpt)]
    } ?? []
  }

  package func logEvidence(at place: Place, shows excerpt: String = "") -> [Evidence] {
    if let docker = dockerContainer(at: place) {
      return [.on(place.machineName, "docker logs " + docker.name, shows: excerpt)]
    }
    return container(at: place).map {
      [.kubectl("logs " + Self.operand($0), in: $0.pod.namespace, shows: excerpt)]
    } ?? []
  }

  /// Shows the port on which a container listens, or that it has no listener on `port`.
  package func listenerEvidence(at place: Place, lacking port: UInt16? = nil) -> [Evidence] {
    guard runtimeContainer(at: place)?.isRunning == true, let logs = logEvidence(at: place).first
    else { return [] }
    // A `ContainerAccount` holds the facts about a container, and chooses the command.
    var account: ContainerAccount = account(
      at: place, title: .none, inspect: "", logs: logs.command)
    account.age = 0
    let open: [UInt16] = account.servers.flatMap(\.ports)
    if let shown = open.first(where: { $0 == port }) ?? open.first {
      return account.listening(on: shown)
    }
    // Nothing listens: suggest the same kind of command, with an excerpt that must be absent.
    account.log = []
    return port.map { account.listening(on: $0).map { $0.lacking($0.excerpt) } } ?? []
  }

  func listenerEvidence(of pod: Object<Pod>, lacking port: UInt16? = nil) -> [Evidence] {
    listenerEvidence(at: serverPlace(of: pod), lacking: port)
  }

  /// The first container that runs a server, or else the first.
  func serverPlace(of pod: Object<Pod>) -> Place {
    let places: [Place] = pod.spec.containers.map {
      .container(node: pod.spec.nodeName, pod: pod.runtimeUID, name: $0.name)
    }
    return places.first { !servers(at: $0).isEmpty } ?? places.first ?? .host(pod.spec.nodeName)
  }

  /// kubectl's arguments for a container: the pod's name, with `-c NAME` if it has several.
  private static func operand(_ view: ContainerView) -> String {
    view.pod.name
      + (view.pod.spec.containers.count + view.pod.spec.initContainers.count > 1
        ? " -c " + view.spec.name : "")
  }
}
