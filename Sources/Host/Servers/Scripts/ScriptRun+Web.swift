import Files
import Tree

// The APIs of Node.js's http, Express, Flask and FastAPI. An application is an object whose `items`
// are its routes. These functions return nil for a name that they do not implement.
extension ScriptRun {
  mutating func webLibrary(
    _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    switch name {
    case "express", "express.Router", "flask.Flask", "fastapi.FastAPI", "flask.Blueprint":
      let kind = String(name.split(separator: ".").first ?? "")
      return .object(memory.add(ScriptObject(kind: name == "express.Router" ? "router" : kind)))
    case "http.createServer":
      let server = memory.add(ScriptObject(kind: "http"))
      memory[server].items = [route("", "", [args[0]])]
      return .object(server)
    case "express.static":
      return record(ScriptFields(["folder": .text(text(args[0]))]), kind: "static")
    // This middleware only passes the request on, because every body is already parsed.
    case "express.json", "express.urlencoded", "cors", "morgan", "body-parser.json",
      "body-parser.urlencoded":
      return .library("next")
    case "next": return .nothing
    case "flask.jsonify":
      let value: ScriptValue = args.values.isEmpty ? record(args.named) : args[0]
      let text: String = json(try serializable(value))
      try checkEffort()
      return page(200, text + "\n", "application/json")
    case "flask.redirect":
      let response = page(302, "", "text/html; charset=utf-8")
      setHeader(response, "Location", text(args[0]))
      return response
    case "flask.render_template", "flask.render_template_string":
      var source =
        name.hasSuffix("string") ? text(args[0]) : try read("templates/" + text(args[0]))
      for key in args.named.names {
        for form in ["{{ \(key) }}", "{{\(key)}}"] {
          source = source.replacing(form, with: text(args.named[key] ?? .nothing))
        }
      }
      guard !source.contains("{%") else { throw .unsupported("conditions and loops in templates") }
      return .text(source)
    default: return nil
    }
  }

  private mutating func route(
    _ method: String, _ path: String, _ handlers: [ScriptValue]
  ) -> ScriptValue {
    let route = memory.add(
      ScriptObject(
        kind: "route", items: handlers,
        fields: ScriptFields(["method": .text(method), "path": .text(path)])))
    return .object(route)
  }

  private mutating func page(_ status: Int, _ body: String, _ type: String) -> ScriptValue {
    let headers = record(ScriptFields(["Content-Type": .text(type)]))
    return record(
      ScriptFields([
        "status": .number(Int64(status)), "body": .text(body), "headers": headers,
        "isDone": .flag(true),
      ]), kind: "response")
  }

  private mutating func setHeader(_ response: ScriptValue, _ name: String, _ value: String) {
    guard case .object(let headers)? = object(response)?.fields["headers"] else { return }
    for old in memory[headers].fields.names where old.lowercased() == name.lowercased() {
      memory[headers].fields[old] = nil
    }
    memory[headers].fields[name] = .text(value)
  }

  // MARK: Methods of library objects

  mutating func webMethod(
    _ id: Int, _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    switch memory[id].kind {
    case "redis": return try redisMethod(id, name, args)
    case "response": return try responseMethod(id, name, args)
    case "next":
      memory[id].fields["called"] = .flag(true)
      return .nothing
    case "route":
      // A route used as a decorator stores the function as its handler and returns it.
      memory[id].items = [args[0]]
      return args[0]
    case "file": return try fileMethod(id, name, args)
    case "request": return try requestMethod(id, name, args)
    case "http", "express", "router", "flask", "fastapi": break
    default: return nil
    }
    let value = ScriptValue.object(id)
    switch name {
    case "listen":
      guard case .number(let number) = try port(args[0]) else {
        throw .unsupported("listening on '\(text(args[0]))'")
      }
      try serve(id, text(args[1]), Int(number))
      for handler in args.values where object(handler)?.kind == "function" {
        _ = try call(handler, ScriptArguments())
      }
      return value
    case "run":
      let address = (args["host"] ?? args.values.first).map { text($0) } ?? "127.0.0.1"
      let number = try port(args["port"] ?? args.values.dropFirst().first ?? .number(5000))
      guard case .number(let port) = number else { return nil }
      try runFlask(
        id, address, Int(port), isDebugging: args["debug"].map { isTrue($0) } ?? false)
      return .nothing
    case "use":
      let isPath = if case .text = args[0] { true } else { false }
      let path = isPath ? text(args[0]) : ""
      let newRoute = route("use", path, Array(args.values.dropFirst(isPath ? 1 : 0)))
      memory[id].items.append(newRoute)
      return value
    case "route" where language == .javaScript: return nil
    case "get", "post", "put", "patch", "delete", "all", "route":
      if memory[id].kind == "express", name == "get", args.values.count == 1 { return .nothing }
      var methods = [name == "all" || name == "route" ? "" : name.uppercased()]
      if name == "route" {
        methods =
          try args["methods"].map { value throws(ScriptStop) in
            try items(of: value).map { text($0) }
          } ?? ["GET"]
      }
      let newRoute = route(
        methods.joined(separator: " "), text(args[0]), Array(args.values.dropFirst()))
      memory[id].items.append(newRoute)
      // Python returns a decorator, which receives the handler.
      return language == .python ? .method(newRoute, "take") : value
    case "register_blueprint":
      let prefix = args["url_prefix"].map { text($0) } ?? ""
      for item in object(args[0])?.items ?? [] {
        guard let route = object(item) else { continue }
        let path = prefix + text(route.fields["path"] ?? .nothing)
        memory[id].items.append(
          self.route(text(route.fields["method"] ?? .nothing), path, route.items))
      }
      return .nothing
    case "set", "disable", "enable", "on", "close": return value
    default: return nil
    }
  }

