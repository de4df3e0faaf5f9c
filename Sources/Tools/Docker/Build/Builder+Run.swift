import Cluster
import Files
import Resources
import Simulation
import Tree

/// A RUN instruction that is ready to run.
struct RunStep {
  let instruction: DockerfileInstruction
  /// The command and its arguments.
  var words: [String] = []
  var createOptions = DockerCreateOptions()
  /// The files that the step's mounts provide. They do not become part of the image.
  var mounted: LayerWriter
  var mountPoints: [String] = []
  /// The cache mounts, by their keys in the build cache.
  var caches: [(key: String, path: String)] = []
  /// The text that the step's cache key hashes. It omits the contents of secrets and cache mounts.
  var inputs: String = ""
  var history: String = ""
}

/// How the command of a RUN step ended.
struct RunExit {
  var exitCode: Int32 = 0
  /// The cause of the failure, if the program reported one.
  var reportedCause: Reason.Rule?
}

// RUN starts a container from the image built so far, and saves its file changes as a layer.
// The builder calls `prepare` to get the cache key's inputs, and `execute` only on a cache miss.
// `--mount` is simulated by a temporary top layer (`RunStep.mounted`), whose paths are then left
// out of the result.
extension Builder {
  /// Build arguments that need no ARG and do not affect the cache.
  private static let proxyArguments: [String] = [
    "HTTP_PROXY", "HTTPS_PROXY", "FTP_PROXY", "NO_PROXY", "ALL_PROXY",
  ]

  mutating func prepare(
    _ step: DockerfileInstruction, _ position: BuildPosition, _ title: String,
    _ docker: inout DockerClient
  ) throws(Halt) -> RunStep {
    let state = position.state
    let view = docker.system.fileView(of: position.image)
    var run = RunStep(instruction: step, mounted: LayerWriter(over: view))
    var script = step.textWithHeredocs
    if step.words.count == 1, let heredoc = step.heredocs.first {
      script = heredoc.content
      if script.hasPrefix("#!") {
        // BuildKit mounts the script in /dev/pipes, but the simulated /dev would hide it there.
        let path = "/.pipes/" + heredoc.name
        run.mounted.replace(path, with: .node(FileNode(.text(script), mode: 0o755)))
        run.mountPoints.append(path)
        run.inputs = script
        script = path
      }
    }
    run.words = step.json ?? state.inShell(script)
    guard !run.words.isEmpty else { throw failure("arguments are required", at: step) }
    let environment = state.variables.map { "\($0.key)=\($0.value)" }
    let proxies = options.arguments.filter { Self.proxyArguments.contains($0.key.uppercased()) }
    run.createOptions.environment = proxies.map { "\($0.key)=\($0.value)" } + environment
    run.createOptions.network =
      step.flag("network").flatMap { $0 == "default" ? nil : $0 } ?? options.network
    run.createOptions.hosts = options.hosts
    run.inputs +=
      (run.words + environment + step.flags
      + [state.configuration.user, state.workingDirectory, run.createOptions.network]).joined(
        separator: "\0")
    for text in step.values(of: "mount") {
      let mount = try checking(step) { () throws(DockerfileError) in
        try RunMount(state.lexer(for: step).expand(text))
      }
      try add(mount, to: &run, view, position, title, &docker)
    }
    // A volume would hide what is mounted below it.
    run.createOptions.mounts.removeAll { volume in
      run.mountPoints.contains { $0.hasPrefix(volume.target + "/") }
    }
    // The history lists the build arguments after their count: `RUN |2 A=1 B=2 /bin/sh -c …`.
    let arguments = state.arguments.map { "\($0)=\(state.variables[$0] ?? "")" }
    let shown = (arguments.isEmpty ? [] : ["|\(arguments.count)"] + arguments) + run.words
    run.history = "RUN \(shown.joined(separator: " ").replacing("\n", with: " ")) # buildkit"
    return run
  }

