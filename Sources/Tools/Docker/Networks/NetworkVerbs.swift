import Cluster
import Flags
import Resources

/// `docker network ls`.
struct NetworkListVerb: DockerVerb {
  let path = ["network", "ls"]
  let aliases = [["network", "list"]]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [.filter, .format, .noTrunc, FlagSpec.quiet]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard case .networks(let all) = try docker.ask(.networks) else { return 1 }
    let filters = try DockerFilters(
      flags, keys: ["dangling", "driver", "id", "label", "name", "scope", "type"], &docker)
    let used =
      try filters.values("dangling").isEmpty
      ? []
      : docker.containers().filter(\.isRunning)
        .flatMap(\.endpoints).map(\.network)
    let shown = all.sorted { $0.name.precedes($1.name) }.filter { network in
      filters.matches(names: [network.name]) && filters.matches(labels: network.labels)
        && filters.matches("driver") { network.driver == $0 }
        && filters.matches("id") { network.id.hasPrefix($0) }
        && filters.matches("scope") { network.scope == $0 }
        && filters.matches("type") { $0 == (network.isPredefined ? "builtin" : "custom") }
        && filters.matches(
          "dangling", isTrue: !network.isPredefined && !used.contains(network.name))
    }
    let rows: [DockerRow] = shown.map { network in
      [
        ("Driver", network.driver),
        ("ID", flags.bool("no-trunc") ? network.id : String(network.id.prefix(12))),
        ("IPv4", "true"), ("IPv6", "false"), ("Internal", String(network.isInternal)),
        ("Labels", network.labels.map { "\($0.key)=\($0.value)" }.joined(separator: ",")),
        ("Name", network.name), ("Scope", network.scope),
      ]
    }
    if flags.bool("quiet") {
      DockerTable.printIDs(rows, &docker)
      return 0
    }
    try DockerTable(
      columns: ["ID", "Name", "Driver", "Scope"],
      headings: [
        "ID": "NETWORK ID", "Name": "NAME", "Driver": "DRIVER", "Scope": "SCOPE", "IPv4": "IPV4",
        "IPv6": "IPV6", "Internal": "INTERNAL", "Labels": "LABELS",
      ]
    ).print(rows, format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker network create`, for the bridge and overlay drivers.
struct NetworkCreateVerb: DockerVerb {
  let path = ["network", "create"]
  let arguments = "[OPTIONS] NETWORK"
  let count = PositionalCount.exactly(1)
  let flags = [
    FlagSpec("attachable", nil, .bool), FlagSpec("driver", "d", default: "bridge"),
    FlagSpec("gateway"), FlagSpec("internal", nil, .bool), FlagSpec("ip-range"),
    FlagSpec("label", nil, .stringArray), FlagSpec("subnet", nil, .stringList),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let driver = flags.string("driver")
    // Only the first IPv4 subnet is simulated.
    let subnet = flags.list("subnet").first { !$0.contains(":") } ?? ""
    // `report` shows a note that the option is not simulated.
    for other in flags.list("subnet") where other != subnet {
      docker.report(flag: "subnet", value: other)
    }
    for name in ["gateway", "ip-range"] where flags.isSet(name) && !flags.isSet("subnet") {
      throw .failure("every ip-range or gateway must have a corresponding subnet")
    }
    if driver == "overlay" {
      for name in ["gateway", "internal", "ip-range"] where flags.isSet(name) {
        docker.report(flag: name)
      }
      let name = flags.positional[0]
      let (swarm, _) = try docker.swarm(
        .createNetwork(
          name, subnet: subnet,
          labels: StringMap(flags.list("label").map(RunFlags.splitAssignment)),
          isAttachable: flags.bool("attachable")))
      docker.system.print(swarm.networks.first { $0.name == name }?.id ?? "")
      return 0
    }
    if driver == "macvlan" || driver == "ipvlan" {
      docker.report(
        feature: "docker network create --driver",
        shownAs: "docker network create --driver \(driver)")
      return 1
    }
    if driver == "host" || driver == "null" {
      throw .failure(
        "Error response from daemon: only one instance of \"\(driver)\" network is allowed")
    }
    guard driver == "bridge" else {
      throw .failure(
        "Error response from daemon: could not find plugin \(driver) in v1 plugin registry: plugin not found"
      )
    }
    let response = try docker.ask(
      .createNetwork(
        flags.positional[0], subnet: subnet, gateway: flags.string("gateway"),
        isInternal: flags.bool("internal"),
        labels: StringMap(flags.list("label").map(RunFlags.splitAssignment)),
        range: flags.string("ip-range")
      ))
    if case .text(let id) = response { docker.system.print(id) }
    return 0
  }
}

/// `docker network connect` and `disconnect`.
struct NetworkMemberVerb: DockerVerb {
  /// True for `connect`, false for `disconnect`.
  let joins: Bool
  var path: [String] { ["network", joins ? "connect" : "disconnect"] }
  let arguments = "[OPTIONS] NETWORK CONTAINER"
  let count = PositionalCount.exactly(2)
  var flags: [FlagSpec] {
    joins
      ? [FlagSpec("alias", nil, .stringList), FlagSpec("ip")] : []
  }
  let ineffectiveFlags: [String] = ["force"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let network = flags.positional[0]
    let container = flags.positional[1]
    _ = try docker.ask(
      joins
        ? .connect(
          network: network, container: container, aliases: flags.list("alias"),
          address: flags.string("ip"))
        : .disconnect(network: network, container: container))
    return 0
  }
}

/// `docker network rm` and `docker volume rm`.
struct RemoveVerb: DockerVerb {
  let kind: String
  var path: [String] { [kind, "rm"] }
  var aliases: [[String]] { [[kind, "remove"]] }
  var arguments: String {
    kind == "network" ? "NETWORK [NETWORK...]" : "[OPTIONS] VOLUME [VOLUME...]"
  }
  let count = PositionalCount.atLeast(1)
  let flags = [FlagSpec("force", "f", .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let kind = kind
    let force = flags.bool("force")
    return try docker.sendForEach(flags.positional, allowsMissing: force) {
      kind == "network" ? .removeNetwork($0) : .removeVolume($0, force: force)
    }
  }
}
