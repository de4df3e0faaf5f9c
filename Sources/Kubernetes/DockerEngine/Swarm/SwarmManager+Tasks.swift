import Machines
import Simulation

// The life of swarms: managers hear of their nodes every few seconds, and nodes do what the leader decides.
extension SwarmManager {
  /// swarmkit's own times: a node tells of itself every 5 seconds, and three times unheard it counts as down.
  private static let beat = Milliseconds.seconds(5)
  private static let patience = Milliseconds.seconds(15)

  // MARK: Time

  static func scheduleSwarmBeat(_ place: Int, cause: EventID, _ env: inout some DockerEnvironment) {
    env.scheduleWake(
      .swarm(.beat), on: bell(place, env), afterMicroseconds: Self.beat.microseconds,
      cause: cause)
  }

  /// The machine in whose name a swarm is woken.
  private static func bell(_ place: Int, _ env: some DockerEnvironment) -> String {
    env.docker.swarms[place].nodes.first { !$0.hasLeft }?.host ?? ""
  }

  static func wake(
    _ wake: SwarmWake, of host: String, cause: EventID, _ env: inout some DockerEnvironment
  ) {
    guard let place = env.docker.swarm(of: host) else { return }
    var effects: [SwarmEffect] = []
    switch wake {
    case .beat:
      guard bell(place, env) == host else { return }
      electLeader(ofSwarm: place, &env)
      listen(place, &effects, cause: cause, &env)
      scheduleSwarmBeat(place, cause: cause, &env)
    case .prepared(let id): prepared(id, place, &env)
    case .begin, .goOn: break
    }
    reconcile(place, effects, cause: cause, &env)
  }

  /// Lets a manager lead that more than half of the managers can reach; the present one stays if it can.
  static func electLeader(ofSwarm place: Int, _ env: inout some DockerEnvironment) {
    let managers = env.docker.swarms[place].nodes.filter { $0.isManager }
    let able = managers.filter { one in
      !one.hasLeft
        && 2 * managers.count { !$0.hasLeft && reaches(one.host, $0.host, env) } > managers.count
    }
    if able.contains(where: { $0.id == env.docker.swarms[place].leader }) { return }
    env.docker.swarms[place].leader = able.first?.id ?? ""
  }

  /// Takes in which nodes the leader hears of, and what became of their tasks meanwhile.
  private static func listen(
    _ place: Int, _ effects: inout [SwarmEffect], cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard
      let leader = env.docker.swarms[place].nodes.first(where: {
        $0.id == env.docker.swarms[place].leader
      })
    else {
      return
    }
    for index in env.docker.swarms[place].nodes.indices {
      let node = env.docker.swarms[place].nodes[index]
      guard !node.hasLeft, reaches(leader.host, node.host, env) else {
        if env.now - node.seen >= Self.patience {
          env.docker.swarms[place].nodes[index].isReady = false
        }
        continue
      }
      env.docker.swarms[place].nodes[index].seen = env.now
      env.docker.swarms[place].nodes[index].isReady = true
      guard let engine = env.docker.engine(on: node.host) else { continue }
      for task in env.docker.swarms[place].tasks.indices
      where env.docker.swarms[place].tasks[task].node == node.id
        && env.docker.swarms[place].tasks[task].state == .running
      {
        let id = env.docker.swarms[place].tasks[task].container
        guard let container = engine.containers.first(where: { $0.id == id }), container.isRunning
        else {
          let status = engine.containers.first { $0.id == id }?.exitCode ?? 137
          env.docker.swarms[place].end(task, status, at: env.now)
          continue
        }
        if !env.docker.swarms[place].tasks[task].isWanted {
          effects.append(.stop(task: env.docker.swarms[place].tasks[task].id))
        }
      }
    }
  }

  /// A container has ended; its swarm hears of it where it can.
  static func taskEnded(
    container id: String, on host: String, _ status: Int32, cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard !env.docker.swarms.isEmpty, let place = env.docker.swarm(of: host),
      let task = env.docker.swarms[place].tasks.firstIndex(where: { $0.container == id }),
      let leader = env.docker.swarms[place].nodes.first(where: {
        $0.id == env.docker.swarms[place].leader
      }),
      reaches(leader.host, host, env), env.docker.swarms[place].tasks[task].state == .running
    else { return }
    env.docker.swarms[place].end(task, status, at: env.now)
    reconcile(place, [], cause: cause, &env)
  }

