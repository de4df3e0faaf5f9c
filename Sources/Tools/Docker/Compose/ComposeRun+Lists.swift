import Cluster
import Flags
import Simulation
import Tree

// `ps`, `images`, `volumes` and `ls`.
extension ComposeRun {
  func list(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    var states = flags.list("status")
    if flags.isSet("filter") {
      let (key, value) = RunFlags.splitAssignment(flags.string("filter"))
      guard key == "status" else { throw .failure("unknown filter \(key)") }
      states.append(value)
    }
    let images = try docker.images()
    let now = docker.system.now()
    let names = try project.ordered(flags.positional, withDependencies: false).map(\.name)
    let showsOthers = flags.positional.isEmpty && flags.bool("orphans")
    let shown = try allContainers(&docker).filter { container in
      guard showsOthers || names.contains(container.service) else { return false }
      if !states.isEmpty { return states.contains(container.state.rawValue) }
      return flags.bool("all")
        || !container.isOneOff && (container.isRunning || container.state == .restarting)
    }
    if flags.bool("services") || flags.bool("quiet") {
      let lines = flags.bool("quiet") ? shown.map(\.id) : Set(shown.map(\.service)).sortedByBytes()
      for line in lines { docker.system.print(line) }
      return 0
    }
    let rows: [DockerRow] = shown.map { container in
      PsVerb.row(container, images, now, isUntruncated: flags.bool("no-trunc")) + [
        ("Name", container.name), ("Service", container.service), ("Project", project.name),
        ("Health", container.health?.status.rawValue ?? ""),
        ("ExitCode", String(container.exitCode)),
      ]
    }
    try DockerTable(
      columns: ["Name", "Image", "Command", "Service", "RunningFor", "Status", "Ports"],
      headings: [
        "Name": "NAME", "Image": "IMAGE", "Command": "COMMAND", "Service": "SERVICE",
        "RunningFor": "CREATED", "Status": "STATUS", "Ports": "PORTS", "ID": "CONTAINER ID",
        "Names": "NAMES", "State": "STATE", "Project": "PROJECT", "Health": "HEALTH",
      ]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }

  func listImages(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let images = try docker.images()
    let rows: [DockerRow] = try containers(&docker, of: flags.positional).map { container in
      let image = images.first { $0.id == container.imageID }
      let name = FamiliarName.text(container.createOptions.image)
      let colon = name.lastIndex(of: ":") ?? name.endIndex
      return [
        ("Container", container.name), ("ID", image?.shortID ?? ""),
        ("Repository", String(name[..<colon])), ("Size", DockerUnits.size(image?.size ?? 0)),
        ("Tag", String(name[colon...].dropFirst())),
      ]
    }
    if flags.bool("quiet") {
      DockerTable.printIDs(rows, &docker)
      return 0
    }
    try DockerTable(
      columns: ["Container", "Repository", "Tag", "ID", "Size"],
      headings: [
        "Container": "CONTAINER", "Repository": "REPOSITORY", "Tag": "TAG", "ID": "IMAGE ID",
        "Size": "SIZE",
      ]
    ).print(rows, format: "", &docker, minimum: 20)
    return 0
  }

  func listVolumes(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let services = try project.ordered(flags.positional, withDependencies: false)
    let filters =
      flags.positional.isEmpty
      ? []
      : project.resources("volumes", usedBy: services).values.map {
        "--filter=name=" + ($0["name"]?.string ?? "")
      }
    return try docker.run(
      ["volume", "ls", "--filter=label=\(Self.projectLabel)=\(project.name)"] + filters
        + forwardedFlags("format", "quiet"))
  }

  /// `docker compose ls`: the projects that have containers.
  static func listProjects(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32
  {
    let (key, nameFilter) = RunFlags.splitAssignment(flags.string("filter"))
    guard key.isEmpty || key == "name" else { throw .failure("invalid filter '\(key)'") }
    let all = try docker.containers().filter { $0.isRunning || flags.bool("all") }
    let names = Set(all.compactMap { $0.configuration.labels[projectLabel] }).sortedByBytes()
      .filter { nameFilter.isEmpty || $0.contains(nameFilter) }
    if flags.bool("quiet") {
      for name in names { docker.system.print(name) }
      return 0
    }
    let rows: [DockerRow] = names.map { name in
      let projectContainers = all.filter { $0.configuration.labels[projectLabel] == name }
      let states = ["created", "exited", "paused", "restarting", "running"].compactMap { state in
        let count = projectContainers.count { $0.state.rawValue == state }
        return count == 0 ? nil : "\(state)(\(count))"
      }
      let files = projectContainers.first?.configuration.labels[filesLabel] ?? ""
      return [("Name", name), ("Status", states.joined(separator: ", ")), ("ConfigFiles", files)]
    }
    if flags.string("format") == "json" {
      let objects = rows.map { row in
        "{" + row.map { "\"\($0.name)\":\(Value.string($0.value).json())" }.joined(separator: ",")
          + "}"
      }
      docker.system.print("[" + objects.joined(separator: ",") + "]")
      return 0
    }
    try DockerTable(
      columns: ["Name", "Status", "ConfigFiles"], headings: ["ConfigFiles": "CONFIG FILES"]
    ).print(rows, format: "", &docker, minimum: 20)
    return 0
  }
}
