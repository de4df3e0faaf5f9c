import Cluster
import Flags
import Resources
import Simulation
import Tree

/// `docker service create`: a service, whose desired state the swarm maintains.
struct ServiceCreateVerb: DockerVerb {
  let path = ["service", "create"]
  let arguments = "[OPTIONS] IMAGE [COMMAND] [ARG...]"
  let count = PositionalCount.atLeast(1)
  let stopsAtWord = true
  let flags =
    ServiceFlags.common + [
      FlagSpec("constraint", nil, .stringArray), FlagSpec("container-label", nil, .stringArray),
      FlagSpec("env", "e", .stringArray), FlagSpec("label", "l", .stringArray),
      FlagSpec("mode", nil, default: "replicated"), FlagSpec("mount", nil, .stringArray),
      FlagSpec("name"), FlagSpec("network", nil, .stringArray),
      FlagSpec("publish", "p", .stringArray),
    ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let requestedNetworks = flags.list("network")
    if !requestedNetworks.isEmpty {
      let known = try docker.swarm().swarm.networks.map(\.name)
      if let network = requestedNetworks.first(where: { !known.contains($0) }) {
        guard case .networks(let local) = try docker.ask(.networks),
          local.contains(where: { $0.name == network })
        else { throw .failure("Error: No such network: \(network)") }
        throw .failure(
          "Error response from daemon: network \(network) cannot be used with services. Only networks scoped to the swarm can be used, such as those created with the overlay driver."
        )
      }
    }
    var spec = SwarmSpec()
    spec.name = flags.string("name")
    switch flags.string("mode") {
    case "replicated": break
    case "global": spec.replicas = nil
    case "replicated-job", "global-job":
      docker.report(flag: "mode", value: flags.string("mode"))
      return 1
    case let mode:
      throw .failure("unknown mode: \(mode), only replicated and global supported")
    }
    spec.labels = StringMap(flags.list("label").map(RunFlags.splitAssignment))
    spec.template.createOptions.image = flags.positional[0]
    spec.template.createOptions.command = Array(flags.positional.dropFirst())
    spec.template.createOptions.environment = flags.list("env")
    spec.template.createOptions.labels = StringMap(
      flags.list("container-label").map(RunFlags.splitAssignment))
    for text in flags.list("mount") {
      spec.template.createOptions.mounts.append(try RunFlags.mount(text, &docker))
    }
    spec.template.constraints = flags.list("constraint")
    spec.template.networks = requestedNetworks
    spec.template.ports = try ServiceFlags.ports(flags.list("publish"))
    try ServiceFlags.apply(flags, to: &spec, &docker)
    let (swarm, _) = try docker.swarm(.create(spec))
    guard let service = swarm.services.last else { return 1 }
    docker.system.print(service.id)
    if !flags.bool("detach") {
      try docker.follow(service: service.id, isQuiet: flags.bool("quiet"))
    }
    return 0
  }
}

