import Machines
import Resources
import Simulation

// The life of swarms: managers hear of their nodes every few seconds, and nodes do what the leader decides.
extension World {
  /// swarmkit's own times: a node tells of itself every 5 seconds, and three times unheard it counts as down.
  private static let beat = Milliseconds.seconds(5)
  private static let patience = Milliseconds.seconds(15)

  // MARK: Time

  mutating func scheduleSwarmBeat(_ place: Int, cause: EventID) {
    schedule(
      .docker(.swarm(.beat), host: bell(place)), afterMicroseconds: Self.beat.count * 1000,
      cause: cause, background: true)
  }

  /// The machine in whose name a swarm is woken.
  private func bell(_ place: Int) -> String {
    swarms[place].nodes.first { !$0.hasLeft }?.host ?? ""
  }

  mutating func wakeSwarm(_ wake: SwarmWake, of host: String, cause: EventID) {
    guard let place = swarm(of: host) else { return }
    var effects: [SwarmEffect] = []
    switch wake {
    case .beat:
      guard bell(place) == host else { return }
      electLeader(ofSwarm: place)
      listen(place, &effects, cause: cause)
      scheduleSwarmBeat(place, cause: cause)
    case .prepared(let id): prepared(id, place)
    case .begin, .goOn: break
    }
    leadSwarm(place, effects, cause: cause)
  }

  /// Lets a manager lead that more than half of the managers can reach; the present one stays if it can.
  mutating func electLeader(ofSwarm place: Int) {
    let managers = swarms[place].nodes.filter { $0.isManager }
    let able = managers.filter { one in
      !one.hasLeft
        && 2 * managers.count { !$0.hasLeft && reaches(one.host, $0.host) } > managers.count
    }
    if able.contains(where: { $0.id == swarms[place].leader }) { return }
    swarms[place].leader = able.first?.id ?? ""
  }

  /// Takes in which nodes the leader hears of, and what became of their tasks meanwhile.
  private mutating func listen(_ place: Int, _ effects: inout [SwarmEffect], cause: EventID) {
    guard let leader = swarms[place].nodes.first(where: { $0.id == swarms[place].leader }) else {
      return
    }
    for index in swarms[place].nodes.indices {
      let node = swarms[place].nodes[index]
      guard !node.hasLeft, reaches(leader.host, node.host) else {
        if now - node.seen >= Self.patience { swarms[place].nodes[index].isReady = false }
        continue
      }
      swarms[place].nodes[index].seen = now
      swarms[place].nodes[index].isReady = true
      guard let engine = dockerEngine(on: node.host) else { continue }
      for task in swarms[place].tasks.indices
      where swarms[place].tasks[task].node == node.id && swarms[place].tasks[task].state == .running
      {
        let id = swarms[place].tasks[task].container
        guard let container = engine.containers.first(where: { $0.id == id }), container.isRunning
        else {
          let status = engine.containers.first { $0.id == id }?.exitCode ?? 137
          swarms[place].end(task, status, at: now)
          continue
        }
        if !swarms[place].tasks[task].isWanted {
          effects.append(.stop(task: swarms[place].tasks[task].id))
        }
      }
    }
  }

  /// A container has ended; its swarm hears of it where it can.
  mutating func taskEnded(
    container id: String, on host: String, _ status: Int32, cause: EventID
  ) {
    guard !swarms.isEmpty, let place = swarm(of: host),
      let task = swarms[place].tasks.firstIndex(where: { $0.container == id }),
      let leader = swarms[place].nodes.first(where: { $0.id == swarms[place].leader }),
      reaches(leader.host, host), swarms[place].tasks[task].state == .running
    else { return }
    swarms[place].end(task, status, at: now)
    leadSwarm(place, [], cause: cause)
  }

  // MARK: Nodes at work

  /// Lets the leader look at everything, and has the nodes do what it wants.
  mutating func leadSwarm(_ place: Int, _ first: [SwarmEffect], cause: EventID) {
    var effects = first
    for _ in 0..<50 {
      swarms[place].reconcile(at: now, &effects)
      if effects.isEmpty { break }
      let next = effects
      effects = []
      for effect in next { carryOut(effect, place, cause: cause) }
    }
    connectTunnels(ofSwarm: place, cause: cause)
    // Engines write their rules themselves when containers come and go; a swarm only adds ports that answer.
    for node in swarms[place].nodes where !node.hasLeft { serveDocker(on: node.host, cause: cause) }
  }

  private mutating func carryOut(_ effect: SwarmEffect, _ place: Int, cause: EventID) {
    let swarm = swarms[place]
    func host(_ id: String) -> String {
      let node = swarm.tasks.first { $0.id == id }?.node
      return swarm.nodes.first { $0.id == node }?.host ?? ""
    }
    let leader = swarm.nodes.first { $0.id == swarm.leader }?.host ?? ""
    switch effect {
    case .wake(let wake, let delay):
      schedule(
        .docker(.swarm(wake), host: bell(place)), afterMicroseconds: delay.count * 1000,
        cause: cause,
        background: wake.isBackground)
    case .prepare(let id): prepare(id, place, on: host(id), cause: cause)
    case .run(let id): run(task: id, place, on: host(id), cause: cause)
    case .stop(let id):
      guard reaches(leader, host(id)), let task = swarm.tasks.first(where: { $0.id == id }) else {
        return
      }
      ask(.stop(task.container, DockerEnding()), host(id), cause: cause)
    case .forget(let container, let node):
      guard let machine = swarm.nodes.first(where: { $0.id == node })?.host else { return }
      ask(.remove(container, force: true, volumes: true), machine, cause: cause)
    }
  }

