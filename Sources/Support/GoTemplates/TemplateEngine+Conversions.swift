import Tree

/// Converts values to text and trees, within the limits.
extension TemplateEngine {
  /// The verb `%v`.
  package func printed(_ value: TemplateValue, depth: Int = 0) throws(TemplateFailure) -> String {
    try check(depth: depth)
    var parts: [String] = []
    switch value {
    case .missing, .null: return "<nil>"
    case .bool(let flag): return flag ? "true" : "false"
    case .int(let number), .int64(let number): return String(number)
    case .float(let text): return DecimalText(text.utf8)?.general ?? text
    case .string(let text):
      try spend(text.utf8.count)
      return text
    case .bytes(let text):
      try spend(elements: text.utf8.count)
      return "[" + text.bytes.map { String($0) }.joined(separator: " ") + "]"
    case .time(let time): return time.formatted("%Y-%m-%d %H:%M:%S +0000 UTC")
    case .list(let list):
      try spend(elements: list.items.count)
      for item in list.items { parts.append(try printed(item, depth: depth + 1)) }
      return "[" + parts.joined(separator: " ") + "]"
    case .map(let map) where map.type.isStruct: return try printed(.string(map.text))
    case .map(let map):
      try spend(elements: map.count)
      for (key, item) in map.entries {
        parts.append(try key + ":" + printed(item, depth: depth + 1))
      }
      return "map[" + parts.joined(separator: " ") + "]"
    }
  }

  /// Converts to a `Value`, copying every map and list.
  package func tree(
    _ value: TemplateValue, isForJSON: Bool = false, depth: Int = 0
  ) throws(TemplateFailure) -> Value {
    switch value {
    case .missing, .null: return .null
    case .bool(let flag): return .bool(flag)
    case .int(let number), .int64(let number): return .int(number)
    case .float(let text):
      return isForJSON ? Value(yamlDecimal: DecimalText(text.utf8)?.json ?? text) : .decimal(text)
    case .string(let text):
      try spend(text.utf8.count)
      return .string(text)
    case .bytes(let text):
      try spend(text.utf8.count)
      return .string(isForJSON ? Base64.encoded(text.bytes) : text)
    case .time(let time): return .string(isForJSON ? time.text : try printed(value))
    case .list(let list):
      try check(depth: depth)
      try spend(elements: list.items.count)
      var items: [Value] = []
      for item in list.items {
        items.append(try tree(item, isForJSON: isForJSON, depth: depth + 1))
      }
      return .array(items)
    case .map(let map):
      try check(depth: depth)
      try spend(elements: map.count)
      if isForJSON, map.type.isStruct {
        throw .notSimulated("\(map.type.name) as YAML or JSON")
      }
      var fields = Fields()
      for (key, item) in map.entries {
        try spend(key.utf8.count)
        fields[key] = try tree(item, isForJSON: isForJSON, depth: depth + 1)
      }
      return .object(fields)
    }
  }
}
