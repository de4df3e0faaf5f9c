import Files
import Simulation

/// Starts, signals, pauses and removes containers.
package enum ContainerLifecycle {
  /// Starts a standalone container. Returns runc's error message if it cannot start. A container
  /// that ran before keeps its files and log.
  package static func start(
    _ spec: ContainerSpec, cause: EventID, _ env: inout some LifecycleEnvironment
  ) -> String? {
    var spec = spec
    let place = spec.place
    let lookup = ProgramLookup(
      view: spec.fileView(kernelMounts: []), disks: env.files, folder: spec.workingDirectory,
      searchPath: spec.variables["PATH"] ?? "", image: spec.image, registry: env.registry)
    var followsScript: Bool = !spec.script.isEmpty && spec.words.first != spec.script
    if followsScript, lookup.search.isLost(spec.script) {
      env.runtime.record(.exec(spec.script, .missing), at: place)
      return creationFailure + ExecProblem.absence(of: spec.script)
    }
    if followsScript, lookup.script(spec.script) != nil {
      // The image has replaced the stock entrypoint script with its own.
      spec.words.insert(spec.script, at: 0)
      followsScript = false
    }
    let program = spec.words.first ?? ""
    // The entrypoint script reports a lost program itself, with exit code 127.
    let isLost: Bool = lookup.search.isLost(program)
    // A read from a terminal blocks even if no client can write to it.
    let hasInput: Bool = spec.isInteractive || spec.hasTerminal
    let isServer =
      spec.image?.serves(program) == true && lookup.script(program) == nil
      && (followsScript || !isLost) && !(hasInput && InterpreterPrompt.text(of: spec.words) != nil)
    var failingLine: String?
    if !isServer, !(followsScript && isLost), let problem = startProblem(of: program, spec, lookup)
    {
      if !isLost,
        let limitation = MissingPrograms.limitation(
          executing: program, in: spec.image, lookup.search)
      {
        env.limitations.report(limitation, affecting: spec.id)
      }
      env.runtime.record(.exec(program, .missing), at: place)
      guard let words = Self.entrypointFailure(of: spec) else { return creationFailure + problem }
      failingLine = words.map(shellQuoted).joined(separator: " ")
    } else if !isServer, !followsScript, let (path, problem) = lookup.problem(program) {
      failingLine = problem.failingLine(path)
      if failingLine == nil {
        env.runtime.record(.exec(program, program.contains("/") ? .denied : .missing), at: place)
        return creationFailure + ExecProblem.denial(of: program)
      }
    }
    env.runtime.notes[place]?.untestedFailure = nil
    env.runtime.markRunning(spec, isServer: isServer, at: env.now)
    env.sessions[place] = nil
    if isServer {
      env.startServer(at: place, cause: cause)
      return nil
    }
    var context = ProcessContext()
    context.place = place
    context.isInteractive = hasInput
    context.isTerminal = spec.hasTerminal
    env.start(
      ProcessSpec(
        line: failingLine ?? spec.words.map(shellQuoted).joined(separator: " "), context: context,
        role: .container), cause: cause)
    return nil
  }

  /// Returns a command that fails as the container's first process does when the program is
  /// missing: tini with `--init`, or `exec "$@"` on line 47 of nginx's entrypoint script. Returns
  /// nil for other containers, where runc reports the error.
  private static func entrypointFailure(of spec: ContainerSpec) -> [String]? {
    if spec.usesInit {
      let message: String =
        "[FATAL tini (7)] exec \(spec.words.first ?? "") failed: No such file or directory"
      return ["sh", "-c", "echo \(shellQuoted(message)) >&2; exit 127"]
    }
    guard spec.script == "/docker-entrypoint.sh" else { return nil }
    return ContainerCommand.scriptFailure(of: spec.words.first ?? "", in: spec.image)
  }

  /// The start of Docker's message for a process that runc cannot create.
  private static let creationFailure: String =
    "failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: "

  private static func startProblem(
    of program: String, _ spec: ContainerSpec, _ lookup: ProgramLookup
  ) -> String? {
    // An image built from scratch has only its own files.
    if spec.imageName.isEmpty ? lookup.file(program) != nil : lookup.has(program) { return nil }
    return ExecProblem.absence(of: program)
  }

  /// Sends a signal to a container's main process or server. Returns false if none is running.
  @discardableResult
  package static func signal(
    container place: ProcessContext.Place, _ name: String, cause: EventID?,
    _ env: inout some LifecycleEnvironment
  ) -> Bool {
    if let pid = env.runtime.mainProcesses[place] { return env.signal(pid, name, cause: cause) }
    guard let index = env.servers(at: place).firstIndex(where: { $0.process == nil }) else {
      return false
    }
    env.send(name, toServer: index, at: place, cause: cause)
    return true
  }

  /// Freezes or thaws all programs of a container (`docker pause` and `docker unpause`).
  package static func freeze(
    container place: ProcessContext.Place, _ isFrozen: Bool, cause: EventID?,
    _ env: inout some LifecycleEnvironment
  ) {
    for pid in env.programs(at: place) { env.freeze(pid, isFrozen, cause: cause) }
    env.runtime.servers[place] = env.servers(at: place).map { server in
      var server = server
      server.isFrozen = isFrozen
      return server
    }
    if !isFrozen { env.serveQueuedRequests(at: place, cause: cause) }
  }

  /// Removes a standalone container with its files and log.
  package static func remove(
    container place: ProcessContext.Place, _ env: inout some LifecycleEnvironment
  ) {
    guard case .container(_, "", let id) = place else { return }
    env.endFaults(at: place)
    keepFiles(of: place, hasVolumes: env.runtime.standalone[id]?.spec.mounts.isEmpty == false, &env)
    env.runtime.removeStandalone(id)
    env.runtime.servers[place] = nil
    env.removePrograms(in: place)
    env.files.remove(DiskName.layer(place))
    env.runtime.logs[place] = nil
    env.runtime.notes[place] = nil
    env.sessions[place] = nil
  }

  private static func keepFiles(
    of place: Place, hasVolumes: Bool, _ env: inout some LifecycleEnvironment
  ) {
    guard hasVolumes || !env.files.isEmpty && env.files[DiskName.layer(place)] != nil else {
      return
    }
    let disks: Disks = env.files
    env.runtime.keepFiles(of: place, disks)
  }

  /// Discards the files and servers of a container's previous run, and rotates its log.
  package static func renew(_ place: ProcessContext.Place, _ env: inout some LifecycleEnvironment) {
    keepFiles(of: place, hasVolumes: false, &env)
    if !env.runtime.notes.isEmpty { env.runtime.notes[place]?.untestedFailure = nil }
    if !env.files.isEmpty { env.files.remove(DiskName.layer(place)) }
    env.runtime.servers[place] = nil
    if !env.files.isEmpty, case .container(let node, let uid, let name) = place {
      env.files.remove(NodePaths.podFolder(uid) + "/containers/" + name, of: DiskName.host(node))
    }
    // The container's shell session is built on demand, when a shell starts (`freshSession`).
    env.sessions[place] = nil
    if env.runtime.logs.contains(place) { env.runtime.logs[place]?.rotate() }
  }

  /// Removes a pod's containers, logs and directory.
  package static func removePod(
    _ uid: String, containers places: [ProcessContext.Place], _ env: inout some LifecycleEnvironment
  ) {
    let disk: String = DiskName.host(places.first?.machineName ?? "")
    let hasVolumes: Bool =
      env.files[disk]?.names(in: NodePaths.podFolder(uid) + "/volumes").isEmpty == false
    for place in places {
      keepFiles(of: place, hasVolumes: hasVolumes, &env)
      env.endAll(in: place)
      if !env.files.isEmpty { env.files.remove(DiskName.layer(place)) }
      env.runtime.logs[place] = nil
      if !env.runtime.notes.isEmpty { env.runtime.notes[place] = nil }
      env.sessions[place] = nil
    }
    if !env.files.isEmpty, case .container(let node, _, _)? = places.first {
      env.files.remove(NodePaths.podFolder(uid), of: DiskName.host(node))
    }
  }
}
