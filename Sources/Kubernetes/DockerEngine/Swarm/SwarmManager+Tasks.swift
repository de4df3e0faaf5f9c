import Machines
import Simulation

// Runs a swarm: tracks the nodes' heartbeats, elects a leader and carries out the leader's
// decisions on the nodes.
extension SwarmManager {
  /// As in swarmkit, a node sends a heartbeat every 5 seconds and is down after missing three.
  private static let heartbeatPeriod = Milliseconds.seconds(5)
  private static let heartbeatTimeout = Milliseconds.seconds(15)

  // MARK: Timers

  static func scheduleSwarmBeat(
    _ swarmIndex: Int, cause: EventID, _ env: inout some DockerEnvironment
  ) {
    env.scheduleWake(
      .swarm(.beat), on: timerHost(swarmIndex, env),
      afterMicroseconds: Self.heartbeatPeriod.microseconds,
      cause: cause)
  }

  /// The host that owns the swarm's timers: its first remaining node. Empty once every node has
  /// left.
  static func timerHost(_ swarmIndex: Int, _ env: some DockerEnvironment) -> String {
    env.docker.swarms[swarmIndex].nodes.first { !$0.hasLeft }?.host ?? ""
  }

  static func wake(
    _ wake: SwarmWake, of host: String, cause: EventID, _ env: inout some DockerEnvironment
  ) {
    guard let swarmIndex = env.docker.swarm(of: host) else { return }
    var effects: [SwarmEffect] = []
    switch wake {
    case .beat:
      guard timerHost(swarmIndex, env) == host else { return }
      electLeader(ofSwarm: swarmIndex, &env)
      collectHeartbeats(swarmIndex, &effects, cause: cause, &env)
      scheduleSwarmBeat(swarmIndex, cause: cause, &env)
    case .prepared(let id): prepared(id, swarmIndex, &env)
    case .begin, .goOn: break
    }
    reconcile(swarmIndex, effects, cause: cause, &env)
  }

  /// Elects a manager that can reach a majority of the managers. The current leader stays if it
  /// qualifies.
  static func electLeader(ofSwarm swarmIndex: Int, _ env: inout some DockerEnvironment) {
    let managers = env.docker.swarms[swarmIndex].nodes.filter { $0.isManager }
    let eligible = managers.filter { candidate in
      !candidate.hasLeft
        && 2 * managers.count { !$0.hasLeft && reaches(candidate.host, $0.host, env) }
          > managers.count
    }
    if eligible.contains(where: { $0.id == env.docker.swarms[swarmIndex].leader }) { return }
    env.docker.swarms[swarmIndex].leader = eligible.first?.id ?? ""
  }

  /// Updates the status of each node that the leader can reach, and of its tasks.
  private static func collectHeartbeats(
    _ swarmIndex: Int, _ effects: inout [SwarmEffect], cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard
      let leader = env.docker.swarms[swarmIndex].nodes.first(where: {
        $0.id == env.docker.swarms[swarmIndex].leader
      })
    else {
      return
    }
    for index in env.docker.swarms[swarmIndex].nodes.indices {
      let node = env.docker.swarms[swarmIndex].nodes[index]
      guard !node.hasLeft, reaches(leader.host, node.host, env) else {
        if env.now - node.lastHeartbeat >= Self.heartbeatTimeout {
          env.docker.swarms[swarmIndex].nodes[index].isReady = false
        }
        continue
      }
      env.docker.swarms[swarmIndex].nodes[index].lastHeartbeat = env.now
      env.docker.swarms[swarmIndex].nodes[index].isReady = true
      guard let engine = env.docker.engine(on: node.host) else { continue }
      for task in env.docker.swarms[swarmIndex].tasks.indices
      where env.docker.swarms[swarmIndex].tasks[task].node == node.id
        && env.docker.swarms[swarmIndex].tasks[task].state == .running
      {
        let id = env.docker.swarms[swarmIndex].tasks[task].container
        guard let container = engine.containers.first(where: { $0.id == id }), container.isRunning
        else {
          let status = engine.containers.first { $0.id == id }?.exitCode ?? 137
          env.docker.swarms[swarmIndex].end(task, status, at: env.now)
          continue
        }
        if !env.docker.swarms[swarmIndex].tasks[task].isWanted {
          effects.append(.stop(task: env.docker.swarms[swarmIndex].tasks[task].id))
        }
      }
    }
  }

  /// Handles the exit of a task's container, if its node can reach the leader.
  static func taskEnded(
    container id: String, on host: String, _ status: Int32, cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard !env.docker.swarms.isEmpty, let swarmIndex = env.docker.swarm(of: host),
      let task = env.docker.swarms[swarmIndex].tasks.firstIndex(where: { $0.container == id }),
      let leader = env.docker.swarms[swarmIndex].nodes.first(where: {
        $0.id == env.docker.swarms[swarmIndex].leader
      }),
      reaches(leader.host, host, env), env.docker.swarms[swarmIndex].tasks[task].state == .running
    else { return }
    env.docker.swarms[swarmIndex].end(task, status, at: env.now)
    reconcile(swarmIndex, [], cause: cause, &env)
  }

