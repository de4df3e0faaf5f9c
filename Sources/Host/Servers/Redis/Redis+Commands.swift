import Patterns
import Tree

// Command dispatch, and the commands for the server, strings and keys. Each group's function
// returns nil for a command outside the group. `now` is Unix time in milliseconds.
extension Redis {
  static let wrongType = RedisReply.error(
    "WRONGTYPE Operation against a key holding the wrong kind of value")
  static let notNumber = RedisReply.error("ERR value is not an integer or out of range")
  private static let syntax = RedisReply.error("ERR syntax error")

  /// The minimum number of arguments of each supported command.
  private static let minimumArguments: [String: Int] = [
    "PING": 0, "ECHO": 1, "SELECT": 1, "DBSIZE": 0, "FLUSHALL": 0, "FLUSHDB": 0, "INFO": 0,
    "CONFIG": 1, "COMMAND": 0, "CLIENT": 1, "TIME": 0, "ROLE": 0, "HELLO": 0, "DEBUG": 1,
    "SET": 2, "GET": 1, "GETSET": 2, "GETDEL": 1, "SETNX": 2, "SETEX": 3, "PSETEX": 3, "MSET": 2,
    "MGET": 1, "INCR": 1, "DECR": 1, "INCRBY": 2, "DECRBY": 2, "APPEND": 2, "STRLEN": 1,
    "DEL": 1, "UNLINK": 1, "EXISTS": 1, "TYPE": 1, "KEYS": 1, "SCAN": 1, "RENAME": 2,
    "EXPIRE": 2, "PEXPIRE": 2, "EXPIREAT": 2, "PEXPIREAT": 2, "TTL": 1, "PTTL": 1, "PERSIST": 1,
    "LPUSH": 2, "RPUSH": 2, "LPOP": 1, "RPOP": 1, "LLEN": 1, "LRANGE": 3, "LINDEX": 2,
    "HSET": 3, "HMSET": 3, "HGET": 2, "HGETALL": 1, "HDEL": 2, "HKEYS": 1, "HVALS": 1, "HLEN": 1,
    "HEXISTS": 2, "HINCRBY": 3, "SADD": 2, "SREM": 2, "SMEMBERS": 1, "SISMEMBER": 2, "SCARD": 1,
    "ZADD": 3, "ZREM": 2, "ZSCORE": 2, "ZCARD": 1, "ZRANGE": 3, "ZINCRBY": 3,
  ]

  /// The commands that reject extra arguments.
  private static let fixedArity: Set<String> = [
    "GET", "INCR", "DECR", "STRLEN", "INCRBY", "DECRBY", "APPEND",
  ]

  mutating func run(_ name: String, _ arguments: [String], now: Int64) -> RedisReply {
    guard let minimum = Self.minimumArguments[name] else {
      let rest = arguments.map { "'\($0)' " }.joined()
      return .error("ERR unknown command '\(name)', with args beginning with: \(rest)")
    }
    guard arguments.count == minimum || arguments.count > minimum && !Self.fixedArity.contains(name)
    else {
      return .error("ERR wrong number of arguments for '\(name.lowercased())' command")
    }
    return server(name, arguments, now) ?? texts(name, arguments, now) ?? anyKey(
      name, arguments, now)
      ?? lists(name, arguments) ?? hashes(name, arguments) ?? sets(name, arguments) ?? .ok
  }

  private func server(_ name: String, _ arguments: [String], _ now: Int64) -> RedisReply? {
    switch name {
    case "PING": arguments.isEmpty ? .simple("PONG") : .text(arguments[0])
    case "ECHO": .text(arguments[0])
    case "DBSIZE": .number(Int64(keys.count))
    case "TIME": .texts(["\(now / 1000)", "\(now % 1000 * 1000)"])
    case "ROLE": .list([.text("master"), .number(0), .list([])])
    case "COMMAND": .list([])
    case "HELLO": .texts(["server", "redis", "version", version])
    case "INFO": .text(information(arguments, now))
    default: nil
    }
  }

  /// The sections of INFO with these names, or all of them.
  private func information(_ names: [String], _ now: Int64) -> String {
    let sections: [String] = names.map { $0.lowercased() }
    if sections.isEmpty || sections.contains(where: ["all", "default", "everything"].contains) {
      return information(now)
    }
    return information(now).split(separator: "# ").filter { section in
      sections.contains(section.prefix { $0.isLetter }.lowercased())
    }.map { "# " + $0 }.joined()
  }

