import Tree
import Wire

// The redis-py and node-redis clients. Each command uses a new connection. A client's fields that
// start with `#` are internal state.
extension ScriptRun {
  mutating func redisLibrary(
    _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    guard
      [
        "redis.Redis", "redis.StrictRedis", "redis.createClient", "redis.from_url",
        "redis.Redis.from_url",
      ]
      .contains(name)
    else { return nil }
    var server = "localhost"
    var port = "6379"
    var password = ""
    func applyURL(_ text: String) {
      let url = URLParts(text)
      server = url.host
      port = url.port ?? port
      password = url.password ?? password
    }
    let manifest: Value? = nodePackage("redis").flatMap { try? host.read($0 + "/package.json") }
      .flatMap { try? Value(json: $0) }
    // node-redis 4 moved the address into `socket`, replaced callbacks with promises, and added `connect`.
    let major: Int = manifest?["version"]?.string.flatMap { Int($0.prefixed(upTo: ".")) } ?? 5
    let isModern: Bool = language == .javaScript && major >= 4
    let options: ScriptFields =
      (isModern ? [args[0]] : args.values).compactMap { object($0) }.last?.fields ?? args.named
    let socket: ScriptFields? =
      isModern ? options["socket"].flatMap { object($0) }?.fields : options
    var address: [ScriptValue] = isModern ? [] : args.values.prefix(2).filter { object($0) == nil }
    if language == .javaScript, address.count == 2 { address.reverse() }
    for (value, role) in zip(address, ["host", "port"]) where value != .nothing {
      if role == "port" || Int(text(value)) != nil {
        port = text(value)
      } else {
        applyURL(text(value))
      }
    }
    if case .text(let url)? = options["url"] { applyURL(url) }
    if case .text(let text)? = socket?["host"] { server = text }
    if let value = socket?["port"], value != .nothing { port = text(value) }
    if case .text(let text)? = options["password"] { password = text }
    let isLegacy: Bool = language == .javaScript && !isModern
    return record(
      ScriptFields([
        "host": .text(server), "port": .text(port), "password": .text(password),
        "isOpen": .flag(!isModern), "#legacy": .flag(isLegacy),
        "#callbacks": .flag(isLegacy || major == 4 && options["legacyMode"] == .flag(true)),
        "#bytes": .flag(language == .python && options["decode_responses"] != .flag(true)),
      ]), kind: "redis")
  }

  /// Before version 4, node-redis connects by itself once the script has set its listeners.
  mutating func connectRedisClients() throws(ScriptStop) {
    for client in memory.objects.indices where memory[client].fields["#legacy"] == .flag(true) {
      try connect(client)
    }
  }

  private mutating func connect(_ client: Int) throws(ScriptStop) {
    let fields: ScriptFields = memory[client].fields
    do throws(ScriptStop) { _ = try send(["PING"], client) } catch {
      guard case .raised(let problem) = error else { throw error }
      if let listener = fields["#on error"] {
        _ = try call(listener, ScriptArguments([problem]))
      } else if ServerHost.isLoopback(text(fields["host"] ?? .nothing)) {
        throw error
      }
      // Simulated scripts start instantly, so a Redis server that starts at the same time may not
      // be listening yet. That must not end the script.
      return host.report(ServerLimitations.interpreters["a failed connection of the redis package"])
    }
    for case let listener? in [fields["#on connect"], fields["#on ready"]] {
      _ = try call(listener, ScriptArguments())
    }
  }

