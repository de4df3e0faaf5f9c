/// The value of a redis key.
enum RedisValue: Hashable, Sendable {
  case text(String)
  case list([String])
  case hash([String: String])
  case set(Set<String>)
  /// Members with their scores.
  case sorted([String: Int64])

  /// The name that the `TYPE` command returns.
  var type: String {
    switch self {
    case .text: "string"
    case .list: "list"
    case .hash: "hash"
    case .set: "set"
    case .sorted: "zset"
    }
  }

  var isEmpty: Bool {
    switch self {
    case .text: false
    case .list(let items): items.isEmpty
    case .hash(let fields): fields.isEmpty
    case .set(let members): members.isEmpty
    case .sorted(let members): members.isEmpty
    }
  }
}

/// A value in the RESP2 protocol. A request is encoded as a list of strings.
package indirect enum RedisReply: Hashable, Sendable {
  /// A simple string, such as `OK`.
  case simple(String)
  case error(String)
  case number(Int64)
  /// A bulk string; nil for a missing key.
  case text(String?)
  case list([RedisReply])

  package var wire: String {
    switch self {
    case .simple(let text): "+\(text)\r\n"
    case .error(let text): "-\(text)\r\n"
    case .number(let number): ":\(number)\r\n"
    case .text(nil): "$-1\r\n"
    case .text(let text?): "$\(text.bytes.count)\r\n\(text)\r\n"
    case .list(let items): "*\(items.count)\r\n" + items.map(\.wire).joined()
    }
  }

  /// A command as a client sends it.
  package static func request(_ words: [String]) -> String { texts(words).wire }

  static let ok = RedisReply.simple("OK")
  static func texts(_ texts: [String]) -> RedisReply { .list(texts.map { .text($0) }) }

  /// Decodes one value from the start of `bytes`; nil if it is incomplete.
  package static func read(
    _ bytes: ArraySlice<UInt8>, depth: Int = 0
  ) -> (RedisReply, rest: ArraySlice<UInt8>)? {
    guard let kind = bytes.first, let end = bytes.firstIndex(of: 13), end + 1 < bytes.endIndex
    else {
      return nil
    }
    let line = bytes[(bytes.startIndex + 1)..<end].text
    var rest = bytes[(end + 2)...]
    switch kind {
    case UInt8(ascii: "+"): return (.simple(line), rest)
    case UInt8(ascii: "-"): return (.error(line), rest)
    case UInt8(ascii: ":"): return (.number(Int64(line) ?? 0), rest)
    case UInt8(ascii: "$"):
      guard let count = Int(line), count >= 0 else { return (.text(nil), rest) }
      guard count < 1 << 29, rest.count >= count + 2 else { return nil }
      let text = rest.prefix(count).text
      return (.text(text), rest.dropFirst(count + 2))
    case UInt8(ascii: "*") where depth < 8:
      var items: [RedisReply] = []
      for _ in 0..<max(0, min(1 << 20, Int(line) ?? 0)) {
        guard let (item, more) = read(rest, depth: depth + 1) else { return nil }
        items.append(item)
        rest = more
      }
      return (.list(items), rest)
    default: return (.error("ERR Protocol error"), rest)
    }
  }
}
