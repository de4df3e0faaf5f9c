import Files
import Getopt
import Messages
import Tree
import Wire

/// The `python3` command. It runs a user's script or a server module: `http.server`, `flask`,
/// `uvicorn` or `gunicorn`.
struct PythonServer: HTTPHandler {
  private enum Mode {
    case folder(PythonFileServer)
    case script(ScriptServer)
  }

  private var mode: Mode
  private let version: String

  static var isStateful: Bool { true }
  var memory: Int64 { 24 << 20 }

  init(_ host: inout ServerHost) throws(ServerHalt) {
    version = ScriptInterpreter(host, variables: host.variables).version
    var words = Array(host.arguments.dropFirst())
    // Interpreter options come before the script. These change nothing that is simulated.
    while let word = words.first, word.count > 1, word.hasPrefix("-") {
      let rest: Substring = word.dropFirst().drop { "bBEIOqsSu".contains($0) }
      if rest == "c" || rest == "m" { words[0] = "-" + rest }
      guard rest.isEmpty || "WXdiPvx".contains(rest.prefix(1)) else { break }
      if !rest.isEmpty { host.report(ServerLimitations.option("python -" + rest.prefix(1))) }
      words = Array(words.dropFirst(rest == "W" || rest == "X" ? 2 : 1))
    }
    if ["-h", "-?", "--help"].contains(words.first) {
      host.report(ServerLimitations.option("python --help"))
      throw .exit(0)
    }
    if ["--version", "-V", "-VV"].contains(words.first) {
      host.print("Python \(version)")
      throw .exit(0)
    }
    // Without a script, Python reads one from standard input, which is empty here.
    guard let first = words.first else { throw .exit(0) }
    if first == "-c" {
      mode = .script(
        try ScriptServer(.python, "<string>", code: words.dropFirst().first ?? "", &host))
      return
    }
    if first == "-m" {
      let module = words.dropFirst().first ?? ""
      if module == "http.server" {
        mode = .folder(try PythonFileServer(Array(words.dropFirst(2)), version, &host))
        return
      }
      mode = .script(try Self.start(module, Array(words.dropFirst(2)), &host))
      return
    }
    let scriptPath = FilePath.absolute(first, in: host.folder)
    guard host.files.entry(at: scriptPath)?.isFolder == false else {
      host.print(
        "python3: can't open file '\(scriptPath)': [Errno 2] No such file or directory",
        isError: true)
      host.failToOpen(scriptPath)
      throw .exit(2)
    }
    mode = .script(try ScriptServer(.python, scriptPath, &host))
  }

