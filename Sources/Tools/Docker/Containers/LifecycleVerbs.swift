import Cluster
import Flags

/// A command that sends one request for each named container: `stop`, `restart`, `kill`, `pause`,
/// `unpause` or `rm`.
struct LifecycleVerb: DockerVerb {
  let path: [String]
  var flags: [FlagSpec] = []
  /// Builds the request from a container's name and the flags.
  let request: @Sendable (String, ParsedFlags) -> DockerRequest

  var aliases: [[String]] {
    path == ["rm"] ? [["container", "rm"], ["container", "remove"]] : [["container"] + path]
  }
  var arguments: String {
    (flags.isEmpty ? "" : "[OPTIONS] ") + "CONTAINER [CONTAINER...]"
  }
  let count = PositionalCount.atLeast(1)

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let request = request
    if flags.isSet("time") {
      docker.system.print("Flag --time has been deprecated, use --timeout instead")
    }
    return try docker.sendForEach(flags.positional, allowsMissing: flags.bool("force")) {
      request($0, flags)
    }
  }

  private static let timeout = FlagSpec("timeout", "t", .int)

  private static let signal = FlagSpec("signal", "s")

  /// Reads `--signal` and `--timeout`, or the deprecated `--time`.
  private static func stopOptions(_ flags: ParsedFlags) -> DockerStopOptions {
    DockerStopOptions(
      seconds: ["timeout", "time"].first(where: flags.isSet).map { Int64(flags.int($0)) },
      signal: flags.isSet("signal") ? flags.string("signal") : nil)
  }

  static let all: [any DockerVerb] = [
    LifecycleVerb(path: ["stop"], flags: [timeout, FlagSpec("time", nil, .int), signal]) {
      .stop($0, stopOptions($1))
    },
    LifecycleVerb(path: ["restart"], flags: [timeout, FlagSpec("time", nil, .int), signal]) {
      .restart($0, stopOptions($1))
    },
    LifecycleVerb(path: ["kill"], flags: [FlagSpec("signal", "s", default: "KILL")]) {
      .kill($0, signal: $1.string("signal"))
    },
    LifecycleVerb(path: ["pause"]) { name, _ in .pause(name) },
    LifecycleVerb(path: ["unpause"]) { name, _ in .unpause(name) },
    LifecycleVerb(
      path: ["rm"], flags: [FlagSpec("force", "f", .bool), FlagSpec("volumes", "v", .bool)]
    ) { .remove($0, force: $1.bool("force"), volumes: $1.bool("volumes")) },
  ]
}

/// `docker start`: starts stopped or newly created containers.
struct StartVerb: DockerVerb {
  let path = ["start"]
  let aliases = [["container", "start"]]
  let arguments = "[OPTIONS] CONTAINER [CONTAINER...]"
  let count = PositionalCount.atLeast(1)
  let flags = [FlagSpec("attach", "a", .bool), FlagSpec("interactive", "i", .bool)]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard flags.bool("attach") || flags.bool("interactive") else {
      let status = try docker.sendForEach(flags.positional) { .start($0) }
      if status != 0 {
        throw .failure("failed to start containers: \(flags.positional.joined(separator: ", "))")
      }
      return 0
    }
    guard flags.positional.count == 1 else {
      throw .failure("you cannot start and attach multiple containers at once")
    }
    let container = try docker.container(flags.positional[0])
    // Only new output is shown.
    let logStart: Int = docker.system.logRange(at: docker.system.place(of: container)).upperBound
    // Piped input must be connected before the container's process starts.
    let isPiped: Bool = flags.bool("interactive") && docker.openPipe(to: container)
    _ = try docker.ask(.start(container.id))
    return try DockerAttachment(
      container: container, isInteractive: flags.bool("interactive"),
      hasTerminal: container.createOptions.hasTerminal, logStart: logStart, isPiped: isPiped
    ).run(&docker)
  }
}

/// `docker attach`: connects to a running container's standard streams.
struct DockerAttachVerb: DockerVerb {
  let path = ["attach"]
  let aliases = [["container", "attach"]]
  let arguments = "[OPTIONS] CONTAINER"
  let count = PositionalCount.exactly(1)
  let flags = [
    FlagSpec("no-stdin", nil, .bool), FlagSpec("sig-proxy", nil, .bool, default: "true"),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let container = try docker.container(flags.positional[0])
    guard container.isRunning else {
      throw .failure("cannot attach to a stopped container, start it first")
    }
    return try DockerAttachment(
      container: container,
      isInteractive: container.createOptions.isInteractive && !flags.bool("no-stdin"),
      hasTerminal: container.createOptions.hasTerminal, forwardsSignals: flags.bool("sig-proxy"),
      logStart: docker.system.logRange(at: docker.system.place(of: container)).upperBound,
      attachedAt: docker.system.now()
    ).run(&docker)
  }
}

/// `docker wait`: waits for each container to exit, and prints its exit code.
struct DockerWaitVerb: DockerVerb {
  let path = ["wait"]
  let aliases = [["container", "wait"]]
  let arguments = "CONTAINER [CONTAINER...]"
  let count = PositionalCount.atLeast(1)

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    for name in flags.positional {
      if case .ended(let status) = try docker.ask(.wait(name)) {
        docker.system.print(String(status))
      }
    }
    return 0
  }
}

/// `docker rename`.
struct RenameVerb: DockerVerb {
  let path = ["rename"]
  let aliases = [["container", "rename"]]
  let arguments = "CONTAINER NEW_NAME"
  let count = PositionalCount.exactly(2)

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    _ = try docker.ask(.rename(flags.positional[0], flags.positional[1]))
    return 0
  }
}

extension DockerClient {
  /// Asks a yes-or-no question for other verbs, and reads the reply from the terminal or from piped
  /// input.
  mutating func confirms(_ question: String) throws(Halt) -> Bool {
    let answer: String
    if system.context.isInteractive, input.isEmpty {
      answer = try system.readLine(prompt: question) ?? ""
    } else {
      system.print(question)
      answer = input.text
    }
    return answer.lowercased().hasPrefix("y")
  }
}
