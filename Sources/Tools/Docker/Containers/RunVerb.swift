import Cluster
import Flags
import Messages
import Simulation

/// `docker run`: makes a container, starts it, and shows what it prints until it ends.
struct RunVerb: DockerVerb {
  let path = ["run"]
  let aliases = [["container", "run"]]
  let arguments = "[OPTIONS] IMAGE [COMMAND] [ARG...]"
  let count = WordCount.atLeast(1)
  let stopsAtWord = true
  let flags =
    OrderFlags.all + [
      FlagSpec("detach", "d", .bool), FlagSpec("sig-proxy", nil, .bool, default: "true"),
    ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    var order = try OrderFlags.order(flags, &docker)
    order.isExpectedToEnd = !flags.bool("detach")
    if order.hasTerminal, order.isInteractive, !flags.bool("detach"), !docker.input.isEmpty {
      docker.system.explain(
        Reason(
          .command, .invalid(.flag("--tty")),
          Text(
            "-t needs a terminal, but the input comes from a pipe or a file", "-t 需要终端，但输入来自管道或文件"),
          fix: Text("Use -i without -t", "只用 -i，不用 -t")))
      throw .failure("the input device is not a TTY")
    }
    let id = try CreateVerb.create(order, flags, &docker)
    let isDetached = flags.bool("detach")
    let printed = isDetached ? nil : try docker.container(id)
    let isPiped: Bool = printed.map { docker.openPipe(to: $0) } ?? false
    if case .failure(let refusal) = try docker.try(.start(id)) { throw Self.failure(refusal) }
    guard let container = printed else {
      docker.system.print(id)
      return 0
    }
    return try DockerAttachment(
      container: container, isInteractive: order.isInteractive, hasTerminal: order.hasTerminal,
      passesSignals: flags.bool("sig-proxy"), isPiped: isPiped
    ).run(&docker)
  }

  /// The end of a `docker run` that the engine refused, with docker's exit status: 127, 126 or 125.
  static func failure(_ refusal: DockerRefusal) -> Halt {
    let text = refusal.message
    let isMissing =
      text.contains("executable file not found") || text.contains("no such file or directory")
    let isDenied = text.contains("permission denied") || text.contains("is a directory")
    let status: Int32 = isMissing ? 127 : isDenied ? 126 : 125
    return .exit(
      status,
      "docker: Error response from daemon: \(text)\n\nRun 'docker run --help' for more information")
  }
}

/// `docker create`: a container that does not run yet.
struct CreateVerb: DockerVerb {
  let path = ["create"]
  let aliases = [["container", "create"]]
  let arguments = "[OPTIONS] IMAGE [COMMAND] [ARG...]"
  let count = WordCount.atLeast(1)
  let stopsAtWord = true
  let flags = OrderFlags.all

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let order = try OrderFlags.order(flags, &docker)
    docker.system.print(try Self.create(order, flags, &docker))
    return 0
  }

  /// Makes the container, and fetches its image first where the machine has none.
  static func create(
    _ order: DockerCreateOptions, _ flags: ParsedFlags, _ docker: inout DockerClient
  ) throws(Halt) -> String {
    if let problem = Reference.problem(order.image) {
      docker.system.explain(
        Reason(
          .command, .invalid(.image(order.image)),
          Text(
            "Docker takes `\(order.image)` as the image, but that is not a lowercase NAME[:TAG]",
            "Docker 把 `\(order.image)` 当作镜像名，但它不是小写的 名称[:标签]"),
          fix: Text(
            "Correct it, or look for an empty variable or an unquoted space before it",
            "改正它，或检查它前面是否有空变量或未加引号的空格")))
      throw docker.problem(problem)
    }
    let idFile = flags.string("cidfile")
    if !idFile.isEmpty, case .text = try docker.system.find(idFile) {
      throw docker.problem(
        "container ID file found, make sure the other container isn't running or delete \(idFile)")
    }
    if flags.string("pull") == "always" { try pull(order.image, flags, &docker) }
    for _ in 0..<2 {
      switch try docker.try(.create(order)) {
      case .success(.text(let id)):
        if !idFile.isEmpty { docker.system.writeFile(idFile, id) }
        return id
      case .success: break
      case .failure(let refusal):
        if case .missing(.object, _)? = refusal.rule { throw RunVerb.failure(refusal) }
        guard refusal.status == 404,
          flags.string("pull") != "never"
        else { throw RunVerb.failure(refusal) }
        docker.system.printError(
          "Unable to find image '\(FamiliarName.text(order.image))' locally")
        try pull(order.image, flags, &docker)
      }
    }
    throw OrderFlags.problem("Error response from daemon: No such image: \(order.image)")
  }

  private static func pull(
    _ image: String, _ flags: ParsedFlags, _ docker: inout DockerClient
  ) throws(Halt) {
    let sink = docker.system.outputSink
    docker.system.outputSink = docker.system.errorSink
    defer { docker.system.outputSink = sink }
    if case .failure(let refusal) = try PullVerb.pull(image, isQuiet: flags.bool("quiet"), &docker)
    {
      throw RunVerb.failure(refusal)
    }
  }
}
