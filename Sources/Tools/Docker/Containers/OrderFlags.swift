import Cluster
import Flags
import Resources
import Simulation
import Tree

/// The options of `docker run` and `docker create`, and the order that they make.
enum OrderFlags {
  static let all: [FlagSpec] = felt + settings + listedSettings

  private static let felt: [FlagSpec] = [
    FlagSpec(
      "add-host", nil, .stringArray,
      help: Text("Another line of /etc/hosts, as NAME:ADDRESS.", "在 /etc/hosts 中增加一行：名称:地址。")),
    FlagSpec("cap-add", nil, .stringArray), FlagSpec("cap-drop", nil, .stringArray),
    FlagSpec("cidfile"), FlagSpec("cpu-shares", "c", .int),
    FlagSpec("cpus", nil, help: Text("Processors that it may use, as 0.5.", "可用的 CPU 数，例如 0.5。")),
    FlagSpec("cpuset-cpus"), FlagSpec("device", nil, .stringArray),
    FlagSpec("dns", nil, .stringArray),
    FlagSpec("dns-search", nil, .stringArray), FlagSpec("domainname"),
    FlagSpec(
      "entrypoint", nil, help: Text("Replaces the image's entrypoint.", "替换镜像的 ENTRYPOINT。")),
    FlagSpec("env", "e", .stringArray, help: Text("A variable, as NAME=VALUE.", "环境变量：名称=值。")),
    FlagSpec("env-file", nil, .stringArray, help: Text("A file of variables.", "环境变量文件。")),
    FlagSpec("expose", nil, .stringArray), FlagSpec("gpus"),
    FlagSpec("group-add", nil, .stringArray),
    FlagSpec("health-cmd", nil, help: Text("A command that tells whether it is well.", "健康检查命令。")),
    FlagSpec("health-interval", nil, .duration), FlagSpec("health-retries", nil, .int),
    FlagSpec("health-start-interval", nil, .duration),
    FlagSpec("health-start-period", nil, .duration), FlagSpec("health-timeout", nil, .duration),
    FlagSpec("hostname", "h", help: Text("Its host name.", "主机名。")),
    FlagSpec("init", nil, .bool),
    FlagSpec("interactive", "i", .bool, help: Text("Pass standard input on.", "传入标准输入。")),
    FlagSpec("ip"), FlagSpec("ipc"),
    FlagSpec("label", "l", .stringArray, help: Text("A label, as NAME=VALUE.", "标签：名称=值。")),
    FlagSpec("link", nil, .stringArray), FlagSpec("log-driver"),
    FlagSpec("log-opt", nil, .stringArray),
    FlagSpec("mac-address"),
    FlagSpec("memory", "m", help: Text("Memory that it may use, as 256m.", "内存上限，例如 256m。")),
    FlagSpec("memory-reservation"), FlagSpec("memory-swap"),
    FlagSpec(
      "mount", nil, .stringArray,
      help: Text("Mounts a volume, a folder or a tmpfs.", "挂载卷、目录或 tmpfs。")),
    FlagSpec("name", nil, help: Text("Its name.", "容器名。")),
    FlagSpec(
      "network", nil, default: "default", help: Text("The network that it joins.", "加入的网络。")),
    FlagSpec("net", nil, default: "default"),
    FlagSpec(
      "network-alias", nil, .stringArray, help: Text("Another name in that network.", "在该网络中的别名。")),
    FlagSpec("no-healthcheck", nil, .bool), FlagSpec("oom-kill-disable", nil, .bool),
    FlagSpec("pid"), FlagSpec("pids-limit", nil, .int), FlagSpec("platform"),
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
    FlagSpec("security-opt", nil, .stringArray), FlagSpec("shm-size"),
    FlagSpec("stop-signal"), FlagSpec("stop-timeout", nil, .int, default: "10"),
    FlagSpec("sysctl", nil, .stringArray), FlagSpec("tmpfs", nil, .stringArray),
    FlagSpec("tty", "t", .bool, help: Text("A terminal for its program.", "分配终端。")),
    FlagSpec("ulimit", nil, .stringArray),
    FlagSpec("user", "u", help: Text("Whom it runs as.", "运行用户。")), FlagSpec("userns"),
    FlagSpec(
      "volume", "v", .stringArray,
      help: Text("A volume or a folder of the host, as SOURCE:FOLDER[:ro].", "挂载卷或主机目录：来源:目录[:ro]。")
    ),
    FlagSpec("volumes-from", nil, .stringArray),
    FlagSpec("cpu-period", nil, .int, default: "100000"), FlagSpec("cpu-quota", nil, .int),
    FlagSpec("workdir", "w", help: Text("The folder that it starts in.", "工作目录。")),
  ]

  /// Fine settings of the kernel and the runtime, on which nothing in the model depends.
  private static let settings: [FlagSpec] = [
    "blkio-weight", "cgroup-parent", "cgroupns", "cpu-rt-period", "cpu-rt-runtime", "cpuset-mems",
    "disable-content-trust", "ip6", "isolation", "kernel-memory", "memory-swappiness",
    "oom-score-adj", "runtime", "uts", "volume-driver",
  ].map { name in FlagSpec(name) }

