import Files
import Hashing
import Tree

// Built-in functions and the standard libraries.
extension ScriptRun {
  /// The value of a built-in name.
  func builtin(_ name: String) -> ScriptValue? {
    Self.builtins[language]?.contains(name) == true ? .library(name) : nil
  }

  /// Includes names that are not implemented, so that calling one reports a limitation instead of a
  /// NameError or ReferenceError.
  private static let builtins: [ScriptLanguage: Set<String>] = [
    .python: [
      "print", "str", "int", "len", "range", "open", "dict", "list", "sorted", "enumerate", "max",
      "min", "sum", "bool", "repr", "__import__", "exit", "isinstance", "type", "tuple", "set",
      "input", "abs", "all", "any", "bytes", "chr", "filter", "float", "format", "getattr",
      "hasattr", "iter", "map", "ord", "reversed", "round", "zip",
      "Exception", "ValueError", "KeyError", "TypeError", "RuntimeError", "ConnectionError",
      "FileNotFoundError", "IndexError", "NotImplementedError", "OSError",
      "AssertionError", "AttributeError", "BaseException", "IOError", "ImportError",
      "KeyboardInterrupt", "StopIteration", "SystemExit", "TimeoutError", "ZeroDivisionError",
      "bin", "bytearray", "callable", "classmethod", "complex", "dir", "divmod", "eval", "exec",
      "frozenset", "globals", "hash", "help", "hex", "id", "issubclass", "locals", "next", "object",
      "oct", "pow", "property", "quit", "setattr", "slice", "staticmethod", "super", "vars",
    ],
    .javaScript: [
      "console", "process", "require", "__default__", "JSON", "Math", "Date", "Object", "Array",
      "String",
      "Number", "Boolean", "parseInt", "setTimeout", "setInterval", "clearTimeout", "Error",
      "TypeError", "RangeError", "Promise", "encodeURIComponent", "decodeURIComponent", "Buffer",
      "Map", "RegExp", "Set", "URL", "URLSearchParams", "clearInterval", "fetch", "isNaN",
      "parseFloat", "setImmediate", "AbortController", "BigInt", "Infinity", "Intl", "NaN", "Proxy",
      "Reflect", "Symbol", "SyntaxError", "TextDecoder", "TextEncoder", "Uint8Array", "WeakMap",
      "atob", "btoa", "crypto", "decodeURI", "encodeURI", "global", "globalThis", "isFinite",
      "performance", "queueMicrotask", "structuredClone",
    ],
  ]

  mutating func libraryMember(
    _ module: String, _ name: String
  ) throws(ScriptStop) -> ScriptValue {
    switch module + "." + name {
    case "process.env", "os.environ":
      var fields = ScriptFields()
      for key in memory.variables.keys.sortedByBytes() {
        fields[key] = memory.variables[key].map { .text($0) }
      }
      return .object(memory.add(ScriptObject(kind: "record", fields: fields, isEnvironment: true)))
    case "process.argv", "sys.argv":
      // Neither language lists the interpreter's options, and Python leaves out the interpreter too.
      let main: String = memory.modules.first?.name ?? ""
      let words: [String] = host.arguments
      var argv: [String] = words
      if ["<string>", "[eval]"].contains(FilePath.split(main).name) {
        let option: Int? = words.firstIndex {
          language == .python
            ? $0.hasPrefix("-") && $0.hasSuffix("c")
            : ["-e", "--eval", "-p", "--print"].contains($0)
        }
        argv = [language == .python ? "-c" : interpreter.path] + words.dropFirst((option ?? 0) + 2)
      } else if language == .javaScript {
        argv = [interpreter.path, main] + words.dropFirst().drop { $0.hasPrefix("-") }.dropFirst()
      } else if let script = words.firstIndex(where: {
        FilePath.absolute($0, in: host.folder) == main
      }) {
        argv = Array(words[script...])
      }
      return list(argv.map { .text($0) })
    case "process.pid": return .number(1)
    case "process.version": return .text("v" + interpreter.version)
    case "process.platform", "sys.platform": return .text("linux")
    case "sys.version": return .text(interpreter.version)
    case "os.EOL", "os.linesep": return .text("\n")
    case "os.path", "datetime.datetime", "fs.promises", "redis.exceptions", "flask.request":
      return .library(module + "." + name)
    default: break
    }
    if module == "flask.request" {
      guard let found = object(request)?.fields[name] else {
        return .method(request, name)
      }
      return found
    }
    if module.hasPrefix("fs.promises") { return .library("fs." + name) }
    return .library(module + "." + name)
  }

