import Files
import Messages
import Simulation
import Tree

/// redis-server. This file has the configuration and the protocol. The commands are in `+Commands`
/// and `+Collections`, and snapshots and the append-only file are in `+Persistence`.
struct Redis: DatabaseServer, Server {
  var keys: [String: RedisValue] = [:]
  /// The expiry times of keys, in milliseconds since 1970.
  var expiries: [String: Int64] = [:]
  var settings: [String: String] = [
    "maxmemory": "0", "maxmemory-policy": "noeviction", "appendonly": "no", "port": "6379",
    "save": "3600 1 300 100 60 10000", "requirepass": "", "dir": "/data",
    "dbfilename": "dump.rdb", "bind": "* -::*", "databases": "16", "timeout": "0",
    "maxclients": "10000", "loglevel": "notice", "appendfilename": "appendonly.aof",
    "appenddirname": "appendonlydir", "appendfsync": "everysec",
  ]
  let version: String
  let start: Int64
  let account: FileUser?
  /// The number of changes since the last snapshot.
  var changes: Int64 = 0
  /// The times of the last snapshot and the last change, in seconds since 1970.
  var lastSave: Int64 = 0
  var lastChange: Int64 = 0
  /// False until a `save` directive replaces the defaults. Further ones add to it.
  private var hasOwnSavePoints: Bool = false
  /// The connections that have authenticated.
  private var authenticated: Set<UInt64> = []

  static var isStateful: Bool { true }
  var memory: Int64 { 10 << 20 }

  init(_ host: inout ServerHost) throws(ServerHalt) {
    version = host.variables["REDIS_VERSION"] ?? "7.4.6"
    start = host.time.seconds
    account = host.dropPrivileges(to: "redis", owning: "/data")
    var words = host.arguments.dropFirst()
    if words.first == "--version" || words.first == "-v" {
      host.print("Redis server v=\(version) sha=00000000:0 malloc=jemalloc-5.3.0 bits=64")
      throw .exit(0)
    }
    if words.first == "--help" || words.first == "-h" {
      host.report(ServerLimitations.option("redis-server --help"))
      throw .exit(1)
    }
    lastSave = start
    settings["dir"] = host.folder
    if isOlder(than: [6, 2]), !words.isEmpty { settings["save"] = "" }
    if host.files.entry(at: "/opt/bitnami/scripts/redis") != nil {
      settings["save"] = ""
      host.report(ServerLimitations.setting("bitnami/redis appendonly yes"))
    }
    Self.log("oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo", "*", &host)
    Self.log(
      "Redis version=\(version), bits=64, commit=00000000, modified=0, pid=1, just started", "*",
      &host)
    if let path = words.first, !path.hasPrefix("-") {
      words.removeFirst()
      try read(path, &host)
      Self.log("Configuration loaded", "*", &host)
    } else if words.isEmpty {
      Self.log(
        "Warning: no config file specified, using the default config. In order to specify a config file use redis-server /path/to/redis.conf",
        "#", &host)
    }
    while let word = words.popFirst() {
      // One argument may hold both the name and its values.
      let parts: [String] = word.split(separator: " ").map(String.init)
      var values: [String] = Array(parts.dropFirst())
      while let next = words.first, !next.hasPrefix("--") {
        values.append(next)
        words.removeFirst()
      }
      try set(
        String((parts.first ?? "").drop { $0 == "-" }), values.joined(separator: " "),
        "command line", &host)
    }
    let port = settings["port"] ?? "6379"
    let addresses: [String] = (settings["bind"] ?? "").split(separator: " ")
      .map { String($0.drop { $0 == "-" }) }
    if settings["daemonize"] == "yes" { host.detach() }
    try host.open(
      UInt16(port) ?? 6379, on: addresses.first { !ServerHost.isLoopback($0) } ?? "127.0.0.1",
      "1:M # Warning: Could not create server TCP listening socket *:\(port): bind: Address already in use"
    )
    Self.log("Running mode=standalone, port=\(port).", "*", &host)
    Self.log("Server initialized", "*", &host)
    try load(&host)
    Self.log("Ready to accept connections tcp", "*", &host)
  }

  func processTitles(_ arguments: [String]) -> [String] {
    ["\(arguments[0]) *:\(settings["port"] ?? "")"]
  }

  /// Logs a line. `mark` is the level: `*` for a notice or `#` for a warning.
  static func log(_ text: String, _ mark: String, _ host: inout ServerHost) {
    host.print("1:M \(HTTPDate(host.time.seconds).spaced).000 \(mark) \(text)")
  }

