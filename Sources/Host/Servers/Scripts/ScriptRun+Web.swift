import Files
import Tree

// Web frameworks: node's http, express, Flask and FastAPI. Each is a list of routes, and an answer that a function makes.
extension ScriptRun {
  mutating func webLibrary(
    _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    switch name {
    case "express", "express.Router", "flask.Flask", "fastapi.FastAPI", "flask.Blueprint":
      let kind = String(name.split(separator: ".").first ?? "")
      return .object(memory.add(ScriptObject(kind: name == "express.Router" ? "router" : kind)))
    case "http.createServer":
      let server = memory.add(ScriptObject(kind: "http"))
      memory[server].items = [route("", "", [given[0]])]
      return .object(server)
    case "express.static":
      return record(ScriptFields(["folder": .text(text(given[0]))]), kind: "static")
    // Every request has been read as these would read it.
    case "express.json", "express.urlencoded", "cors", "morgan", "body-parser.json",
      "body-parser.urlencoded":
      return .library("next")
    case "next": return .nothing
    case "flask.jsonify":
      let value: ScriptValue = given.values.isEmpty ? record(given.named) : given[0]
      return page(200, json(try serializable(value)) + "\n", "application/json")
    case "flask.redirect":
      let answer = page(302, "", "text/html; charset=utf-8")
      setHeader(answer, "Location", text(given[0]))
      return answer
    case "flask.render_template", "flask.render_template_string":
      var source =
        name.hasSuffix("string") ? text(given[0]) : try read("templates/" + text(given[0]))
      for key in given.named.names {
        for form in ["{{ \(key) }}", "{{\(key)}}"] {
          source = source.replacing(form, with: text(given.named[key] ?? .nothing))
        }
      }
      guard !source.contains("{%") else { throw .unknown("conditions and loops in templates") }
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

  private mutating func setHeader(_ answer: ScriptValue, _ name: String, _ value: String) {
    guard case .object(let headers)? = object(answer)?.fields["headers"] else { return }
    for old in memory[headers].fields.names where old.lowercased() == name.lowercased() {
      memory[headers].fields[old] = nil
    }
    memory[headers].fields[name] = .text(value)
  }

  // MARK: Functions of what libraries have made

  mutating func webMethod(
    _ place: Int, _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    switch memory[place].kind {
    case "redis": return try redisMethod(place, name, given)
    case "response": return try responseMethod(place, name, given)
    case "next":
      memory[place].fields["called"] = .flag(true)
      return .nothing
    case "route":
      // A decorator takes the function and gives it back.
      memory[place].items = [given[0]]
      return given[0]
    case "file": return try fileMethod(place, name, given)
    case "request": return try requestMethod(place, name, given)
    case "http", "express", "router", "flask", "fastapi": break
    default: return nil
    }
    let value = ScriptValue.object(place)
    switch name {
    case "listen":
      guard case .number(let number) = try port(given[0]) else {
        throw .unknown("listening on '\(text(given[0]))'")
      }
      try serve(place, text(given[1]), Int(number))
      for handler in given.values where object(handler)?.kind == "function" {
        _ = try call(handler, ScriptArguments())
      }
      return value
    case "run":
      let address = (given["host"] ?? given.values.first).map { text($0) } ?? "127.0.0.1"
      let number = try port(given["port"] ?? given.values.dropFirst().first ?? .number(5000))
      guard case .number(let port) = number else { return nil }
      try runFlask(
        place, address, Int(port), isDebugging: given["debug"].map { isTrue($0) } ?? false)
      return .nothing
    case "use":
      let isPath = if case .text = given[0] { true } else { false }
      let path = isPath ? text(given[0]) : ""
      let own = route("use", path, Array(given.values.dropFirst(isPath ? 1 : 0)))
      memory[place].items.append(own)
      return value
    case "route" where language == .javaScript: return nil
    case "get", "post", "put", "patch", "delete", "all", "route":
      if memory[place].kind == "express", name == "get", given.values.count == 1 { return .nothing }
      var methods = [name == "all" || name == "route" ? "" : name.uppercased()]
      if name == "route" {
        methods =
          try given["methods"].map { value throws(ScriptStop) in
            try items(of: value).map { text($0) }
          } ?? ["GET"]
      }
      let own = route(
        methods.joined(separator: " "), text(given[0]), Array(given.values.dropFirst()))
      memory[place].items.append(own)
      // In Python the function follows.
      return language == .python ? .method(own, "take") : value
    case "register_blueprint":
      let prefix = given["url_prefix"].map { text($0) } ?? ""
      for item in object(given[0])?.items ?? [] {
        guard let route = object(item) else { continue }
        let path = prefix + text(route.fields["path"] ?? .nothing)
        memory[place].items.append(
          self.route(text(route.fields["method"] ?? .nothing), path, route.items))
      }
      return .nothing
    case "set", "disable", "enable", "on", "close": return value
    default: return nil
    }
  }

  private mutating func requestMethod(
    _ place: Int, _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let fields = memory[place].fields
    switch name {
    case "get_json": return fields["json"]
    case "get", "header":
      return fields["headers"].flatMap { object($0) }.flatMap { field(text(given[0]), of: $0) }
        ?? .nothing
    case "on":
      // The whole body has come already.
      let event = text(given[0])
      let body = fields["data"] ?? .nothing
      if event == "data", isTrue(body) { _ = try call(given[1], ScriptArguments([body])) }
      if event == "end" { _ = try call(given[1], ScriptArguments()) }
      return .object(place)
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

  /// Flask's own server, with what it says.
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
    _ place: Int, _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let path = memory[place].fields["path"].map { text($0) } ?? ""
    switch name {
    case "read": return .text(try read(path))
    case "readlines":
      let lines: [Substring] = try read(path).split(
        separator: "\n", omittingEmptySubsequences: false)
      let texts: [String] = lines.dropLast().map { $0 + "\n" } + [String(lines.last ?? "")]
      return list(texts.filter { !$0.isEmpty }.map { .text($0) })
    case "write":
      let old = (try? host.read(FilePath.absolute(path, in: host.folder))) ?? ""
      try write(path, old + decoded(given[0]))
      return .nothing
    case "close", "flush": return .nothing
    default: return nil
    }
  }

  // MARK: Answers of node

  private mutating func responseMethod(
    _ place: Int, _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let answer = ScriptValue.object(place)
    func add(_ run: inout ScriptRun, _ text: String) {
      let old = run.memory[place].fields["body"].map { run.text($0) } ?? ""
      run.memory[place].fields["body"] = .text(old + text)
    }
    switch name {
    case "status", "writeHead", "sendStatus":
      memory[place].fields["status"] = given[0]
      if let headers = object(given[given.values.count - 1]), name == "writeHead" {
        for key in headers.fields.names {
          setHeader(answer, key, text(headers.fields[key] ?? .nothing))
        }
      }
      if name == "sendStatus", case .number(let status) = given[0] {
        add(&self, HTTPStatus.reason(of: Int(clamping: status)))
        memory[place].fields["isDone"] = .flag(true)
      }
    case "set", "header", "setHeader", "type", "append":
      if name == "type" {
        setHeader(answer, "Content-Type", text(given[0]))
      } else {
        setHeader(answer, text(given[0]), text(given[1]))
      }
    case "write": add(&self, text(given[0]))
    case "end":
      if !given.values.isEmpty { add(&self, text(given[0])) }
      memory[place].fields["isDone"] = .flag(true)
    case "send", "json":
      let isText = if case .text = given[0] { name == "send" } else { false }
      let old = object(memory[place].fields["headers"] ?? .nothing)?.fields.names ?? []
      if !old.contains(where: { $0.lowercased() == "content-type" }) {
        setHeader(
          answer, "Content-Type",
          isText ? "text/html; charset=utf-8" : "application/json; charset=utf-8")
      }
      add(&self, isText ? text(given[0]) : json(given[0]))
      memory[place].fields["isDone"] = .flag(true)
    case "sendFile":
      let path = text(given[0])
      setHeader(answer, "Content-Type", MediaType.of(path) ?? "application/octet-stream")
      add(&self, try read(path))
      memory[place].fields["isDone"] = .flag(true)
    case "redirect":
      memory[place].fields["status"] = .number(302)
      setHeader(answer, "Location", text(given[given.values.count - 1]))
      memory[place].fields["isDone"] = .flag(true)
    default: return nil
    }
    return answer
  }
}
