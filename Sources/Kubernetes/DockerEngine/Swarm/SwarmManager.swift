import Machines
import Simulation

/// Handles Swarm requests. Any engine can create, join or leave a swarm, and the leader handles the
/// rest.
enum SwarmManager {
  private static let notInSwarm =
    "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to connect this node to swarm and try again."
  private static let notManager =
    "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager."
  private static let leaderless =
    "rpc error: code = Unknown desc = The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online."

  // MARK: Requests

  static func handle(
    _ request: SwarmRequest, on host: String, cause: EventID, _ env: inout some DockerEnvironment
  ) -> DockerResponse {
    switch request {
    case .begin(let address): return beginSwarm(on: host, address, cause: cause, &env)
    case .join(let token, let address): return join(token, address, host, cause: cause, &env)
    case .leave(let force): return leave(host, force: force, cause: cause, &env)
    default: break
    }
    guard let swarmIndex = env.docker.swarm(of: host),
      let thisNode = env.docker.swarms[swarmIndex].nodes.last(where: { $0.host == host })
    else { return .failure(503, Self.notInSwarm) }
    if request == .state { return .swarm(env.docker.swarms[swarmIndex], node: thisNode.id) }
    guard thisNode.isManager else { return .failure(503, Self.notManager) }
    electLeader(ofSwarm: swarmIndex, &env)
    guard
      let leader = env.docker.swarms[swarmIndex].nodes.first(where: {
        $0.id == env.docker.swarms[swarmIndex].leader
      }),
      reaches(host, leader.host, env)
    else { return .failure(500, Self.leaderless) }
    if request == .look { return .swarm(env.docker.swarms[swarmIndex], node: thisNode.id) }
    var effects: [SwarmEffect] = []
    let problem = env.docker.swarms[swarmIndex].change(request, at: env.now, &effects)
    if let problem { return problem }
    spreadNetworks(ofSwarm: swarmIndex, cause: cause, &env)
    reconcile(swarmIndex, effects, cause: cause, &env)
    return .swarm(env.docker.swarms[swarmIndex], node: thisNode.id)
  }

  private static func beginSwarm(
    on host: String, _ advertiseAddress: String, cause: EventID, _ env: inout some DockerEnvironment
  ) -> DockerResponse {
    guard env.docker.swarm(of: host) == nil else { return .failure(503, Self.alreadyInSwarm) }
    guard let address = address(ofEngine: host, cause: cause, &env) else {
      return .failure(500, "could not find the system's IP address")
    }
    let advertised = advertiseAddress.split(separator: ":").first.map(String.init) ?? address
    guard advertised == address || advertised == "eth0" || advertised == "127.0.0.1" else {
      return .failure(
        400,
        "advertise address must be a non-zero IP address or network interface (with optional port number)"
      )
    }
    env.docker.swarms.append(
      Swarm(seed: env.networkSeed &+ UInt64(env.docker.swarms.count) &+ 0x5AA3))
    let swarmIndex = env.docker.swarms.count - 1
    addNode(
      host, in: swarmIndex, isManager: true, advertised == "127.0.0.1" ? advertised : address,
      cause: cause, &env
    )
    env.docker.swarms[swarmIndex].leader = env.docker.swarms[swarmIndex].nodes[0].id
    scheduleSwarmBeat(swarmIndex, cause: cause, &env)
    return .swarm(env.docker.swarms[swarmIndex], node: env.docker.swarms[swarmIndex].leader)
  }

  private static let alreadyInSwarm =
    "This node is already part of a swarm. Use \"docker swarm leave\" to leave this swarm and join another one."

