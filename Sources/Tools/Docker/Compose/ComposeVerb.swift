import Cluster
import Flags
import Resources

/// `docker compose`: the containers of one file, made and removed together.
struct ComposeVerb: DockerVerb {
  let path = ["compose"]
  let arguments = "[OPTIONS] COMMAND"
  let count = WordCount.any
  let stopsAtWord = true
  let summary = Text("Define and run multi-container applications", "定义并运行多容器应用")
  let flags = [
    FlagSpec("file", "f", .stringArray, help: Text("The compose file.", "compose 文件。")),
    FlagSpec("project-name", "p", help: Text("The project's name.", "项目名。")),
    FlagSpec("project-directory"), FlagSpec("profile", nil, .stringArray),
    FlagSpec("env-file", nil, .stringArray), FlagSpec("progress"),
  ]

  private static let time = FlagSpec("timeout", "t", .int)
  private static let inside = [
    FlagSpec("env", "e", .stringArray), FlagSpec("no-TTY", "T", .bool),
    FlagSpec("interactive", "i", .bool), FlagSpec("tty", "t", .bool), FlagSpec("user", "u"),
    FlagSpec("workdir", "w"), FlagSpec("detach", "d", .bool),
  ]

  private static let exec: [FlagSpec] = inside + [FlagSpec("index", nil, .int, default: "1")]
  private static let once: [FlagSpec] =
    inside + [
      FlagSpec("rm", nil, .bool), FlagSpec("no-deps", nil, .bool), FlagSpec("build", nil, .bool),
      FlagSpec("service-ports", "P", .bool), FlagSpec("name"), FlagSpec("entrypoint"),
      FlagSpec("force-recreate", nil, .bool),
    ]
  private static let logs: [FlagSpec] =
    LogChoice.flags + [
      FlagSpec("follow", "f", .bool), FlagSpec("no-log-prefix", nil, .bool),
      FlagSpec("no-color", nil, .bool),
    ]

  /// The commands with their own flags.
  private static let commands: [String: [FlagSpec]] = [
    "up": [
      FlagSpec("detach", "d", .bool), FlagSpec("build", nil, .bool),
      FlagSpec("scale", nil, .stringArray), FlagSpec("force-recreate", nil, .bool),
      FlagSpec("remove-orphans", nil, .bool), FlagSpec("wait", nil, .bool),
      FlagSpec("no-build", nil, .bool), FlagSpec("pull"), FlagSpec("no-deps", nil, .bool),
      FlagSpec("watch", "w", .bool), FlagSpec("quiet-pull", nil, .bool),
      FlagSpec("abort-on-container-exit", nil, .bool), FlagSpec("no-log-prefix", nil, .bool), time,
    ],
    "down": [
      FlagSpec("volumes", "v", .bool), FlagSpec("remove-orphans", nil, .bool), FlagSpec("rmi"),
      time,
    ],
    "ps": [FlagSpec("all", "a", .bool), .quiet, .format, FlagSpec("services", nil, .bool)],
    "logs": logs,
    "build": [FlagSpec("no-cache", nil, .bool), .quiet, FlagSpec("pull", nil, .bool)],
    "pull": [.quiet], "push": [.quiet], "images": [.quiet], "stop": [time], "start": [],
    "restart": [time],
    "pause": [], "unpause": [], "port": [], "top": [],
    "kill": [FlagSpec("signal", "s", default: "KILL")],
    "rm": [
      FlagSpec("force", "f", .bool), FlagSpec("stop", "s", .bool), FlagSpec("volumes", "v", .bool),
    ],
    "config": [
      FlagSpec("services", nil, .bool), FlagSpec("volumes", nil, .bool),
      FlagSpec("images", nil, .bool), .quiet,
    ],
    "exec": exec, "run": once, "watch": [FlagSpec("no-up", nil, .bool), .quiet],
    "ls": [FlagSpec("all", "a", .bool), .quiet],
    "version": [],
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard let command = flags.positional.first, let specs = Self.commands[command] else {
      if let word = flags.positional.first {
        throw .exit(16, "unknown docker command: \"compose \(word)\"")
      }
      docker.system.print(DockerHelp.text(of: self, docker.system.context.language))
      docker.system.print(Self.list(docker.system.context.language))
      return 0
    }
    if command == "version" {
      docker.system.print("Docker Compose version v2.36.2")
      return 0
    }
    let words = Array(flags.positional.dropFirst())
    let own: ParsedFlags
    do throws(FlagError) {
      own = try FlagParser.parse(
        words, specs, stopsAtWord: command == "exec" || command == "run")
    } catch { throw .exit(16, error.message) }
    if command == "ls" { return try list(own, &docker) }
    let run = ComposeRun(project: try project(flags, &docker), flags: own)
    let status: Int32
    do throws(Halt) { status = try Self.carryOut(command, run, &docker) } catch {
      // A program that only waits is run again from its beginning.
      if case .exit = error { docker.showProgress() }
      throw error
    }
    docker.showProgress()
    return status
  }

  private static func carryOut(
    _ command: String, _ run: ComposeRun, _ docker: inout DockerClient
  ) throws(Halt) -> Int32 {
    switch command {
    case "up": return try run.up(&docker)
    case "down": return try run.down(&docker)
    case "ps": return try run.list(&docker)
    case "logs": return try run.logs(&docker)
    case "build": return try run.build(&docker, always: true)
    case "pull": return try run.pull(&docker)
    case "push": return try run.push(&docker)
    case "images": return try run.listImages(&docker)
    case "exec": return try run.exec(&docker)
    case "run": return try run.runOnce(&docker)
    case "rm": return try run.remove(&docker)
    case "port": return try run.showPort(&docker)
    case "top": return try run.showPrograms(&docker)
    case "watch": return try run.watch(&docker)
    case "config": return run.showConfiguration(&docker)
    default: return try run.change(command, &docker)
    }
  }