  private mutating func add(
    _ mount: RunMount, to run: inout RunStep, _ view: FileView, _ position: BuildPosition,
    _ title: String, _ docker: inout DockerClient
  ) throws(Halt) {
    let step = run.instruction
    var root = FileNode(.folder, user: mount.user, group: mount.group, mode: mount.mode)
    var contents: [(path: String, node: FileNode)] = []
    var targetPath = mount.target ?? ""
    let cacheKey = Self.digest("cache mount " + mount.id)
    switch mount.kind {
    case .ssh:
      return docker.system.report(BuildLimitations.instructionFlags["RUN --mount=type=ssh"])
    case .secret:
      guard let secret = options.secrets[mount.id] else {
        if mount.isRequired { throw failure("secret \(mount.id): not found", at: step) }
        return
      }
      if let name = mount.variable {
        run.createOptions.environment.append("\(name)=\(FileNode(secret).text ?? "")")
        if mount.target == nil { return }
      }
      targetPath = mount.target ?? "/run/secrets/" + mount.id
      root.content = secret
      root.mode = mount.mode ?? 0o400
    case .tmpfs:
      if mount.hasSize {
        docker.system.report(BuildLimitations.instructionFlags["RUN --mount=size"])
      }
      root = .sharedFolder
    case .cache where usesCache(in: position.stage) && cached(cacheKey) != nil:
      contents = try FileView(cached(cacheKey)?.files ?? FileTree())
        .descendants(of: "/", &docker.system)
    case .cache where mount.from == nil: break
    case .cache, .bind:
      let (files, image) = try source(mount.from, of: step, in: position.stage, &docker)
      let path = mount.source ?? "/"
      guard let found = try? files.find(FilePath.absolute(path, in: "/"), Disks()) else {
        throw missing(path, in: image, step, title, &docker)
      }
      root = found.node
      if root.isFolder { contents = try files.descendants(of: found.path, &docker.system) }
      run.inputs += Self.digest(targetPath, FileTree([("", root)] + contents))
    }
    let target = run.mounted.resolved(
      FilePath.absolute(targetPath, in: position.state.workingDirectory))
    guard target != "/" else { throw failure("invalid mount target \"/\"", at: step) }
    // As a real mount does, hide what the image has below the target.
    for (path, _) in try view.descendants(of: target, &docker.system) {
      run.mounted.replace(target + path, with: .hidden)
    }
    for (path, node) in [("", root)] + contents {
      run.mounted.replace(target + path, with: .node(node))
    }
    run.mountPoints.append(target)
    if mount.kind == .cache { run.caches.append((cacheKey, target)) }
    // A layer's files are writable, so put a read-only anonymous volume over the folder.
    if mount.isReadOnly, root.isFolder {
      run.createOptions.mounts.append(
        DockerMount(.volume, source: "", target: target, isReadOnly: true))
    }
  }

  /// Runs the step, and returns the files that it changed and what it printed.
  mutating func execute(
    _ run: RunStep, _ position: BuildPosition, _ title: String, since began: Instant,
    _ docker: inout DockerClient
  ) throws(Halt) -> (files: FileTree, output: String) {
    var ending = RunExit()
    var (files, output, problem) = try runContainer(run, position.image, &ending, &docker)
    for (key, path) in run.caches {
      try saveCacheMount(path, of: [run.mounted.files, files], as: key, &docker)
    }
    if let problem {
      let reason =
        "process \(quoted(run.words.joined(separator: " "))) did not complete successfully: \(problem)"
      let view: FileView = docker.system.fileView(of: position.image)
      let cause: Reason? =
        emptyVariable(in: run.instruction, position.state)
        ?? cause(ofFailed: run.instruction, ending, position, view)?.from(
          origin(of: run.instruction))
      docker.system.reasons = docker.system.reasons.map { $0.because(cause) }
      progress.fail(title, output, reason, since: began, &docker)
      throw failure(reason, at: run.instruction)
    }
    for path in run.mountPoints + ["/etc/hosts", "/etc/resolv.conf"] { files.forget(below: path) }
    // Rebuilding the tree drops the folders that existed only as parents of a mount point.
    return (Self.nodes(of: files, below: ""), output)
  }

