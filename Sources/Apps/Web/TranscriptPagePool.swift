import Tree

/// Stores each distinct value once, at every depth. `js/player/source.js` reads the result.
///
/// An entry is a JSON scalar, or an array of a `Tag` followed by the indices of other entries.
struct ValuePool {
  private enum Tag: Int {
    case array
    /// Keys and values alternate.
    case object
    /// The lines of a string.
    case lines
  }

  private(set) var entries: [Value] = []
  /// The size of the entries as JSON.
  private(set) var bytes: Int = 0
  /// Whole values are looked up first, so a scene or a thing that has not changed costs one hash.
  private var indices: [Value: Int] = [:]

  /// Returns the index of the value's entry.
  mutating func add(_ value: Value) -> Int {
    if let index = indices[value] { return index }
    let index: Int =
      switch value {
      case .array(let items): append(.array, items)
      case .object(let fields): append(.object, fields.flatMap { [.string($0.key), $0.value] })
      case .string(let text) where text.utf8.contains(10):
        append(.lines, text.utf8Lines.map { .string(String(decoding: $0, as: UTF8.self)) })
      default: append(value)
      }
    indices[value] = index
    return index
  }

  private mutating func append(_ tag: Tag, _ members: [Value]) -> Int {
    append(Value(numbers: [tag.rawValue] + members.map { add($0) }))
  }

  private mutating func append(_ entry: Value) -> Int {
    entries.append(entry)
    bytes += entry.json().utf8.count + 1
    return entries.count - 1
  }
}

extension Value {
  init(numbers: [Int]) { self = .array(numbers.map { .int(Int64($0)) }) }
}
