import Cluster
import Flags
import Simulation
import Tree

/// `docker service ps` and `docker node ps`: list the current and earlier tasks of services or
/// nodes.
struct TaskListVerb: DockerVerb {
  let ofNodes: Bool
  var path: [String] { [ofNodes ? "node" : "service", "ps"] }
  var arguments: String { "[OPTIONS] " + (ofNodes ? "[NODE...]" : "SERVICE [SERVICE...]") }
  var count: PositionalCount { ofNodes ? .any : .atLeast(1) }
  let flags = [.filter, .format, .noTrunc, FlagSpec.quiet]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    try list(flags, of: flags.positional, &docker)
  }

  func list(
    _ flags: ParsedFlags, of names: [String], _ docker: inout DockerClient
  ) throws(Halt) -> Int32 {
    let (swarm, localNodeID) = try docker.swarm()
    var tasks: [SwarmTask] = []
    for name in names.isEmpty ? ["self"] : names {
      if ofNodes {
        let id = name == "self" ? localNodeID : swarm.node(name).map { swarm.nodes[$0].id }
        guard let id else { throw .failure("Error: No such node: \(name)") }
        tasks += swarm.tasks.filter { $0.node == id }
      } else {
        guard let index = swarm.service(name) else { throw .failure("no such service: \(name)") }
        tasks += swarm.tasks.filter { $0.service == swarm.services[index].id }
      }
    }
    let filters = try DockerFilters(
      flags, keys: ["desired-state", "id", "name", "node"], unsimulated: ["label", "service"],
      &docker)
    tasks = tasks.filter { task in
      filters.matches("desired-state") {
        task.desiredState.rawValue == $0 || $0 == "running" && task.isWanted
      }
        && filters.matches("node") { swarm.node($0).map { swarm.nodes[$0].id } == task.node }
        && filters.matches("name") { swarm.name(of: task).hasPrefix($0) }
        && filters.matches("id") { task.id.hasPrefix($0) }
    }
    // Tasks of the same slot are listed together, the newest first.
    tasks = tasks.enumerated().sorted { lhs, rhs in
      let left = swarm.name(of: lhs.element)
      let right = swarm.name(of: rhs.element)
      if left != right { return precedesNaturally(left, right) }
      return (rhs.element.created, rhs.offset) < (lhs.element.created, lhs.offset)
    }.map(\.element)
    if flags.bool("quiet") {
      for task in tasks { docker.system.print(String(task.id.prefix(12))) }
      return 0
    }
    let now = docker.system.now()
    let isUntruncated = flags.bool("no-trunc")
    let isTable = flags.string("format").isEmpty || flags.string("format").hasPrefix("table")
    var previousName = ""
    let rows: [DockerRow] = tasks.map { task in
      let name = swarm.name(of: task)
      let isEarlierTask = name == previousName
      previousName = name
      let span = DockerUnits.humanDuration(seconds: (now - task.since).count / 1000).lowercased()
      let problem =
        isUntruncated || task.problem.count <= 30
        ? task.problem : String(task.problem.prefix(29)) + "…"
      return [
        ("CurrentState", "\(task.state.rawValue.capitalizedFirst) \(span) ago"),
        ("DesiredState", task.desiredState.rawValue.capitalizedFirst),
        ("Error", problem.isEmpty ? "" : "\"\(problem)\""),
        ("ID", isUntruncated ? task.id : String(task.id.prefix(12))),
        ("Image", FamiliarName.text(task.template.createOptions.image)),
        ("Name", (isEarlierTask && isTable ? " \\_ " : "") + name),
        ("Node", swarm.nodes.first { $0.id == task.node }?.host ?? ""), ("Ports", ""),
      ]
    }
    try DockerTable(
      columns: ["ID", "Name", "Image", "Node", "DesiredState", "CurrentState", "Error", "Ports"],
      headings: [
        "ID": "ID", "Name": "NAME", "Image": "IMAGE", "Node": "NODE",
        "DesiredState": "DESIRED STATE", "CurrentState": "CURRENT STATE", "Error": "ERROR",
        "Ports": "PORTS",
      ]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }
}