  /// Loads an application and serves it, as `uvicorn main:app` or `flask run` does.
  private static func start(
    _ module: String, _ words: [String], _ host: inout ServerHost
  ) throws(ServerHalt) -> ScriptServer {
    guard ["flask", "uvicorn", "gunicorn"].contains(module) else {
      host.report(ServerLimitations.languages["Python", shownAs: "python -m \(module)"])
      host.print("python -m \(module): not simulated", isError: true)
      throw .exit(1)
    }
    let python = ScriptInterpreter(host, variables: host.variables)
    guard python.hasPackage(module, host) else {
      host.print("\(python.path): No module named \(module)", isError: true)
      host.failure = .module(module, isPython: true)
      throw .exit(1)
    }
    let options = LongOptions([module] + words, flags: ["debug", "reload", "no-debug"])
    let variables = host.variables
    func option(_ names: [String], _ variable: String, _ fallback: String) -> String {
      names.compactMap { options[$0] }.first ?? variables[variable] ?? fallback
    }
    let isFlask = module == "flask"
    let target =
      isFlask
      ? option(["app", "A"], "FLASK_APP", "app.py")
      : options.operands.first { $0.contains(":") } ?? "app:app"
    let parts = target.prefixed(upTo: ":").replacing(".", with: "/")
    let file = parts.hasSuffix("/py") ? String(parts.dropLast(3)) : parts
    let name = target.contains(":") ? String(target.drop { $0 != ":" }.dropFirst()) : "app"
    let path = FilePath.absolute(file + ".py", in: host.folder)
    guard host.files.entry(at: path) != nil else {
      host.print(
        isFlask
          ? "Usage: flask run [OPTIONS]\nTry 'flask run --help' for help.\n\nError: Could not locate a Flask application. Use the 'flask --app' option, 'FLASK_APP' environment variable, or a 'wsgi.py' or 'app.py' file in the current directory."
          : "ERROR:    Error loading ASGI app. Could not import module \"\(file)\".", isError: true)
      host.failToOpen(path)
      throw .exit(isFlask ? 2 : 1)
    }
    var bindAddress = option(["bind", "b"], "", "")
    if bindAddress.isEmpty {
      bindAddress =
        option(["host", "h"], "FLASK_RUN_HOST", "127.0.0.1") + ":"
        + option(["port", "p"], "FLASK_RUN_PORT", isFlask ? "5000" : "8000")
    }
    let address = bindAddress.prefixed(upTo: ":")
    if bindAddress.contains(":"), !["unix", "fd", "tcp"].contains(address) {
      let portText = String(
        bindAddress.split(separator: ":", omittingEmptySubsequences: false).last ?? "")
      let isGunicorn: Bool = module == "gunicorn"
      let shortFlag: String = isFlask ? " / '-p'" : ""
      try host.requireNumber(
        portText, status: isGunicorn ? 1 : 2,
        isGunicorn
          ? "Error: '\(portText)' is not a valid port number."
          : "Error: Invalid value for '--port'\(shortFlag): '\(portText)' is not a valid integer."
      )
    }
    let port = Int(bindAddress.split(separator: ":").last ?? "") ?? 8000
    let isDebugging = options["debug"] == "true" || variables["FLASK_DEBUG"] == "1"
    let isWatching = isDebugging || options["reload"] == "true"
    return try ScriptServer(.python, path, isWatching: isWatching, &host) {
      run throws(ScriptStop) in
      guard let scope = run.memory.modules.first.flatMap({ run.object($0.value) }),
        case .object(let app)? = scope.fields[name] ?? scope.fields["application"]
      else { throw run.error("AttributeError", "module '\(file)' has no attribute '\(name)'") }
      if isFlask { return try run.runFlask(app, address, port, isDebugging: isDebugging) }
      try run.serve(app, address, port)
      run.memory.termination = .framework
      run.host.print(
        module == "gunicorn"
          ? "[INFO] Listening at: http://\(address):\(port) (1)"
          : "INFO:     Started server process [1]\nINFO:     Waiting for application startup.\nINFO:     Application startup complete.\nINFO:     Uvicorn running on http://\(address):\(port) (Press CTRL+C to quit)",
        isError: true)
    }
  }

  var alarm: ServerAlarm? { if case .script(let script) = mode { script.alarm } else { nil } }

  mutating func wake(_ host: inout ServerHost) throws(ServerHalt) {
    guard case .script(var script) = mode else { return }
    try script.wake(&host)
    mode = .script(script)
  }

  func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    guard case .script(let script) = mode else { return try host.applyDefaultAction(signal) }
    try script.receive(signal: signal, &host)
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    let now = HTTPDate(host.time.seconds)
    switch mode {
    case .folder(let folder): return folder.answer(to: request, call, &host)
    case .script(var script):
      var answer = try script.answer(to: request, call, &host)
      mode = .script(script)
      let isFlask = script.framework(on: call.port) == "flask"
      let standardHeaders = HTTPHeaders([
        ("Server", isFlask ? "Werkzeug/3.1.3 Python/\(version)" : "uvicorn"), ("Date", now.header),
      ])
      answer.headers = standardHeaders + answer.headers
      answer.closes = isFlask
      host.print(
        isFlask
          ? "\(call.peer) - - [\(now.log.dropLast(6).replacing(":", with: " ", maxReplacements: 1))] \"\(request.method) \(request.target) \(request.version)\" \(answer.status) -"
          : "INFO:     \(call.peer):\(call.peerPort) - \"\(request.method) \(request.target) \(request.version)\" \(answer.status) \(HTTPStatus.reason(of: answer.status))",
        isError: isFlask)
      return answer
    }
  }
}

extension PythonServer: FileReadingServer {
  var fileSearches: [FileSearch] {
    if case .folder(let server) = mode { [.pages(in: [server.folder])] } else { [] }
  }
}