  private static let listedSettings: [FlagSpec] = [
    "annotation", "blkio-weight-device", "device-cgroup-rule", "device-read-bps",
    "device-read-iops", "device-write-bps", "device-write-iops", "dns-option", "label-file",
    "link-local-ip", "storage-opt",
  ].map { name in FlagSpec(name, nil, .stringArray) }

  /// The order that a line's flags and words make; a mistake ends the program in docker's words.
  static func order(
    _ flags: ParsedFlags, _ docker: inout DockerClient
  ) throws(Halt) -> DockerOrder {
    var order = DockerOrder()
    order.image = flags.positional.first ?? ""
    order.command = Array(flags.positional.dropFirst())
    order.name = flags.string("name")
    if flags.isSet("entrypoint") {
      let text = flags.string("entrypoint")
      order.entrypoint = text.isEmpty ? [] : [text]
    }
    order.labels = StringMap(flags.list("label").map(pair))
    order.folder = flags.string("workdir")
    order.user = flags.string("user")
    order.hostName = flags.string("hostname")
    order.hasTerminal = flags.bool("tty")
    order.isInteractive = flags.bool("interactive")
    order.publishesAll = flags.bool("publish-all")
    order.exposed = flags.list("expose").map { $0.contains("/") ? $0 : $0 + "/tcp" }
    order.network = flags.isSet("network") ? flags.string("network") : flags.string("net")
    order.aliases = flags.list("network-alias")
    order.address = flags.string("ip")
    order.isRemovedAtEnd = flags.bool("rm")
    order.isReadOnly = flags.bool("read-only")
    order.isPrivileged = flags.bool("privileged")
    order.addedCapabilities = flags.list("cap-add")
    order.droppedCapabilities = flags.list("cap-drop")
    order.hosts = flags.list("add-host")
    order.stopSignal = flags.string("stop-signal")
    order.stopSeconds = Int64(max(0, flags.int("stop-timeout")))
    order.environment = try variables(flags, &docker)
    for text in flags.list("publish") { order.ports += try ports(text) }
    for text in flags.list("volume") { order.mounts.append(try volume(text, &docker)) }
    for text in flags.list("mount") { order.mounts.append(try mount(text)) }
    for text in flags.list("tmpfs") {
      order.mounts.append(
        DockerMount(.tmpfs, source: "", target: String(text.prefix { $0 != ":" })))
    }
    for name in flags.list("volumes-from") {
      let parts = name.split(separator: ":").map(String.init)
      let other = try docker.container(parts.first ?? name)
      order.mounts += other.mounts.map { mount in
        var mount = mount
        mount.isReadOnly = mount.isReadOnly || parts.last == "ro"
        return mount
      }
    }
    for link in flags.list("link") {
      // The old way to give another container a name: a line of /etc/hosts.
      let parts = link.split(separator: ":").map(String.init)
      let other = try docker.container(parts.first ?? link)
      guard other.isRunning, let address = other.endpoints.first?.address else {
        throw .exit(
          125,
          "docker: Error response from daemon: Cannot link to a non running container: /\(other.name) AS /\(parts.last ?? link)"
        )
      }
      order.hosts.append("\(parts.last ?? link):\(address)")
      if parts.last != other.name { order.hosts.append("\(other.name):\(address)") }
    }
    order.limits.memory = try bytes(flags.string("memory"), flag: "-m, --memory")
    order.limits.swap = try swap(flags.string("memory-swap"))
    order.limits.cpu = try processors(flags.string("cpus"))
    if flags.isSet("cpu-quota") {
      order.limits.cpu =
        Int64(flags.int("cpu-quota")) * 1000 / Int64(max(1, flags.int("cpu-period")))
    }
    order.limits.restart = try restart(flags.string("restart"))
    if order.isRemovedAtEnd, order.limits.restart.policy != .no {
      throw problem("conflicting options: cannot specify both --restart and --rm")
    }
    order.health = health(flags)
    return order
  }

  static func problem(_ text: String) -> Halt {
    .exit(125, "docker: \(text)\n\nRun 'docker run --help' for more information")
  }

  static func pair(_ text: String) -> (String, String) {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    return (String(parts[0]), parts.count > 1 ? String(parts[1]) : "")
  }

  /// Variables of files first, then those of the line; a name alone takes the value of the shell.
  private static func variables(
    _ flags: ParsedFlags, _ docker: inout DockerClient
  ) throws(Halt) -> [String] {
    var result: [String] = []
    for path in flags.list("env-file") {
      guard case .text(let text) = try docker.system.find(path) else {
        throw problem("open \(path): no such file or directory")
      }
      result += text.split(separator: "\n").map(String.init).filter { !$0.hasPrefix("#") }
    }
    result += flags.list("env")
    let known = docker.system.session.environment
    return result.compactMap { text in
      if text.contains("=") { return text }
      return known[text].map { "\(text)=\($0)" }
    }
  }
}
