import Tree

// Functions that texts, lists and records have.
extension ScriptRun {
  mutating func callMethod(
    _ value: ScriptValue, _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue {
    switch value {
    case .text(let own): if let result = try textMethod(own, name, given) { return result }
    case .bytes(let own) where name == "decode": return .text(own)
    case .object(let place):
      switch memory[place].kind {
      case "list": if let result = try listMethod(place, name, given) { return result }
      case "record", "scope", "headers":
        if let result = try recordMethod(place, name, given) { return result }
      default: if let result = try webMethod(place, name, given) { return result }
      }
    default: break
    }
    if ["toString", "toISOString", "isoformat"].contains(name) { return .text(text(value)) }
    if object(value)?.kind == "scope" {
      throw error("AttributeError", "module has no attribute '\(name)'")
    }
    // The language may well have it.
    throw .unknown("'\(name)' of '\(kind(of: value))'")
  }

  private mutating func textMethod(
    _ own: String, _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let first = text(given[0])
    switch name {
    case "upper", "toUpperCase": return .text(own.uppercased())
    case "lower", "toLowerCase": return .text(own.lowercased())
    case "strftime":
      guard let time = try? Timestamp(parsing: own) else { return nil }
      return .text(time.formatted(first))
    case "strip", "trim":
      guard given.values.isEmpty else { return nil }
      var part = own[...]
      while let letter = part.first, letter.isWhitespace { part.removeFirst() }
      while let letter = part.last, letter.isWhitespace { part.removeLast() }
      return .text(String(part))
    case "split":
      guard given.values.count < 2, given.named.names.isEmpty else { return nil }
      if given.values.isEmpty {
        return list(own.split(whereSeparator: \.isWhitespace).map { .text(String($0)) })
      }
      if first.isEmpty { return list(own.map { .text(String($0)) }) }
      return list(
        own.split(separator: first, omittingEmptySubsequences: false).map { .text(String($0)) })
    case "join":
      let parts = try items(of: given[0]).map { text($0) }
      try spend(parts: parts.count * own.utf8.count)
      return .text(parts.joined(separator: own))
    case "replace", "replaceAll":
      // Each letter may be one of those that are replaced.
      try spend(parts: own.utf8.count * (1 + text(given[1]).utf8.count / max(1, first.utf8.count)))
      if language == .python || name == "replaceAll" {
        return .text(own.replacing(first, with: text(given[1])))
      }
      return .text(own.replacing(first, with: text(given[1]), maxReplacements: 1))
    case "startswith", "startsWith": return .flag(own.hasPrefix(first))
    case "endswith", "endsWith": return .flag(own.hasSuffix(first))
    case "includes": return .flag(own.contains(first))
    case "encode": return .bytes(own)
    case "decode": throw error("AttributeError", "'str' object has no attribute 'decode'")
    case "toString": return .text(own)
    case "slice", "substring": return slice(.text(own), given[0], given[1])
    case "format":
      var result = ""
      var rest = own[...]
      var place = 0
      while let letter = rest.popFirst() {
        guard letter == "{", let end = rest.firstIndex(of: "}") else {
          result.append(letter)
          continue
        }
        let key = String(rest[..<end])
        guard !key.contains(where: "{:!.[".contains) else { return nil }
        rest = rest[rest.index(after: end)...]
        result += text(given[key] ?? given[Int(key) ?? place])
        place += 1
      }
      return .text(result)
    default: return nil
    }
  }

  private mutating func listMethod(
    _ place: Int, _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    // Changed in place: a second reference to the items would force a copy.
    if name == "push" || name == "append" {
      memory[place].items += given.values
      return .number(Int64(memory[place].items.count))
    }
    let items = memory[place].items
    switch name {
    case "pop" where given.values.isEmpty: return memory[place].items.popLast() ?? .nothing
    case "shift": return items.isEmpty ? .nothing : memory[place].items.removeFirst()
    case "join":
      let separator = given.values.isEmpty ? "," : text(given[0])
      try spend(parts: items.count * separator.utf8.count)
      return .text(items.map { text($0) }.joined(separator: separator))
    case "includes": return .flag(items.contains { equals($0, given[0]) })
    case "indexOf", "index":
      return .number(Int64(items.firstIndex { equals($0, given[0]) } ?? -1))
    case "slice": return slice(.object(place), given[0], given[1])
    case "concat": return list(items + (object(given[0])?.items ?? [given[0]]))
    case "reverse":
      memory[place].items.reverse()
      return .object(place)
    case "sort":
      memory[place].items = try sorted(items, by: given[0], given.named)
      return .object(place)
    case "map", "filter", "find", "findIndex", "forEach", "some", "every":
      var results: [ScriptValue] = []
      for (index, item) in items.enumerated() {
        let result = try call(given[0], ScriptArguments([item, .number(Int64(index))]))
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
      var result = given.values.count > 1 ? given[1] : items.first ?? .nothing
      for item in given.values.count > 1 ? items[...] : items.dropFirst() {
        result = try call(given[0], ScriptArguments([result, item]))
      }
      return result
    default: return nil
    }
  }

  /// Sorts as the language does: Python by value or `key`, JavaScript by text or a function that compares two.
  mutating func sorted(
    _ items: [ScriptValue], by rule: ScriptValue = .nothing, _ named: ScriptFields
  ) throws(ScriptStop) -> [ScriptValue] {
    let isFalling = named["reverse"].map { isTrue($0) } ?? false
    var result: [(key: ScriptValue, item: ScriptValue)] = []
    for item in items {
      var key = item
      if let own = named["key"], own != .nothing { key = try call(own, ScriptArguments([item])) }
      // Behind its equals, so that they keep their order.
      var low = 0
      var high = result.count
      while low < high {
        let middle = (low + high) / 2
        let other = result[middle].key
        let isBefore =
          isFalling ? try precedes(other, key, rule) : try precedes(key, other, rule)
        if isBefore { high = middle } else { low = middle + 1 }
      }
      try spend(parts: result.count / 8)
      result.insert((key, item), at: low)
    }
    return result.map(\.item)
  }

  private mutating func precedes(
    _ left: ScriptValue, _ right: ScriptValue, _ rule: ScriptValue
  ) throws(ScriptStop) -> Bool {
    try step()
    if language == .python { return isTrue(try calculate("<", left, right)) }
    if rule == .nothing { return text(left).utf8.lexicographicallyPrecedes(text(right).utf8) }
    guard case .number(let order) = try call(rule, ScriptArguments([left, right])) else {
      return false
    }
    return order < 0
  }

  private mutating func recordMethod(
    _ place: Int, _ name: String, _ given: ScriptArguments
  ) throws(ScriptStop) -> ScriptValue? {
    let fields = memory[place].fields
    switch name {
    case "get":
      guard let found = field(text(given[0]), of: memory[place]) else {
        if memory[place].isEnvironment { unsetVariable = text(given[0]) }
        return given["default"] ?? given[1]
      }
      // Flask: `request.args.get('page', type=int)`.
      return try given["type"].map { type throws(ScriptStop) in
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
      if let other = object(given[0]) {
        for name in other.fields.names { memory[place].fields[name] = other.fields[name] }
      }
      return .nothing
    case "pop":
      defer { memory[place].fields[text(given[0])] = nil }
      return fields[text(given[0])] ?? given[1]
    case "hasOwnProperty": return .flag(fields[text(given[0])] != nil)
    default: return nil
    }
  }
}