  // MARK: Nodes at work

  /// Lets the leader look at everything, and has the nodes do what it wants.
  static func reconcile(
    _ place: Int, _ first: [SwarmEffect], cause: EventID, _ env: inout some DockerEnvironment
  ) {
    var effects = first
    for _ in 0..<50 {
      env.docker.swarms[place].reconcile(at: env.now, &effects)
      if effects.isEmpty { break }
      let next = effects
      effects = []
      for effect in next { perform(effect, place, cause: cause, &env) }
    }
    connectTunnels(ofSwarm: place, cause: cause, &env)
    // Engines write their rules themselves when containers come and go; a swarm only adds ports that answer.
    for node in env.docker.swarms[place].nodes where !node.hasLeft {
      DockerNetworking.updateListeners(on: node.host, cause: cause, &env)
    }
  }

  private static func perform(
    _ effect: SwarmEffect, _ place: Int, cause: EventID, _ env: inout some DockerEnvironment
  ) {
    let swarm = env.docker.swarms[place]
    func host(_ id: String) -> String {
      let node = swarm.tasks.first { $0.id == id }?.node
      return swarm.nodes.first { $0.id == node }?.host ?? ""
    }
    let leader = swarm.nodes.first { $0.id == swarm.leader }?.host ?? ""
    switch effect {
    case .wake(let wake, let delay):
      env.scheduleWake(
        .swarm(wake), on: bell(place, env), afterMicroseconds: delay.microseconds,
        cause: cause)
    case .prepare(let id): prepare(id, place, on: host(id), cause: cause, &env)
    case .run(let id): run(task: id, place, on: host(id), cause: cause, &env)
    case .stop(let id):
      guard reaches(leader, host(id), env), let task = swarm.tasks.first(where: { $0.id == id })
      else {
        return
      }
      ask(.stop(task.container, DockerStopOptions()), host(id), cause: cause, &env)
    case .forget(let container, let node):
      guard let machine = swarm.nodes.first(where: { $0.id == node })?.host else { return }
      ask(.remove(container, force: true, volumes: true), machine, cause: cause, &env)
    }
  }

  /// Has an engine do something for which no program waits.
  @discardableResult
  private static func ask(
    _ request: DockerRequest, _ host: String, cause: EventID, _ env: inout some DockerEnvironment
  ) -> DockerResponse? {
    guard let engine = env.docker.engineIndex(on: host) else { return nil }
    var effects: [DockerEffect] = []
    let answer = env.docker.engines[engine].handle(
      request, from: -1, at: env.now, env.registry, &effects)
    DockerDaemon.apply(effects, on: host, cause: cause, &env)
    return answer
  }

  /// A node fetches an image that it has not got; that takes as long as `docker pull`.
  private static func prepare(
    _ id: String, _ place: Int, on host: String, cause: EventID, _ env: inout some DockerEnvironment
  ) {
    guard let task = env.docker.swarms[place].task(id), let engine = env.docker.engine(on: host)
    else { return }
    env.docker.swarms[place].move(task, to: .preparing, at: env.now)
    let image = env.docker.swarms[place].tasks[task].template.order.image
    let size = engine.image(image) == nil ? env.registry.find(image)?.size ?? 0 : 0
    env.scheduleWake(
      .swarm(.prepared(task: id)), on: bell(place, env),
      afterMicroseconds: 300_000 + size / 40, cause: cause)
  }

  private static func prepared(_ id: String, _ place: Int, _ env: inout some DockerEnvironment) {
    guard let task = env.docker.swarms[place].task(id),
      env.docker.swarms[place].tasks[task].isWanted,
      let node = env.docker.swarms[place].nodes.first(where: {
        $0.id == env.docker.swarms[place].tasks[task].node
      }),
      let engine = env.docker.engineIndex(on: node.host)
    else { return }
    let image = env.docker.swarms[place].tasks[task].template.order.image
    if env.docker.engines[engine].image(image) == nil,
      case .failure = env.docker.engines[engine].pulled(image, env.registry)
    {
      return env.docker.swarms[place].refuse(
        task, "No such image: \(FamiliarName.text(image))", at: env.now)
    }
    env.docker.swarms[place].move(task, to: .ready, at: env.now)
  }

