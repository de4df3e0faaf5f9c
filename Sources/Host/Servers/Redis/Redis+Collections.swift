import Tree

// Lists, hashes and sets.
extension Redis {
  /// Keeps a collection; an empty one is no key.
  private mutating func keep(_ key: String, _ value: RedisValue) {
    keys[key] = value.isEmpty ? nil : value
    if keys[key] == nil { ends[key] = nil }
  }

  mutating func lists(_ name: String, _ words: [String]) -> RedisReply? {
    guard ["LPUSH", "RPUSH", "LPOP", "RPOP", "LLEN", "LRANGE", "LINDEX"].contains(name) else {
      return nil
    }
    var items: [String] = []
    if let value = keys[words[0]] {
      guard case .list(let found) = value else { return Self.wrongType }
      items = found
    }
    func place(_ text: String) -> Int? { Int(text).map { $0 < 0 ? $0 + items.count : $0 } }
    switch name {
    case "LPUSH", "RPUSH":
      let new = Array(words.dropFirst())
      items = name == "RPUSH" ? items + new : new.reversed() + items
      keep(words[0], .list(items))
      return .number(Int64(items.count))
    case "LPOP", "RPOP":
      guard !items.isEmpty else { return .text(nil) }
      let item = name == "LPOP" ? items.removeFirst() : items.removeLast()
      keep(words[0], .list(items))
      return .text(item)
    case "LLEN": return .number(Int64(items.count))
    case "LINDEX":
      guard let place = place(words[1]) else { return Self.notNumber }
      return .text(items.indices.contains(place) ? items[place] : nil)
    default:
      guard let low = place(words[1]), let high = place(words[2]) else { return Self.notNumber }
      let first = max(0, low)
      let last = min(items.count - 1, high)
      return .texts(first <= last ? Array(items[first...last]) : [])
    }
  }

  mutating func hashes(_ name: String, _ words: [String]) -> RedisReply? {
    guard name.hasPrefix("H"), name != "HELLO" else { return nil }
    var fields: [String: String] = [:]
    if let value = keys[words[0]] {
      guard case .hash(let found) = value else { return Self.wrongType }
      fields = found
    }
    let names = fields.keys.sortedByBytes()
    switch name {
    case "HSET", "HMSET":
      guard words.count % 2 == 1 else {
        return .error("ERR wrong number of arguments for '\(name.lowercased())' command")
      }
      let before = fields.count
      for place in stride(from: 1, to: words.count, by: 2) {
        fields[words[place]] = words[place + 1]
      }
      keep(words[0], .hash(fields))
      return name == "HMSET" ? .ok : .number(Int64(fields.count - before))
    case "HGET": return .text(fields[words[1]])
    case "HGETALL": return .texts(names.flatMap { [$0, fields[$0] ?? ""] })
    case "HKEYS": return .texts(names)
    case "HVALS": return .texts(names.map { fields[$0] ?? "" })
    case "HLEN": return .number(Int64(fields.count))
    case "HEXISTS": return .number(fields[words[1]] == nil ? 0 : 1)
    case "HDEL":
      let gone = words.dropFirst().filter { fields.removeValue(forKey: $0) != nil }
      keep(words[0], .hash(fields))
      return .number(Int64(gone.count))
    default:
      guard let old = Int64(fields[words[1]] ?? "0"), let step = Int64(words[2]) else {
        return Self.notNumber
      }
      let new = old &+ step
      fields[words[1]] = "\(new)"
      keep(words[0], .hash(fields))
      return .number(new)
    }
  }

  mutating func sets(_ name: String, _ words: [String]) -> RedisReply? {
    if name.hasPrefix("Z") { return sortedSets(name, words) }
    guard ["SADD", "SREM", "SMEMBERS", "SISMEMBER", "SCARD"].contains(name) else { return nil }
    var members: Set<String> = []
    if let value = keys[words[0]] {
      guard case .set(let found) = value else { return Self.wrongType }
      members = found
    }
    switch name {
    case "SADD", "SREM":
      let before = members.count
      for word in words.dropFirst() {
        if name == "SADD" { members.insert(word) } else { members.remove(word) }
      }
      keep(words[0], .set(members))
      return .number(Int64(abs(members.count - before)))
    case "SMEMBERS": return .texts(Array(members).sortedByBytes())
    case "SISMEMBER": return .number(members.contains(words[1]) ? 1 : 0)
    default: return .number(Int64(members.count))
    }
  }

  private mutating func sortedSets(_ name: String, _ words: [String]) -> RedisReply? {
    var members: [String: Int64] = [:]
    if let value = keys[words[0]] {
      guard case .sorted(let found) = value else { return Self.wrongType }
      members = found
    }
    switch name {
    case "ZADD":
      let before = members.count
      for place in stride(from: 1, to: words.count - 1, by: 2) {
        guard let score = Int64(words[place]) else {
          return .error("ERR value is not a valid float")
        }
        members[words[place + 1]] = score
      }
      keep(words[0], .sorted(members))
      return .number(Int64(members.count - before))
    case "ZINCRBY":
      guard let step = Int64(words[1]) else { return .error("ERR value is not a valid float") }
      let new = (members[words[2]] ?? 0) &+ step
      members[words[2]] = new
      keep(words[0], .sorted(members))
      return .text("\(new)")
    case "ZREM":
      let gone = words.dropFirst().filter { members.removeValue(forKey: $0) != nil }
      keep(words[0], .sorted(members))
      return .number(Int64(gone.count))
    case "ZSCORE": return .text(members[words[1]].map { "\($0)" })
    case "ZCARD": return .number(Int64(members.count))
    default:
      let names = members.keys.sortedByBytes()
        .sorted { (members[$0] ?? 0) < (members[$1] ?? 0) }
      guard var low = Int(words[1]), var high = Int(words[2]) else { return Self.notNumber }
      if low < 0 { low = max(0, low + names.count) }
      if high < 0 { high += names.count }
      let found = low <= min(high, names.count - 1) ? names[low...min(high, names.count - 1)] : []
      let shows = words.contains { $0.uppercased() == "WITHSCORES" }
      return .texts(found.flatMap { shows ? [$0, "\(members[$0] ?? 0)"] : [$0] })
    }
  }
}
