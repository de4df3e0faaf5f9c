import Tree

// The methods of strings, lists and dictionaries.
extension ScriptRun {
  mutating func callMethod(
    _ value: ScriptValue, _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue {
    switch value {
    case .text(let string): if let result = try textMethod(string, name, args) { return result }
    case .bytes(let string) where name == "decode": return .text(string)
    case .object(let id):
      switch memory[id].kind {
      case "list": if let result = try listMethod(id, name, args) { return result }
      case "record", "scope", "headers":
        if let result = try recordMethod(id, name, args) { return result }
      default: if let result = try webMethod(id, name, args) { return result }
      }
    default: break
    }
    if ["toString", "toISOString", "isoformat"].contains(name) { return .text(text(value)) }
    if object(value)?.kind == "scope" {
      throw error("AttributeError", "module has no attribute '\(name)'")
    }
    // The real language may have this method, so this is not the script's error.
    throw .unsupported("'\(name)' of '\(kind(of: value))'")
  }

  private mutating func textMethod(
    _ string: String, _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let first = text(args[0])
    switch name {
    case "upper", "toUpperCase": return .text(string.uppercased())
    case "lower", "toLowerCase": return .text(string.lowercased())
    case "strftime":
      guard let time = try? Timestamp(parsing: string) else { return nil }
      return .text(time.formatted(first))
    case "strip", "trim":
      guard args.values.isEmpty else { return nil }
      var part = string[...]
      while let letter = part.first, letter.isWhitespace { part.removeFirst() }
      while let letter = part.last, letter.isWhitespace { part.removeLast() }
      return .text(String(part))
    case "split":
      guard args.values.count < 2, args.named.names.isEmpty else { return nil }
      if args.values.isEmpty {
        return list(string.split(whereSeparator: \.isWhitespace).map { .text(String($0)) })
      }
      if first.isEmpty { return list(string.map { .text(String($0)) }) }
      return list(
        string.split(separator: first, omittingEmptySubsequences: false).map { .text(String($0)) })
    case "join":
      let parts = try items(of: args[0]).map { text($0) }
      try spend(parts: parts.count * string.utf8.count)
      return .text(parts.joined(separator: string))
    case "replace", "replaceAll":
      // Charge for the worst case, in which the whole string consists of matches.
      try spend(
        parts: string.utf8.count * (1 + text(args[1]).utf8.count / max(1, first.utf8.count)))
      if language == .python || name == "replaceAll" {
        return .text(string.replacing(first, with: text(args[1])))
      }
      return .text(string.replacing(first, with: text(args[1]), maxReplacements: 1))
    case "startswith", "startsWith": return .flag(string.hasPrefix(first))
    case "endswith", "endsWith": return .flag(string.hasSuffix(first))
    case "includes": return .flag(string.contains(first))
    case "encode": return .bytes(string)
    case "decode": throw error("AttributeError", "'str' object has no attribute 'decode'")
    case "toString": return .text(string)
    case "slice", "substring": return slice(.text(string), args[0], args[1])
    case "format":
      var result = ""
      var rest = string[...]
      var fieldIndex = 0
      while let letter = rest.popFirst() {
        guard letter == "{", let end = rest.firstIndex(of: "}") else {
          result.append(letter)
          continue
        }
        let key = String(rest[..<end])
        guard !key.contains(where: "{:!.[".contains) else { return nil }
        rest = rest[rest.index(after: end)...]
        result += text(args[key] ?? args[Int(key) ?? fieldIndex])
        fieldIndex += 1
      }
      return .text(result)
    default: return nil
    }
  }

  private mutating func listMethod(
    _ id: Int, _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    if memory[id].isTuple, !["count", "index"].contains(name) {
      throw error("AttributeError", "'tuple' object has no attribute '\(name)'")
    }
    // Changed in place: a second reference to the items would force a copy.
    if name == "push" || name == "append" {
      memory[id].items += args.values
      return .number(Int64(memory[id].items.count))
    }
    let items = memory[id].items
    switch name {
    case "pop" where args.values.isEmpty: return memory[id].items.popLast() ?? .nothing
    case "shift": return items.isEmpty ? .nothing : memory[id].items.removeFirst()
    case "join":
      let separator = args.values.isEmpty ? "," : text(args[0])
      try spend(parts: items.count * separator.utf8.count)
      return .text(items.map { text($0) }.joined(separator: separator))
    case "includes": return .flag(items.contains { equals($0, args[0]) })
    case "indexOf", "index":
      return .number(Int64(items.firstIndex { equals($0, args[0]) } ?? -1))
    case "slice": return slice(.object(id), args[0], args[1])
    case "concat": return list(items + (object(args[0])?.items ?? [args[0]]))
    case "reverse":
      memory[id].items.reverse()
      return .object(id)
    case "sort":
      memory[id].items = try sorted(items, by: args[0], args.named)
      return .object(id)
    case "map", "filter", "find", "findIndex", "forEach", "some", "every":
      var results: [ScriptValue] = []
      for (index, item) in items.enumerated() {
        let result = try call(args[0], ScriptArguments([item, .number(Int64(index))]))
        let holds = isTrue(result)
        switch name {
        case "map": results.append(result)
        case "filter": if holds { results.append(item) }
        case "find": if holds { return item }
        case "findIndex": if holds { return .number(Int64(index)) }
        case "some": if holds { return .flag(true) }
        case "every": if !holds { return .flag(false) }
        default: break
        }
      }
      switch name {
      case "map", "filter": return list(results)
      case "findIndex": return .number(-1)
      case "some", "every": return .flag(name == "every")
      default: return .nothing
      }
    case "reduce":
      var result = args.values.count > 1 ? args[1] : items.first ?? .nothing
      for item in args.values.count > 1 ? items[...] : items.dropFirst() {
        result = try call(args[0], ScriptArguments([result, item]))
      }
      return result
    default: return nil
    }
  }

  /// Sorts by value or `key` in Python, and by string value or a comparator in JavaScript.
  mutating func sorted(
    _ items: [ScriptValue], by comparator: ScriptValue = .nothing, _ named: ScriptFields
  ) throws(ScriptStop) -> [ScriptValue] {
    let isDescending = named["reverse"].map { isTrue($0) } ?? false
    var result: [(key: ScriptValue, item: ScriptValue)] = []
    for item in items {
      var key = item
      if let keyFunction = named["key"], keyFunction != .nothing {
        key = try call(keyFunction, ScriptArguments([item]))
      }
      // Binary insertion after any equal items keeps the sort stable.
      var low = 0
      var high = result.count
      while low < high {
        let middle = (low + high) / 2
        let other = result[middle].key
        let isBefore =
          isDescending ? try precedes(other, key, comparator) : try precedes(key, other, comparator)
        if isBefore { high = middle } else { low = middle + 1 }
      }
      try spend(parts: result.count / 8)
      result.insert((key, item), at: low)
    }
    return result.map(\.item)
  }

  private mutating func precedes(
    _ left: ScriptValue, _ right: ScriptValue, _ comparator: ScriptValue
  ) throws(ScriptStop) -> Bool {
    try step()
    if language == .python { return isTrue(try calculate("<", left, right)) }
    if comparator == .nothing { return text(left).utf8.lexicographicallyPrecedes(text(right).utf8) }
    guard case .number(let order) = try call(comparator, ScriptArguments([left, right])) else {
      return false
    }
    return order < 0
  }

  private mutating func recordMethod(
    _ id: Int, _ name: String, _ args: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let fields = memory[id].fields
    switch name {
    case "get":
      guard let found = field(text(args[0]), of: memory[id]) else {
        if memory[id].isEnvironment { unsetVariable = text(args[0]) }
        return args["default"] ?? args[1]
      }
      // Flask: `request.args.get('page', type=int)`.
      return try args["type"].map { type throws(ScriptStop) in
        try call(type, ScriptArguments([found]))
      } ?? found
    case "keys": return list(fields.names.map { .text($0) })
    case "values": return list(fields.values)
    case "items":
      var pairs: [ScriptValue] = []
      for (name, value) in zip(fields.names, fields.values) {
        pairs.append(list([.text(name), value], isTuple: true))
      }
      return list(pairs)
    case "update":
      if let other = object(args[0]) {
        for name in other.fields.names { memory[id].fields[name] = other.fields[name] }
      }
      return .nothing
    case "pop":
      defer { memory[id].fields[text(args[0])] = nil }
      return fields[text(args[0])] ?? args[1]
    case "hasOwnProperty": return .flag(fields[text(args[0])] != nil)
    default: return nil
    }
  }
}
