import Cluster
import Flags
import Simulation
import Tree

/// One invocation of a Compose command on a loaded project.
///
/// Each command is a method that `ComposeCommand.all` names. Compose keeps no state of its own: it
/// finds a project's containers, networks and volumes by their labels. The extensions implement the
/// commands, with `Up` and `Containers` at the center.
struct ComposeRun {
  let project: ComposeProject
  let flags: ParsedFlags
  /// Compose's own flags, before the command.
  let global: ParsedFlags
  /// The variables that the files refer to.
  var references: [ComposeInterpolation.Reference] = []
  /// For `why`: the files that were read for the whole project.
  var loaded = DockerSources()

  static let projectLabel = "com.docker.compose.project"
  static let serviceLabel = "com.docker.compose.service"
  static let numberLabel = "com.docker.compose.container-number"
  static let filesLabel = "com.docker.compose.project.config_files"
  static let oneOffLabel = "com.docker.compose.oneoff"
  static let hashLabel: String = "com.docker.compose.config-hash"

  /// All of the project's containers, sorted by name, including one-off containers and orphans.
  func allContainers(_ docker: inout DockerClient) throws(Halt) -> [DockerContainer] {
    try docker.containers().filter { $0.configuration.labels[Self.projectLabel] == project.name }
      .sorted { $0.name.precedes($1.name) }
  }

  /// The containers of the named services (or all), without one-off containers.
  func containers(
    _ docker: inout DockerClient, of services: [String] = []
  ) throws(Halt) -> [DockerContainer] {
    let names = try project.ordered(services, withDependencies: false).map(\.name)
    return try allContainers(&docker).filter { !$0.isOneOff && names.contains($0.service) }
  }

  /// The container of a service that `--index` selects.
  func container(
    of service: String, mustRun: Bool = true, _ docker: inout DockerClient
  ) throws(Halt) -> DockerContainer {
    let index = flags.int("index")
    let found = try allContainers(&docker).sorted { !$0.isOneOff && $1.isOneOff }.first {
      $0.service == service && ($0.isRunning || !mustRun) && (index == 0 || $0.number == index)
    }
    guard let found else {
      docker.system.explain(absence(of: service))
      for other in try containers(&docker) where other.service == service {
        docker.depend(on: other.id, other.reasonForNotRunning)
      }
      throw .failure(
        "service \(goQuoted(service)) is not running\(index == 0 ? "" : " container #\(index)")")
    }
    return found
  }

  /// True for a container whose service is no longer in the files, or an exited one-off container.
  func isOrphan(_ container: DockerContainer) -> Bool {
    container.isOneOff && container.state == .exited
      || !(project.services.map(\.name) + project.disabled).contains(container.service)
  }

  /// The name in log prefixes: `web-1` for `shop-web-1`, or a custom `container_name` unchanged.
  func shortName(_ container: DockerContainer) -> String {
    let short = "\(container.service)-\(container.number)"
    return container.name == "\(project.name)-\(short)" ? short : container.name
  }

  /// The named flags as arguments, for forwarding to a docker command that has the same flags.
  func forwardedFlags(_ names: String...) -> [String] {
    names.flatMap { name in (flags.given[name] ?? []).map { "--\(name)=\($0)" } }
  }

  // MARK: Commands that delegate to a docker command

  func exec(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let id = try container(of: flags.positional[0], &docker).id
    let terminal = wantsTerminal && docker.input.isEmpty ? ["-it"] : ["-i"]
    return try docker.run(
      ["exec"] + terminal + forwardedFlags("env", "user", "workdir", "detach") + [id]
        + flags.positional.dropFirst())
  }

  /// Compose 2 spells the flag `--no-TTY`, and later versions `--no-tty`.
  var wantsTerminal: Bool { !flags.bool("no-TTY") && !flags.bool("no-tty") }

  /// `attach`, `commit` and `export`.
  func forward(_ command: String, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let id = try container(of: flags.positional[0], mustRun: command == "attach", &docker).id
    let options = forwardedFlags("no-stdin", "sig-proxy", "author", "change", "message", "output")
    return try docker.run([command] + options + [id] + flags.positional.dropFirst())
  }

  func copy(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    // `SERVICE:PATH` names a container's file. A path that starts with `.` or `/` is always local.
    let serviceArguments = flags.positional.indices.filter {
      flags.positional[$0].contains(":") && !"./".contains(flags.positional[$0].prefix(1))
    }
    guard serviceArguments.count == 1, let serviceIndex = serviceArguments.first else {
      throw .failure(
        serviceArguments.isEmpty
          ? "unknown copy direction" : "copying between services is not supported")
    }
    let service = String(flags.positional[serviceIndex].prefix { $0 != ":" })
    let all = try containers(&docker, of: [service]).filter {
      flags.int("index") == 0 || $0.number == flags.int("index")
    }
    guard !all.isEmpty else {
      throw .failure("no container found for service \(goQuoted(service))")
    }
    // Copy from the first replica, or to every replica.
    for container in serviceIndex == 0 ? [all[0]] : all {
      var paths = flags.positional
      paths[serviceIndex] = container.name + paths[serviceIndex].dropFirst(service.count)
      _ = try docker.run(["cp", "-q"] + forwardedFlags("archive", "follow-link") + paths)
      docker.reportStep("\(container.name) copy \(paths[0]) to \(paths[1])", "Copied")
    }
    return 0
  }

  func showStatistics(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let shown = try containers(&docker, of: flags.positional).filter {
      $0.isRunning || flags.bool("all")
    }
    guard !shown.isEmpty else { return 0 }
    return try docker.run(
      ["stats"] + forwardedFlags("format", "no-stream", "no-trunc") + shown.map(\.name))
  }
}

extension DockerContainer {
  var service: String { configuration.labels[ComposeRun.serviceLabel] ?? "" }
  var number: Int { Int(configuration.labels[ComposeRun.numberLabel] ?? "") ?? 1 }
  /// True for a container of `docker compose run`.
  var isOneOff: Bool { configuration.labels[ComposeRun.oneOffLabel] == "True" }
}

extension DockerClient {
  /// Runs another docker command against the same engine.
  mutating func run(_ words: [String], input replacementInput: String? = nil) throws(Halt) -> Int32
  {
    let line = (host.isEmpty ? [] : ["--host", host]) + words
    return try Docker().run(line, input: replacementInput?.bytes ?? input, &system)
  }
}
