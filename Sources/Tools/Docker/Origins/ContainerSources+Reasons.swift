import Cluster
import Files
import Messages
import Resources
import Tree

// The explanations that `why` gives for settings that have no effect on `container`, and for
// startup races between Compose services. `container.createOptions` is what the user asked for,
// `container.configuration` is that merged with the image's defaults, and `container.line` is the
// argument list that runs. `builtLayers` are the layers from the user's own Dockerfile.
extension ContainerSources {
  package func ineffectiveSettings(in world: World) -> [Reason] {
    variableReasons
      + [missedVariable(in: world), ignoredCommand, unexpandedVariable].compactMap { $0 }
  }

  /// Explains a `$NAME` in the container's command that stays literal because no shell runs it.
  private var unexpandedVariable: Reason? {
    let words: [String] = container.line
    // A shell, an interpreter's inline script (`-c`, `-e`) or envsubst may expand the name itself.
    guard !words.contains(where: { $0.hasSuffix("sh") || ["-c", "-e", "envsubst"].contains($0) }),
      let name = words.flatMap({ references(in: .string($0)) }).first(where: {
        container.configuration.variables[$0.name] != nil
      })?.name
    else { return nil }
    let line: String = ContainerAccount.shown(words)
    return Reason(
      subject, .invalid(.command, value: "$" + name),
      Text(
        "Container \(container.name) runs \(line) without a shell, so nothing expands $\(name)",
        "容器 \(container.name) 运行 \(line) 时没有经过 shell，因此 $\(name) 不会被展开"),
      fix: Text("Run the line with sh -c, or use the shell form", "用 sh -c 运行这一行，或改用 shell 形式"),
      evidence: [
        Evidence("docker inspect -f '{{.Path}} {{.Args}}' " + container.name, shows: name),
        environment(showing: name),
      ])
  }

  /// The variables that `.env` or the Dockerfile sets but that the container does not have.
  package var withheldVariables: [String] {
    let variables: StringMap = container.configuration.variables
    return (sources.interpolated.map(\.name) + buildVariables.map(\.name)).filter {
      variables[$0] == nil && !$0.hasPrefix("COMPOSE_")
    }
  }

  /// True for a variable of `.env` that no Compose file interpolates.
  package func isUnused(_ name: String) -> Bool {
    sources.interpolated.contains { $0.name == name }
      && !sources.documents.values.contains { references(in: $0).contains { $0.name == name } }
  }

  /// Explains one of the `withheldVariables` that the container's command or script reads.
  private func missedVariable(in world: World) -> Reason? {
    let names: [String] = withheldVariables
    guard !names.isEmpty else { return nil }
    let view: FileView = world.fileView(at: place)
    // Try the command's first words as paths, to get the text of the scripts that it runs.
    let scripts: [String] = container.line.flatMap { $0.split(separator: " ") }.prefix(16)
      .compactMap { word in
        let path: String = FilePath.absolute(
          String(word), in: FilePath.absolute(container.configuration.workingDirectory, in: "/"))
        let isMounted: Bool = container.mounts.contains { FilePath.isWithin(path, $0.target) }
        let node: FileNode? =
          isMounted
          ? view.node(at: path, world.files)
          : builtLayers.compactMap { $0.files.node(at: path) }.last
        guard case .deferred(let file)? = node?.content else { return node?.text }
        if case .whole(let text) = file.access { return text }
        return nil
      }
    let text: String = (container.line + scripts).joined(separator: "\n")
    let words = Set(text.split { !$0.isLetter && !$0.isNumber && $0 != "_" })
    // Look for a variable that the text never assigns but reads, as in `$NAME`, `getenv("NAME")`,
    // `environ["NAME"]` or `process.env.NAME`.
    let name: String? = names.first { name in
      words.contains(name[...]) && !text.contains(name + "=")
        && ["$", "${", "(\"", "('", "[\"", "['", "env.", "printenv "].contains {
          text.contains($0 + name)
        }
    }
    return name.flatMap { interpolationOnly($0) ?? buildOnly($0) }
  }