/// `docker service ls`.
struct ServiceListVerb: DockerVerb {
  let path = ["service", "ls"]
  let aliases = [["service", "list"]]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [.filter, .format, FlagSpec.quiet]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    try list(flags, only: nil, &docker)
  }

  /// Prints the service table. `docker stack services` passes `names` to show only a stack's
  /// services.
  func list(
    _ flags: ParsedFlags, only names: [String]?, _ docker: inout DockerClient
  ) throws(Halt) -> Int32 {
    let (swarm, _) = try docker.swarm()
    let filters = try DockerFilters(flags, keys: ["id", "label", "mode", "name"], &docker)
    let services = swarm.services.sorted { precedesNaturally($0.spec.name, $1.spec.name) }
      .filter { names?.contains($0.spec.name) != false }.filter { service in
        filters.matches("name") { service.spec.name.hasPrefix($0) }
          && filters.matches("id") { service.id.hasPrefix($0) }
          && filters.matches("mode") { (service.spec.replicas == nil) == ($0 == "global") }
          && filters.matches(labels: service.spec.labels)
      }
    if flags.bool("quiet") {
      for service in services { docker.system.print(String(service.id.prefix(12))) }
      return 0
    }
    let rows: [DockerRow] = services.map { service in
      let count = swarm.count(of: service)
      let ports = service.spec.template.ports.sorted { $0.host < $1.host }
      return [
        ("ID", String(service.id.prefix(12))),
        ("Image", FamiliarName.text(service.spec.template.createOptions.image)),
        ("Mode", service.spec.replicas == nil ? "global" : "replicated"),
        ("Name", service.spec.name),
        (
          "Ports",
          ports.map { "*:\($0.host)->\($0.container)/\($0.transport)" }.joined(separator: ", ")
        ), ("Replicas", "\(count.running)/\(count.wanted)"),
      ]
    }
    try DockerTable(
      columns: ["ID", "Name", "Mode", "Replicas", "Image", "Ports"],
      headings: [
        "ID": "ID", "Name": "NAME", "Mode": "MODE", "Replicas": "REPLICAS", "Image": "IMAGE",
        "Ports": "PORTS",
      ]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker service scale`.
struct ServiceScaleVerb: DockerVerb {
  let path = ["service", "scale"]
  let arguments = "SERVICE=REPLICAS [SERVICE=REPLICAS...]"
  let count = PositionalCount.atLeast(1)
  let flags = [FlagSpec("detach", "d", .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    var scaled: [String] = []
    for text in flags.positional {
      let (name, value) = RunFlags.splitAssignment(text)
      guard !name.isEmpty, !value.isEmpty else {
        throw .failure(
          "invalid scale specifier '\(text)'.\nSee 'docker service scale --help'.\n\nUsage:  docker service scale \(arguments)\n\nScale one or multiple replicated services"
        )
      }
      guard let replicas = UInt64(value) else {
        throw .failure(
          "\(name): invalid replicas value \(value): strconv.ParseUint: parsing \(goQuoted(value)): invalid syntax"
        )
      }
      let (swarm, _) = try docker.swarm()
      guard let index = swarm.service(name) else {
        throw .failure("\(name): Error response from daemon: service \(name) not found")
      }
      var spec = swarm.services[index].spec
      guard spec.replicas != nil else {
        throw .failure("\(name): scale can only be used with replicated or replicated-job mode")
      }
      guard replicas <= 1_000 else {
        docker.report(feature: "--replicas above 1,000", shownAs: "docker service scale " + text)
        throw .exit(1, "")
      }
      spec.replicas = Int(replicas)
      _ = try docker.swarm(.update(name, spec))
      docker.system.print("\(name) scaled to \(replicas)")
      scaled.append(name)
    }
    if !flags.bool("detach") { for name in scaled { try docker.follow(service: name) } }
    return 0
  }
}

/// `docker service update`: changes a service's spec, which starts a rolling update.
struct ServiceUpdateVerb: DockerVerb {
  let path = ["service", "update"]
  let arguments = "[OPTIONS] SERVICE"
  let count = PositionalCount.exactly(1)
  let flags =
    ServiceFlags.common + [
      FlagSpec("args"), FlagSpec("constraint-add", nil, .stringArray),
      FlagSpec("constraint-rm", nil, .stringArray), FlagSpec("env-add", nil, .stringArray),
      FlagSpec("env-rm", nil, .stringArray), FlagSpec("force", nil, .bool), FlagSpec("image"),
      FlagSpec("label-add", nil, .stringArray), FlagSpec("label-rm", nil, .stringArray),
      FlagSpec("mount-add", nil, .stringArray), FlagSpec("mount-rm", nil, .stringArray),
      FlagSpec("network-add", nil, .stringArray), FlagSpec("network-rm", nil, .stringArray),
      FlagSpec("publish-add", nil, .stringArray), FlagSpec("publish-rm", nil, .stringArray),
      FlagSpec("rollback", nil, .bool),
    ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional[0]
    if flags.bool("rollback") { return try ServiceRollbackVerb().run(flags, &docker) }
    let (swarm, _) = try docker.swarm()
    guard let index = swarm.service(name) else {
      throw .failure("Error response from daemon: service \(name) not found")
    }
    var spec = swarm.services[index].spec
    if flags.isSet("image") { spec.template.createOptions.image = flags.string("image") }
    if flags.isSet("args") {
      spec.template.createOptions.command = ComposeShortSyntax.words(flags.string("args")) ?? []
    }
    for variable in flags.list("env-rm") + flags.list("env-add") {
      let key = variable.prefix { $0 != "=" } + "="
      spec.template.createOptions.environment.removeAll { $0.hasPrefix(key) }
    }
    spec.template.createOptions.environment += flags.list("env-add")
    for text in flags.list("mount-add") {
      spec.template.createOptions.mounts.append(try RunFlags.mount(text, &docker))
    }
    spec.template.createOptions.mounts.removeAll { flags.list("mount-rm").contains($0.target) }
    spec.template.constraints.removeAll { flags.list("constraint-rm").contains($0) }
    spec.template.constraints += flags.list("constraint-add")
    for (key, value) in flags.list("label-add").map(RunFlags.splitAssignment) {
      spec.labels[key] = value
    }
    for key in flags.list("label-rm") { spec.labels[key] = nil }
    spec.template.ports.removeAll { port in
      flags.list("publish-rm").contains { $0 == String(port.container) }
    }
    spec.template.ports += try ServiceFlags.ports(flags.list("publish-add"))
    spec.template.networks.removeAll { flags.list("network-rm").contains($0) }
    spec.template.networks += flags.list("network-add")
    if flags.bool("force") { spec.template.force += 1 }
    try ServiceFlags.apply(flags, to: &spec, &docker)
    _ = try docker.swarm(.update(name, spec))
    docker.system.print(name)
    if !flags.bool("detach") { try docker.follow(service: name, isQuiet: flags.bool("quiet")) }
    return 0
  }
}

/// `docker service rollback`: restores a service's previous spec.
struct ServiceRollbackVerb: DockerVerb {
  let path = ["service", "rollback"]
  let arguments = "[OPTIONS] SERVICE"
  let count = PositionalCount.exactly(1)
  let flags = [FlagSpec("detach", "d", .bool), FlagSpec("quiet", "q", .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional[0]
    _ = try docker.swarm(.rollBack(name))
    docker.system.print(name)
    if !flags.bool("detach") { try docker.follow(service: name, isQuiet: flags.bool("quiet")) }
    return 0
  }
}

/// `docker service rm`.
struct ServiceRemoveVerb: DockerVerb {
  let path = ["service", "rm"]
  let aliases = [["service", "remove"]]
  let arguments = "SERVICE [SERVICE...]"
  let count = PositionalCount.atLeast(1)

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    try docker.sendForEach(flags.positional) { .swarm(.remove($0)) }
  }
}

/// `docker service logs`: prints the logs of a service's tasks, with each line prefixed by its
/// task.
struct ServiceLogsVerb: DockerVerb {
  let path = ["service", "logs"]
  let arguments = "[OPTIONS] SERVICE|TASK"
  let count = PositionalCount.exactly(1)
  let flags = LogOptions.flags + [FlagSpec("raw", nil, .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional[0]
    let (swarm, _) = try docker.swarm()
    let service = swarm.service(name).map { swarm.services[$0].id }
    let tasks = swarm.tasks.filter {
      !$0.container.isEmpty && ($0.service == service || $0.id.hasPrefix(name))
    }
    guard service != nil || !tasks.isEmpty else {
      throw .failure("no such task or service: \(name)")
    }
    let logOptions = try LogOptions(flags, now: docker.system.now())
    for task in tasks {
      let host = swarm.nodes.first { $0.id == task.node }?.host ?? ""
      let title = "\(swarm.name(of: task)).\(task.id.prefix(12))@\(host)"
      // A Docker container belongs to no pod.
      let log = docker.system.log(at: .container(node: host, pod: "", name: task.container))
      for line in logOptions.selectLines(log) {
        docker.system.write(
          ((flags.bool("raw") ? "" : title + "    | ") + logOptions.text(of: line)).bytes,
          to: line.stream == .output ? docker.system.outputSink : docker.system.errorSink)
      }
    }
    return 0
  }
}