  // MARK: Running tasks

  /// Reconciles the swarm and performs the resulting effects, until none remain or for at most 50
  /// passes.
  static func reconcile(
    _ swarmIndex: Int, _ initialEffects: [SwarmEffect], cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    var effects = initialEffects
    for _ in 0..<50 {
      env.docker.swarms[swarmIndex].reconcile(at: env.now, &effects)
      if effects.isEmpty { break }
      let next = effects
      effects = []
      for effect in next { perform(effect, swarmIndex, cause: cause, &env) }
    }
    connectTunnels(ofSwarm: swarmIndex, cause: cause, &env)
    // Engines update their own iptables rules as containers change, so only the published ports
    // need an update here.
    for node in env.docker.swarms[swarmIndex].nodes where !node.hasLeft {
      DockerNetworking.updateListeners(on: node.host, cause: cause, &env)
    }
  }

  private static func perform(
    _ effect: SwarmEffect, _ swarmIndex: Int, cause: EventID, _ env: inout some DockerEnvironment
  ) {
    let swarm = env.docker.swarms[swarmIndex]
    func host(_ id: String) -> String {
      let node = swarm.tasks.first { $0.id == id }?.node
      return swarm.nodes.first { $0.id == node }?.host ?? ""
    }
    let leader = swarm.nodes.first { $0.id == swarm.leader }?.host ?? ""
    switch effect {
    case .wake(let wake, let delay):
      env.scheduleWake(
        .swarm(wake), on: timerHost(swarmIndex, env), afterMicroseconds: delay.microseconds,
        cause: cause)
    case .prepare(let id): prepare(id, swarmIndex, on: host(id), cause: cause, &env)
    case .run(let id): run(task: id, swarmIndex, on: host(id), cause: cause, &env)
    case .stop(let id):
      guard reaches(leader, host(id), env), let task = swarm.tasks.first(where: { $0.id == id })
      else {
        return
      }
      send(.stop(task.container, DockerStopOptions()), host(id), cause: cause, &env)
    case .forget(let container, let node):
      guard let machine = swarm.nodes.first(where: { $0.id == node })?.host else { return }
      send(.remove(container, force: true, volumes: true), machine, cause: cause, &env)
    }
  }

  /// Sends a request to an engine on the swarm's behalf, without a client process.
  @discardableResult
  private static func send(
    _ request: DockerRequest, _ host: String, cause: EventID, _ env: inout some DockerEnvironment
  ) -> DockerResponse? {
    guard let engine = env.docker.engineIndex(on: host) else { return nil }
    var effects: [DockerEffect] = []
    let answer = env.docker.engines[engine].handle(
      request, from: -1, at: env.now, env.registry, &effects)
    DockerDaemon.apply(effects, on: host, cause: cause, &env)
    return answer
  }

  /// Starts to pull a task's image if the node lacks it, at the same rate as `docker pull`.
  private static func prepare(
    _ id: String, _ swarmIndex: Int, on host: String, cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard let task = env.docker.swarms[swarmIndex].task(id),
      let engine = env.docker.engine(on: host)
    else { return }
    env.docker.swarms[swarmIndex].move(task, to: .preparing, at: env.now)
    let image = env.docker.swarms[swarmIndex].tasks[task].template.createOptions.image
    let size = engine.image(image) == nil ? env.registry.find(image)?.size ?? 0 : 0
    env.scheduleWake(
      .swarm(.prepared(task: id)), on: timerHost(swarmIndex, env),
      afterMicroseconds: 300_000 + size / 40, cause: cause)
  }

  private static func prepared(_ id: String, _ swarmIndex: Int, _ env: inout some DockerEnvironment)
  {
    guard let task = env.docker.swarms[swarmIndex].task(id),
      env.docker.swarms[swarmIndex].tasks[task].isWanted,
      let node = env.docker.swarms[swarmIndex].nodes.first(where: {
        $0.id == env.docker.swarms[swarmIndex].tasks[task].node
      }),
      let engine = env.docker.engineIndex(on: node.host)
    else { return }
    let image = env.docker.swarms[swarmIndex].tasks[task].template.createOptions.image
    if env.docker.engines[engine].image(image) == nil,
      case .failure = env.docker.engines[engine].pulled(image, env.registry)
    {
      return env.docker.swarms[swarmIndex].refuse(
        task, "No such image: \(FamiliarName.text(image))", at: env.now)
    }
    env.docker.swarms[swarmIndex].move(task, to: .ready, at: env.now)
  }

