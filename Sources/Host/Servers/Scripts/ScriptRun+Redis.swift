import Tree

// Clients of redis, for both languages: each command is a question to another machine.
extension ScriptRun {
  mutating func redisLibrary(
    _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    guard
      [
        "redis.Redis", "redis.StrictRedis", "redis.createClient", "redis.from_url",
        "redis.Redis.from_url",
      ]
      .contains(name)
    else { return nil }
    var (server, port, password) = ("localhost", "6379", "")
    func take(_ url: String) {
      var rest = url[...]
      if let start = rest.firstRange(of: "://") { rest = rest[start.upperBound...] }
      if let at = rest.firstIndex(of: "@") {
        password = String(rest[..<at].drop { $0 != ":" }.dropFirst())
        rest = rest[rest.index(after: at)...]
      }
      let place = String(rest).prefixed(upTo: "/")
      server = place.prefixed(upTo: ":")
      if place.contains(":") { port = String(place.drop { $0 != ":" }.dropFirst()) }
    }
    let options = object(given[0])?.fields ?? ScriptFields()
    let socket = options["socket"].flatMap { object($0) }?.fields ?? options
    if let url = options["url"] { take(text(url)) }
    if case .text(let text) = given[0] {
      if text.contains("://") { take(text) } else { server = text }
    }
    if let value = given["host"] ?? socket["host"] { server = text(value) }
    if let value = given["port"] ?? socket["port"] { port = text(value) }
    if case .text(let text)? = given["password"] ?? options["password"] { password = text }
    if case .number(let number) = given[1] { port = "\(number)" }
    return record(
      ScriptFields(["host": .text(server), "port": .text(port), "password": .text(password)]),
      kind: "redis")
  }

  mutating func redisMethod(
    _ place: Int, _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue {
    // The connection is made with the first command.
    if ["connect", "on", "quit", "disconnect", "close"].contains(name) { return .object(place) }
    let words = [name.uppercased()] + given.values.map { text($0) }
    let password: String = memory[place].fields["password"].map { text($0) } ?? ""
    let login: [[String]] = password.isEmpty ? [] : [["AUTH", password]]
    // An exchange ends when the server closes the connection, which Redis does only on QUIT.
    let command: String = (login + [words, ["QUIT"]]).map { RedisReply.texts($0).wire }.joined()
    let server = memory[place].fields["host"].map { text($0) } ?? ""
    let port = memory[place].fields["port"].map { text($0) } ?? ""
    let answer: UpstreamResponse
    do throws(ServerHalt) {
      answer = try host.ask(server, UInt16(port) ?? 6379, Array(command.utf8))
    } catch { throw .host(error) }
    let isPython = language == .python
    switch answer {
    case .bytes(let bytes):
      guard let (reply, rest) = RedisReply.read(bytes[...]) else {
        throw .unknown("this answer of redis")
      }
      let first: ScriptValue = try value(of: reply)
      guard !login.isEmpty, let (second, _) = RedisReply.read(rest) else { return first }
      return try value(of: second)
    case .unknownName, .addresses:
      throw error(
        isPython ? "ConnectionError" : "Error",
        isPython
          ? "Error -2 connecting to \(server):\(port). Name or service not known."
          : "getaddrinfo ENOTFOUND \(server)")
    case .refused, .unreachable, .notSecure, .noRoom:
      throw error(
        isPython ? "ConnectionError" : "Error",
        isPython
          ? "Error 111 connecting to \(server):\(port). Connection refused."
          : "connect ECONNREFUSED \(server):\(port)")
    }
  }
  private mutating func value(of reply: RedisReply) throws(ScriptStop) -> ScriptValue {
    switch reply {
    case .simple(let text):
      return language == .python && ["OK", "PONG"].contains(text) ? .flag(true) : .text(text)
    case .error(let text):
      throw error(language == .python ? "ResponseError" : "Error", text)
    case .number(let number): return .number(number)
    case .text(let text): return text.map { .text($0) } ?? .nothing
    case .list(let replies):
      var items: [ScriptValue] = []
      for reply in replies { items.append(try value(of: reply)) }
      return list(items)
    }
  }
}