  private static func run(
    task id: String, _ place: Int, on host: String, cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard let task = env.docker.swarms[place].task(id) else { return }
    let swarm = env.docker.swarms[place]
    let one = env.docker.swarms[place].tasks[task]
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
    switch ask(.create(order), host, cause: cause, &env) {
    case .text(let container)?:
      env.docker.swarms[place].tasks[task].container = container
      env.docker.swarms[place].move(task, to: .running, at: env.now)
      for name in one.template.networks {
        guard let network = swarm.networks.first(where: { $0.name == name }) else { continue }
        bring(network, to: host, cause: cause, &env)
        ask(
          .connect(
            network: name, container: container,
            aliases: [service, "tasks." + service] + one.template.order.aliases), host,
          cause: cause, &env
        )
      }
      var effects: [SwarmEffect] = []
      let answer = ask(.start(container), host, cause: cause, &env)
      let problem =
        env.docker.engine(on: host)?.containers.first { $0.id == container }?.problem ?? ""
      if case .failure(_, let text, _)? = answer {
        env.docker.swarms[place].refuse(task, text, at: env.now)
      } else if !problem.isEmpty {
        env.docker.swarms[place].refuse(task, "starting container failed: " + problem, at: env.now)
      } else {
        env.docker.swarms[place].noteStart(of: task, at: env.now, &effects)
      }
      for effect in effects { perform(effect, place, cause: cause, &env) }
    case .failure(_, let text, _)?: env.docker.swarms[place].refuse(task, text, at: env.now)
    default: env.docker.swarms[place].refuse(task, "the node has no engine", at: env.now)
    }
  }

  // MARK: Published ports

  /// The ports that a node answers on for services, wherever their tasks run.
  static func publishedPorts(on host: String, _ env: some DockerEnvironment) -> [UInt16] {
    guard !env.docker.swarms.isEmpty, let place = env.docker.swarm(of: host) else { return [] }
    return env.docker.swarms[place].services.filter { !targets($0, place, from: host, env).isEmpty }
      .flatMap(\.spec.template.ports).map(\.host)
  }

  private static func targets(
    _ service: SwarmService, _ place: Int, from host: String, _ env: some DockerEnvironment
  ) -> [SwarmTask] {
    env.docker.swarms[place].tasks.filter { task in
      task.service == service.id && task.state == .running && task.isWanted
        && env.docker.swarms[place].nodes.contains {
          $0.id == task.node && !$0.hasLeft && reaches(host, $0.host, env)
        }
    }
  }

  /// The task that answers the next connection to a published port of any node, by turns.
  static func backend(
    host: String, port: UInt16, turn: Int, _ env: some DockerEnvironment
  ) -> (place: ProcessContext.Place, port: UInt16)? {
    guard !env.docker.swarms.isEmpty, let place = env.docker.swarm(of: host) else { return nil }
    for service in env.docker.swarms[place].services {
      guard let own = service.spec.template.ports.first(where: { $0.host == port }) else {
        continue
      }
      let targets = targets(service, place, from: host, env)
      guard !targets.isEmpty else { return nil }
      let task = targets[abs(turn) % targets.count]
      let machine = env.docker.swarms[place].nodes.first { $0.id == task.node }?.host ?? host
      return (Place(container: task.container, on: machine), own.container)
    }
    return nil
  }

  // MARK: Machines

  /// True where packets pass between two machines, and both engines run.
  static func reaches(_ left: String, _ right: String, _ env: some DockerEnvironment) -> Bool {
    if !DockerDaemon.isResponsive(on: left, env) || !DockerDaemon.isResponsive(on: right, env) {
      return false
    }
    guard left != right, let fabric = env.fabric, let one = fabric.machine(named: left),
      let other = fabric.machine(named: right)
    else { return true }
    return fabric.reaches(one, other)
  }
}
