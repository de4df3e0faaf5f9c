import Cluster
import Flags
import Resources
import Simulation
import Tree

/// The options of `docker run` and `docker create`, and the order that they make.
enum OrderFlags {
  static let all: [FlagSpec] = [
    FlagSpec(
      "add-host", nil, .stringArray,
      help: Text("Another line of /etc/hosts, as NAME:ADDRESS.", "在 /etc/hosts 中增加一行：名称:地址。")),
    FlagSpec("cap-add", nil, .stringArray), FlagSpec("cap-drop", nil, .stringArray),
    FlagSpec("cidfile"),
    FlagSpec("cpus", nil, help: Text("Processors that it may use, as 0.5.", "可用的 CPU 数，例如 0.5。")),
    FlagSpec("dns", nil, .stringArray),
    FlagSpec("dns-search", nil, .stringArray), FlagSpec("dns-option", nil, .stringArray),
    FlagSpec("dns-opt", nil, .stringArray), FlagSpec("label-file", nil, .stringArray),
    FlagSpec("net-alias", nil, .stringArray),
    FlagSpec(
      "entrypoint", nil, help: Text("Replaces the image's entrypoint.", "替换镜像的 ENTRYPOINT。")),
    FlagSpec("env", "e", .stringArray, help: Text("A variable, as NAME=VALUE.", "环境变量：名称=值。")),
    FlagSpec("env-file", nil, .stringArray, help: Text("A file of variables.", "环境变量文件。")),
    FlagSpec("expose", nil, .stringArray),
    FlagSpec("group-add", nil, .stringArray),
    FlagSpec("health-cmd", nil, help: Text("A command that tells whether it is well.", "健康检查命令。")),
    FlagSpec("health-interval", nil, .duration), FlagSpec("health-retries", nil, .int),
    FlagSpec("health-start-interval", nil, .duration),
    FlagSpec("health-start-period", nil, .duration), FlagSpec("health-timeout", nil, .duration),
    FlagSpec("hostname", "h", help: Text("Its host name.", "主机名。")),
    FlagSpec(
      "init", nil, .bool,
      help: Text("Run an init process that forwards signals.", "运行一个转发信号的 init 进程。")),
    FlagSpec("interactive", "i", .bool, help: Text("Pass standard input on.", "传入标准输入。")),
    FlagSpec("ip"),
    FlagSpec("label", "l", .stringArray, help: Text("A label, as NAME=VALUE.", "标签：名称=值。")),
    FlagSpec("link", nil, .stringArray),

    FlagSpec("memory", "m", help: Text("Memory that it may use, as 256m.", "内存上限，例如 256m。")),
    FlagSpec("memory-swap"),
    FlagSpec(
      "mount", nil, .stringArray,
      help: Text("Mounts a volume, a folder or a tmpfs.", "挂载卷、目录或 tmpfs。")),
    FlagSpec("name", nil, help: Text("Its name.", "容器名。")),
    FlagSpec(
      "network", nil, .stringArray, help: Text("The network that it joins.", "加入的网络。")),
    FlagSpec("net", nil, .stringArray),
    FlagSpec(
      "network-alias", nil, .stringArray, help: Text("Another name in that network.", "在该网络中的别名。")),
    FlagSpec("no-healthcheck", nil, .bool),
    FlagSpec("privileged", nil, .bool),
    FlagSpec(
      "publish", "p", .stringArray,
      help: Text(
        "A port of the host that leads to one of the container, as 8080:80.",
        "把主机端口映射到容器端口，例如 8080:80。")),
    FlagSpec("publish-all", "P", .bool, help: Text("Publish every exposed port.", "发布所有暴露的端口。")),
    FlagSpec("pull", nil, default: "missing"), FlagSpec("quiet", "q", .bool),
    FlagSpec("read-only", nil, .bool, help: Text("Its own files cannot be written.", "根文件系统只读。")),
    FlagSpec(
      "restart", nil, default: "no",
      help: Text(
        "When dockerd starts it again: no, on-failure[:N], always, unless-stopped.",
        "重启策略：no、on-failure[:N]、always、unless-stopped。")),
    FlagSpec("rm", nil, .bool, help: Text("Remove it when it ends.", "结束后删除容器。")),
    FlagSpec("stop-signal"), FlagSpec("stop-timeout", nil, .int, default: "10"),
    FlagSpec("tmpfs", nil, .stringArray),
    FlagSpec("tty", "t", .bool, help: Text("A terminal for its program.", "分配终端。")),
    FlagSpec("user", "u", help: Text("Whom it runs as.", "运行用户。")),
    FlagSpec(
      "volume", "v", .stringArray,
      help: Text("A volume or a folder of the host, as SOURCE:FOLDER[:ro].", "挂载卷或主机目录：来源:目录[:ro]。")
    ),
    FlagSpec("volumes-from", nil, .stringArray),
    FlagSpec("cpu-period", nil, .int, default: "100000"), FlagSpec("cpu-quota", nil, .int),
    FlagSpec("workdir", "w", help: Text("The folder that it starts in.", "工作目录。")),
  ]