  /// The real sections of INFO that are not simulated.
  static let omittedSections: [String] = [
    "clients", "cluster", "commandstats", "cpu", "errorstats", "latencystats", "modules", "stats",
  ]

  private func information(_ now: Int64) -> String {
    """
    # Server\r
    redis_version:\(version)\r
    redis_mode:standalone\r
    os:Linux 6.1.0-32-amd64 x86_64\r
    process_id:1\r
    tcp_port:\(settings["port"] ?? "6379")\r
    uptime_in_seconds:\(max(0, now / 1000 - start))\r
    \r
    # Memory\r
    maxmemory:\(settings["maxmemory"] ?? "0")\r
    maxmemory_policy:\(settings["maxmemory-policy"] ?? "")\r
    \r
    # Persistence\r
    loading:0\r
    rdb_changes_since_last_save:\(changes)\r
    rdb_last_save_time:\(lastSave)\r
    aof_enabled:\(isAppendOnly ? 1 : 0)\r
    \r
    # Replication\r
    role:master\r
    connected_slaves:0\r
    \r
    # Keyspace\r
    \(keys.isEmpty ? "" : "db0:keys=\(keys.count),expires=\(expiries.count),avg_ttl=0\r\n")
    """
  }

  // MARK: Strings

  private mutating func texts(_ name: String, _ arguments: [String], _ now: Int64) -> RedisReply? {
    let key = arguments.first ?? ""
    func text() -> String? { if case .text(let text)? = keys[key] { text } else { nil } }
    if ["GET", "GETSET", "GETDEL", "INCR", "DECR", "INCRBY", "DECRBY", "APPEND", "STRLEN"].contains(
      name),
      keys[key] != nil, text() == nil
    {
      return Self.wrongType
    }
    switch name {
    case "SET": return set(arguments, now)
    case "SETNX":
      if keys[key] != nil { return .number(0) }
      keys[key] = .text(arguments[1])
      return .number(1)
    case "SETEX", "PSETEX":
      guard let time = Int64(arguments[1]), time > 0,
        let expiry = Self.expiry(time, unit: name == "SETEX" ? 1000 : 1, after: now)
      else {
        return .error("ERR invalid expire time in '\(name.lowercased())' command")
      }
      keys[key] = .text(arguments[2])
      expiries[key] = expiry
      return .ok
    case "GET": return .text(text())
    case "GETSET", "GETDEL":
      let old = text()
      keys[key] = name == "GETSET" ? .text(arguments[1]) : nil
      expiries[key] = nil
      return .text(old)
    case "MSET":
      guard arguments.count.isMultiple(of: 2) else {
        return .error("ERR wrong number of arguments for 'mset' command")
      }
      for index in stride(from: 0, to: arguments.count, by: 2) {
        keys[arguments[index]] = .text(arguments[index + 1])
        expiries[arguments[index]] = nil
      }
      return .ok
    case "MGET":
      return .list(
        arguments.map { word in
          if case .text(let text)? = keys[word] { return .text(text) }
          return .text(nil)
        })
    case "INCR", "DECR", "INCRBY", "DECRBY":
      guard let old = Int64(text() ?? "0"),
        let step = arguments.count > 1 ? Int64(arguments[1]) : 1,
        step != Int64.min
      else { return Self.notNumber }
      let (new, hasOverflown) = old.addingReportingOverflow(name.hasPrefix("I") ? step : -step)
      if hasOverflown { return .error("ERR increment or decrement would overflow") }
      keys[key] = .text("\(new)")
      return .number(new)
    case "APPEND":
      let new = (text() ?? "") + arguments[1]
      keys[key] = .text(new)
      return .number(Int64(new.utf8.count))
    case "STRLEN": return .number(Int64(text()?.bytes.count ?? 0))
    default: return nil
    }
  }