  private static func nodes(of files: FileTree, below folder: String) -> FileTree {
    var result = FileTree()
    for (path, entry) in files.all(below: folder) {
      result[String(path.dropFirst(folder.count))] = entry
    }
    return result
  }

  /// Saves the contents of a cache mount in the build cache. Later `layers` override earlier ones.
  private mutating func saveCacheMount(
    _ folder: String, of layers: [FileTree], as key: String, _ docker: inout DockerClient
  ) throws(Halt) {
    var layer = DockerLayer()
    for files in layers {
      for (path, entry) in Self.nodes(of: files, below: folder).all(below: "") {
        layer.files[path] = entry
      }
    }
    layer.cacheKey = key
    layer.digest = key
    layer.size = DockerLayer.size(of: layer.files)
    layer.created = docker.system.now().unixSeconds
    let record = DockerImage(layers: [layer], DockerImageConfiguration(), base: "")
    cache.append(record)
    _ = try docker.ask(.build(.keep(record)))
  }

  /// Runs the step in a temporary container. `problem` is the error message if the step failed.
  private func runContainer(
    _ run: RunStep, _ base: DockerImage, _ ending: inout RunExit, _ docker: inout DockerClient
  ) throws(Halt) -> (files: FileTree, output: String, problem: String?) {
    let startFailure =
      "runc run failed: unable to start container process: error during container init: "
    let program = run.words[0]
    // An image `FROM scratch` has an empty `base`, and only the programs that were copied into it.
    if base.base.isEmpty, program.hasPrefix("/"),
      run.mounted.node(at: run.mounted.resolved(program)) == nil
    {
      let reason = "exec: \(quoted(program)): stat \(program): no such file or directory\n"
      return (FileTree(), startFailure + reason, "exit code: 1")
    }
    // VOLUME and HEALTHCHECK have no effect during a build.
    var configuration = base.configuration
    configuration.volumes = []
    configuration.health = nil
    var layer = DockerLayer()
    layer.files = run.mounted.files
    layer.digest = Self.digest(base.id, layer.files)
    let image = DockerImage(layers: base.layers + [layer], configuration, base: base.base)
    _ = try docker.ask(.commitImage(image, tags: []))
    var createOptions = run.createOptions
    createOptions.image = image.id
    createOptions.entrypoint = [program]
    createOptions.command = Array(run.words.dropFirst())
    createOptions.labels["kubestep.build-step"] = "true"
    guard case .text(let id) = try docker.ask(.create(createOptions)) else {
      throw failure("no container")
    }
    var result: (files: FileTree, output: String, problem: String?) = (FileTree(), "", nil)
    if case .failure(let refusal) = try docker.try(.start(id)) {
      // Reword the engine's error for `docker run` as BuildKit's.
      var reason = refusal.message[...]
      if reason.hasSuffix(": unknown") { reason.removeLast(9) }
      if let start = reason.firstRange(of: "exec: ") {
        result = (FileTree(), startFailure + reason[start.lowerBound...] + "\n", "exit code: 1")
      } else {
        result.problem = String(reason)
      }
    } else {
      if case .ended(let status) = try docker.ask(.wait(id)), status != 0 {
        result.problem = "exit code: \(status)"
        ending.exitCode = status
      }
      let container = try docker.container(id)
      let place = docker.system.place(of: container)
      result.output = docker.system.log(at: place).map(\.text).joined()
      result.files = docker.system.changedFiles(at: place)
      if ending.exitCode != 0 { ending.reportedCause = docker.system.statedReason(at: place)?.rule }
    }
    _ = try docker.ask(.remove(id, force: true, volumes: true))
    _ = try docker.try(.removeImage(image.id, force: true))
    return result
  }
}