  // MARK: Configuration

  private mutating func read(_ path: String, _ host: inout ServerHost) throws(ServerHalt) {
    let text: String
    do throws(FileProblem) { text = try host.read(FilePath.absolute(path, in: host.folder)) } catch
    {
      host.print(
        "1:C \(HTTPDate(host.time.seconds).spaced).000 # Fatal error, can't open config file '\(path)': \(error.text)"
      )
      host.failure = .open(FilePath.absolute(path, in: host.folder), error, host.files.user)
      throw .exit(1)
    }
    for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .enumerated()
    {
      let words = line.split(whereSeparator: { $0 == " " || $0 == "\t" }).map(String.init)
      guard let name = words.first, !name.hasPrefix("#") else { continue }
      try set(name, words.dropFirst().joined(separator: " "), "line \(index + 1)", &host)
    }
  }

  private mutating func set(
    _ name: String, _ value: String, _ location: String, _ host: inout ServerHost
  ) throws(ServerHalt) {
    let name = name.lowercased()
    let value =
      ["\"", "'"].contains(value.first) && value.last == value.first && value.utf8.count > 1
      ? String(value.dropFirst().dropLast()) : value
    let limitation = ServerLimitations.redisSettings[name]
    if !["", "no"].contains(value) { host.report(limitation) }
    guard
      settings[name] != nil || limitation != nil || Self.ignoredSettings.contains(name)
        || Self.ignoredPrefixes.contains(where: { name.hasPrefix($0) })
    else {
      host.print(
        "\n*** FATAL CONFIG FILE ERROR (Redis \(version)) ***\nReading the configuration file, at \(location)\n>>> '\(name) \(value)'\nBad directive or wrong number of arguments"
      )
      host.failure = .setting(
        .arguments, Text("gives Redis the unknown directive \(name)", "向 Redis 传入了未知的配置项 \(name)"),
        fix: Text("Correct it in the arguments or the configuration file", "在参数或配置文件中改正它"))
      throw .exit(1)
    }
    switch name {
    case "maxmemory": settings[name] = Self.bytes(value) ?? value
    case "save":
      let earlier: String = hasOwnSavePoints && !value.isEmpty ? settings[name] ?? "" : ""
      settings[name] = earlier.isEmpty ? value : earlier + " " + value
      hasOwnSavePoints = true
    case "dir":
      let folder: String = FilePath.absolute(value, in: settings[name] ?? "/")
      guard host.files.entry(at: folder)?.isFolder == true else {
        host.print(
          "\n*** FATAL CONFIG FILE ERROR (Redis \(version)) ***\nReading the configuration file, at \(location)\n>>> 'dir \(value)'\nNo such file or directory"
        )
        host.failToOpen(folder)
        throw .exit(1)
      }
      settings[name] = folder
    default: settings[name] = value
    }
  }

  /// Settings that are accepted and have no simulated effect.
  private static let ignoredSettings: Set<String> = [
    "protected-mode", "daemonize", "pidfile", "always-show-logo", "stop-writes-on-bgsave-error",
    "masterauth", "masteruser",
    "no-appendfsync-on-rewrite", "hz", "dynamic-hz", "maxmemory-samples", "notify-keyspace-events",
    "supervised", "set-proc-title", "proc-title-template", "locale-collate", "disable-thp",
    "jemalloc-bg-thread", "unixsocketperm", "lua-time-limit", "ignore-warnings",
  ]

  /// The prefixes of other such settings.
  private static let ignoredPrefixes: [String] = [
    "acl", "active", "aof-", "auto-aof-", "client-", "cluster-", "enable-", "hash-max-", "hll-",
    "io-threads", "latency-", "lazyfree-", "lfu-", "list-", "min-replicas-", "oom-score-", "rdb",
    "repl-", "replica-", "set-max-", "slave-", "slowlog-", "stream-node-", "syslog-", "tcp-",
    "tls-", "zset-max-",
  ]

  /// Converts a size such as `2mb` to bytes.
  static func bytes(_ text: String) -> String? {
    let digits = text.prefix { $0.isNumber }
    let units = [
      "": 1, "b": 1, "k": 1000, "kb": 1024, "m": 1_000_000, "mb": 1 << 20, "g": 1_000_000_000,
      "gb": 1 << 30,
    ]
    guard let number = Int(digits),
      let unit = units[text.dropFirst(digits.count).lowercased()]
    else { return nil }
    return String(number *| unit)
  }