  private static func run(
    task id: String, _ swarmIndex: Int, on host: String, cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard let task = env.docker.swarms[swarmIndex].task(id) else { return }
    let swarm = env.docker.swarms[swarmIndex]
    let taskRecord = env.docker.swarms[swarmIndex].tasks[task]
    let service = swarm.services.first { $0.id == taskRecord.service }?.spec.name ?? ""
    var order = taskRecord.template.createOptions
    order.name = swarm.name(of: taskRecord) + "." + taskRecord.id
    order.network = DockerEngine.gateway
    order.aliases = []
    order.labels["com.docker.swarm.node.id"] = taskRecord.node
    order.labels["com.docker.swarm.service.id"] = taskRecord.service
    order.labels["com.docker.swarm.service.name"] = service
    order.labels["com.docker.swarm.task.id"] = taskRecord.id
    order.labels["com.docker.swarm.task.name"] = order.name
    switch send(.create(order), host, cause: cause, &env) {
    case .text(let container)?:
      env.docker.swarms[swarmIndex].tasks[task].container = container
      env.docker.swarms[swarmIndex].move(task, to: .running, at: env.now)
      for name in taskRecord.template.networks {
        guard let network = swarm.networks.first(where: { $0.name == name }) else { continue }
        ensureNetwork(network, to: host, cause: cause, &env)
        send(
          .connect(
            network: name, container: container,
            aliases: [service, "tasks." + service] + taskRecord.template.createOptions.aliases),
          host,
          cause: cause, &env
        )
      }
      var effects: [SwarmEffect] = []
      let answer = send(.start(container), host, cause: cause, &env)
      let problem =
        env.docker.engine(on: host)?.containers.first { $0.id == container }?.problem ?? ""
      if case .failure(_, let text, _)? = answer {
        env.docker.swarms[swarmIndex].refuse(task, text, at: env.now)
      } else if !problem.isEmpty {
        env.docker.swarms[swarmIndex].refuse(
          task, "starting container failed: " + problem, at: env.now)
      } else {
        env.docker.swarms[swarmIndex].noteStart(of: task, at: env.now, &effects)
      }
      for effect in effects { perform(effect, swarmIndex, cause: cause, &env) }
    case .failure(_, let text, _)?: env.docker.swarms[swarmIndex].refuse(task, text, at: env.now)
    default: env.docker.swarms[swarmIndex].refuse(task, "the node has no engine", at: env.now)
    }
  }

  // MARK: Published ports

  /// The published ports that a node accepts connections on, wherever the services' tasks run.
  static func publishedPorts(on host: String, _ env: some DockerEnvironment) -> [UInt16] {
    guard !env.docker.swarms.isEmpty, let swarmIndex = env.docker.swarm(of: host) else { return [] }
    return env.docker.swarms[swarmIndex].services.filter {
      !targets($0, swarmIndex, from: host, env).isEmpty
    }
    .flatMap(\.spec.template.ports).map(\.host)
  }

  private static func targets(
    _ service: SwarmService, _ swarmIndex: Int, from host: String, _ env: some DockerEnvironment
  ) -> [SwarmTask] {
    env.docker.swarms[swarmIndex].tasks.filter { task in
      task.service == service.id && task.state == .running && task.isWanted
        && env.docker.swarms[swarmIndex].nodes.contains {
          $0.id == task.node && !$0.hasLeft && reaches(host, $0.host, env)
        }
    }
  }

  /// Returns the task that receives a connection to a published port of any node, round-robin by
  /// `turn`.
  static func backend(
    host: String, port: UInt16, turn: Int, _ env: some DockerEnvironment
  ) -> (place: ProcessContext.Place, port: UInt16)? {
    guard !env.docker.swarms.isEmpty, let swarmIndex = env.docker.swarm(of: host) else {
      return nil
    }
    for service in env.docker.swarms[swarmIndex].services {
      guard let published = service.spec.template.ports.first(where: { $0.host == port }) else {
        continue
      }
      let targets = targets(service, swarmIndex, from: host, env)
      guard !targets.isEmpty else { return nil }
      let task = targets[abs(turn) % targets.count]
      let machine = env.docker.swarms[swarmIndex].nodes.first { $0.id == task.node }?.host ?? host
      return (Place(container: task.container, on: machine), published.container)
    }
    return nil
  }

  // MARK: Machines

  /// True if both engines are responsive and packets can pass between their machines.
  static func reaches(_ left: String, _ right: String, _ env: some DockerEnvironment) -> Bool {
    if !DockerDaemon.isResponsive(on: left, env) || !DockerDaemon.isResponsive(on: right, env) {
      return false
    }
    guard left != right, let fabric = env.fabric, let leftMachine = fabric.machine(named: left),
      let rightMachine = fabric.machine(named: right)
    else { return true }
    return fabric.reaches(leftMachine, rightMachine)
  }
}
