import Cluster
import Flags
import Simulation
import Tree

// The Compose commands that act on existing containers.
extension ComposeRun {
  var stopOptions: DockerStopOptions {
    DockerStopOptions(seconds: flags.isSet("timeout") ? Int64(flags.int("timeout")) : nil)
  }

  func stop(_ container: DockerContainer, _ docker: inout DockerClient) throws(Halt) {
    _ = try docker.ask(.stop(container.id, stopOptions))
    docker.reportStep("Container \(container.name)", "Stopped")
  }

  func remove(_ container: DockerContainer, _ docker: inout DockerClient) throws(Halt) {
    if container.isRunning { _ = try docker.ask(.stop(container.id, stopOptions)) }
    _ = try docker.try(.remove(container.id, force: true, volumes: flags.bool("volumes")))
    docker.reportStep("Container \(container.name)", "Removed")
  }

  /// The containers of the given services, in service order, without one-off containers.
  private func containers(
    in services: [ComposeService], among all: [DockerContainer]
  ) -> [DockerContainer] {
    services.flatMap { service in all.filter { $0.service == service.name && !$0.isOneOff } }
  }

  /// The named services (or all), plus those that depend on them through a dependency that
  /// `follows` accepts.
  private func withDependents(
    _ follows: (ComposeService.Dependency) -> Bool
  ) throws(Halt) -> [ComposeService] {
    var names = try project.ordered(flags.positional, withDependencies: false).map(\.name)
    for service in try project.ordered([])
    where service.dependencies.contains(where: { names.contains($0.name) && follows($0) }) {
      names.append(service.name)
    }
    return try project.ordered(names, withDependencies: false)
  }

  func down(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let images = flags.string("rmi")
    guard ["", "all", "local"].contains(images) else {
      throw .failure("invalid value for --rmi: \(goQuoted(images))")
    }
    let services = try withDependents { _ in true }
    let all = try allContainers(&docker)
    let orphans = all.filter { removesOrphans && (isOrphan($0) || $0.isOneOff) }
    for container in containers(in: services, among: all).reversed() + orphans {
      try remove(container, &docker)
    }
    for service in services
    where images == "all" || images == "local" && service.definition["image"] == nil {
      if case .success = try docker.try(.removeImage(service.image, force: false)) {
        docker.reportStep("Image \(FamiliarName.text(service.image))", "Removed")
      }
    }
    if try !removeResources(of: services, &docker), all.isEmpty {
      docker.system.printComposeWarning(
        "Warning: No resource found to remove for project \(goQuoted(project.name)).")
    }
    return 0
  }

  func start(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let services = try project.ordered(flags.positional)
    let all = try allContainers(&docker)
    for service in services where service.replicas > 0 {
      let serviceContainers = containers(in: [service], among: all)
      guard !serviceContainers.isEmpty else {
        throw .failure("service \(goQuoted(service.name)) has no container to start")
      }
      try awaitDependencies(of: service, &docker)
      for container in serviceContainers where !container.isRunning {
        _ = try docker.ask(.start(container.id))
        docker.reportStep("Container \(container.name)", "Started")
      }
    }
    if flags.bool("wait") { try awaitHealth(of: services, &docker) }
    return 0
  }

  /// `stop`, `restart`, `kill`, `pause` and `unpause`.
  func change(_ command: String, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let services = try withDependents {
      command == "restart" && $0.restarts && !flags.bool("no-deps")
    }
    let all = try allContainers(&docker)
    let selected =
      containers(in: services, among: all)
      + all.filter { removesOrphans && command == "kill" && isOrphan($0) }
    for container in command == "stop" ? selected.reversed() : selected {
      let request: DockerRequest
      let state: String
      switch command {
      case "stop":
        request = .stop(container.id, stopOptions)
        state = "Stopped"
      case "restart":
        request = .restart(container.id, stopOptions)
        state = "Started"
      case _ where !container.isRunning: continue
      case "kill":
        request = .kill(container.id, signal: flags.string("signal"))
        state = "Killed"
      case "pause":
        request = .pause(container.id)
        state = "Paused"
      default:
        request = .unpause(container.id)
        state = "Unpaused"
      }
      _ = try docker.ask(request)
      docker.reportStep("Container \(container.name)", state)
    }
    return 0
  }

  /// `docker compose wait`: waits for the services' containers to exit, and returns the last exit
  /// code.
  func waitForExit(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let running = try containers(&docker, of: flags.positional).filter(\.isRunning)
    guard !running.isEmpty else {
      throw .failure("no containers for project \(goQuoted(project.name))")
    }
    var last: Int32 = 0
    for container in running {
      guard case .ended(let status) = try docker.ask(.wait(container.id)) else { continue }
      docker.system.print("container \(goQuoted(container.id)) exited with status code \(status)")
      last = status
    }
    if flags.bool("down-project") {
      _ = try ComposeRun(project: project, flags: ParsedFlags([]), global: global).down(&docker)
    }
    return last
  }

  /// `docker compose rm`: removes stopped containers, and running ones too with `--stop`.
  func remove(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let all = try containers(&docker, of: flags.positional)
    for container in all where container.isRunning && flags.bool("stop") {
      try stop(container, &docker)
    }
    let removable = all.filter { !$0.isRunning || flags.bool("stop") }
    guard !removable.isEmpty else {
      docker.system.printError("No stopped containers")
      return 0
    }
    if !flags.bool("force") {
      let names = removable.map(\.name).joined(separator: ", ")
      guard try docker.confirms("? Going to remove \(names) (y/N) ") else { return 0 }
    }
    for container in removable {
      _ = try docker.ask(.remove(container.id, force: true, volumes: flags.bool("volumes")))
      docker.reportStep("Container \(container.name)", "Removed")
    }
    return 0
  }

  /// `docker compose port`: prints the host address at which a service's port is published.
  func showPort(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard let number = UInt16(flags.positional[1]) else {
      throw .failure("strconv.ParseUint: parsing \(goQuoted(flags.positional[1])): invalid syntax")
    }
    let container = try container(of: flags.positional[0], &docker)
    let transport = flags.string("protocol").lowercased()
    guard
      let port = container.ports.first(where: {
        $0.container == number && $0.transport == transport
      })
    else { throw .failure("no port \(number)/\(transport) for container \(container.name)") }
    docker.system.print("\(port.address.isEmpty ? "0.0.0.0" : port.address):\(port.host)")
    return 0
  }

  /// `docker compose top`: lists the processes of each running container.
  func showProcesses(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    for container in try containers(&docker, of: flags.positional) where container.isRunning {
      docker.system.print(container.name)
      _ = try DockerTopVerb.show(container, &docker)
      docker.system.print("")
    }
    return 0
  }
}
