import Cluster
import Flags
import Resources
import Simulation
import Tree

// `up`, `create`, `scale` and `run`, which bring containers to the state that the files declare.
// `converge` creates or replaces one service's containers; this file orders the services, starts
// them and waits for them. `docker.depend(on:)` tells `why` which container to blame for a failure.
extension ComposeRun {
  /// `docker compose up`, or `create` if `starts` is false.
  func up(starts: Bool, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    try checkUpFlags()
    var services = try project.ordered(flags.positional, withDependencies: !flags.bool("no-deps"))
    guard !services.isEmpty else { throw .failure("no service selected") }
    if flags.isSet("exit-code-from") { _ = try project.service(flags.string("exit-code-from")) }
    var scales: [String: Int] = [:]
    for text in flags.list("scale") {
      let (name, count) = RunFlags.splitAssignment(text)
      guard let number = Int(count), number >= 0 else {
        throw .failure("invalid --scale option \"\(text)\". Should be SERVICE=NUM")
      }
      scales[try project.service(name).name] = number
    }
    try prepare(services, &docker)
    let before = try allContainers(&docker)
    try handleOrphans(among: before, &docker)
    services = Self.startOrder(of: services)
    for service in services {
      let isNamed = flags.positional.isEmpty || flags.positional.contains(service.name)
      let forces =
        isNamed
        ? flags.bool("force-recreate") || flags.bool("renew-anon-volumes")
        : flags.bool("always-recreate-deps")
      try bringUp(service, count: scales[service.name], forces: forces, starts: starts, &docker)
    }
    if starts, services.count > 1 { try reportStartOrder(of: services, &docker) }
    if flags.bool("wait") { try awaitHealth(of: services, &docker) }
    if !starts || flags.bool("detach") || flags.bool("wait") { return 0 }
    if flags.bool("watch") { return try follow(changesOf: services, &docker) }
    return try attach(to: services, &docker)
  }

  /// Sorts services by how many conditions they transitively wait for. The real Compose starts
  /// services concurrently, so one that waits delays only its own dependents.
  private static func startOrder(of services: [ComposeService]) -> [ComposeService] {
    var waits: [String: Int] = [:]
    for service in services {
      waits[service.name] = service.dependencies.map {
        waits[$0.name, default: 0] + ($0.condition == .started ? 0 : 1)
      }.max()
    }
    return services.sorted { waits[$0.name, default: 0] < waits[$1.name, default: 0] }
  }

  /// Reports a note if nginx failed to resolve a service that started after it. The real Compose
  /// starts them concurrently, so its result may differ.
  private func reportStartOrder(
    of services: [ComposeService], _ docker: inout DockerClient
  ) throws(Halt) {
    for container in try allContainers(&docker) {
      guard container.configuration.variables["NGINX_VERSION"] != nil,
        let host = docker.system.unresolvedName(at: docker.system.place(of: container)),
        services.drop(while: { $0.name != container.service })
          .contains(where: { $0.name == host })
      else { continue }
      docker.system.report(ComposeLimitations.features["the concurrent start of services"])
    }
  }

  private func checkUpFlags() throws(Halt) {
    let conflicts = [
      ("build", "no-build"), ("force-recreate", "no-recreate"),
      ("no-recreate", "renew-anon-volumes"), ("always-recreate-deps", "no-recreate"),
      ("no-build", "watch"),
    ]
    for (first, second) in conflicts where flags.bool(first) && flags.bool(second) {
      throw .failure("--\(first) and --\(second) are incompatible")
    }
    let attaches =
      aborts || flags.isSet("attach") || flags.bool("attach-dependencies") || flags.bool("watch")
    if attaches, let flag = ["wait", "detach"].first(where: flags.bool) {
      throw .failure(
        "--\(flag) cannot be combined with --abort-on-container-exit, --abort-on-container-failure, --attach, --attach-dependencies or --watch"
      )
    }
  }

  /// True if a flag makes `up` stop all containers when one exits.
  var aborts: Bool {
    flags.bool("abort-on-container-exit") || flags.bool("abort-on-container-failure")
      || flags.isSet("exit-code-from")
  }

  func prepare(_ services: [ComposeService], _ docker: inout DockerClient) throws(Halt) {
    try ensureImages(of: services, &docker)
    try ensureResources(of: services, &docker)
  }

