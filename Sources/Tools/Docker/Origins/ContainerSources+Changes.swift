import Cluster
import Files
import Flags
import Messages
import Tree

// Lets `why` answer "I edited the file, so why did nothing change?". `sources` is the snapshot of
// the Compose files, env files and flags from when `container` was created. This extension loads
// the current files in the same way, and reports the first setting that differs.
extension ContainerSources {
  /// Explains an edit to a Compose file or env file that the container has not picked up.
  /// - Parameter disk: The latest version of each real file that the session has read, by absolute
  ///   path.
  package func pendingChange(in world: World, disk: [String: FileNode.Content]) -> Reason? {
    // Report an edit once for a service: skip further replicas and containers of `compose run`.
    guard !sources.files.isEmpty, !container.isOneOff, container.number == 1 else { return nil }
    // A deferred file's contents enter the transcript only when they are read. Only `.env` can be
    // parsed without reading all of it, so accept a deferred file only if it was deferred before.
    let disk: [String: FileNode.Content] = disk.filter {
      switch ($0.value, sources.files[$0.key]) {
      case (.bytes, _), (.deferred, .deferred?): true
      default: false
      }
    }
    var system: System = world.system(rereading: sources, disk: sources.files.merging(disk) { $1 })
    let folder: String? = sources.composeFiles.last.map { FilePath.split($0).folder }
    // Compose reads these files if they exist, so creating one also counts as an edit.
    let optional: [String] =
      folder.map { folder in ([".env"] + ComposeSources.overrideNames).map { folder + "/" + $0 } }
      ?? []
    let changed: String? = (sources.files.keys.sortedByBytes() + optional).first { path in
      guard case .file(let content)? = try? system.content(at: path) else { return false }
      return !FileNode(content).hasSameContent(as: sources.files[path].map { FileNode($0) })
    }
    guard let changed else { return unbuiltArgument }
    guard let current = try? reread(system) else { return nil }
    var edited: ContainerSources = self
    edited.sources = current
    guard let change = ServiceChange(from: sources.definition, to: current.definition) else {
      return edited.unbuiltArgument
    }
    // A setting that was removed has no line to point to.
    var origin: Origin? = change.new == nil ? nil : edited.origin(of: change.setting)
    if let name = change.variable, let value = change.new {
      origin?.value = name + "=" + ServiceChange.shown(value).concealed(asValueOf: name)
    }
    // Name the edited file that the changed setting comes from, if that can be determined.
    var file: String = changed.asTyped
    if case .file(let path, _)? = origin?.sources.last(where: { source in
      guard case .file(let path, _) = source else { return false }
      let absolutePath: String = FilePath.absolute(path, in: ShellSession.home)
      return sources.files[absolutePath] != current.files[absolutePath]
    }) {
      file = path
    }
    let command: String = container.composeCommand("up -d")
    let reason = Reason(
      subject, .stale(change.setting, running: change.old?.json(), source: change.new?.json()),
      Text(
        "In \(file), \(change.clause.english) after container \(container.name) was created, and a container keeps its settings even when it restarts",
        "容器 \(container.name) 创建之后，\(file) 有改动：\(change.clause.chinese)；而容器即使重启也会沿用原来的设置"),
      severity: container.wasStopped || container.composeService == nil && !container.isRunning
        ? .remark : .fault,
      fix: container.composeService == nil
        ? Text("Remove the container, and run it again", "删除该容器，再重新运行")
        : Text("Run \(command), which re-creates the container", "执行 \(command) 重新创建容器"),
      evidence: evidence(of: change, in: file)
    ).from(origin)
    return container.composeService == nil ? reason : reason.fixed(by: command)
  }

  /// Commands that show the setting in the edited file, and then in the existing container.
  private func evidence(of change: ServiceChange, in file: String) -> [Evidence] {
    let key: String = change.path[change.path.count - 1]
    let running: Evidence =
      change.variable.map(environment)
      ?? Evidence(
        "docker inspect -f '{{json \(Self.inspectFields[change.path[0]] ?? ".HostConfig")}}' "
          + container.name)
    guard container.composeService != nil else {
      return (change.new == nil ? [] : Evidence.search(key, in: .file(file, line: nil))) + [running]
    }
    // Show the value too, if it is not secret and YAML prints it verbatim.
    let valueSuffix: String? = change.new?.string.flatMap {
      let isPlain =
        !key.namesSecret && $0.allSatisfy(\.isLetter) && Value.string($0).yaml().trimmed == $0
      return isPlain ? " " + $0 : nil
    }
    let desired = Evidence(
      container.composeCommand("config " + container.service),
      shows: key + ":" + (valueSuffix ?? ""))
    return [change.new == nil ? desired.lacking(key + ":") : desired, running]
  }

  /// The `docker inspect` field that shows each Compose key.
  private static let inspectFields: [String: String] = [
    "command": ".Config.Cmd", "entrypoint": ".Config.Entrypoint",
    "healthcheck": ".Config.Healthcheck",
    "hostname": ".Config.Hostname", "image": ".Config.Image", "labels": ".Config.Labels",
    "networks": ".NetworkSettings.Networks", "ports": ".HostConfig.PortBindings",
    "user": ".Config.User", "volumes": ".Mounts", "working_dir": ".Config.WorkingDir",
  ]

  /// Loads the container's source files again, with the same code and flags that created it.
  private func reread(_ system: System) throws(Halt) -> DockerSources {
    var command = ComposeCommand("up", "", needsFile: true)
    var docker = DockerClient(system, host: "", input: [], verb: command)
    guard let service = container.composeService else {
      var current: DockerSources = sources
      current.assignments = []
      _ = try EnvFile.variables(
        files: sources.flags["env-file"] ?? [], words: sources.flags["env"] ?? [], &current, &docker
      )
      return current
    }
    command.global = ParsedFlags(ComposeVerb().flags)
    command.global.given = sources.composeFlags
    let run: ComposeRun = try command.load(ParsedFlags([]), naming: [service], &docker)
    return run.sources(of: try run.project.service(service))
  }

  /// Explains a build argument in the Compose file whose value the image was not built with.
  private var unbuiltArgument: Reason? {
    guard let image, image.dockerfile != nil,
      let argument = sources.definition[["build", "args"]]?.object?.first(where: {
        image.buildArguments[$0.key] != $0.value.scalarText
      })
    else { return nil }
    let text: String = argument.key + "=" + argument.value.scalarText
    let command: String = container.composeCommand("up -d --build")
    return Reason(
      subject,
      .stale(
        .field("build.args"), running: image.buildArguments[argument.key],
        source: argument.value.scalarText),
      Text(
        "Image \(container.createOptions.image) was not built with \(text) from build.args, and up builds only a missing image",
        "镜像 \(container.createOptions.image) 不是用 build.args 中的 \(text) 构建的，而 up 只构建缺少的镜像"),
      severity: .remark, fix: Text("Run " + command, "执行 " + command),
      evidence: [
        Evidence("docker history --no-trunc " + container.createOptions.image).lacking(text)
      ]
    ).fixed(by: command)
  }
}
