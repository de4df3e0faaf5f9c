import Files
import Tree

// RDB snapshots and the append-only file. Both hold the commands that recreate the keys.
extension Redis: TimedServer {
  /// The commands that count as a change.
  static let writingCommands: Set<Substring> = Set(
    "APPEND DECR DECRBY DEL EXPIRE EXPIREAT FLUSHALL FLUSHDB GETDEL GETSET HDEL HINCRBY HMSET HSET INCR INCRBY LPOP LPUSH MSET PERSIST PEXPIRE PEXPIREAT PSETEX RENAME RPOP RPUSH SADD SET SETEX SETNX SREM UNLINK ZADD ZINCRBY ZREM"
      .split(separator: " "))

  var isAppendOnly: Bool { settings["appendonly"]?.lowercased() == "yes" }

  /// The `save` rules. A snapshot is due when both the time and the change count of one rule are
  /// reached.
  var savePoints: [(seconds: Int64, changes: Int64)] {
    let numbers: [Int64] = (settings["save"] ?? "").split(separator: " ").compactMap { Int64($0) }
    return stride(from: 1, to: numbers.count, by: 2).map { (numbers[$0 - 1], numbers[$0]) }
  }

  private func path(of name: String) -> String {
    FilePath.absolute(name, in: settings["dir"] ?? "/")
  }

  private var snapshotPath: String { path(of: settings["dbfilename"] ?? "dump.rdb") }

  /// Redis 7 replaced the single file with a directory.
  private var appendOnlyPath: String {
    let name: String = settings["appendfilename"] ?? "appendonly.aof"
    guard !isOlder(than: [7]) else { return path(of: name) }
    return path(of: "\(settings["appenddirname"] ?? "appendonlydir")/\(name).1.incr.aof")
  }

  func isOlder(than release: [Int]) -> Bool {
    version.split(separator: ".").compactMap { Int($0) }.lexicographicallyPrecedes(release)
  }

  /// The commands that recreate all keys, encoded in RESP.
  private var commands: String {
    var text: String = ""
    for key in keys.keys.sortedByBytes() {
      let words: [String] =
        switch keys[key] {
        case .text(let value)?: ["SET", key, value]
        case .list(let items)?: ["RPUSH", key] + items
        case .hash(let fields)?:
          ["HSET", key] + fields.keys.sortedByBytes().flatMap { [$0, fields[$0] ?? ""] }
        case .set(let members)?: ["SADD", key] + Array(members).sortedByBytes()
        case .sorted(let members)?:
          ["ZADD", key] + members.keys.sortedByBytes().flatMap { ["\(members[$0] ?? 0)", $0] }
        case nil: []
        }
      text += RedisReply.texts(words).wire
      if let end = expiries[key] { text += RedisReply.texts(["PEXPIREAT", key, "\(end)"]).wire }
    }
    return text
  }

  /// Writes a snapshot, and returns false if that fails.
  @discardableResult
  mutating func save(_ host: inout ServerHost) -> Bool {
    host.files = host.files.seen(by: account)
    do throws(FileProblem) {
      try host.write(snapshotPath, "REDIS0012\n" + commands)
      changes = 0
      lastSave = host.time.seconds
      Self.log("DB saved on disk", "*", &host)
      return true
    } catch {
      Self.log(
        "Failed opening the temp RDB file temp-1.rdb (in server root dir \(settings["dir"] ?? "")) for saving: \(error.text)",
        "#", &host)
      return false
    }
  }

  /// Takes the snapshot that a save point has made due since the last request.
  mutating func catchUp(_ host: inout ServerHost) {
    let due = savePoints.filter { changes >= max(1, $0.changes) }.min { $0.seconds < $1.seconds }
    guard let due, host.time.seconds - lastSave > due.seconds else { return }
    let time: Int64 = max(lastSave + due.seconds, lastChange)
    Self.log("\(due.changes) changes in \(due.seconds) seconds. Saving...", "*", &host)
    guard save(&host) else { return }
    lastSave = time
    Self.log("Background saving terminated with success", "*", &host)
  }

  func writeAppendOnlyFile(_ host: inout ServerHost) throws(FileProblem) {
    host.files = host.files.seen(by: account)
    let path: String = appendOnlyPath
    if !isOlder(than: [7]), host.files.entry(at: path) == nil {
      let stem = String(path.dropLast(".1.incr.aof".count))
      let name: String = FilePath.split(stem).name
      try host.makeFolder(FilePath.split(path).folder)
      try host.write(stem + ".1.base.rdb", "REDIS0012\n")
      try host.write(
        stem + ".manifest",
        "file \(name).1.base.rdb seq 1 type b\nfile \(name).1.incr.aof seq 1 type i\n")
    }
    try host.write(path, commands)
  }

  /// With `appendonly yes`, Redis ignores the snapshot even if there is no append-only file yet.
  mutating func load(_ host: inout ServerHost) throws(ServerHalt) {
    if let text = try? host.read(isAppendOnly ? appendOnlyPath : snapshotPath) {
      var rest = text.bytes.drop { $0 != UInt8(ascii: "*") }
      while let (reply, more) = RedisReply.read(rest), case .list(let items) = reply {
        let words = items.map { if case .text(let word?) = $0 { word } else { "" } }
        if let name = words.first { _ = run(name, Array(words.dropFirst()), now: 0) }
        rest = more
      }
      Self.log(
        "DB loaded from \(isAppendOnly ? "append only file" : "disk"): 0.000 seconds", "*", &host)
    }
    guard isAppendOnly else { return }
    do throws(FileProblem) { try writeAppendOnlyFile(&host) } catch {
      Self.log("Can't open the append-only file: \(error.text)", "#", &host)
      host.failure = .write(settings["dir"] ?? host.folder, error, host.files.user)
      throw .exit(1)
    }
  }

  /// Exits, unless the final snapshot fails. `saves` overrides the save points.
  mutating func shutDown(saves: Bool? = nil, _ host: inout ServerHost) throws(ServerHalt) {
    Self.log("User requested shutdown...", "#", &host)
    if isAppendOnly { Self.log("Calling fsync() on the AOF file.", "*", &host) }
    if saves ?? !savePoints.isEmpty {
      Self.log("Saving the final RDB snapshot before exiting.", "*", &host)
      guard save(&host) else {
        return Self.log("Error trying to save the DB, can't exit.", "#", &host)
      }
    }
    Self.log("Redis is now ready to exit, bye bye...", "#", &host)
    throw .exit(0)
  }
}
