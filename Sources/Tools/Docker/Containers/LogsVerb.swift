import Cluster
import Flags
import Resources
import Simulation
import Tree

/// `docker logs`: prints a container's output, and follows it with `--follow`.
struct DockerLogsVerb: DockerVerb {
  let path = ["logs"]
  let aliases = [["container", "logs"]]
  let arguments = "[OPTIONS] CONTAINER"
  let count = PositionalCount.exactly(1)
  let flags =
    LogOptions.flags + [FlagSpec("follow", "f", .bool)]
  let ineffectiveFlags: [String] = ["details"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let container = try docker.container(flags.positional[0])
    let logOptions = try LogOptions(flags, now: docker.system.now())
    let place = docker.system.place(of: container)
    var seen: Int = 0
    for line in logOptions.selectLines(docker.system.log(at: place, after: &seen, isVerbatim: true))
    {
      print(line, container, logOptions, &docker)
    }
    guard flags.bool("follow"), flags.string("until").isEmpty, container.isRunning else { return 0 }
    // A built-in server has no process to follow, so show its startup log and stop.
    guard let program = docker.system.mainProgram(of: place) else {
      try docker.system.awaitInitialization(at: place)
      for line in docker.system.log(at: place, after: &seen, isVerbatim: true) {
        print(line, container, logOptions, &docker)
      }
      docker.system.stopFollowing()
      return 0
    }
    // A command that waits resumes by running again from its start. Saving `seen`, the count of
    // output pieces so far, lets it skip the iterations that have finished.
    var loop: NestedLoop? = docker.system.enterNestedLoop()
    seen = loop?.state as? Int ?? seen
    while true {
      docker.system.save(seen, in: &loop)
      let update = try docker.system.attached(to: program.pid, seen: seen, forInput: false)
      for line in update.pieces {
        print(line, container, logOptions, &docker)
      }
      seen = update.seen
      if update.isOver { return 0 }
    }
  }

  private func print(
    _ line: Process.Piece, _ container: DockerContainer, _ logOptions: LogOptions,
    _ docker: inout DockerClient
  ) {
    let isOutput = line.stream == .output || container.createOptions.hasTerminal
    docker.system.write(
      logOptions.text(of: line).bytes,
      to: isOutput ? docker.system.outputSink : docker.system.errorSink)
  }
}

extension MicroTime {
  /// The RFC 3339 timestamp with nine fractional digits, as log drivers write it.
  var nanoseconds: String { (tree.string ?? "").replacing("Z", with: "000Z") }
}