  mutating func redisMethod(
    _ client: Int, _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue {
    let fields: ScriptFields = memory[client].fields
    switch name {
    case "on", "once": memory[client].fields["#on " + text(args[0])] = args[1]
    case "connect":
      if fields["#legacy"] == .flag(true) {
        throw error("TypeError", "client.connect is not a function")
      }
      memory[client].fields["isOpen"] = .flag(true)
      try connect(client)
    case "quit", "disconnect", "close", "end", "destroy": break
    default:
      guard fields["isOpen"] == .flag(true) else { throw error("Error", "The client is closed") }
      let words: [String] = try command(name, args)
      guard fields["#callbacks"] == .flag(true) else { return try send(words, client) }
      var results: [ScriptValue]
      do throws(ScriptStop) { results = [.nothing, try send(words, client)] } catch {
        guard case .raised(let problem) = error else { throw error }
        results = [problem]
      }
      if let callback = args.values.last, object(callback)?.code != nil {
        _ = try call(callback, ScriptArguments(results))
      }
      return .flag(true)
    }
    return .object(client)
  }

  /// Builds a Redis command from a method call, flattening lists and options and omitting
  /// callbacks.
  private func command(_ name: String, _ args: ScriptArguments) throws(ScriptStop) -> [String] {
    if let option = args.named.names.first { throw .unsupported("the Redis option '\(option)'") }
    let words: [String] = args.values.flatMap { value -> [String] in
      guard let object = object(value) else { return [decoded(value)] }
      return object.items.map(decoded)
        + zip(object.fields.names, object.fields.values).flatMap {
          $1 == .flag(true) ? [$0] : [$0, decoded($1)]
        }
    }
    if language == .python, name == "keys", words.isEmpty { return ["KEYS", "*"] }
    let hasAmount: Bool = language == .python && ["incr", "decr"].contains(name) && words.count > 1
    if name == "delete" { return ["DEL"] + words }
    return [name.uppercased() + (hasAmount ? "BY" : "")] + words
  }

  private mutating func send(_ words: [String], _ client: Int) throws(ScriptStop) -> ScriptValue {
    let isBytes: Bool = memory[client].fields["#bytes"] == .flag(true)
    if words[0] == "HGETALL" { throw .unsupported("'hgetall'") }
    let password: String = memory[client].fields["password"].map { text($0) } ?? ""
    let login: [[String]] = password.isEmpty ? [] : [["AUTH", password]]
    // An exchange ends when the server closes the connection, which Redis does only on QUIT.
    let command: String = (login + [words, ["QUIT"]]).map { RedisReply.texts($0).wire }.joined()
    let server = memory[client].fields["host"].map { text($0) } ?? ""
    let port = memory[client].fields["port"].map { text($0) } ?? ""
    let answer: UpstreamResponse
    do throws(ServerHalt) {
      answer = try host.ask(server, UInt16(port) ?? 6379, command.bytes)
    } catch { throw .host(error) }
    let isPython = language == .python
    switch answer {
    case .bytes(let bytes):
      guard let (reply, rest) = RedisReply.read(bytes[...]) else {
        throw .unsupported("this answer of redis")
      }
      let first: ScriptValue = try value(of: reply, isBytes)
      guard !login.isEmpty, let (second, _) = RedisReply.read(rest) else { return first }
      return try value(of: second, isBytes)
    case .unknownName, .addresses:
      throw error(
        isPython ? "ConnectionError" : "Error",
        isPython
          ? "Error -2 connecting to \(server):\(port). Name or service not known."
          : "getaddrinfo ENOTFOUND \(server)", .request)
    case .refused, .unreachable, .notSecure, .tooManyConnections:
      let address: String = server == "localhost" ? "127.0.0.1" : server
      throw error(
        isPython ? "ConnectionError" : "Error",
        isPython
          ? "Error 111 connecting to \(server):\(port). Connection refused."
          : "connect ECONNREFUSED \(address):\(port)", .request
      )
    }
  }

  private mutating func value(of reply: RedisReply, _ isBytes: Bool) throws(ScriptStop)
    -> ScriptValue
  {
    switch reply {
    case .simple(let text):
      return language == .python && ["OK", "PONG"].contains(text) ? .flag(true) : .text(text)
    case .error(let text):
      throw error(language == .python ? "ResponseError" : "Error", text, .request)
    case .number(let number): return .number(number)
    case .text(let text): return text.map { isBytes ? .bytes($0) : .text($0) } ?? .nothing
    case .list(let replies):
      var items: [ScriptValue] = []
      for reply in replies { items.append(try value(of: reply, isBytes)) }
      return list(items)
    }
  }
}