  private mutating func set(_ arguments: [String], _ now: Int64) -> RedisReply {
    let key = arguments[0]
    var options = arguments.dropFirst(2)
    var expiry: Int64? = nil
    var keepsTTL: Bool = false
    var returnsOld: Bool = false
    var old: String?
    if case .text(let text)? = keys[key] { old = text }
    while let option = options.popFirst()?.uppercased() {
      switch option {
      case "NX": if keys[key] != nil { return .text(nil) }
      case "XX": if keys[key] == nil { return .text(nil) }
      case "KEEPTTL": keepsTTL = true
      case "GET": returnsOld = true
      case "EX", "PX":
        guard let time = options.popFirst().flatMap({ Int64($0) }) else { return Self.notNumber }
        guard time > 0, let end = Self.expiry(time, unit: option == "EX" ? 1000 : 1, after: now)
        else {
          return .error("ERR invalid expire time in 'set' command")
        }
        expiry = end
      default: return Self.syntax
      }
    }
    keys[key] = .text(arguments[1])
    if !keepsTTL { expiries[key] = expiry }
    return returnsOld ? .text(old) : .ok
  }

  // MARK: Any key

  private mutating func anyKey(_ name: String, _ arguments: [String], _ now: Int64) -> RedisReply? {
    let key = arguments.first ?? ""
    switch name {
    case "DEL", "UNLINK":
      let found = arguments.filter { keys[$0] != nil }
      for word in arguments {
        keys[word] = nil
        expiries[word] = nil
      }
      return .number(Int64(found.count))
    case "EXISTS": return .number(Int64(arguments.count { keys[$0] != nil }))
    case "TYPE": return .simple(keys[key]?.type ?? "none")
    case "KEYS":
      let pattern = Glob(key)
      return .texts(keys.keys.sortedByBytes().filter { pattern.matches($0) })
    case "SCAN":
      let index = arguments.firstIndex { $0.uppercased() == "MATCH" }
      let pattern = Glob(
        index.flatMap { arguments.count > $0 + 1 ? arguments[$0 + 1] : nil } ?? "*")
      return .list([.text("0"), .texts(keys.keys.sortedByBytes().filter { pattern.matches($0) })])
    case "RENAME":
      guard let value = keys[key] else { return .error("ERR no such key") }
      let expiry = expiries[key]
      keys[key] = nil
      expiries[key] = nil
      keys[arguments[1]] = value
      expiries[arguments[1]] = expiry
      return .ok
    case "FLUSHALL", "FLUSHDB":
      keys = [:]
      expiries = [:]
      return .ok
    case "EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT":
      guard let time = Int64(arguments[1]) else { return Self.notNumber }
      let unit: Int64 = name.hasPrefix("P") ? 1 : 1000
      guard let expiry = Self.expiry(time, unit: unit, after: name.hasSuffix("AT") ? 0 : now) else {
        return .error("ERR invalid expire time in '\(name.lowercased())' command")
      }
      guard keys[key] != nil else { return .number(0) }
      expiries[key] = max(0, expiry)
      return .number(1)
    case "TTL", "PTTL":
      guard keys[key] != nil else { return .number(-2) }
      guard let expiry = expiries[key] else { return .number(-1) }
      return .number(name == "TTL" ? (expiry - now + 500) / 1000 : expiry - now)
    case "PERSIST":
      let hadExpiry = expiries[key] != nil
      expiries[key] = nil
      return .number(hadExpiry ? 1 : 0)
    case "CONFIG":
      guard arguments.count > 1 else { return Self.syntax }
      if key.uppercased() == "GET" {
        let pattern = Glob(arguments[1].lowercased())
        return .texts(
          settings.keys.sortedByBytes().filter { pattern.matches($0) }
            .flatMap { [$0, settings[$0] ?? ""] })
      }
      guard key.uppercased() == "SET", arguments.count > 2, settings[arguments[1]] != nil else {
        return .error(
          "ERR Unknown option or number of arguments for CONFIG SET - '\(arguments[1])'")
      }
      settings[arguments[1]] =
        arguments[1] == "maxmemory" ? Self.bytes(arguments[2]) ?? "0" : arguments[2]
      return .ok
    default: return nil
    }
  }

  /// In Unix milliseconds; nil on overflow.
  private static func expiry(_ time: Int64, unit: Int64, after start: Int64) -> Int64? {
    Int64(exactly: Int128(start) + Int128(time) * Int128(unit))
  }
}
