import Files
import Tree

/// A running Python or Node.js script, which serves requests or sleeps. Each call creates a
/// `ScriptRun` over the saved memory.
struct ScriptServer: Sendable {
  /// Runs after the main file. For example, `flask run` starts the application's listener here.
  typealias Finish = @Sendable (inout ScriptRun) throws(ScriptStop) -> Void

  private let language: ScriptLanguage
  private var memory: ScriptMemory
  private let file: String
  private let finish: Finish
  /// In auto-reload mode, the source files as they were loaded. A change restarts the script.
  private var watched: [(path: String, text: String)] = []
  private let canWait: Bool
  private var wakeCount: Int = 0

  /// A loop that may never end counts as periodic work after this many iterations.
  private static let periodicThreshold: Int = 10

  /// Runs a script until it ends or sleeps. It exits with 0 if it has no listeners or timers left.
  /// - Parameter variables: The environment for a restart, when the host no longer provides it.
  init(
    _ language: ScriptLanguage, _ file: String, code: String? = nil, isWatching: Bool = false,
    variables: [String: String]? = nil, _ host: inout ServerHost,
    then finish: @escaping Finish = { _ in }
  ) throws(ServerHalt) {
    self.language = language
    self.file = file
    self.finish = finish
    canWait = host.canWait
    memory = ScriptMemory()
    memory.variables = variables ?? host.variables
    let path = FilePath.absolute(file, in: host.folder)
    try advance(&host) { run throws(ScriptStop) in
      if let code { _ = try run.execute(code, path) } else { _ = try run.loadFile(path) }
      try finish(&run)
      try run.connectRedisClients()
    }
    let paths: [String] = memory.modules.map(\.name)
    if isWatching { watched = paths.map { ($0, (try? host.read($0)) ?? "") } }
    if !isWatching { host.noteLoaded(paths) }
  }

  var alarm: ServerAlarm? {
    guard let time = memory.suspension?.until ?? memory.timers.map(\.due).min() else { return nil }
    let isEndless: Bool =
      memory.suspension?.isEndless ?? memory.timers.contains { $0.interval != nil }
    return ServerAlarm(
      time: time, isFirst: wakeCount == 0,
      isPeriodic: isEndless && wakeCount >= Self.periodicThreshold || !memory.listeners.isEmpty)
  }

  mutating func wake(_ host: inout ServerHost) throws(ServerHalt) {
    wakeCount += 1
    let suspension: ScriptSuspension? = memory.suspension
    let finish: Finish = finish
    try advance(&host) { run throws(ScriptStop) in
      guard let suspension else { return try run.fireTimers() }
      run.memory.suspension = nil
      _ = try run.run(suspension.rest, run.globals)
      try finish(&run)
    }
  }

  /// Runs `work` as part of the main script, and exits if nothing is left to wait for.
  private mutating func advance(
    _ host: inout ServerHost, _ work: (inout ScriptRun) throws(ScriptStop) -> Void
  ) throws(ServerHalt) {
    var run: ScriptRun = resumed(host)
    run.canWait = canWait
    do throws(ScriptStop) { try work(&run) } catch {
      guard case .sleeping(let suspension) = error else { throw Self.end(error, &run, &host) }
      run.memory.suspension = suspension
    }
    run.memory.collectGarbage()
    memory = run.memory
    host = run.host
    guard alarm != nil || !memory.listeners.isEmpty else { throw .exit(0) }
    reportBuffering(&host)
  }

  /// Notes that real Python would buffer this long-running script's output without a terminal.
  private func reportBuffering(_ host: inout ServerHost) {
    guard let suspension = memory.suspension, memory.hasBufferedOutput,
      suspension.isEndless || suspension.until - host.time.microseconds > 10_000_000,
      (memory.variables["PYTHONUNBUFFERED"] ?? "").isEmpty,
      !host.arguments.dropFirst().prefix(while: { $0.hasPrefix("-") }).joined().contains("u")
    else { return }
    host.report(ServerLimitations.interpreters["Python's output buffering"])
  }

  private func resumed(_ host: ServerHost) -> ScriptRun {
    var run = ScriptRun(language, memory, host)
    if case .object(let scope)? = memory.modules.first?.value { run.globals = scope }
    return run
  }

  /// Prints the error as the real interpreter does, and converts it to a `ServerHalt`.
  private static func end(
    _ stop: ScriptStop, _ run: inout ScriptRun, _ host: inout ServerHost
  ) -> ServerHalt {
    defer { host = run.host }
    switch stop {
    case .host(let halt): return halt
    case .sleeping: break
    case .raised(let value):
      run.host.failure = run.failure(of: value)
      run.host.print(run.traceback(value), isError: true)
    case .unsupported(let what):
      let name: String = run.language == .python ? "Python" : "JavaScript"
      run.host.report(ServerLimitations.languages[name, shownAs: "\(what) (\(name))"])
      run.host.print(
        "\(run.memory.modules.last?.name ?? "script"), line \(run.line): not simulated: \(what)",
        isError: true)
    }
    return .exit(1)
  }

  func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    guard signal == "TERM", memory.termination != .defaultAction else {
      return try host.applyDefaultAction(signal)
    }
    if memory.termination == .handler {
      let name: String = language == .python ? "Python" : "JavaScript"
      host.report(
        ServerLimitations.languages[name, shownAs: "the code of a SIGTERM handler (\(name))"])
    }
    throw .exit(0)
  }

  /// The framework that serves a port, such as `express` or `flask`.
  func framework(on port: UInt16) -> String {
    memory.listeners.first { $0.port == port }.map { memory[$0.object].kind } ?? ""
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    if let changed = watched.first(where: { (try? host.read($0.path)) ?? $0.text != $0.text }) {
      host.print(
        language == .python
          ? " * Detected change in '\(changed.path)', reloading"
          : "[nodemon] restarting due to changes...", isError: language == .python)
      for port in host.ports { host.close(port) }
      host.canWait = canWait
      self = try ScriptServer(
        language, file, isWatching: true, variables: memory.variables, &host, then: finish)
    }
    guard let listener = memory.listeners.first(where: { $0.port == call.port }) else {
      return HTTPResponse(404)
    }
    var run: ScriptRun = resumed(host)
    let answer: HTTPResponse
    do throws(ScriptStop) {
      answer = try run.respond(listener.object, to: request, from: call.peer)
    } catch { throw Self.end(error, &run, &host) }
    run.memory.collectGarbage()
    memory = run.memory
    host = run.host
    return answer
  }
}
