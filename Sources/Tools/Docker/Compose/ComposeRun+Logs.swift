import Cluster
import Flags
import Simulation

// Prints and follows the logs of a project's containers, with each line prefixed by its container,
// for `compose logs` and a foreground `up`. A container runs either a simulated process
// (`mainProgram`), whose next output can be awaited, or a built-in server such as nginx, which has
// no process and only appends to its log.
extension ComposeRun {
  /// Several containers are polled each second while they start. Polling ends after `quietSeconds`
  /// without output, or after `pollingSeconds` in total.
  private static let quietSeconds: Int = 10
  private static let pollingSeconds: Int = 60

  func logs(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let all = try containers(&docker, of: flags.positional).filter {
      flags.int("index") == 0 || $0.number == flags.int("index")
    }
    let logOptions = try LogOptions(flags, now: docker.system.now())
    var seen = all.map { _ in 0 }
    _ = printNewLines(of: all, seen: &seen, logOptions, appliesFilters: true, &docker)
    guard flags.bool("follow") else { return 0 }
    _ = try follow(
      all, running: all.indices.filter { all[$0].isRunning }, seen: &seen, logOptions, &docker)
    return 0
  }

  /// Follows the logs for `up` without `--detach`. Output from before this command is skipped.
  func attach(
    to services: [ComposeService],
    _ docker: inout DockerClient
  ) throws(Halt) -> Int32 {
    let started = try containers(&docker, of: services.map(\.name))
    let selectedServices = flags.list("attach") + (flags.isSet("attach") ? [] : flags.positional)
    let shown = started.filter { container in
      (selectedServices.isEmpty || selectedServices.contains(container.service)
        || flags.bool("attach-dependencies"))
        && !flags.list("no-attach").contains(container.service)
        && project.model["services"]?[container.service]?["attach"] != false
    }
    docker.showProgress()
    docker.system.print("Attaching to \(shown.map(shortName).joined(separator: ", "))")
    // From here on, interrupting the client stops the containers.
    for container in started { _ = try docker.try(.attach(container.id, .stop)) }
    var seen: [Int] = shown.map { _ in 0 }
    let logOptions = try LogOptions(flags, now: docker.system.now())
    guard
      let status = try follow(
        shown, running: Array(shown.indices), seen: &seen, since: docker.began, logOptions, &docker)
    else { return 0 }
    docker.system.print("Aborting on container exit...")
    for container in try containers(&docker, of: services.map(\.name)).reversed() {
      try stop(container, &docker)
    }
    guard flags.isSet("exit-code-from") else { return status }
    return try containers(&docker, of: [flags.string("exit-code-from")]).first?.exitCode ?? 0
  }

  /// Prints the containers' output until all have exited. Returns the exit code of a container
  /// whose exit aborts `up`, or nil if none does.
  ///
  /// `running` holds indices into `all`, and `seen` the position in the log of each container.
  private func follow(
    _ all: [DockerContainer], running: [Int], seen: inout [Int], since start: Instant = .zero,
    _ logOptions: LogOptions,
    _ docker: inout DockerClient
  ) throws(Halt) -> Int32? {
    var running = running
    var polls = 0
    var quietPolls = 0
    while true {
      let states = try docker.containers()
      quietPolls =
        printNewLines(of: all, seen: &seen, since: start, logOptions, &docker) ? 0 : quietPolls + 1
      // Report the containers that have exited since the last round.
      for index in running {
        let current = states.first { $0.id == all[index].id }
        if current?.isRunning == true || current?.state == .restarting { continue }
        let status = current?.exitCode ?? 0
        docker.system.print("\(shortName(all[index])) exited with code \(status)")
        if aborts, status != 0 || !flags.bool("abort-on-container-failure") { return status }
        running.removeAll { $0 == index }
      }
      let logs: [(place: Place, seen: Int)] = running.map {
        (docker.system.place(of: all[$0]), seen[$0])
      }
      let hasProgram: Bool = logs.contains { docker.system.mainProgram(of: $0.place) != nil }
      let isPolling = quietPolls < Self.quietSeconds && polls < Self.pollingSeconds
      // As with `docker logs --follow`, built-in servers offer no output to wait for.
      if !hasProgram, running.isEmpty || !isPolling || polls == 0 && !aborts {
        if !running.isEmpty { docker.system.stopFollowing() }
        return nil
      }
      if hasProgram, running.count == 1 || !isPolling {
        try docker.system.awaitLog(of: logs)
        continue
      }
      polls += 1
      try docker.system.sleep(.seconds(1))
    }
  }

  /// Prints the unseen log lines in time order. Returns false if there are none. `appliesFilters`
  /// selects them with `--tail`, `--since` and `--until`.
  private func printNewLines(
    of all: [DockerContainer], seen: inout [Int], since start: Instant = .zero,
    _ logOptions: LogOptions,
    appliesFilters: Bool = false,
    _ docker: inout DockerClient
  ) -> Bool {
    var lines: [(name: String, piece: Process.Piece)] = []
    for (index, container) in all.enumerated() {
      let place: Place = docker.system.place(of: container)
      let newLines: [Process.Piece] = docker.system.log(at: place, after: &seen[index]).filter {
        $0.at >= start
      }
      lines += (appliesFilters ? logOptions.selectLines(newLines) : newLines).map {
        (shortName(container), $0)
      }
    }
    let width = all.map { shortName($0).count }.max() ?? 0
    for (name, piece) in lines.sorted(by: { $0.piece.at < $1.piece.at }) {
      let padding = String(repeating: " ", count: width - name.count)
      docker.system.write(
        ((flags.bool("no-log-prefix") ? "" : "\(name)\(padding)  | ") + logOptions.text(of: piece))
          .bytes,
        to: docker.system.outputSink)
    }
    return !lines.isEmpty
  }
}