  // MARK: Requests

  var catalog: DatabaseCatalog {
    let password: String = settings["requirepass"] ?? ""
    return DatabaseCatalog(
      product: .redis, folder: settings["dir"] ?? "/data", accounts: [("default", password)],
      isProtected: settings["protected-mode"] == "yes" && password.isEmpty)
  }

  mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer {
    var rest = request.bytes[...]
    var text = ""
    catchUp(&host)
    while !rest.isEmpty {
      var words: [String] = []
      if rest.first == UInt8(ascii: "*") {
        guard case (.list(let items), let more)? = RedisReply.read(rest) else { return .incomplete }
        rest = more
        words = items.map { if case .text(let word?) = $0 { word } else { "" } }
      } else {
        guard let end = rest.firstIndex(of: 10) else { return .incomplete }
        words = String(decoding: rest[..<end], as: UTF8.self)
          .split(whereSeparator: { " \r\t".contains($0) }).map(String.init)
        rest = rest[(end + 1)...]
      }
      guard let name = words.first?.uppercased() else { continue }
      if name == "QUIT" { return .bytes((text + "+OK\r\n").bytes, closes: true) }
      text += try reply(name, Array(words.dropFirst()), request, &host).wire
    }
    return .bytes(text.bytes, closes: false)
  }

  private mutating func reply(
    _ name: String, _ words: [String], _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> RedisReply {
    let password = settings["requirepass"] ?? ""
    if settings["protected-mode"] == "yes", password.isEmpty, !request.peer.hasPrefix("127.") {
      host.refuse(.database(.protectedMode))
      return .error(
        "DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user. In this mode connections are only accepted from the loopback interface."
      )
    }
    if name == "AUTH" {
      if words.last != password {
        host.refuse(.database(.login(user: "default", password: words.last ?? "")))
      }
      if password.isEmpty {
        return .error(
          "ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?"
        )
      }
      guard words.last == password else {
        return .error("WRONGPASS invalid username-password pair or user is disabled.")
      }
      authenticated.insert(request.connection)
      return .ok
    }
    if !password.isEmpty, !authenticated.contains(request.connection), name != "HELLO" {
      host.refuse(.database(.login(user: "default", password: "")))
      return .error("NOAUTH Authentication required.")
    }
    let now = host.time.microseconds / 1000
    for (key, end) in expiries where end <= now {
      keys[key] = nil
      expiries[key] = nil
    }
    switch name {
    case "SAVE": return save(&host) ? .ok : .error("ERR")
    case "BGSAVE":
      save(&host)
      return .simple("Background saving started")
    case "LASTSAVE": return .number(lastSave)
    case "BGREWRITEAOF":
      try? writeAppendOnlyFile(&host)
      return .simple("Background append only file rewriting started")
    case "SHUTDOWN":
      try shutDown(saves: ["SAVE": true, "NOSAVE": false][words.first?.uppercased() ?? ""], &host)
      return .error("ERR Errors trying to SHUTDOWN. Check logs.")
    case "SELECT" where words != ["0"]: host.report(ServerLimitations.redisDatabases)
    case "INFO":
      for word in words where Self.omittedSections.contains(word.lowercased()) {
        host.report(ServerLimitations.redisCommands["ACL", shownAs: "INFO " + word])
      }
    case "CONFIG" where words.first?.uppercased() == "REWRITE":
      host.report(ServerLimitations.redisCommands["ACL", shownAs: "CONFIG REWRITE"])
    default: host.report(ServerLimitations.redisCommands[name])
    }
    let wasAppendOnly: Bool = isAppendOnly
    let reply: RedisReply = run(name, words, now: now)
    if case .error = reply { return reply }
    let isWrite: Bool = Self.writingCommands.contains(name[...])
    if keys.isEmpty, ["GET", "KEYS", "DBSIZE", "LRANGE", "HGETALL"].contains(name) {
      host.refuse(.database(.noData))
    }
    if isWrite {
      changes += 1
      lastChange = host.time.seconds
    }
    if isAppendOnly, isWrite || !wasAppendOnly { try? writeAppendOnlyFile(&host) }
    if name == "FLUSHALL", !savePoints.isEmpty { save(&host) }
    catchUp(&host)
    return reply
  }

  mutating func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    guard ["TERM", "INT"].contains(signal) else { return }
    host.print(
      "1:signal-handler (\(host.time.seconds)) Received SIG\(signal) scheduling shutdown...")
    try shutDown(&host)
  }
}
