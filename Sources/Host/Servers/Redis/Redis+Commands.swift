import Patterns
import Tree

// The commands, by the kind of value that they work on.
extension Redis {
  static let wrongType = RedisReply.error(
    "WRONGTYPE Operation against a key holding the wrong kind of value")
  static let notNumber = RedisReply.error("ERR value is not an integer or out of range")
  private static let syntax = RedisReply.error("ERR syntax error")

  /// The least number of words behind a command's name; nil for a name that there is not.
  private static let leastWords: [String: Int] = [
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

  /// The commands that refuse words beyond those that they need.
  private static let takeNoMore: Set<String> = [
    "GET", "INCR", "DECR", "STRLEN", "INCRBY", "DECRBY", "APPEND",
  ]

  mutating func run(_ name: String, _ words: [String], now: Int64) -> RedisReply {
    guard let least = Self.leastWords[name] else {
      let rest = words.map { "'\($0)' " }.joined()
      return .error("ERR unknown command '\(name)', with args beginning with: \(rest)")
    }
    guard words.count == least || words.count > least && !Self.takeNoMore.contains(name) else {
      return .error("ERR wrong number of arguments for '\(name.lowercased())' command")
    }
    return server(name, words, now) ?? texts(name, words, now) ?? anyKey(name, words, now)
      ?? lists(name, words) ?? hashes(name, words) ?? sets(name, words) ?? .ok
  }

  private func server(_ name: String, _ words: [String], _ now: Int64) -> RedisReply? {
    switch name {
    case "PING": words.isEmpty ? .simple("PONG") : .text(words[0])
    case "ECHO": .text(words[0])
    case "DBSIZE": .number(Int64(keys.count))
    case "TIME": .texts(["\(now / 1000)", "\(now % 1000 * 1000)"])
    case "ROLE": .list([.text("master"), .number(0), .list([])])
    case "COMMAND": .list([])
    case "HELLO": .texts(["server", "redis", "version", version])
    case "INFO": .text(information(words, now))
    default: nil
    }
  }

  /// The sections of INFO with these names, or all of them.
  private func information(_ names: [String], _ now: Int64) -> String {
    let wanted: [String] = names.map { $0.lowercased() }
    if wanted.isEmpty || wanted.contains(where: ["all", "default", "everything"].contains) {
      return information(now)
    }
    return information(now).split(separator: "# ").filter { section in
      wanted.contains(section.prefix { $0.isLetter }.lowercased())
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
    \(keys.isEmpty ? "" : "db0:keys=\(keys.count),expires=\(ends.count),avg_ttl=0\r\n")
    """
  }

  // MARK: Texts

  private mutating func texts(_ name: String, _ words: [String], _ now: Int64) -> RedisReply? {
    let key = words.first ?? ""
    func text() -> String? { if case .text(let text)? = keys[key] { text } else { nil } }
    if ["GET", "GETSET", "GETDEL", "INCR", "DECR", "INCRBY", "DECRBY", "APPEND", "STRLEN"].contains(
      name),
      keys[key] != nil, text() == nil
    {
      return Self.wrongType
    }
    switch name {
    case "SET": return set(words, now)
    case "SETNX":
      if keys[key] != nil { return .number(0) }
      keys[key] = .text(words[1])
      return .number(1)
    case "SETEX", "PSETEX":
      guard let time = Int64(words[1]), time > 0, time < 1 << 40 else {
        return .error("ERR invalid expire time in '\(name.lowercased())' command")
      }
      keys[key] = .text(words[2])
      ends[key] = now + time * (name == "SETEX" ? 1000 : 1)
      return .ok
    case "GET": return .text(text())
    case "GETSET", "GETDEL":
      let old = text()
      keys[key] = name == "GETSET" ? .text(words[1]) : nil
      ends[key] = nil
      return .text(old)
    case "MSET":
      guard words.count.isMultiple(of: 2) else {
        return .error("ERR wrong number of arguments for 'mset' command")
      }
      for place in stride(from: 0, to: words.count, by: 2) {
        keys[words[place]] = .text(words[place + 1])
      }
      return .ok
    case "MGET":
      return .list(
        words.map { word in
          if case .text(let text)? = keys[word] { return .text(text) }
          return .text(nil)
        })
    case "INCR", "DECR", "INCRBY", "DECRBY":
      guard let old = Int64(text() ?? "0"), let step = words.count > 1 ? Int64(words[1]) : 1,
        step != Int64.min
      else { return Self.notNumber }
      let (new, hasOverflown) = old.addingReportingOverflow(name.hasPrefix("I") ? step : -step)
      if hasOverflown { return .error("ERR increment or decrement would overflow") }
      keys[key] = .text("\(new)")
      return .number(new)
    case "APPEND":
      let new = (text() ?? "") + words[1]
      keys[key] = .text(new)
      return .number(Int64(new.utf8.count))
    case "STRLEN": return .number(Int64(text()?.utf8.count ?? 0))
    default: return nil
    }
  }

  private mutating func set(_ words: [String], _ now: Int64) -> RedisReply {
    let key = words[0]
    var options = words.dropFirst(2)
    var end: Int64? = nil
    var keepsEnd: Bool = false
    var givesOld: Bool = false
    var old: String?
    if case .text(let text)? = keys[key] { old = text }
    while let option = options.popFirst()?.uppercased() {
      switch option {
      case "NX": if keys[key] != nil { return .text(nil) }
      case "XX": if keys[key] == nil { return .text(nil) }
      case "KEEPTTL": keepsEnd = true
      case "GET": givesOld = true
      case "EX", "PX":
        guard let time = options.popFirst().flatMap({ Int64($0) }) else { return Self.notNumber }
        guard time > 0, time < 1 << 40 else {
          return .error("ERR invalid expire time in 'set' command")
        }
        end = now + time * (option == "EX" ? 1000 : 1)
      default: return Self.syntax
      }
    }
    keys[key] = .text(words[1])
    if !keepsEnd { ends[key] = end }
    return givesOld ? .text(old) : .ok
  }

  // MARK: Any key

  private mutating func anyKey(_ name: String, _ words: [String], _ now: Int64) -> RedisReply? {
    let key = words.first ?? ""
    switch name {
    case "DEL", "UNLINK":
      let found = words.filter { keys[$0] != nil }
      for word in words {
        keys[word] = nil
        ends[word] = nil
      }
      return .number(Int64(found.count))
    case "EXISTS": return .number(Int64(words.count { keys[$0] != nil }))
    case "TYPE": return .simple(keys[key]?.type ?? "none")
    case "KEYS":
      let pattern = Glob(key)
      return .texts(keys.keys.sortedByBytes().filter { pattern.matches($0) })
    case "SCAN":
      let place = words.firstIndex { $0.uppercased() == "MATCH" }
      let pattern = Glob(place.flatMap { words.count > $0 + 1 ? words[$0 + 1] : nil } ?? "*")
      return .list([.text("0"), .texts(keys.keys.sortedByBytes().filter { pattern.matches($0) })])
    case "RENAME":
      guard let value = keys[key] else { return .error("ERR no such key") }
      let end = ends[key]
      keys[key] = nil
      ends[key] = nil
      keys[words[1]] = value
      ends[words[1]] = end
      return .ok
    case "FLUSHALL", "FLUSHDB":
      keys = [:]
      ends = [:]
      return .ok
    case "EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT":
      guard let time = Int64(words[1]), time.magnitude < 1 << 50 else { return Self.notNumber }
      guard keys[key] != nil else { return .number(0) }
      let factor: Int64 = name.hasPrefix("P") ? 1 : 1000
      ends[key] = (name.hasSuffix("AT") ? 0 : now) + time * factor
      return .number(1)
    case "TTL", "PTTL":
      guard keys[key] != nil else { return .number(-2) }
      guard let end = ends[key] else { return .number(-1) }
      return .number(name == "TTL" ? (end - now + 500) / 1000 : end - now)
    case "PERSIST":
      let hadEnd = ends[key] != nil
      ends[key] = nil
      return .number(hadEnd ? 1 : 0)
    case "CONFIG":
      guard words.count > 1 else { return Self.syntax }
      if key.uppercased() == "GET" {
        let pattern = Glob(words[1].lowercased())
        return .texts(
          settings.keys.sortedByBytes().filter { pattern.matches($0) }
            .flatMap { [$0, settings[$0] ?? ""] })
      }
      guard key.uppercased() == "SET", words.count > 2, settings[words[1]] != nil else {
        return .error("ERR Unknown option or number of arguments for CONFIG SET - '\(words[1])'")
      }
      settings[words[1]] = words[1] == "maxmemory" ? Self.bytes(words[2]) ?? "0" : words[2]
      return .ok
    default: return nil
    }
  }
}