  private static func join(
    _ token: String, _ remote: String, _ host: String, cause: EventID,
    _ env: inout some DockerEnvironment
  ) -> DockerResponse {
    guard env.docker.swarm(of: host) == nil else { return .failure(503, Self.alreadyInSwarm) }
    guard let address = address(ofEngine: host, cause: cause, &env) else {
      return .failure(500, "could not find local IP address")
    }
    let parts = remote.split(separator: ":").map(String.init)
    let target = "\(parts.first ?? ""):\(parts.count > 1 ? parts[1] : "2377")"
    guard
      let swarmIndex = env.docker.swarms.firstIndex(where: { swarm in
        swarm.nodes.contains { node in
          node.isManager && target == node.address + ":2377" && reaches(host, node.host, env)
        }
      })
    else {
      return .failure(
        503,
        "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: dial tcp \(target): connect: connection refused\""
      )
    }
    guard
      token == env.docker.swarms[swarmIndex].workerToken
        || token == env.docker.swarms[swarmIndex].managerToken
    else {
      return .failure(
        500,
        token.hasPrefix("SWMTKN-1-")
          ? "rpc error: code = InvalidArgument desc = A valid join token is necessary to join this cluster"
          : "invalid join token")
    }
    addNode(
      host, in: swarmIndex, isManager: token == env.docker.swarms[swarmIndex].managerToken, address,
      cause: cause, &env)
    reconcile(swarmIndex, [], cause: cause, &env)
    let nodeID = env.docker.swarms[swarmIndex].nodes.last?.id ?? ""
    return .swarm(env.docker.swarms[swarmIndex], node: nodeID)
  }

  private static func addNode(
    _ host: String, in swarmIndex: Int, isManager: Bool, _ address: String, cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    let id = env.docker.swarms[swarmIndex].newID()
    env.docker.swarms[swarmIndex].nodes.append(
      SwarmNode(
        id: id, host: host, address: address, isManager: isManager, joined: env.now,
        lastHeartbeat: env.now))
    guard let engine = env.docker.engineIndex(on: host) else { return }
    var effects: [DockerEffect] = []
    env.docker.engines[engine].enterSwarm(at: env.now, &effects)
    DockerDaemon.apply(effects, on: host, cause: cause, &env)
    spreadNetworks(ofSwarm: swarmIndex, cause: cause, &env)
  }

  private static func leave(
    _ host: String, force: Bool, cause: EventID, _ env: inout some DockerEnvironment
  ) -> DockerResponse {
    guard let swarmIndex = env.docker.swarm(of: host),
      let nodeIndex = env.docker.swarms[swarmIndex].nodes.lastIndex(where: { $0.host == host })
    else { return .failure(503, "This node is not part of a swarm") }
    let node = env.docker.swarms[swarmIndex].nodes[nodeIndex]
    if node.isManager, !force {
      let managers = env.docker.swarms[swarmIndex].nodes.filter(\.isManager)
      let reachable = managers.count { reaches(host, $0.host, env) }
      var text =
        "You are attempting to leave the swarm on a node that is participating as a manager. "
      if managers.count == 1 {
        return .failure(
          503,
          text
            + "Removing the last manager erases all current state of the swarm. Use `--force` to ignore this message. "
        )
      }
      if reachable - 2 <= managers.count - reachable {
        text +=
          "Removing this node leaves \(reachable - 1) managers out of \(managers.count). Without a Raft quorum your swarm will be inaccessible. "
      }
      return .failure(
        503,
        text
          + "The only way to restore a swarm that has lost consensus is to reinitialize it with `--force-new-cluster`. Use `--force` to suppress this message."
      )
    }
    if let engine = env.docker.engineIndex(on: host) {
      var effects: [DockerEffect] = []
      let shared = env.docker.engines[engine].networks.filter { $0.vxlanID > 0 }
      env.docker.engines[engine].leaveSwarm(at: env.now, env.registry, &effects)
      effects += shared.map { DockerEffect.removeNetwork($0) }
      DockerDaemon.apply(effects, on: host, cause: cause, &env)
    }
    let ownedTimers = timerHost(swarmIndex, env) == host
    // The other nodes only notice the missing heartbeats. The node stays listed until
    // `docker node rm`.
    env.docker.swarms[swarmIndex].nodes[nodeIndex].lastHeartbeat = .zero
    env.docker.swarms[swarmIndex].nodes[nodeIndex].leave()
    if !env.docker.swarms[swarmIndex].nodes.contains(where: { $0.isManager && !$0.hasLeft }) {
      env.docker.swarms.remove(at: swarmIndex)
    } else if ownedTimers {
      // The pending heartbeat was this node's, so the next node starts a new one.
      scheduleSwarmBeat(swarmIndex, cause: cause, &env)
    }
    DockerNetworking.publish(on: host, cause: cause, &env)
    return .done
  }

  private static func address(
    ofEngine host: String, cause: EventID, _ env: inout some DockerEnvironment
  ) -> String? {
    guard let machine = DockerNetworking.ensureMachine(of: host, cause: cause, &env) else {
      return nil
    }
    return env.fabric?.address(of: "eth0", on: machine)?.description
  }
}
