import Simulation
import Tree

/// Makes one random change to a transcript, as a person with an editor or a faulty disk would.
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
    let index = below(rows.count)
    let old = rows[index]
    switch below(4) {
    case 0: rows.remove(at: index)
    case 1: rows.insert(old, at: index)
    case 2: rows.swapAt(index, below(rows.count))
    default: rows[index] = field(old)
    }
    return (
      rows.map { $0 + "\n" }.joined(), "line \(index + 1), now \(rows[min(index, rows.count - 1)])"
    )
  }

  private mutating func byte(_ text: String) -> (String, String) {
    var bytes = Array(text.utf8)
    let index = below(bytes.count)
    switch below(3) {
    case 0: bytes.remove(at: index)
    case 1: bytes.insert(UInt8(32 + below(95)), at: index)
    default: bytes[index] = UInt8(32 + below(95))
    }
    return (String(decoding: bytes, as: UTF8.self), "byte \(index)")
  }

  /// Replaces one value in a row with a similar value, keeping the row valid JSON.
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
      let index = below(items.count)
      if below(3) == 0 { items.remove(at: index) } else { items[index] = changed(items[index]) }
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
