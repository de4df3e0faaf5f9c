import Files
import Servers
import Simulation

// Lets the shell start a server, which is a built-in program such as nginx, and ask what the current
// container's image provides. A placeholder stands in for an image that is not simulated, and a
// stock script is the entrypoint script that comes with an image.
extension System {
  /// Runs a server until it exits or daemonizes, and returns the exit code.
  package mutating func serve(_ words: [String]) throws(Halt) -> Int32 {
    let isRedirected: Bool = [outputSink, errorSink].contains {
      if case .screen = $0 { false } else { true }
    }
    // Under `ip netns exec`, the server listens in that named network namespace.
    let namespace: Place? = context.network?.machineOfNamespace == nil ? nil : context.network
    guard
      case .ended(let status, let output, let error, let call) = try perform(
        .serve(words, namespace ?? context.place, session, isRedirected: isRedirected))
    else { return 0 }
    record(call)
    write(output.bytes, to: outputSink)
    write(error.bytes, to: errorSink)
    return status
  }

  /// The container at a place, which stays the same for every run of a program that has entered it.
  func container(at place: ProcessContext.Place) -> RuntimeContainer? {
    if let entered, entered.place == place { return entered.container.wrappedValue }
    return world.runtimeContainer(at: place)
  }

  /// True if `name` is the main program of the container's image.
  package func hasOwnProgram(_ name: String) -> Bool {
    container(at: context.place)?.image?.hasSpecificProgram(FilePath.split(name).name) ?? false
  }

  /// True when the name of the container's image contains this text.
  package func isInImage(of name: String) -> Bool {
    container(at: context.place)?.image?.repository.contains(name) ?? false
  }

  /// True when the container has a server of this name or path: its image's own, or one that was installed.
  package mutating func hasServer(_ name: String) -> Bool {
    if let image = container(at: context.place)?.image, image.serves(name) {
      guard image.isPlaceholder || FilePath.split(name).name == image.recipe.stockScript
      else { return true }
      // The user's own script of that name runs instead.
      let text: String? = worldFile(name.contains("/") ? name : "/usr/local/bin/" + name)
      return text == nil || text == ImageFiles.stockScript
    }
    if Servers.isInterpreter(name) { return interpreter(name).isFromDistribution }
    // Otherwise it must have been installed from a package, in a container.
    guard machineName == nil,
      let path = ServerPackage(FilePath.split(name).name, on: imageBase)?.programs.first,
      Servers.find(name) != nil,
      simulatedFile(path)?.isFile == true
    else { return false }
    return true
  }

  /// The Python or Node.js that a command name selects here.
  package mutating func interpreter(_ name: String) -> ScriptInterpreter {
    ScriptInterpreter(
      name, searchPath: session.variables["PATH"],
      imageVersion: session.variables[Servers.isNode(name) ? "NODE_VERSION" : "PYTHON_VERSION"]
    ) { worldFile($0) }
  }

  /// The release of the distribution here. Machines run Debian 12.
  package var systemRelease: SystemRelease? {
    (container(at: context.place)?.image?.stock ?? world.registry.find("debian:12"))
      .map(SystemRelease.init)
  }

  /// True in a container's main process outside an interactive shell, where Ctrl-C cannot occur.
  package var isUnattended: Bool {
    world.process(pid)?.role == .container && interactiveShellDepth == 0
  }
}

extension World {
  /// Starts a server for process `pid`, which waits until the server exits or daemonizes.
  mutating func startServer(
    _ words: [String], at place: ProcessContext.Place, _ session: ShellSession,
    isRedirected: Bool, for pid: Int, cause: EventID
  ) {
    let container: RuntimeContainer? = runtimeContainer(at: place)
    let isMachine: Bool = if case .container = place { false } else { container == nil }
    guard container != nil || isMachine else {
      return resolve(pid, .ended(127, output: "", error: ""), cause: cause)
    }
    let host: RuntimeContainer =
      container
      ?? RuntimeContainer(
        machine: hostName(of: place), address: address(of: place) ?? "127.0.0.1",
        user: fileUser(at: place))
    let start = run(
      words, host, place, process: pid, session: session, canWait: !isMachine && !isRedirected)
    let output = start.log.filter { !$0.isError }.map(\.text).joined()
    let error = start.log.filter(\.isError).map(\.text).joined()
    guard let server = start.server else {
      return resolve(
        pid, .ended(start.status, output: output, error: error, failure: start.failure),
        cause: cause)
    }
    if isMachine,
      let note = ServerLimitations.interpreters["a Python or Node.js server outside a container"]
    {
      limitations.report(note)
      return resolve(pid, .ended(1, output: "", error: ""), cause: cause)
    }
    runtime.servers[place] = servers(at: place) + [server]
    guard admit(server, at: place, cause: cause) else { return }
    wireServers(at: place, cause: cause)
    // A server without a process has daemonized, so its command returns.
    if server.process == nil {
      return resolve(pid, .ended(start.status, output: output, error: error), cause: cause)
    }
    appendOutput(start.log, of: pid)
  }

  /// Adds a server's log lines to the output of the process that waits for it.
  mutating func appendOutput(_ lines: [ServerHost.LogEntry], of pid: Int) {
    for line in lines {
      keep(
        Process.Piece(stream: line.isError ? .error : .output, text: line.text, at: now), of: pid)
    }
  }
}