  /// Explains a CMD or arguments that the container does not run.
  private var ignoredCommand: Reason? {
    let configuration: DockerImageConfiguration = container.configuration
    let entrypoint: DockerLayer? = builtLayers.last { $0.instruction == "ENTRYPOINT" }
    let commands: [DockerLayer] = builtLayers.filter { $0.instruction == "CMD" }
    let arguments: String = ContainerAccount.shown(configuration.command)
    let sentence: Text
    let fix: Text
    var winner: Setting = .field("entrypoint")
    if container.createOptions.entrypoint == nil, entrypoint != nil,
      configuration.entrypoint.count == 3,
      configuration.entrypoint[1] == "-c",
      !configuration.command.isEmpty, !configuration.entrypoint[2].contains("$@"),
      !configuration.entrypoint[2].contains("$0")
    {
      // The ENTRYPOINT became `sh -c SCRIPT`, and the script does not use its arguments.
      sentence = Text(
        "ignores \(arguments), because an ENTRYPOINT in shell form drops CMD and all arguments",
        "忽略了 \(arguments)，因为 shell 形式的 ENTRYPOINT 会丢弃 CMD 和所有参数")
      fix = Text("Write ENTRYPOINT as a JSON list", "把 ENTRYPOINT 写成 JSON 列表")
    } else if container.createOptions.entrypoint == nil, entrypoint != nil,
      configuration.entrypoint.last?.hasSuffix(".sh") == false,
      !configuration.entrypoint.contains("--"),
      ["sh", "bash"].contains(FilePath.split(container.createOptions.command.first ?? "").name)
    {
      // The user asked for a shell, and the ENTRYPOINT is not a wrapper that would run it
      // (`entrypoint.sh`, `tini --`).
      sentence = Text(
        "passes \(arguments) to its ENTRYPOINT as arguments, because a command replaces only CMD",
        "把 \(arguments) 当作参数传给了 ENTRYPOINT，因为命令只会取代 CMD")
      fix = container.fix(
        container.createOptions.command[0], flag: "--entrypoint", key: "entrypoint")
    } else if container.createOptions.entrypoint?.count == 1, container.composeService != nil,
      configuration.command.isEmpty, !container.isRunning, !container.wasStopped,
      let ignored = image?.configuration.command, !ignored.isEmpty
    {
      // A service's entrypoint ran without any arguments, and the container ended by itself.
      sentence = Text(
        "doesn't get the image's CMD \(ContainerAccount.shown(ignored)), because setting entrypoint clears it",
        "没有得到镜像的 CMD \(ContainerAccount.shown(ignored))，因为设置 entrypoint 会清空 CMD")
      fix = container.fix(ContainerAccount.shown(ignored), flag: "", key: "command")
    } else if let last = commands.last, !container.isOneOff, sources.definition["command"] != nil,
      configuration.command != image?.configuration.command
    {
      winner = .command
      sentence = Text(
        "runs \(arguments), because the service's command overrides the CMD in \(last.source.name.english)",
        "运行的是 \(arguments)，因为服务的 command 覆盖了 \(last.source.name.chinese)的 CMD")
      fix = Text("To run the CMD, remove command from the service", "要运行 CMD，请删除服务的 command")
    } else if container.createOptions.command.isEmpty, let ignored = repeatedCommand {
      winner = .command
      sentence = Text(
        "doesn't run \(ignored.statement), because only the last CMD of a stage counts",
        "没有运行 \(ignored.statement)，因为一个阶段中只有最后一条 CMD 有效")
      fix = Text(
        "Use RUN for build steps, and one CMD for the main process", "构建步骤用 RUN，主进程只写一条 CMD")
    } else {
      return nil
    }
    return Reason(
      subject, .overridden(.field("command"), by: winner),
      Text(
        "Container \(container.name) " + sentence.english,
        "容器 \(container.name) " + sentence.chinese),
      severity: .remark, fix: fix,
      evidence: [
        Evidence("docker inspect -f '{{.Config.Entrypoint}} {{.Config.Cmd}}' " + container.name)
      ])
  }

  /// A CMD that a later CMD in the same stage overrides.
  private var repeatedCommand: DockerLayer? {
    let commands: [DockerLayer] = builtLayers.filter { $0.instruction == "CMD" }.suffix(2)
    // Both must be in one Dockerfile (`origin[0]` is its path), with no FROM between them.
    guard commands.count == 2, commands[0].origin[0] == commands[1].origin[0],
      let text = image?.dockerfile,
      let start = (try? Dockerfile(parsing: text))?.instructions.last(where: {
        $0.name == "FROM" && $0.lines.lowerBound < commands[1].line
      })
    else { return nil }
    return start.lines.lowerBound < commands[0].line ? commands[0] : nil
  }

  /// Explains a container that exited after looking up a service that Compose had not started yet.
  package func earlyLookup(of server: DockerContainer) -> Reason? {
    let service: String = server.service
    guard server.composeProject == container.composeProject, server.isRunning,
      container.state == .exited,
      let clientStart = container.startedAt, let serverStart = server.startedAt,
      serverStart >= clientStart,
      sources.definition[["depends_on", service]] == nil,
      server.endpoints.contains(where: { container.endpoints.map(\.network).contains($0.network) })
    else { return nil }
    return Reason(
      subject, .missing(.field("depends_on." + service)),
      Text(
        "A start race: \(container.service) looked up \(service) before that service had started, because nothing in depends_on orders them",
        "启动竞争：\(service) 还没有启动，\(container.service) 就去解析它的名称，因为 depends_on 没有规定启动顺序"),
      fix: container.fix(service, flag: "--link", key: "depends_on"),
      evidence: [
        Evidence(container.composeCommand("config " + container.service)).lacking(
          " " + service + ":")
      ])
  }

  /// Explains a failed connection to a service that Compose had started, but that was not ready.
  package func startRace(with server: DockerContainer, port: UInt16) -> Reason? {
    guard let service = server.composeService, server.composeProject == container.composeProject,
      sources.definition[["depends_on", service, "condition"]] == "service_started"
    else { return nil }
    let file: String = written("depends_on").last?.file.asTyped ?? "compose.yaml"
    let check: Text =
      server.configuration.health == nil
      ? Text("give \(service) a healthcheck and ", "为 \(service) 添加 healthcheck，并") : .none
    return Reason(
      subject, .mismatch(.field("depends_on"), wanted: "service_healthy", found: "service_started"),
      Text(
        "A start race: \(container.service) connected before \(service) listened on port \(port), because plain depends_on waits only until a container has started, not until it is ready",
        "启动竞争：\(service) 还没有监听端口 \(port)，\(container.service) 就发起了连接，因为普通的 depends_on 只等容器启动，不等它就绪"),
      fix: Text(
        "In \(file), \(check.english)set condition: service_healthy under services.\(container.service).depends_on.\(service), or make the client retry",
        "在 \(file) 中\(check.chinese)给 services.\(container.service).depends_on.\(service) 设置 condition: service_healthy；或者让客户端重试"
      ),
      evidence: [
        Evidence(container.composeCommand("logs -t \(service) \(container.service)")),
        Evidence(
          container.composeCommand("config " + container.service),
          shows: "condition: service_started"),
      ])
  }
}