  /// Converges a service, and starts its containers once its dependencies are ready.
  func bringUp(
    _ service: ComposeService, count: Int? = nil, forces: Bool = false, starts: Bool = true,
    _ docker: inout DockerClient
  ) throws(Halt) {
    let containers = try converge(
      service, count: count ?? service.replicas, forces: forces, &docker)
    if starts, !containers.isEmpty { try awaitDependencies(of: service, &docker) }
    for (id, name, state) in containers {
      if starts, state != "Running" {
        _ = try docker.ask(.start(id))
        docker.reportStep("Container \(name)", "Started")
      } else if state != "Recreated" {
        // `converge` has already reported a re-creation.
        docker.reportStep("Container \(name)", state)
      }
    }
  }

  private func handleOrphans(
    among containers: [DockerContainer], _ docker: inout DockerClient
  ) throws(Halt) {
    let orphans = containers.filter(isOrphan)
    if removesOrphans {
      for container in orphans { try remove(container, &docker) }
    } else if !orphans.isEmpty, !isEnabled("COMPOSE_IGNORE_ORPHANS") {
      docker.system.printComposeWarning(
        "Found orphan containers ([\(orphans.map(\.name).joined(separator: " "))]) for this project. If you removed or renamed this service in your compose file, you can run this command with the --remove-orphans flag to clean it up."
      )
    }
  }

  var removesOrphans: Bool { flags.bool("remove-orphans") || isEnabled("COMPOSE_REMOVE_ORPHANS") }

  private func isEnabled(_ variable: String) -> Bool {
    FlagText.bool(project.sources.variables[variable] ?? "") == true
  }

  func scale(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    var counts: [String: Int] = [:]
    for text in flags.positional {
      let (name, count) = RunFlags.splitAssignment(text)
      guard !name.isEmpty, !count.isEmpty else {
        throw .failure("invalid scale specifier: \(text)")
      }
      guard let number = Int(count), number >= 0 else {
        throw .failure("invalid scale specifier: can't parse replica value as int: \(text)")
      }
      counts[name] = number
    }
    let services = try project.ordered(
      counts.keys.sortedByBytes(), withDependencies: !flags.bool("no-deps"))
    try prepare(services, &docker)
    for service in services { try bringUp(service, count: counts[service.name], &docker) }
    return 0
  }

  // MARK: Waiting

  func awaitDependencies(of service: ComposeService, _ docker: inout DockerClient) throws(Halt) {
    for dependency in service.dependencies
    where dependency.condition != .started && !flags.bool("no-deps")
      && !project.disabled.contains(dependency.name)
    {
      guard let problem = try wait(for: dependency.name, dependency.condition, &docker) else {
        continue
      }
      if dependency.isRequired {
        throw .failure(
          (dependency.condition == .healthy ? "dependency failed to start: " : "") + problem)
      }
      docker.system.printComposeWarning(
        "optional dependency \(goQuoted(dependency.name)) failed to start: \(problem)")
    }
  }

  /// Implements `--wait`: waits until each service is running or healthy, or has completed if
  /// another service depends on its completion.
  func awaitHealth(of services: [ComposeService], _ docker: inout DockerClient) throws(Halt) {
    let jobs = services.flatMap(\.dependencies).filter { $0.condition == .completed }.map(\.name)
    for service in services {
      let condition: ComposeService.Condition = jobs.contains(service.name) ? .completed : .started
      if let problem = try wait(for: service.name, condition, &docker) { throw .failure(problem) }
    }
  }

  /// Waits for a condition. Returns nil once it holds, or an error message if it cannot be met.
  /// `started` also waits for the health check, if there is one.
  private func wait(
    for name: String, _ condition: ComposeService.Condition, _ docker: inout DockerClient
  ) throws(Halt) -> String? {
    let timeout = Int64(flags.int("wait-timeout"))
    // Compose first polls after half a second, by when a container that fails at once has exited.
    if condition == .started { try docker.system.sleep(Milliseconds(500)) }
    for container in try containers(&docker, of: [name]) {
      docker.depend(on: container.id)
      while true {
        if condition == .completed, timeout == 0 { _ = try docker.ask(.wait(container.id)) }
        let current = try docker.container(container.id)
        if condition == .completed, current.state == .exited {
          guard current.exitCode == 0 else {
            return
              "service \(goQuoted(name)) didn't complete successfully: exit \(current.exitCode)"
          }
          docker.reportStep("Container \(current.name)", "Exited")
          break
        }
        if condition != .completed, current.state != .restarting {
          guard current.isRunning else {
            return "container \(current.name) exited (\(current.exitCode))"
          }
          if current.health == nil, condition == .healthy {
            docker.depend(on: current.id, Self.missingHealthCheck(of: current))
            return "container \(current.name) has no healthcheck configured"
          }
          if current.health?.status == .unhealthy {
            return "container \(current.name) is unhealthy"
          }
          if current.health?.status != .starting {
            docker.reportStep("Container \(current.name)", "Healthy")
            break
          }
        }
        if condition == .healthy, current.state == .restarting {
          return "container \(current.name) is unhealthy"
        }
        if timeout > 0, (docker.system.now() - docker.began).count / 1000 >= timeout {
          return "application not healthy after \(GoDuration(seconds: timeout).text)"
        }
        try docker.system.sleep(.seconds(1))
      }
    }
    return nil
  }

