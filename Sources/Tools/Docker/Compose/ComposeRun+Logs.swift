import Cluster
import Flags
import Simulation

// Prints and follows the logs of a project's containers, with each line prefixed by its container,
// for `compose logs` and a foreground `up`. A container runs either a simulated process
// (`mainProgram`), whose next output can be awaited, or a built-in server such as nginx, which has
// no process and only appends to its log.
extension ComposeRun {
  /// A process can wait for the output of only one container, so several containers are polled each
  /// second. Polling ends after `quietSeconds` without output, or after `pollingSeconds` in total.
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

  /// Follows the logs for `up` without `--detach`. For containers in `before`, output from before
  /// this command is skipped.
  func attach(
    to services: [ComposeService], logsBefore before: [DockerContainer],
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
    var seen = shown.map { container in
      before.contains { $0.id == container.id }
        ? docker.system.log(at: docker.system.place(of: container)).count { $0.at < docker.began }
        : 0
    }
    let logOptions = try LogOptions(flags, now: docker.system.now())
    guard
      let status = try follow(
        shown, running: Array(shown.indices), seen: &seen, logOptions, &docker)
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
  /// `running` holds indices into `all`, and `seen` counts the printed log lines of each container.
  private func follow(
    _ all: [DockerContainer], running: [Int], seen: inout [Int], _ logOptions: LogOptions,
    _ docker: inout DockerClient
  ) throws(Halt) -> Int32? {
    var running = running
    var polls = 0
    var quietPolls = 0
    while true {
      let states = try docker.containers()
      quietPolls = printNewLines(of: all, seen: &seen, logOptions, &docker) ? 0 : quietPolls + 1
      // Report the containers that have exited since the last round.
      for index in running {
        let current = states.first { $0.id == all[index].id }
        if current?.isRunning == true || current?.state == .restarting { continue }
        let status = current?.exitCode ?? 0
        docker.system.print("\(shortName(all[index])) exited with code \(status)")
        if aborts, status != 0 || !flags.bool("abort-on-container-failure") { return status }
        running.removeAll { $0 == index }
      }
      // Collect the processes that can be awaited, with that of `--exit-code-from` first.
      var programs: [(index: Int, pid: Int)] = []
      for index in running {
        guard let program = docker.system.mainProgram(of: docker.system.place(of: all[index]))
        else {
          continue
        }
        let decidesStatus = all[index].service == flags.string("exit-code-from")
        programs.insert((index, program.pid), at: decidesStatus ? 0 : programs.count)
      }
      let isPolling = quietPolls < Self.quietSeconds && polls < Self.pollingSeconds
      // As with `docker logs --follow`, built-in servers offer no output to wait for.
      if programs.isEmpty, running.isEmpty || !isPolling || polls == 0 && !aborts {
        if !running.isEmpty { docker.system.stopFollowing() }
        return nil
      }
      // With one container left, or once polling has ended, block until that process prints.
      if let (index, pid) = programs.first, running.count == 1 || !isPolling,
        try !docker.system.attached(to: pid, seen: seen[index], forInput: false).isOver
      {
        continue
      }
      polls += 1
      try docker.system.sleep(.seconds(1))
    }
  }

  /// Prints the unseen log lines in time order. Returns false if there are none. `appliesFilters`
  /// selects them with `--tail`, `--since` and `--until`.
  private func printNewLines(
    of all: [DockerContainer], seen: inout [Int], _ logOptions: LogOptions,
    appliesFilters: Bool = false,
    _ docker: inout DockerClient
  ) -> Bool {
    var lines: [(name: String, piece: Process.Piece)] = []
    for (index, container) in all.enumerated() {
      let log = docker.system.log(at: docker.system.place(of: container))
      let newLines = Array(log.dropFirst(seen[index]))
      lines += (appliesFilters ? logOptions.selectLines(newLines) : newLines).map {
        (shortName(container), $0)
      }
      seen[index] = log.count
    }
    let width = all.map { shortName($0).count }.max() ?? 0
    for (name, piece) in lines.sorted(by: { $0.piece.at < $1.piece.at }) {
      let padding = String(repeating: " ", count: width - name.count)
      docker.system.write(
        (flags.bool("no-log-prefix") ? "" : "\(name)\(padding)  | ") + logOptions.text(of: piece),
        to: docker.system.outputSink)
    }
    return !lines.isEmpty
  }
}
