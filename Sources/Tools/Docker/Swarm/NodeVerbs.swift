import Cluster
import Flags
import Resources
import Tree

/// `docker node ls`: lists the nodes of a swarm.
struct NodeListVerb: DockerVerb {
  let path = ["node", "ls"]
  let aliases = [["node", "list"]]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [.format, FlagSpec.quiet]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let (swarm, localNodeID) = try docker.swarm()
    let nodes = swarm.nodes.sorted { $0.host.precedes($1.host) }
    if flags.bool("quiet") {
      for node in nodes { docker.system.print(node.id) }
      return 0
    }
    let rows: [DockerRow] = nodes.map { node in
      let status: String =
        if !node.isManager {
          ""
        } else if node.id == swarm.leader {
          "Leader"
        } else if node.isReady {
          "Reachable"
        } else {
          "Unreachable"
        }
      return [
        ("Availability", node.availability.rawValue.capitalizedFirst),
        ("EngineVersion", DockerVersion.client), ("Hostname", node.host), ("ID", node.id),
        ("ManagerStatus", status), ("Self", node.id == localNodeID ? "true" : "false"),
        ("Status", node.isReady ? "Ready" : "Down"),
        ("ShownID", node.id + (node.id == localNodeID ? " *" : "  ")),
      ]
    }
    try DockerTable(
      columns: [
        "ShownID", "Hostname", "Status", "Availability", "ManagerStatus", "EngineVersion",
      ],
      headings: [
        "ShownID": "ID", "ID": "ID", "Hostname": "HOSTNAME", "Status": "STATUS",
        "Availability": "AVAILABILITY", "ManagerStatus": "MANAGER STATUS",
        "EngineVersion": "ENGINE VERSION", "Self": "",
      ]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker node update`: changes a node's availability, role or labels.
struct NodeUpdateVerb: DockerVerb {
  let path = ["node", "update"]
  let arguments = "[OPTIONS] NODE"
  let count = PositionalCount.exactly(1)
  let flags = [
    FlagSpec("availability"), FlagSpec("label-add", nil, .stringArray),
    FlagSpec("label-rm", nil, .stringArray), FlagSpec("role"),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    var change = SwarmNodeChange()
    if flags.isSet("availability") {
      let text = flags.string("availability")
      guard let availability = SwarmNode.Availability(rawValue: text.lowercased()) else {
        throw .failure(
          "invalid availability \(goQuoted(text)), only active, pause and drain are supported")
      }
      change.availability = availability
    }
    if flags.isSet("role") { change.isManager = flags.string("role") == "manager" }
    // A label to remove is sent with an empty value.
    change.labels = StringMap(
      flags.list("label-add").map(RunFlags.splitAssignment)
        + flags.list("label-rm").map { ($0, "") })
    _ = try docker.swarm(.changeNode(flags.positional[0], change))
    docker.system.print(flags.positional[0])
    return 0
  }
}

/// `docker node promote` and `demote`: turn a worker into a manager, and back.
struct NodeRoleVerb: DockerVerb {
  let promotes: Bool
  var path: [String] { ["node", promotes ? "promote" : "demote"] }
  let arguments = "NODE [NODE...]"
  let count = PositionalCount.atLeast(1)

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    for name in flags.positional {
      let (swarm, _) = try docker.swarm()
      let isManager = swarm.node(name).map { swarm.nodes[$0].isManager }
      if isManager == promotes {
        docker.system.print("Node \(name) is already a \(promotes ? "manager" : "worker").")
        continue
      }
      var change = SwarmNodeChange()
      change.isManager = promotes
      _ = try docker.swarm(.changeNode(name, change))
      docker.system.print(
        promotes
          ? "Node \(name) promoted to a manager in the swarm."
          : "Manager \(name) demoted in the swarm.")
    }
    return 0
  }
}

/// `docker node rm`: removes nodes from the swarm's node list.
struct NodeRemoveVerb: DockerVerb {
  let path = ["node", "rm"]
  let aliases = [["node", "remove"]]
  let arguments = "[OPTIONS] NODE [NODE...]"
  let count = PositionalCount.atLeast(1)
  let flags = [FlagSpec("force", "f", .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let force = flags.bool("force")
    return try docker.sendForEach(flags.positional) { .swarm(.removeNode($0, force: force)) }
  }
}

extension String {
  /// The string with its first letter in uppercase, as docker shows states.
  var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}
