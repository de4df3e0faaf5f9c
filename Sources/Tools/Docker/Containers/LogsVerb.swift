import Cluster
import Flags
import Resources
import Simulation
import Tree

/// `docker logs`: what a container's program has printed.
struct DockerLogsVerb: DockerVerb {
  let path = ["logs"]
  let aliases = [["container", "logs"]]
  let arguments = "[OPTIONS] CONTAINER"
  let count = WordCount.exactly(1)
  let flags =
    LogChoice.flags + [FlagSpec("follow", "f", .bool)]
  let ineffectiveFlags: [String] = ["details"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let container = try docker.container(flags.positional[0])
    let choice = try LogChoice(flags, now: docker.system.now())
    let place = docker.system.place(of: container)
    let all = docker.system.log(at: place)
    for line in choice.cut(all) { print(line, container, choice, &docker) }
    guard flags.bool("follow"), flags.string("until").isEmpty, container.isRunning else { return 0 }
    guard let program = docker.system.mainProgram(of: place) else {
      try docker.system.awaitInitialization(at: place)
      for line in docker.system.log(at: place).dropFirst(all.count) {
        print(line, container, choice, &docker)
      }
      docker.system.stopFollowing()
      return 0
    }
    var loop: NestedLoop? = docker.system.enterNestedLoop()
    var seen: Int = loop?.state as? Int ?? 0
    while true {
      docker.system.save(seen, in: &loop)
      let news = try docker.system.attached(to: program.pid, seen: seen, forInput: false)
      for line in news.pieces where all.last.map({ line.at > $0.at }) ?? true {
        print(line, container, choice, &docker)
      }
      seen += news.pieces.count
      if news.isOver { return 0 }
    }
  }

  private func print(
    _ line: Process.Piece, _ container: DockerContainer, _ choice: LogChoice,
    _ docker: inout DockerClient
  ) {
    let isOutput = line.stream == .output || container.order.hasTerminal
    docker.system.write(
      choice.text(of: line), to: isOutput ? docker.system.outputSink : docker.system.errorSink)
  }
}

extension MicroTime {
  /// With nine digits, as log drivers write it.
  var nanoseconds: String { (tree.string ?? "").replacing("Z", with: "000Z") }
}