  /// Has an engine do something for which no program waits.
  @discardableResult
  private mutating func ask(
    _ request: DockerRequest, _ host: String, cause: EventID
  ) -> DockerAnswer? {
    guard let engine = dockers.firstIndex(where: { $0.host == host }) else { return nil }
    var effects: [DockerEffect] = []
    let answer = dockers[engine].handle(request, from: -1, at: now, registry, &effects)
    apply(effects, on: host, cause: cause)
    return answer
  }

  /// A node fetches an image that it has not got; that takes as long as `docker pull`.
  private mutating func prepare(
    _ id: String, _ place: Int, on host: String, cause: EventID
  ) {
    guard let task = swarms[place].task(id), let engine = dockerEngine(on: host) else { return }
    swarms[place].move(task, to: .preparing, at: now)
    let image = swarms[place].tasks[task].template.order.image
    let size = engine.image(image) == nil ? registry.find(image)?.size ?? 0 : 0
    schedule(
      .docker(.swarm(.prepared(task: id)), host: bell(place)),
      afterMicroseconds: 300_000 + size / 40, cause: cause)
  }

  private mutating func prepared(_ id: String, _ place: Int) {
    guard let task = swarms[place].task(id), swarms[place].tasks[task].isWanted,
      let node = swarms[place].nodes.first(where: { $0.id == swarms[place].tasks[task].node }),
      let engine = dockers.firstIndex(where: { $0.host == node.host })
    else { return }
    let image = swarms[place].tasks[task].template.order.image
    if dockers[engine].image(image) == nil, case .failure = dockers[engine].pulled(image, registry)
    {
      return swarms[place].refuse(task, "No such image: \(FamiliarName.text(image))", at: now)
    }
    swarms[place].move(task, to: .ready, at: now)
  }

  private mutating func run(task id: String, _ place: Int, on host: String, cause: EventID) {
    guard let task = swarms[place].task(id) else { return }
    let (swarm, one) = (swarms[place], swarms[place].tasks[task])
    let service = swarm.services.first { $0.id == one.service }?.spec.name ?? ""
    var order = one.template.order
    order.name = swarm.name(of: one) + "." + one.id
    order.network = DockerEngine.gateway
    order.aliases = []
    order.labels["com.docker.swarm.node.id"] = one.node
    order.labels["com.docker.swarm.service.id"] = one.service
    order.labels["com.docker.swarm.service.name"] = service
    order.labels["com.docker.swarm.task.id"] = one.id
    order.labels["com.docker.swarm.task.name"] = order.name
    switch ask(.create(order), host, cause: cause) {
    case .text(let container)?:
      swarms[place].tasks[task].container = container
      swarms[place].move(task, to: .running, at: now)
      for name in one.template.networks {
        guard let network = swarm.networks.first(where: { $0.name == name }) else { continue }
        bring(network, to: host, cause: cause)
        ask(
          .connect(
            network: name, container: container,
            aliases: [service, "tasks." + service] + one.template.order.aliases), host, cause: cause
        )
      }
      var effects: [SwarmEffect] = []
      let answer = ask(.start(container), host, cause: cause)
      let problem = dockerEngine(on: host)?.containers.first { $0.id == container }?.problem ?? ""
      if case .failure(_, let text)? = answer {
        swarms[place].refuse(task, text, at: now)
      } else if !problem.isEmpty {
        swarms[place].refuse(task, "starting container failed: " + problem, at: now)
      } else {
        swarms[place].noteStart(of: task, at: now, &effects)
      }
      for effect in effects { carryOut(effect, place, cause: cause) }
    case .failure(_, let text)?: swarms[place].refuse(task, text, at: now)
    default: swarms[place].refuse(task, "the node has no engine", at: now)
    }
  }

  // MARK: Published ports

  /// The ports that a node answers on for services, wherever their tasks run.
  func swarmPorts(on host: String) -> [UInt16] {
    guard !swarms.isEmpty, let place = swarm(of: host) else { return [] }
    return swarms[place].services.filter { !targets($0, place, from: host).isEmpty }
      .flatMap(\.spec.template.ports).map(\.host)
  }

  private func targets(_ service: SwarmService, _ place: Int, from host: String) -> [SwarmTask] {
    swarms[place].tasks.filter { task in
      task.service == service.id && task.state == .running && task.isWanted
        && swarms[place].nodes.contains {
          $0.id == task.node && !$0.hasLeft && reaches(host, $0.host)
        }
    }
  }

  /// The task that answers the next connection to a published port of any node, by turns.
  func swarmTarget(
    host: String, port: UInt16, turn: Int
  ) -> (place: ProcessContext.Place, port: UInt16)? {
    guard !swarms.isEmpty, let place = swarm(of: host) else { return nil }
    for service in swarms[place].services {
      guard let own = service.spec.template.ports.first(where: { $0.host == port }) else {
        continue
      }
      let targets = targets(service, place, from: host)
      guard !targets.isEmpty else { return nil }
      let task = targets[abs(turn) % targets.count]
      let machine = swarms[place].nodes.first { $0.id == task.node }?.host ?? host
      return (Self.place(of: task.container, on: machine), own.container)
    }
    return nil
  }

  // MARK: Machines

  /// True where packets pass between two machines, and both engines run.
  func reaches(_ left: String, _ right: String) -> Bool {
    if !isEngineAwake(on: left) || !isEngineAwake(on: right) { return false }
    guard left != right, let fabric = network?.fabric, let one = fabric.machine(named: left),
      let other = fabric.machine(named: right)
    else { return true }
    return fabric.reaches(one, other)
  }
}