  mutating func callLibrary(
    _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue {
    let first: String = name == "str" && args.values.count < 2 ? text(args[0]) : decoded(args[0])
    // These calls succeed with a note, because a real interpreter gives a different result.
    let approximation: String? =
      switch name {
      case "Promise.resolve" where request == .nothing, "fs.readFile" where request == .nothing,
        "fs.writeFile" where request == .nothing:
        "the order of asynchronous calls"
      case "json.dumps" where args["indent"] != nil, "JSON.stringify" where args.values.count > 2:
        "indented JSON"
      default: nil
      }
    if let approximation {
      let row: String = language == .python ? "Python" : "JavaScript"
      host.report(ServerLimitations.languages[row, shownAs: "\(approximation) (\(row))"])
    }
    switch name {
    // Printing.
    case "print":
      let end = args["end"].map { text($0) } ?? "\n"
      let separator = args["sep"].map { text($0) } ?? " "
      let line = args.values.map { text($0) }.joined(separator: separator)
      try step()
      if args["file"] == nil { memory.hasBufferedOutput = args["flush"] != .flag(true) }
      host.print(line, terminator: end, isError: args["file"] == .library("sys.stderr"))
      return .nothing
    case "sys.stdout.flush":
      memory.hasBufferedOutput = false
      return .nothing
    case "console.log", "console.info", "console.debug", "console.error", "console.warn":
      var words: ArraySlice<String> = args.values.map { value in
        if case .text(let text) = value { text } else { inspect(value) }
      }[...]
      var rest: Substring = (words.popFirst() ?? "")[...]
      var start: String = ""
      while !words.isEmpty, let letter = rest.popFirst() {
        let isField: Bool = letter == "%" && "sdifoO".contains(rest.first ?? " ")
        start += isField ? words.removeFirst() : String(letter)
        if isField { rest.removeFirst() }
      }
      let line: String = ([start + rest] + words).joined(separator: " ")
      try step()
      if memory.hasNull, line.contains("undefined") {
        host.report(
          ServerLimitations.languages[
            "JavaScript", shownAs: "null apart from undefined (JavaScript)"])
      }
      host.print(line, isError: name == "console.error" || name == "console.warn")
      return .nothing
    // Values.
    case "str", "String", "repr": return .text(name == "repr" ? inspect(args[0]) : first)
    case "int", "Number", "parseInt", "Math.floor", "Math.round", "Math.ceil", "Math.trunc":
      if first.contains("."), !["int", "parseInt", "Math.trunc"].contains(name),
        Double(first) != nil
      {
        throw .unsupported("calculating with fractions")
      }
      if case .flag(let flag) = args[0] { return .number(flag ? 1 : 0) }
      if let number = Int64(first.trimmed.prefixed(upTo: ".")) { return .number(number) }
      if language == .javaScript { return .decimal("NaN") }
      throw error(
        "ValueError", "invalid literal for int() with base 10: \(inspect(args[0]))",
        args[0] == .nothing ? unsetVariable.map(FailedCall.variable) : .number(first))
    case "bool", "Boolean": return .flag(isTrue(args[0]))
    case "len":
      if case .text(let text) = args[0] { return .number(Int64(text.unicodeScalars.count)) }
      return .number(Int64(try items(of: args[0]).count))
    case "list", "tuple", "Array.from":
      return list(args.values.isEmpty ? [] : try items(of: args[0]), isTuple: name == "tuple")
    case "dict":
      var fields = object(args[0])?.fields ?? ScriptFields()
      for key in args.named.names { fields[key] = args.named[key] }
      return record(fields)
    case "sorted":
      return list(try sorted(try items(of: args[0]), args.named))
    case "range":
      let numbers = args.values.map { value in
        if case .number(let number) = value { number } else { Int64(0) }
      }
      let start: Int64 = numbers.count > 1 ? numbers[0] : 0
      let end: Int64 = numbers.count > 1 ? numbers[1] : numbers.first ?? 0
      let step = numbers.count > 2 && numbers[2] != 0 ? numbers[2] : 1
      guard let count = Self.count(from: start, to: end, by: step), count < 100_000 else {
        throw .unsupported("ranges of 100000 numbers or more")
      }
      return list(stride(from: start, to: end, by: Int(step)).map { .number($0) })
    case "enumerate":
      var pairs: [ScriptValue] = []
      let start: ScriptValue = args["start"] ?? args.values.dropFirst().first ?? .number(0)
      for (index, item) in try items(of: args[0]).enumerated() {
        pairs.append(list([try calculate("+", start, .number(Int64(index))), item], isTuple: true))
      }
      return list(pairs)
    case "max", "min", "sum", "Math.max", "Math.min":
      let all = args.values.count == 1 ? try items(of: args[0]) : args.values
      let numbers = all.compactMap { value in
        if case .number(let number) = value { number } else { nil }
      }
      guard numbers.count == all.count, args.named.names.isEmpty else {
        throw .unsupported("'\(name)' of anything but integers")
      }
      if name == "sum" { return .number(numbers.reduce(0, &+)) }
      return (name.hasSuffix("max") ? numbers.max() : numbers.min()).map { .number($0) } ?? .nothing
    case "Object.keys", "Object.values":
      let fields = object(args[0])?.fields ?? ScriptFields()
      return list(name == "Object.keys" ? fields.names.map { .text($0) } : fields.values)
    case "Object.assign":
      guard case .object(let target) = args[0] else { return args[0] }
      for value in args.values.dropFirst() {
        guard let other = object(value) else { continue }
        for key in other.fields.names { memory[target].fields[key] = other.fields[key] }
      }
      return args[0]
    case "Array.isArray": return .flag(object(args[0])?.kind == "list")
    case "JSON.stringify", "json.dumps":
      let text: String = json(try serializable(args[0]), spaced: language == .python)
      try checkEffort()
      guard language == .python, args["ensure_ascii"] != .flag(false) else { return .text(text) }
      return .text(
        text.utf16.map {
          // Adding 0x10000 and dropping the first digit pads the escape to four digits.
          $0 < 128
            ? String(Unicode.Scalar(UInt8($0)))
            : "\\u" + String(Int($0) + 0x10000, radix: 16).dropFirst()
        }.joined())
    case "JSON.parse", "json.loads": return try parseJSON(first)
    case "encodeURIComponent": return .text(URLPath.encoded(first))
    case "decodeURIComponent": return .text(first.percentDecoded)
    // Errors.
    case _ where name.hasSuffix("Error") || name == "Exception":
      let message = args.values.isEmpty ? "" : first
      return record(
        ScriptFields(["name": .text(name), "message": .text(message)]), kind: "error")
    // Time.
    case "time.strftime": return .text(host.time.formatted(first))
    case "time.time": return .number(host.time.seconds)
    case "Date.now": return .number(host.time.microseconds / 1000)
    case "Date", "datetime.datetime.now", "datetime.datetime.utcnow", "time.ctime":
      return .text(host.time.text)
    case "Promise.resolve": return args[0]
    // The machine.
    case "os.hostname", "socket.gethostname", "os.uname", "platform.node":
      return .text(host.hostName)
    case "os.getenv", "os.environ.get":
      unsetVariable = memory.variables[first] == nil ? first : nil
      return memory.variables[first].map { .text($0) } ?? args["default"] ?? args[1]
    case "process.exit", "sys.exit", "exit", "os._exit":
      // A handler that exits has not recovered from its error.
      host.failure = object(caught)?.failure
      if case .number(let status) = args[0] {
        throw .host(.exit(Int32(truncatingIfNeeded: status & 255)))
      }
      if language == .python, case .text(let message) = args[0] {
        host.print(message, isError: true)
      }
      throw .host(.exit(args.values.isEmpty || args[0] == .nothing ? 0 : 1))
    case "process.on", "signal.signal":
      if first.contains("SIGTERM") || name == "signal.signal" { memory.termination = .handler }
      return .nothing
    case "logging.basicConfig", "dotenv.config", "load_dotenv", "dotenv.load_dotenv":
      return .nothing
    case "process.cwd", "os.getcwd": return .text(host.folder)
    case "path.join", "path.resolve", "os.path.join":
      let parts = args.values.map { text($0) }
      let start = parts.lastIndex { $0.hasPrefix("/") } ?? 0
      let fullPath = (name == "path.join" ? parts[...] : parts[start...]).joined(separator: "/")
      return .text(FilePath.absolute(fullPath, in: host.folder))
    case "path.dirname", "os.path.dirname": return .text(FilePath.split(first).folder)
    case "path.basename", "os.path.basename": return .text(FilePath.split(first).name)
    case "os.path.abspath": return .text(FilePath.absolute(first, in: host.folder))
    case "os.path.exists", "fs.existsSync":
      return .flag(host.files.entry(at: FilePath.absolute(first, in: host.folder)) != nil)
    case "fs.readFile" where object(args.values.last ?? .nothing)?.kind == "function",
      "fs.writeFile" where object(args.values.last ?? .nothing)?.kind == "function":
      var results: [ScriptValue]
      do throws(ScriptStop) {
        results = [
          .nothing, try callLibrary(name + "Sync", ScriptArguments(args.values.dropLast())),
        ]
      } catch {
        guard case .raised(let problem) = error else { throw error }
        results = [problem]
      }
      _ = try call(args[args.values.count - 1], ScriptArguments(results))
      return .nothing
    case "fs.readFileSync", "fs.readFile": return .text(try read(first))
    case "fs.writeFileSync", "fs.writeFile", "fs.appendFileSync":
      let old =
        name == "fs.appendFileSync"
        ? (try? host.read(FilePath.absolute(first, in: host.folder))) ?? "" : ""
      try write(first, old + text(args[1]))
      return .nothing
    case "fs.mkdirSync", "fs.mkdir", "os.makedirs", "os.mkdir":
      try makeFolders(first)
      return .nothing
    case "fs.readdirSync", "os.listdir":
      return list(host.files.list(FilePath.absolute(first, in: host.folder)).map { .text($0) })
    case "open":
      let mode: String = (args["mode"] ?? args.values.dropFirst().first).map { text($0) } ?? "r"
      let exists: Bool = host.files.entry(at: FilePath.absolute(first, in: host.folder)) != nil
      if mode.contains("w") || !exists && !mode.contains("r") {
        try write(first, "")
      } else if !exists {
        _ = try read(first)
      }
      return record(ScriptFields(["path": .text(first), "mode": .text(mode)]), kind: "file")
    case "require", "__import__": return try load(first)
    case "__default__":
      let module = try load(first)
      return object(module)?.fields["default"] ?? module
    case "uuid.v4", "uuid.uuid4", "crypto.randomUUID": return .text(newUUID())
    default: break
    }
    if let value = try timerLibrary(name, args) { return value }
    if let value = try webLibrary(name, args) { return value }
    if let value = try redisLibrary(name, args) { return value }
    throw .unsupported("'\(name)'")
  }

  /// The approximate length of a range; nil on overflow.
  private static func count(from start: Int64, to end: Int64, by step: Int64) -> Int64? {
    let (distance, overflows) = end.subtractingReportingOverflow(start)
    return overflows || distance == .min ? nil : distance / step
  }

  /// Generates a UUID that looks random but is the same in every replay.
  private mutating func newUUID() -> String {
    effort.step()
    let seed = SHA256.hex(of: "\(host.time.microseconds) \(effort.steps) \(host.hostName)")
    let parts = [8, 4, 4, 4, 12]
    var rest = seed[...]
    var words = [String]()
    for count in parts {
      words.append(String(rest.prefix(count)))
      rest = rest.dropFirst(count)
    }
    return words.joined(separator: "-")
  }

  // MARK: Files

  private mutating func problem(_ problem: FileProblem, _ path: String, isWrite: Bool = true)
    -> ScriptStop
  {
    let fullPath: String = FilePath.absolute(path, in: host.folder)
    let call: FailedCall =
      isWrite
      ? .write(fullPath, problem, host.files.user) : .open(fullPath, problem, host.files.user)
    let code = [FileProblem.missing: "ENOENT", .denied: "EACCES", .readOnly: "EROFS"][problem]
    guard language == .javaScript else {
      return error(
        problem == .missing ? "FileNotFoundError" : "OSError",
        "[Errno \(problem.rawValue)] \(problem.text): '\(path)'", call)
    }
    let stop: ScriptStop = error(
      "Error", "\(code ?? "EIO"): \(problem.text.lowercased()), open '\(path)'", call)
    if case .raised(.object(let id)) = stop {
      memory[id].fields["code"] = .text(code ?? "EIO")
    }
    return stop
  }

  mutating func read(_ path: String) throws(ScriptStop) -> String {
    do throws(FileProblem) {
      return try host.read(FilePath.absolute(path, in: host.folder))
    } catch { throw problem(error, path, isWrite: false) }
  }

  mutating func write(_ path: String, _ text: String) throws(ScriptStop) {
    do throws(FileProblem) {
      try host.write(FilePath.absolute(path, in: host.folder), text)
    } catch { throw problem(error, path) }
  }

  private mutating func makeFolders(_ path: String) throws(ScriptStop) {
    var here = ""
    for part in FilePath.absolute(path, in: host.folder).split(separator: "/") {
      here += "/" + part
      do throws(FileProblem) { try host.makeFolder(here) } catch { throw problem(error, path) }
    }
  }
}
