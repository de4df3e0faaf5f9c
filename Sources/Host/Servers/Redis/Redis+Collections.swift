import Tree

// Lists, hashes and sets.
extension Redis {
  /// Stores a collection, or deletes the key if the collection is empty.
  private mutating func store(_ key: String, _ value: RedisValue) {
    keys[key] = value.isEmpty ? nil : value
    if keys[key] == nil { expiries[key] = nil }
  }

  mutating func lists(_ name: String, _ arguments: [String]) -> RedisReply? {
    guard ["LPUSH", "RPUSH", "LPOP", "RPOP", "LLEN", "LRANGE", "LINDEX"].contains(name) else {
      return nil
    }
    var items: [String] = []
    if let value = keys[arguments[0]] {
      guard case .list(let found) = value else { return Self.wrongType }
      items = found
    }
    func resolvedIndex(_ text: String) -> Int? { Int(text).map { $0 < 0 ? $0 + items.count : $0 } }
    switch name {
    case "LPUSH", "RPUSH":
      let new = Array(arguments.dropFirst())
      items = name == "RPUSH" ? items + new : new.reversed() + items
      store(arguments[0], .list(items))
      return .number(Int64(items.count))
    case "LPOP", "RPOP":
      guard !items.isEmpty else { return .text(nil) }
      let item = name == "LPOP" ? items.removeFirst() : items.removeLast()
      store(arguments[0], .list(items))
      return .text(item)
    case "LLEN": return .number(Int64(items.count))
    case "LINDEX":
      guard let index = resolvedIndex(arguments[1]) else { return Self.notNumber }
      return .text(items.indices.contains(index) ? items[index] : nil)
    default:
      guard let low = resolvedIndex(arguments[1]), let high = resolvedIndex(arguments[2]) else {
        return Self.notNumber
      }
      let first = max(0, low)
      let last = min(items.count - 1, high)
      return .texts(first <= last ? Array(items[first...last]) : [])
    }
  }

  mutating func hashes(_ name: String, _ arguments: [String]) -> RedisReply? {
    guard name.hasPrefix("H"), name != "HELLO" else { return nil }
    var fields: [String: String] = [:]
    if let value = keys[arguments[0]] {
      guard case .hash(let found) = value else { return Self.wrongType }
      fields = found
    }
    let names = fields.keys.sortedByBytes()
    switch name {
    case "HSET", "HMSET":
      guard arguments.count % 2 == 1 else {
        return .error("ERR wrong number of arguments for '\(name.lowercased())' command")
      }
      let before = fields.count
      for index in stride(from: 1, to: arguments.count, by: 2) {
        fields[arguments[index]] = arguments[index + 1]
      }
      store(arguments[0], .hash(fields))
      return name == "HMSET" ? .ok : .number(Int64(fields.count - before))
    case "HGET": return .text(fields[arguments[1]])
    case "HGETALL": return .texts(names.flatMap { [$0, fields[$0] ?? ""] })
    case "HKEYS": return .texts(names)
    case "HVALS": return .texts(names.map { fields[$0] ?? "" })
    case "HLEN": return .number(Int64(fields.count))
    case "HEXISTS": return .number(fields[arguments[1]] == nil ? 0 : 1)
    case "HDEL":
      let removed = arguments.dropFirst().filter { fields.removeValue(forKey: $0) != nil }
      store(arguments[0], .hash(fields))
      return .number(Int64(removed.count))
    default:
      guard let old = Int64(fields[arguments[1]] ?? "0"), let step = Int64(arguments[2]) else {
        return Self.notNumber
      }
      let new = old &+ step
      fields[arguments[1]] = "\(new)"
      store(arguments[0], .hash(fields))
      return .number(new)
    }
  }

  mutating func sets(_ name: String, _ arguments: [String]) -> RedisReply? {
    if name.hasPrefix("Z") { return sortedSets(name, arguments) }
    guard ["SADD", "SREM", "SMEMBERS", "SISMEMBER", "SCARD"].contains(name) else { return nil }
    var members: Set<String> = []
    if let value = keys[arguments[0]] {
      guard case .set(let found) = value else { return Self.wrongType }
      members = found
    }
    switch name {
    case "SADD", "SREM":
      let before = members.count
      for word in arguments.dropFirst() {
        if name == "SADD" { members.insert(word) } else { members.remove(word) }
      }
      store(arguments[0], .set(members))
      return .number(Int64(abs(members.count - before)))
    case "SMEMBERS": return .texts(Array(members).sortedByBytes())
    case "SISMEMBER": return .number(members.contains(arguments[1]) ? 1 : 0)
    default: return .number(Int64(members.count))
    }
  }

  private mutating func sortedSets(_ name: String, _ arguments: [String]) -> RedisReply? {
    var members: [String: Int64] = [:]
    if let value = keys[arguments[0]] {
      guard case .sorted(let found) = value else { return Self.wrongType }
      members = found
    }
    switch name {
    case "ZADD":
      let before = members.count
      for index in stride(from: 1, to: arguments.count - 1, by: 2) {
        guard let score = Int64(arguments[index]) else {
          return .error("ERR value is not a valid float")
        }
        members[arguments[index + 1]] = score
      }
      store(arguments[0], .sorted(members))
      return .number(Int64(members.count - before))
    case "ZINCRBY":
      guard let step = Int64(arguments[1]) else { return .error("ERR value is not a valid float") }
      let new = (members[arguments[2]] ?? 0) &+ step
      members[arguments[2]] = new
      store(arguments[0], .sorted(members))
      return .text("\(new)")
    case "ZREM":
      let removed = arguments.dropFirst().filter { members.removeValue(forKey: $0) != nil }
      store(arguments[0], .sorted(members))
      return .number(Int64(removed.count))
    case "ZSCORE": return .text(members[arguments[1]].map { "\($0)" })
    case "ZCARD": return .number(Int64(members.count))
    default:
      let names = members.keys.sortedByBytes()
        .sorted { (members[$0] ?? 0) < (members[$1] ?? 0) }
      guard var low = Int(arguments[1]), var high = Int(arguments[2]) else { return Self.notNumber }
      if low < 0 { low = max(0, low + names.count) }
      if high < 0 { high += names.count }
      let found = low <= min(high, names.count - 1) ? names[low...min(high, names.count - 1)] : []
      let withScores = arguments.contains { $0.uppercased() == "WITHSCORES" }
      return .texts(found.flatMap { withScores ? [$0, "\(members[$0] ?? 0)"] : [$0] })
    }
  }
}
