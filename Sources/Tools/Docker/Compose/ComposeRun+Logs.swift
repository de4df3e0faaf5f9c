import Cluster
import Flags
import Simulation

// The logs of a project's containers, each line with its container's name.
extension ComposeRun {
  /// A process can wait for the output of only one container. So several are polled each second, until they have
  /// been quiet for `quietSeconds` or `pollingSeconds` have passed.
  private static let quietSeconds: Int = 10
  private static let pollingSeconds: Int = 60

  func logs(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let all = try containers(&docker, of: flags.positional).filter {
      flags.int("index") == 0 || $0.number == flags.int("index")
    }
    let choice = try LogChoice(flags, now: docker.system.now())
    var seen = all.map { _ in 0 }
    _ = showNews(of: all, seen: &seen, choice, cuts: true, &docker)
    guard flags.bool("follow") else { return 0 }
    _ = try follow(
      all, running: all.indices.filter { all[$0].isRunning }, seen: &seen, choice, &docker)
    return 0
  }

  /// The foreground part of `up`. Output that containers had printed before is left out.
  func attach(
    to services: [ComposeService], logsBefore before: [DockerContainer],
    _ docker: inout DockerClient
  ) throws(Halt) -> Int32 {
    let started = try containers(&docker, of: services.map(\.name))
    let wanted = flags.list("attach") + (flags.isSet("attach") ? [] : flags.positional)
    let shown = started.filter { container in
      (wanted.isEmpty || wanted.contains(container.service) || flags.bool("attach-dependencies"))
        && !flags.list("no-attach").contains(container.service)
        && project.model["services"]?[container.service]?["attach"] != false
    }
    docker.showProgress()
    docker.system.print("Attaching to \(shown.map(shortName).joined(separator: ", "))")
    for container in started { _ = try docker.try(.attach(container.id, .stop)) }
    var seen = shown.map { container in
      before.contains { $0.id == container.id }
        ? docker.system.log(at: docker.system.place(of: container)).count { $0.at < docker.began }
        : 0
    }
    let choice = try LogChoice(flags, now: docker.system.now())
    guard
      let status = try follow(shown, running: Array(shown.indices), seen: &seen, choice, &docker)
    else { return 0 }
    docker.system.print("Aborting on container exit...")
    for container in try containers(&docker, of: services.map(\.name)).reversed() {
      try stop(container, &docker)
    }
    guard flags.isSet("exit-code-from") else { return status }
    return try containers(&docker, of: [flags.string("exit-code-from")]).first?.exitCode ?? 0
  }

  /// Shows what containers print until all have exited. Returns the status of one whose exit aborts `up`.
  private func follow(
    _ all: [DockerContainer], running: [Int], seen: inout [Int], _ choice: LogChoice,
    _ docker: inout DockerClient
  ) throws(Halt) -> Int32? {
    var running = running
    var polls = 0
    var quiet = 0
    while true {
      let states = try docker.containers()
      quiet = showNews(of: all, seen: &seen, choice, &docker) ? 0 : quiet + 1
      for index in running {
        let now = states.first { $0.id == all[index].id }
        if now?.isRunning == true || now?.state == .restarting { continue }
        let status = now?.exitCode ?? 0
        docker.system.print("\(shortName(all[index])) exited with code \(status)")
        if aborts, status != 0 || !flags.bool("abort-on-container-failure") { return status }
        running.removeAll { $0 == index }
      }
      var programs: [(index: Int, pid: Int)] = []
      for index in running {
        guard let program = docker.system.mainProgram(of: docker.system.place(of: all[index]))
        else {
          continue
        }
        let decidesStatus = all[index].service == flags.string("exit-code-from")
        programs.insert((index, program.pid), at: decidesStatus ? 0 : programs.count)
      }
      let isPolling = quiet < Self.quietSeconds && polls < Self.pollingSeconds
      // As with `docker logs --follow`, built-in servers offer no output to wait for.
      if programs.isEmpty, running.isEmpty || !isPolling || polls == 0 && !aborts {
        if !running.isEmpty { docker.system.stopFollowing() }
        return nil
      }
      if let (index, pid) = programs.first, running.count == 1 || !isPolling,
        try !docker.system.attached(to: pid, seen: seen[index], forInput: false).isOver
      {
        continue
      }
      polls += 1
      try docker.system.sleep(.seconds(1))
    }
  }

  /// Prints what is new in the logs, in the order of time. False if there is nothing.
  private func showNews(
    of all: [DockerContainer], seen: inout [Int], _ choice: LogChoice, cuts: Bool = false,
    _ docker: inout DockerClient
  ) -> Bool {
    var lines: [(name: String, piece: Process.Piece)] = []
    for (index, container) in all.enumerated() {
      let log = docker.system.log(at: docker.system.place(of: container))
      let news = Array(log.dropFirst(seen[index]))
      lines += (cuts ? choice.cut(news) : news).map { (shortName(container), $0) }
      seen[index] = log.count
    }
    let width = all.map { shortName($0).count }.max() ?? 0
    for (name, piece) in lines.sorted(by: { $0.piece.at < $1.piece.at }) {
      let padding = String(repeating: " ", count: width - name.count)
      docker.system.write(
        (flags.bool("no-log-prefix") ? "" : "\(name)\(padding)  | ") + choice.text(of: piece),
        to: docker.system.outputSink)
    }
    return !lines.isEmpty
  }
}