  private mutating func requestMethod(
    _ id: Int, _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let fields = memory[id].fields
    switch name {
    case "get_json": return fields["json"]
    case "get", "header":
      return fields["headers"].flatMap { object($0) }.flatMap { field(text(args[0]), of: $0) }
        ?? .nothing
    case "on":
      // The whole body has already arrived, so the listener is called at once.
      let event = text(args[0])
      let body = fields["data"] ?? .nothing
      if event == "data", isTrue(body) { _ = try call(args[1], ScriptArguments([body])) }
      if event == "end" { _ = try call(args[1], ScriptArguments()) }
      return .object(id)
    default: return nil
    }
  }

  private mutating func port(_ value: ScriptValue) throws(ScriptStop) -> ScriptValue {
    if case .text(let text) = value, let number = Int64(text) { return .number(number) }
    return value
  }

  /// Serves an application on an address and a port.
  mutating func serve(_ app: Int, _ address: String, _ port: Int) throws(ScriptStop) {
    guard let number = UInt16(exactly: port), host.listen(number, on: address) else {
      throw error(
        "Error", "listen EADDRINUSE: address already in use :::\(port)",
        UInt16(exactly: port).map(FailedCall.bind))
    }
    memory.listeners.append((number, app))
  }

  /// Starts Flask's development server and prints its banner.
  mutating func runFlask(
    _ app: Int, _ address: String, _ port: Int, isDebugging: Bool
  ) throws(ScriptStop) {
    let name =
      memory.modules.first.map { FilePath.split($0.name).name.prefixed(upTo: ".") } ?? "app"
    try serve(app, address, port)
    // Werkzeug's reloader installs a handler.
    if isDebugging { memory.termination = .framework }
    host.print(" * Serving Flask app '\(name)'\n * Debug mode: \(isDebugging ? "on" : "off")")
    var lines =
      "WARNING: This is a development server. Do not use it in a production deployment. Use a production WSGI server instead.\n"
    if address == "0.0.0.0" {
      lines +=
        " * Running on all addresses (0.0.0.0)\n * Running on http://127.0.0.1:\(port)\n * Running on http://\(host.address):\(port)\n"
    } else {
      lines += " * Running on http://\(address):\(port)\n"
    }
    host.print(lines + "Press CTRL+C to quit", isError: true)
  }

  private mutating func fileMethod(
    _ id: Int, _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let path = memory[id].fields["path"].map { text($0) } ?? ""
    switch name {
    case "read": return .text(try read(path))
    case "readlines":
      let lines: [Substring] = try read(path).split(
        separator: "\n", omittingEmptySubsequences: false)
      let texts: [String] = lines.dropLast().map { $0 + "\n" } + [String(lines.last ?? "")]
      return list(texts.filter { !$0.isEmpty }.map { .text($0) })
    case "write":
      let old = (try? host.read(FilePath.absolute(path, in: host.folder))) ?? ""
      try write(path, old + decoded(args[0]))
      return .nothing
    case "close", "flush": return .nothing
    default: return nil
    }
  }

  // MARK: Node.js responses

  private mutating func responseMethod(
    _ id: Int, _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let response = ScriptValue.object(id)
    func add(_ run: inout ScriptRun, _ text: String) {
      let old = run.memory[id].fields["body"].map { run.text($0) } ?? ""
      run.memory[id].fields["body"] = .text(old + text)
    }
    switch name {
    case "status", "writeHead", "sendStatus":
      memory[id].fields["status"] = args[0]
      if let headers = object(args[args.values.count - 1]), name == "writeHead" {
        for key in headers.fields.names {
          setHeader(response, key, text(headers.fields[key] ?? .nothing))
        }
      }
      if name == "sendStatus", case .number(let status) = args[0] {
        add(&self, HTTPStatus.reason(of: Int(clamping: status)))
        memory[id].fields["isDone"] = .flag(true)
      }
    case "set", "header", "setHeader", "type", "append":
      if name == "type" {
        setHeader(response, "Content-Type", text(args[0]))
      } else {
        setHeader(response, text(args[0]), text(args[1]))
      }
    case "write": add(&self, text(args[0]))
    case "end":
      if !args.values.isEmpty { add(&self, text(args[0])) }
      memory[id].fields["isDone"] = .flag(true)
    case "send", "json":
      let isText = if case .text = args[0] { name == "send" } else { false }
      let old = object(memory[id].fields["headers"] ?? .nothing)?.fields.names ?? []
      if !old.contains(where: { $0.lowercased() == "content-type" }) {
        setHeader(
          response, "Content-Type",
          isText ? "text/html; charset=utf-8" : "application/json; charset=utf-8")
      }
      add(&self, isText ? text(args[0]) : json(args[0]))
      try checkEffort()
      memory[id].fields["isDone"] = .flag(true)
    case "sendFile":
      let path = text(args[0])
      setHeader(response, "Content-Type", MediaType.of(path) ?? "application/octet-stream")
      add(&self, try read(path))
      memory[id].fields["isDone"] = .flag(true)
    case "redirect":
      memory[id].fields["status"] = .number(302)
      setHeader(response, "Location", text(args[args.values.count - 1]))
      memory[id].fields["isDone"] = .flag(true)
    default: return nil
    }
    return response
  }
}