  private static let about: KeyValuePairs<String, Text> = [
    "build": Text("Build or rebuild services", "构建服务的镜像"),
    "config": Text(
      "Parse, resolve and render compose file in canonical format", "检查并显示 compose 文件"),
    "down": Text("Stop and remove containers, networks", "停止并删除容器和网络"),
    "exec": Text("Execute a command in a running container", "在运行中的容器里执行命令"),
    "images": Text("List images used by the created containers", "列出容器使用的镜像"),
    "kill": Text("Force stop service containers", "强制停止容器"),
    "logs": Text("View output from containers", "查看容器的输出"),
    "ls": Text("List running compose projects", "列出运行中的项目"),
    "pause": Text("Pause services", "暂停服务"),
    "port": Text("Print the public port for a port binding", "查看端口映射"),
    "ps": Text("List containers", "列出容器"), "pull": Text("Pull service images", "拉取镜像"),
    "push": Text("Push service images", "推送镜像"),
    "restart": Text("Restart service containers", "重启服务"),
    "rm": Text("Removes stopped service containers", "删除已停止的容器"),
    "run": Text("Run a one-off command on a service", "用某个服务运行一次性命令"),
    "start": Text("Start services", "启动服务"), "stop": Text("Stop services", "停止服务"),
    "top": Text("Display the running processes", "查看运行中的进程"),
    "unpause": Text("Unpause services", "恢复服务"),
    "up": Text("Create and start containers", "创建并启动容器"),
    "version": Text("Show the Docker Compose version information", "显示版本"),
    "watch": Text(
      "Watch build context for service and rebuild when files are updated", "文件变化时更新服务"),
  ]

  private static func list(_ language: Language) -> String {
    let rows = about.map { name, text in
      "  \(name)\(String(repeating: " ", count: 12 - name.count))\(text[language])"
    }
    return (language == .english ? "Commands:\n" : "命令：\n") + rows.joined(separator: "\n")
  }

  /// `docker compose ls`: the projects that run.
  private func list(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let all = try docker.containers().filter { $0.isRunning || flags.bool("all") }
    let names = all.compactMap { $0.configuration.labels[ComposeRun.projectLabel] }.sortedByBytes()
      .reduce(into: [String]()) { if $0.last != $1 { $0.append($1) } }
    if flags.bool("quiet") {
      for name in names { docker.system.print(name) }
      return 0
    }
    let rows: [DockerRow] = names.map { name in
      let own = all.filter { $0.configuration.labels[ComposeRun.projectLabel] == name }
      let states = ["running", "paused", "restarting", "exited", "created"].compactMap { state in
        let count = own.count { $0.state.rawValue == state }
        return count == 0 ? nil : "\(state)(\(count))"
      }
      let files = own.first?.configuration.labels[ComposeRun.filesLabel] ?? ""
      return [("ConfigFiles", files), ("Name", name), ("Status", states.joined(separator: ", "))]
    }
    try DockerTable(
      columns: ["Name", "Status", "ConfigFiles"], headings: ["ConfigFiles": "CONFIG FILES"]
    ).print(rows, format: "", &docker, minimum: 20)
    return 0
  }

  private func project(
    _ flags: ParsedFlags, _ docker: inout DockerClient
  ) throws(Halt) -> ComposeProject {
    var environment = docker.system.session.environment
    let given = flags.list("env-file")
    for path in given.isEmpty ? [".env"] : given {
      guard case .text(let text) = try docker.system.find(path) else {
        if given.isEmpty { continue }
        throw .failure("couldn't find env file: \(docker.system.absolute(path))")
      }
      for line in text.split(separator: "\n") where !line.hasPrefix("#") && line.contains("=") {
        let (name, value) = OrderFlags.pair(line.trimmed)
        if environment[name] == nil { environment[name] = BuildVariables.words(value).first ?? "" }
      }
    }
    let profiles =
      flags.list("profile")
      + (environment["COMPOSE_PROFILES"] ?? "").split(separator: ",").map(String.init)
    return try ComposeProject(
      files: try files(flags, &docker), name: flags.string("project-name"), profiles: profiles,
      environment: environment, &docker.system)
  }

  /// The files of the line; without any, the first usual one and what is to be put over it.
  private func files(
    _ flags: ParsedFlags, _ docker: inout DockerClient
  ) throws(Halt) -> [(path: String, text: String)] {
    var found: [(path: String, text: String)] = []
    for file in flags.list("file") {
      guard case .text(let text) = try docker.system.find(file) else {
        throw .failure("open \(docker.system.absolute(file)): no such file or directory")
      }
      found.append((docker.system.absolute(file), text))
    }
    if !found.isEmpty { return found }
    for name in ComposeProject.fileNames {
      guard case .text(let text) = try docker.system.find(name) else { continue }
      found = [(docker.system.absolute(name), text)]
      let over = name.replacing(".y", with: ".override.y")
      if case .text(let text) = try docker.system.find(over) {
        found.append((docker.system.absolute(over), text))
      }
      return found
    }
    throw .failure("no configuration file provided: not found")
  }
}
