import Files
import Resources
import Simulation
import Tree

// dockerd within the world: requests are events, its containers' programs are the world's.
extension World {
  /// The learner's own machine, as engines and the network know it.
  package static let workstationName = "workstation"

  /// The machine that a program runs on; a container's is its host.
  static func machineName(of place: ProcessContext.Place) -> String {
    switch place {
    case .workstation: workstationName
    case .host(let name): name
    case .container(let node, _, _): node
    }
  }

  package func dockerEngine(on host: String) -> DockerEngine? {
    dockers.first { $0.host == host }
  }

  /// True where Docker is installed: on the learner's own machine, and on those for which the world says so.
  func hasDocker(_ host: String) -> Bool {
    host == Self.workstationName || dockers.contains { $0.host == host }
  }

  /// dockerd handles a request of a program.
  mutating func carryOut(
    _ request: DockerRequest, on host: String, for pid: Int, cause: EventID
  ) {
    guard hasDocker(host), isEngineAwake(on: host) else {
      return resolve(pid, .docker(.unreachable), cause: cause)
    }
    let own = Self.machineName(of: processes[pid].context.place)
    if own != host, let fabric = network?.fabric, let there = fabric.machine(named: host),
      let here = fabric.machine(named: own) ?? fabric.machine(named: Self.outsideName),
      !fabric.reaches(here, there)
    {
      return resolve(pid, .docker(.noRoute), cause: cause)
    }
    if dockerEngine(on: host) == nil {
      dockers.append(DockerEngine(host: host, seed: networkSeed &+ 0xD0C4E2))
    }
    guard let place = dockers.firstIndex(where: { $0.host == host }) else { return }
    if request.started != nil, faults.isDown(.unit("containerd", on: host)) {
      let reason =
        "connection error: desc = \"transport: Error while dialing: dial unix:///run/containerd/containerd.sock: timeout\": unavailable"
      return resolve(pid, .docker(.failure(500, reason)), cause: cause)
    }
    var effects: [DockerEffect] = []
    if let problem = registryProblem(request, on: host) {
      return resolve(pid, .docker(problem), cause: cause)
    }
    if let answer = answerByFiles(request, place) {
      return resolve(pid, .docker(answer), cause: cause)
    }
    if case .removeNetwork(let name) = request, let swarm = swarm(of: host),
      swarms[swarm].networks.contains(where: { $0.name == name || $0.id.hasPrefix(name) })
    {
      return resolve(
        pid, .docker(carryOut(.removeNetwork(name), on: host, cause: cause)), cause: cause)
    }
    if case .swarm(let request) = request {
      return resolve(pid, .docker(carryOut(request, on: host, cause: cause)), cause: cause)
    }
    var answer = dockers[place].handle(request, from: pid, at: now, registry, &effects)
    apply(effects, on: host, cause: cause)
    // A program that could not be started is the request's failure.
    if let name = request.started, let engine = dockerEngine(on: host),
      let container = engine.container(name).map({ engine.containers[$0] }),
      !container.problem.isEmpty
    {
      answer = .failure(500, container.problem)
    }
    if let answer { resolve(pid, .docker(answer), cause: cause) }
  }

  mutating func wakeDocker(_ wake: DockerWake, on host: String, cause: EventID) {
    guard let place = dockers.firstIndex(where: { $0.host == host }) else { return }
    var effects: [DockerEffect] = []
    switch wake {
    case .check(let id, let started):
      return startHealthCheck(of: id, startedAt: started, on: place, cause: cause)
    case .endCheck(let id, let program):
      return endHealthCheck(of: id, program, on: host, cause: cause)
    case .swarm(let wake): return wakeSwarm(wake, of: host, cause: cause)
    default: dockers[place].wake(wake, at: now, registry, &effects)
    }
    apply(effects, on: host, cause: cause)
  }

  mutating func apply(_ effects: [DockerEffect], on host: String, cause: EventID) {
    for effect in effects {
      switch effect {
      case .start(let container): start(container, on: host, cause: cause)
      case .signal(let id, let name):
        signal(container: Self.place(of: id, on: host), name, cause: cause)
      case .freeze(let id, let isFrozen):
        freeze(container: Self.place(of: id, on: host), isFrozen, cause: cause)
      case .limit(let id, let memory): orderedContainers[id]?.order.memory = memory
      case .remove(let id): remove(container: Self.place(of: id, on: host))
      case .answer(let pid, let answer):
        if process(pid)?.isRunning == true { resolve(pid, .docker(answer), cause: cause) }
      case .wake(let wake, let delay):
        schedule(
          .docker(wake, host: host), afterMicroseconds: delay.count * 1000, cause: cause,
          background: wake.isBackground)
      case .connect(let container, let endpoint):
        plug(container, endpoint, on: host, cause: cause)
        // Names and rules follow the network that it is on now.
        publish(on: host, cause: cause)
      case .disconnect(let container, let endpoint):
        unplug(container, endpoint, on: host, cause: cause)
      case .makeNetwork(let network): makeBridge(network, on: host, cause: cause)
      case .removeNetwork(let network): removeBridge(network, on: host, cause: cause)
      case .push(let image, let reference):
        registry.take(image, as: reference)
        store(image, as: reference, on: host)
      }
    }
  }
}

extension DockerWake {
  /// True for checks that repeat and for deadlines: the world counts as settled while they wait.
  var isBackground: Bool {
    switch self {
    case .pulled, .fetched, .remove: false
    case .kill, .restart, .check, .endCheck: true
    case .swarm(let wake): wake.isBackground
    }
  }
}

extension DockerRequest {
  /// The container that a request starts.
  var started: String? {
    switch self {
    case .start(let name), .restart(let name, _): name
    default: nil
    }
  }
}
