import Files

// Imports standard modules, installed packages and the script's own files.
extension ScriptRun {
  /// The standard modules. Many are not implemented: they can be imported, and using them reports a
  /// limitation.
  private static let standard: [ScriptLanguage: Set<String>] = [
    .javaScript: [
      "assert", "buffer", "child_process", "cluster", "crypto", "dns", "events", "fs", "http",
      "https", "net", "os", "path", "process", "querystring", "readline", "stream", "timers", "tls",
      "url", "util", "worker_threads", "zlib", "async_hooks", "console", "dgram", "http2", "module",
      "perf_hooks", "string_decoder", "test", "tty", "v8", "vm",
    ],
    .python: [
      "argparse", "asyncio", "base64", "collections", "contextlib", "copy", "csv", "dataclasses",
      "datetime", "enum", "functools", "glob", "hashlib", "http", "io", "itertools", "json",
      "logging", "math", "os", "pathlib", "platform", "queue", "random", "re", "secrets", "shutil",
      "signal", "socket", "sqlite3", "ssl", "string", "subprocess", "sys", "tempfile", "threading",
      "time", "traceback", "typing", "urllib", "uuid", "__future__", "abc", "array", "ast",
      "atexit",
      "binascii", "bisect", "calendar", "codecs", "concurrent", "configparser", "ctypes", "decimal",
      "email", "errno", "fcntl", "fnmatch", "fractions", "gc", "getopt", "getpass", "gzip", "heapq",
      "hmac", "html", "importlib", "inspect", "ipaddress", "locale", "mimetypes", "multiprocessing",
      "operator", "pickle", "pprint", "pwd", "resource", "select", "shlex", "smtplib",
      "socketserver", "stat", "statistics", "struct", "tarfile", "textwrap", "timeit", "tomllib",
      "types", "unittest", "warnings", "wsgiref", "xml", "zipfile", "zlib", "zoneinfo",
    ],
  ]
  /// The simulated third-party packages, which must be installed before they can be imported.
  private static let packages: [ScriptLanguage: [String]] = [
    .javaScript: ["express", "redis", "uuid", "dotenv", "cors", "body-parser", "morgan"],
    .python: ["flask", "redis", "fastapi", "dotenv", "uvicorn"],
  ]

  mutating func load(_ specifier: String) throws(ScriptStop) -> ScriptValue {
    let name = specifier.hasPrefix("node:") ? String(specifier.dropFirst(5)) : specifier
    let directory = find("__dirname", from: globals).map { text($0) } ?? host.folder
    if language == .python {
      let path = FilePath.absolute(name.replacing(".", with: "/") + ".py", in: directory)
      if host.files.entry(at: path) != nil { return try loadFile(path) }
    } else if name.hasPrefix(".") || name.hasPrefix("/") {
      let path = FilePath.absolute(name, in: directory)
      for suffix in ["", ".js", ".json", "/index.js"] {
        guard let entry = host.files.entry(at: path + suffix), !entry.isFolder else { continue }
        if suffix == ".json" || path.hasSuffix(".json") { return try parseJSON(entry.text) }
        return try loadFile(path + suffix)
      }
      throw error(
        "Error", "Cannot find module '\(name)'",
        .open(FilePath.split(path).name.contains(".") ? path : path + ".js", .missing))
    }
    // `fs/promises` and `os.path` are parts of `fs` and `os`.
    let dottedName = name.replacing("/", with: ".")
    if Self.standard[language]?.contains(dottedName.prefixed(upTo: ".")) == true {
      return .library(dottedName)
    }
    guard
      language == .python
        ? interpreter.hasPackage(name.lowercased(), host) : nodePackage(name) != nil
    else {
      throw language == .python
        ? error("ModuleNotFoundError", "No module named '\(name)'", .module(name, isPython: true))
        : error(
          "Error", "Cannot find module '\(name)'\nRequire stack:\n- \(directory)",
          .module(name, isPython: false))
    }
    guard Self.packages[language]?.contains(name) == true else {
      throw .unsupported("what the package '\(name)' does")
    }
    return .library(name)
  }

  var interpreter: ScriptInterpreter { ScriptInterpreter(host, variables: memory.variables) }

  /// The folder of a package that the running file can require.
  func nodePackage(_ name: String) -> String? {
    var directory: String = find("__dirname", from: globals).map { text($0) } ?? host.folder
    while true {
      let path: String = directory + "/node_modules/" + name
      if host.files.entry(at: path) != nil { return path }
      if directory.isEmpty { return nil }
      directory = FilePath.split(directory).folder
    }
  }

  /// Runs a module's file once; later imports get the cached exports.
  mutating func loadFile(_ path: String) throws(ScriptStop) -> ScriptValue {
    if let cached = memory.modules.first(where: { $0.name == path }) {
      return exports(of: cached.value)
    }
    return try execute(try read(path), path)
  }

  /// Runs `source` as the module at `path`, and returns its exports.
  mutating func execute(_ source: String, _ path: String) throws(ScriptStop) -> ScriptValue {
    let code: [ScriptStatement]
    do throws(ScriptProblem) { code = try ScriptParser.parse(source, language) } catch {
      line = error.line
      failedFile = path
      guard let name = error.name else { throw .unsupported(error.text) }
      throw self.error(name, error.text)
    }
    if source.contains("null") { memory.hasNull = true }
    let outerGlobals = globals
    globals = memory.add(ScriptObject(kind: "scope"))
    defer { globals = outerGlobals }
    let empty = record(ScriptFields())
    let module = record(ScriptFields(["exports": empty]))
    memory[globals].fields = ScriptFields([
      "__dirname": .text(FilePath.split(path).folder), "__filename": .text(path),
      "__file__": .text(path), "__name__": .text(memory.modules.isEmpty ? "__main__" : path),
      "module": module, "exports": empty,
    ])
    memory.modules.append((path, .object(globals)))
    _ = try run(code, globals)
    return exports(of: .object(globals))
  }

  private func exports(of scope: ScriptValue) -> ScriptValue {
    guard language == .javaScript, let module = object(scope)?.fields["module"] else {
      return scope
    }
    return object(module)?.fields["exports"] ?? .nothing
  }
}

/// The location of installed third-party packages.
package enum ScriptPackages {
  package static let pythonFolder = "/usr/local/lib/python3/site-packages"
}
