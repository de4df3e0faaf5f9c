import Simulation
import Tree

/// Changes a transcript in one place, as somebody with an editor would, or a bad disk.
struct TranscriptEditor {
  private var random: Random

  init(seed: UInt64) { random = Random(seed: seed) }

  mutating func below(_ limit: Int) -> Int { random.below(limit) }

  /// The changed text, and how it was changed.
  mutating func change(_ text: String) -> (text: String, how: String) {
    while true {
      let (changed, how) = attempt(text)
      if changed != text { return (changed, how) }
    }
  }

  private mutating func attempt(_ text: String) -> (String, String) {
    if below(3) == 0 { return byte(text) }
    var rows = text.split(separator: "\n").map(String.init)
    let place = below(rows.count)
    let old = rows[place]
    switch below(4) {
    case 0: rows.remove(at: place)
    case 1: rows.insert(old, at: place)
    case 2: rows.swapAt(place, below(rows.count))
    default: rows[place] = field(old)
    }
    return (
      rows.map { $0 + "\n" }.joined(), "line \(place + 1), now \(rows[min(place, rows.count - 1)])"
    )
  }

  private mutating func byte(_ text: String) -> (String, String) {
    var bytes = Array(text.utf8)
    let place = below(bytes.count)
    switch below(3) {
    case 0: bytes.remove(at: place)
    case 1: bytes.insert(UInt8(32 + below(95)), at: place)
    default: bytes[place] = UInt8(32 + below(95))
    }
    return (String(decoding: bytes, as: UTF8.self), "byte \(place)")
  }

  /// One value in a record, another one of its kind.
  private mutating func field(_ row: String) -> String {
    guard let event = try? Value(json: row), var parts = event.array, parts.count == 3,
      let data = parts[2].string
    else { return row }
    if parts[1].string == "k", let record = try? Value(json: data) {
      parts[2] = .string(changed(record).json(escapingHTML: false))
    } else {
      parts[2] = changed(parts[2])
    }
    return Value.array(parts).json(escapingHTML: false)
  }

  private mutating func changed(_ value: Value) -> Value {
    switch value {
    case .null: return 1
    case .bool(let flag): return .bool(!flag)
    case .int(let number): return .int(number &+ Int64(below(5)) - 2)
    case .decimal: return .decimal("\(below(100)).5")
    case .string(let text):
      let words = [
        "", "18", "passed", "anna", text + " ", String(text.dropLast()), "kubectl get pods",
      ]
      return .string(words[below(words.count)])
    case .array(var items):
      guard !items.isEmpty else { return [1] }
      let place = below(items.count)
      if below(3) == 0 { items.remove(at: place) } else { items[place] = changed(items[place]) }
      return .array(items)
    case .object(let fields):
      guard !fields.isEmpty else { return ["a": 1] }
      var value = value
      let name = fields.names[below(fields.count)]
      value[name] = below(4) == 0 ? nil : changed(value[name] ?? .null)
      return value
    }
  }
}