  // MARK: One-off containers

  /// `docker compose run`: runs one command in an additional, one-off container of a service.
  func runOneOff(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    if flags.bool("service-ports"), flags.isSet("publish") {
      throw .failure("--service-ports and --publish are incompatible")
    }
    let service = try project.service(flags.positional[0])
    let services = try project.ordered([service.name], withDependencies: !flags.bool("no-deps"))
    try prepare(services, &docker)
    let before = try allContainers(&docker)
    try handleOrphans(among: before, &docker)
    for dependency in services.dropLast() { try bringUp(dependency, &docker) }
    try awaitDependencies(of: service, &docker)
    var options = try createOptions(for: service, &docker)
    // A deterministic substitute for the random suffix of the container's name.
    let slug = UInt64(docker.system.now().microseconds) &+ UInt64(before.count { $0.isOneOff })
    options.name =
      flags.isSet("name")
      ? flags.string("name") : "\(project.name)-\(service.name)-run-\(String(slug, radix: 16))"
    try applyRunFlags(to: &options, service, &docker)
    let id = try create(options, service, &docker)
    let container = try docker.container(id)
    docker.showProgress()
    let isPiped: Bool = !flags.bool("detach") && docker.openPipe(to: container)
    _ = try docker.ask(.start(id))
    if flags.bool("detach") {
      docker.system.print(id)
      return 0
    }
    return try DockerAttachment(
      container: container, isInteractive: options.isInteractive, hasTerminal: options.hasTerminal,
      isPiped: isPiped
    ).run(&docker)
  }

  private func applyRunFlags(
    to options: inout DockerCreateOptions, _ service: ComposeService, _ docker: inout DockerClient
  ) throws(Halt) {
    options.labels = options.labels.merging(
      StringMap(flags.list("label").map(RunFlags.splitAssignment)))
    options.labels[Self.oneOffLabel] = "True"
    options.sources.flags = flags.given
    options.aliases = flags.bool("use-aliases") ? [service.name] + options.aliases : []
    if !flags.bool("service-ports") { options.ports = [] }
    for text in flags.list("publish") { options.ports += try RunFlags.ports(text) }
    for text in flags.list("volume") {
      var mount = try RunFlags.volume(text, &docker)
      if let name = project.model["volumes"]?[mount.source]?["name"]?.string { mount.source = name }
      options.mounts = options.mounts.filter { $0.target != mount.target } + [mount]
    }
    if flags.isSet("entrypoint") {
      options.entrypoint = ComposeShortSyntax.words(flags.string("entrypoint")) ?? []
      options.command = []
    }
    if flags.positional.count > 1 { options.command = Array(flags.positional.dropFirst()) }
    var variables = StringMap(options.environment.map(RunFlags.splitAssignment))
    if flags.isSet("env-from-file") {
      let paths = flags.list("env-from-file").map(docker.system.absolute)
      variables = variables.merging(
        try ComposeLoader.variables(ComposeVariables(), paths, in: "", &docker.system).all)
    }
    for argument in flags.list("env") {
      let (name, value) = RunFlags.splitAssignment(argument)
      variables[name] = argument.contains("=") ? value : project.sources.variables[name]
    }
    options.environment = variables.map { "\($0.key)=\($0.value)" }
    options.addedCapabilities += flags.list("cap-add")
    options.droppedCapabilities += flags.list("cap-drop")
    if flags.isSet("user") { options.user = flags.string("user") }
    if flags.isSet("workdir") { options.workingDirectory = flags.string("workdir") }
    options.isRemovedAtEnd = flags.bool("rm")
    options.isExpectedToEnd = true
    options.limits.restart = DockerRestart()
    options.isInteractive = true
    options.hasTerminal = wantsTerminal && docker.system.context.isTerminal && docker.input.isEmpty
  }
}
