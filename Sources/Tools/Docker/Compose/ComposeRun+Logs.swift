import Cluster
import Flags
import Resources
import Simulation

// The logs of a project's containers, each line with its container's name.
extension ComposeRun {
  func logs(_ docker: inout DockerClient) throws(Halt) -> Int32 {
    let all = try containers(&docker, of: flags.positional)
    let choice = try LogChoice(flags, now: docker.system.now())
    if flags.bool("follow") { return try follow(all, choice: choice, &docker) }
    var lines: [(name: String, piece: Process.Piece)] = []
    for container in all {
      for piece in choice.cut(docker.system.log(at: docker.system.place(of: container))) {
        lines.append((Self.shortName(container), piece))
      }
    }
    show(lines, width: width(all), choice, &docker)
    return 0
  }

  private func width(_ all: [DockerContainer]) -> Int {
    all.map { Self.shortName($0).count }.max() ?? 0
  }

  private func show(
    _ lines: [(name: String, piece: Process.Piece)], width: Int, _ choice: LogChoice?,
    _ docker: inout DockerClient
  ) {
    let hasNames = !flags.isKnown("no-log-prefix") || !flags.bool("no-log-prefix")
    let ordered = lines.enumerated().sorted {
      ($0.element.piece.at, $0.offset) < ($1.element.piece.at, $1.offset)
    }
    for (_, line) in ordered {
      let padding = String(repeating: " ", count: width - line.name.count)
      docker.system.write(
        (hasNames ? "\(line.name)\(padding)  | " : "")
          + (choice?.text(of: line.piece) ?? line.piece.text), to: docker.system.outputSink)
    }
  }

  /// Shows what containers print until the last of them has ended.
  func follow(
    _ all: [DockerContainer], choice: LogChoice? = nil, _ docker: inout DockerClient
  ) throws(Halt) -> Int32 {
    let width = width(all)
    var seen = all.map { _ in 0 }
    var left = all.indices.filter { all[$0].isRunning }
    var isFirst = true
    while true {
      var lines: [(name: String, piece: Process.Piece)] = []
      for place in all.indices {
        let log = docker.system.log(at: docker.system.place(of: all[place]))
        let news = Array(log.dropFirst(seen[place]))
        lines += (isFirst ? choice?.cut(news) ?? news : news).map {
          (Self.shortName(all[place]), $0)
        }
        seen[place] = log.count
      }
      isFirst = false
      show(lines, width: width, choice, &docker)
      guard let first = left.first else { return 0 }
      guard let program = docker.system.mainProgram(of: docker.system.place(of: all[first])) else {
        left.removeFirst()
        continue
      }
      if try docker.system.attached(to: program.pid, seen: seen[first], forInput: false).isOver {
        docker.system.print(
          "\(Self.shortName(all[first])) exited with code \(try docker.system.end(of: program.pid)?.status ?? 0)"
        )
        left.removeFirst()
      }
    }
  }
}