  /// The order that a line's flags and words make; a mistake ends the program in docker's words.
  static func order(
    _ flags: ParsedFlags, _ docker: inout DockerClient
  ) throws(Halt) -> DockerCreateOptions {
    var order = DockerCreateOptions()
    order.image = flags.positional.first ?? ""
    order.command = Array(flags.positional.dropFirst())
    order.name = flags.string("name")
    if flags.isSet("entrypoint") {
      let text = flags.string("entrypoint")
      order.entrypoint = text.isEmpty ? [] : [text]
    }
    var labels: [String] = []
    for path in flags.list("label-file") {
      labels += try EnvFile.read(path, inherits: false, &docker)
    }
    order.labels = StringMap((labels + flags.list("label")).map(pair))
    order.folder = flags.string("workdir")
    order.user = flags.string("user")
    order.hostName = flags.string("hostname")
    order.hasTerminal = flags.bool("tty")
    order.isInteractive = flags.bool("interactive")
    order.publishesAll = flags.bool("publish-all")
    order.usesInit = flags.bool("init")
    order.groups = flags.list("group-add")
    order.isRemovedAtEnd = flags.bool("rm")
    order.isReadOnly = flags.bool("read-only")
    order.isPrivileged = flags.bool("privileged")
    order.addedCapabilities = flags.list("cap-add")
    order.droppedCapabilities = flags.list("cap-drop")
    order.stopSignal = flags.string("stop-signal")
    order.stopSeconds = Int64(flags.int("stop-timeout"))
    order.environment = try EnvFile.variables(
      files: flags.list("env-file"), words: flags.list("env"), &docker)
    for text in flags.list("volume") { order.mounts.append(try volume(text, &docker)) }
    for text in flags.list("mount") { order.mounts.append(try mount(text, &docker)) }
    order.mounts += flags.list("tmpfs").map(tmpfs)
    order.volumesFrom = flags.list("volumes-from")
    try applyNetworks(flags, to: &order, &docker)
    order.limits.memory = try bytes(flags.string("memory"), flag: "-m, --memory")
    order.limits.swap = try swap(flags.string("memory-swap"))
    order.limits.cpu = try processors(flags.string("cpus"))
    order.limits.cpu = quota(flags) ?? order.limits.cpu
    order.limits.restart = try restart(flags.string("restart"))
    if order.isRemovedAtEnd, order.limits.restart.policy != .no {
      throw problem("conflicting options: cannot specify both --restart and --rm")
    }
    if flags.bool("no-healthcheck"), flags.order.contains(where: { $0.hasPrefix("health-") }) {
      throw docker.problem("--no-healthcheck conflicts with --health-* options")
    }
    order.health = health(flags)
    guard ["always", "missing", "never"].contains(flags.string("pull")) else {
      throw docker.problem(
        "invalid pull option: '\(flags.string("pull"))': must be one of \"always\", \"missing\" or \"never\""
      )
    }
    return order
  }

  static func problem(_ text: String) -> Halt {
    .exit(125, "docker: \(text)\n\nRun 'docker run --help' for more information")
  }

  static func pair(_ text: String) -> (String, String) {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    return (String(parts[0]), parts.count > 1 ? String(parts[1]) : "")
  }
}
