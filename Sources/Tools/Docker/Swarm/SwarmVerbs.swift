import Cluster
import Flags

extension DockerClient {
  /// Sends a swarm request. Returns the swarm's resulting state and the ID of the engine's node.
  mutating func swarm(
    _ request: SwarmRequest = .look
  ) throws(Halt) -> (swarm: Swarm, node: String) {
    if case .swarm(let swarm, let node) = try ask(.swarm(request)) { return (swarm, node) }
    throw .failure("Error response from daemon: the engine told nothing of a swarm")
  }

  /// Prints the `docker swarm join` command that adds another machine through `node`.
  mutating func printJoinCommand(_ swarm: Swarm, _ node: String, asManager: Bool) {
    let address = swarm.nodes.first { $0.id == node }?.address ?? ""
    let token = asManager ? swarm.managerToken : swarm.workerToken
    system.print(
      "To add a \(asManager ? "manager" : "worker") to this swarm, run the following command:\n\n    docker swarm join --token \(token) \(address):2377\n"
    )
  }
}

/// `docker swarm init`: creates a swarm with this machine as its first manager.
struct SwarmInitVerb: DockerVerb {
  let path = ["swarm", "init"]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [FlagSpec("advertise-addr")]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let (swarm, node) = try docker.swarm(.begin(address: flags.string("advertise-addr")))
    docker.system.print("Swarm initialized: current node (\(node)) is now a manager.\n")
    docker.printJoinCommand(swarm, node, asManager: false)
    docker.system.print(
      "To add a manager to this swarm, run 'docker swarm join-token manager' and follow the instructions."
    )
    return 0
  }
}

/// `docker swarm join`: joins a swarm. The token determines whether as a worker or a manager.
struct SwarmJoinVerb: DockerVerb {
  let path = ["swarm", "join"]
  let arguments = "[OPTIONS] HOST:PORT"
  let count = PositionalCount.exactly(1)
  let flags = [FlagSpec("token")]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let request = SwarmRequest.join(token: flags.string("token"), address: flags.positional[0])
    let (swarm, node) = try docker.swarm(request)
    let isManager = swarm.nodes.first { $0.id == node }?.isManager ?? false
    docker.system.print("This node joined a swarm as a \(isManager ? "manager" : "worker").")
    return 0
  }
}

/// `docker swarm join-token`: prints or rotates the token for joining as a worker or a manager.
struct JoinTokenVerb: DockerVerb {
  let path = ["swarm", "join-token"]
  let arguments = "[OPTIONS] (worker|manager)"
  let count = PositionalCount.exactly(1)
  let flags = [FlagSpec("quiet", "q", .bool), FlagSpec("rotate", nil, .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let role = flags.positional[0]
    guard role == "worker" || role == "manager" else { throw .failure("unknown role \(role)") }
    let isManager = role == "manager"
    if flags.bool("rotate") {
      _ = try docker.swarm(.rotate(forManagers: isManager))
      if !flags.bool("quiet") {
        docker.system.print("Successfully rotated \(role) join token.\n")
      }
    }
    let (swarm, node) = try docker.swarm()
    if flags.bool("quiet") {
      docker.system.print(isManager ? swarm.managerToken : swarm.workerToken)
    } else {
      docker.printJoinCommand(swarm, node, asManager: isManager)
    }
    return 0
  }
}

/// `docker swarm leave`.
struct SwarmLeaveVerb: DockerVerb {
  let path = ["swarm", "leave"]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [FlagSpec("force", "f", .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    _ = try docker.ask(.swarm(.leave(force: flags.bool("force"))))
    docker.system.print("Node left the swarm.")
    return 0
  }
}
