import Tree

/// A jq value. Like `Value`, except that an object's members keep their insertion order.
enum Datum: Sendable {
  case null
  case bool(Bool)
  case number(Decimal)
  case string(String)
  case array([Datum])
  case object(Members)

  /// The members of an object.
  struct Members: Sendable {
    private(set) var keys: [String] = []
    private var values: [String: Datum] = [:]

    subscript(key: String) -> Datum? {
      get { values[key] }
      set {
        if values[key] == nil, newValue != nil { keys.append(key) }
        if newValue == nil { keys.removeAll { $0 == key } }
        values[key] = newValue
      }
    }
    var sortedKeys: [String] { keys.sortedByBytes() }
    var all: [Datum] { keys.compactMap { values[$0] } }
  }

  init(_ value: Value) {
    switch value {
    case .null: self = .null
    case .bool(let flag): self = .bool(flag)
    case .int(let number): self = .number(Decimal(number))
    case .decimal(let text): self = .number(Decimal(text))
    case .string(let text): self = .string(text)
    case .array(let items): self = .array(items.map(Datum.init))
    case .object(let fields):
      var members = Members()
      for (key, value) in fields { members[key] = Datum(value) }
      self = .object(members)
    }
  }

  /// Everything but `false` and `null`.
  var isTrue: Bool {
    switch self {
    case .null, .bool(false): false
    default: true
    }
  }

  /// The type name, as jq's `type` returns it.
  var kind: String {
    switch self {
    case .null: "null"
    case .bool: "boolean"
    case .number: "number"
    case .string: "string"
    case .array: "array"
    case .object: "object"
    }
  }
}

extension Datum {
  /// True if the value has fewer than `budget` nodes and at most `levels` levels. Eight bytes of a
  /// string count as one node. Subtracts the nodes that it visits from `budget`.
  func fits(into budget: inout Int, levels: Int) -> Bool {
    guard levels > 0 else { return false }
    budget -= 1
    switch self {
    case .string(let text): budget -= text.utf8.count / 8
    case .array(let items):
      for item in items where !item.fits(into: &budget, levels: levels - 1) { return false }
    case .object(let members):
      for item in members.all where !item.fits(into: &budget, levels: levels - 1) { return false }
    default: break
    }
    return budget > 0
  }
}

extension Datum: Comparable {
  /// jq's order: null, false, true, numbers, strings, arrays, objects.
  private var rank: Int {
    switch self {
    case .null: 0
    case .bool(false): 1
    case .bool(true): 2
    case .number: 3
    case .string: 4
    case .array: 5
    case .object: 6
    }
  }

  static func == (left: Datum, right: Datum) -> Bool { !(left < right) && !(right < left) }

  static func < (left: Datum, right: Datum) -> Bool {
    switch (left, right) {
    case (.number(let lhs), .number(let rhs)): return lhs < rhs
    case (.string(let lhs), .string(let rhs)): return lhs.precedes(rhs)
    case (.array(let lhs), .array(let rhs)): return lhs.lexicographicallyPrecedes(rhs)
    case (.object(let lhs), .object(let rhs)):
      // First the sets of keys, then the values key by key.
      let leftKeys = lhs.sortedKeys
      let rightKeys = rhs.sortedKeys
      if leftKeys != rightKeys {
        return leftKeys.lexicographicallyPrecedes(rightKeys) { $0.precedes($1) }
      }
      return leftKeys.compactMap { lhs[$0] }.lexicographicallyPrecedes(
        leftKeys.compactMap { rhs[$0] })
    default: return left.rank < right.rank
    }
  }
}

// MARK: - Text

extension Datum {
  /// The value as JSON. A positive `indent` spreads it over several lines.
  func json(indent: Int = 0, sorted: Bool = false, level: Int = 0) -> String {
    switch self {
    case .null: return "null"
    case .bool(let flag): return flag ? "true" : "false"
    case .number(let number): return number.text
    case .string(let text): return Value.string(text).json(escapingHTML: false)
    case .array(let items):
      return Self.block(
        "[", "]", items.map { $0.json(indent: indent, sorted: sorted, level: level + 1) }, indent,
        level)
    case .object(let members):
      let parts = (sorted ? members.sortedKeys : members.keys).map { key in
        let value = members[key]?.json(indent: indent, sorted: sorted, level: level + 1) ?? "null"
        return Value.string(key).json(escapingHTML: false) + (indent > 0 ? ": " : ":") + value
      }
      return Self.block("{", "}", parts, indent, level)
    }
  }

  private static func block(
    _ open: String, _ close: String, _ parts: [String], _ indent: Int, _ level: Int
  ) -> String {
    guard indent > 0, !parts.isEmpty else { return open + parts.joined(separator: ",") + close }
    let blanks = String(repeating: " ", count: indent * (level + 1))
    return open + "\n" + parts.map { blanks + $0 }.joined(separator: ",\n") + "\n"
      + String(repeating: " ", count: indent * level) + close
  }

  /// A string unchanged, and anything else as JSON, like `tostring` and `\(…)`.
  var text: String { if case .string(let text) = self { text } else { json() } }

  /// The value as error messages show it, truncated if it is long.
  var brief: String {
    let text = json()
    return text.utf8.count > 11 ? String(text.prefix(10)) + "..." : text
  }
}
