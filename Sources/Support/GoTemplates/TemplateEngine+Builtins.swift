import Tree

/// The functions of text/template.
extension TemplateEngine {
  static let builtinNames: Set<String> = [
    "and", "or", "not", "eq", "ne", "lt", "le", "gt", "ge", "len", "index", "print", "println",
    "printf", "html", "js", "urlquery", "slice", "call",
  ]

  func callBuiltin(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    switch call.name {
    case "not": return .bool(try !call.only().isTrue)
    case "eq":
      try call.expect(atLeast: 1)
      guard call.values.count > 1 else { throw .function("missing argument for comparison") }
      for other in call.values.dropFirst() where try equal(call[0], other) { return .bool(true) }
      return .bool(false)
    case "ne":
      try call.expect(2)
      return .bool(try !equal(call[0], call[1]))
    case "lt", "ge":
      try call.expect(2)
      return .bool(try less(call[0], call[1]) == (call.name == "lt"))
    case "le", "gt":
      try call.expect(2)
      let isAtMost: Bool = try less(call[0], call[1]) ? true : equal(call[0], call[1])
      return .bool(isAtMost == (call.name == "le"))
    case "len": return .int(Int64(try length(call.only())))
    case "index":
      try call.expect(atLeast: 1)
      guard !call[0].isNil else { throw .function("index of untyped nil") }
      var value: TemplateValue = call[0]
      for key in call.values.dropFirst() { value = try element(key, of: value) }
      return value
    case "slice": return try slice(call)
    case "print": return .string(try joined(call.values, isLine: false))
    case "println": return .string(try joined(call.values, isLine: true) + "\n")
    case "printf": return .string(try formatted(call))
    case "html": return .string(GoEscaping.html(try joined(call.values, isLine: false)))
    case "js": return .string(GoEscaping.script(try joined(call.values, isLine: false)))
    case "urlquery": return .string(GoEscaping.query(try joined(call.values, isLine: false)))
    case "call":
      try call.expect(atLeast: 1)
      throw .function(
        call[0].isNil
          ? "call of nil"
          : "non-function \(call.firstOperand?.source ?? "") of type \(call[0].goType)")
    default: throw .count("wrong number of args for \(call.name): want at least 1 got 0")
    }
  }

  private func formatted(_ call: TemplateArguments) throws(TemplateFailure) -> String {
    try call.expect(atLeast: 1)
    let format: String = try call.string(0)
    try spend(format.utf8.count * 10)
    var arguments: [GoPrintf.Argument] = []
    for value in call.values.dropFirst() { arguments.append(try printfArgument(value)) }
    guard format.contains("%[") else { return try GoPrintf.format(format, arguments, self) }
    // Rewrites `%[2]s` as `%s` and repeats the arguments in the order of their use.
    var rest: Substring = format[...]
    var plain: String = ""
    var next: Int = 0
    var used: [GoPrintf.Argument] = []
    while let character: Character = rest.popFirst() {
      plain.append(character)
      guard character == "%" else { continue }
      if rest.first == "%" {
        plain.append(rest.removeFirst())
        continue
      }
      if rest.first == "[", let end: String.Index = rest.firstIndex(of: "]") {
        next = Int(UInt16(rest[..<end].dropFirst()) ?? 0) - 1
        rest = rest[end...].dropFirst()
      }
      guard arguments.indices.contains(next) else {
        throw .notSimulated("this argument index in printf")
      }
      try spend(arguments[next].text.utf8.count)
      used.append(arguments[next])
      next += 1
    }
    return try GoPrintf.format(plain, used, self)
  }

  private func printfArgument(_ value: TemplateValue) throws(TemplateFailure) -> GoPrintf.Argument {
    let text: String = try printed(value)
    let isText: Bool = value.map?.type.isStruct == true
    return GoPrintf.Argument(
      value: isText ? .string(text) : try tree(value), type: value.goType, text: text)
  }

  private func joined(_ values: [TemplateValue], isLine: Bool) throws(TemplateFailure) -> String {
    var text: String = ""
    for (index, value) in values.enumerated() {
      if index > 0, isLine || value.string == nil && values[index - 1].string == nil { text += " " }
      text += try printed(value)
    }
    return text
  }

  private func equal(_ left: TemplateValue, _ right: TemplateValue) throws(TemplateFailure) -> Bool
  {
    if left.isNil || right.isNil { return left.isNil && right.isNil }
    if let a: Int64 = left.integer, let b: Int64 = right.integer { return a == b }
    switch (left, right) {
    case (.string(let a), .string(let b)):
      try spend(min(a.utf8.count, b.utf8.count))
      return a.utf8.count == b.utf8.count && a == b
    case (.bool(let a), .bool(let b)): return a == b
    case (.float(let a), .float(let b)): return Double(a) == Double(b)
    case (.time(let a), .time(let b)): return a == b
    case (.map, .map), (.list, .list):
      let text: String = try GoPrintf.format("%s", [try printfArgument(right)], self)
      throw .function("non-comparable type \(text): \(right.goType)")
    default: throw incompatible(left, right)
    }
  }

  private func less(_ left: TemplateValue, _ right: TemplateValue) throws(TemplateFailure) -> Bool {
    if let a: Int64 = left.integer, let b: Int64 = right.integer { return a < b }
    switch (left, right) {
    case (.string(let a), .string(let b)):
      try spend(min(a.utf8.count, b.utf8.count))
      return a.precedes(b)
    case (.float(let a), .float(let b)): return Double(a) ?? 0 < Double(b) ?? 0
    case (.missing, _), (_, .missing), (.null, _), (_, .null), (.map, _), (_, .map), (.list, _),
      (_, .list), (.time, _), (_, .time), (.bool, .bool):
      throw .function("invalid type for comparison")
    default: throw incompatible(left, right)
    }
  }

  private func incompatible(_ left: TemplateValue, _ right: TemplateValue) -> TemplateFailure {
    .function(
      "incompatible types for comparison"
        + (isRecentGo ? ": \(left.goType) and \(right.goType)" : ""))
  }

  private func length(_ value: TemplateValue) throws(TemplateFailure) -> Int {
    switch value {
    case .string(let text), .bytes(let text):
      try spend(text.utf8.count)
      return text.bytes.count
    case .list(let list): return list.items.count
    case .map(let map) where !map.type.isStruct: return map.count
    case .null: throw .function("len of nil pointer")
    case .missing: throw .function("reflect: call of reflect.Value.Type on zero Value")
    default: throw .function("len of type \(value.goType)")
    }
  }

  private func element(
    _ key: TemplateValue, of value: TemplateValue
  ) throws(TemplateFailure) -> TemplateValue {
    switch value {
    case .missing, .null: throw .function("index of nil pointer")
    case .map(let map) where !map.type.isStruct:
      if let name: String = key.string { return map[name] ?? map.zero }
      throw .function(
        key.isNil
          ? "value is nil; should be of type string"
          : "value has type \(key.goType); should be string")
    case .list(let list):
      let index: Int = try position(key, upTo: list.items.count)
      guard index < list.items.count else { throw .function("reflect: slice index out of range") }
      return list.items[index]
    case .string(let text), .bytes(let text):
      try spend(text.utf8.count)
      let bytes: [UInt8] = text.bytes
      let index: Int = try position(key, upTo: bytes.count)
      guard index < bytes.count else { throw .function("reflect: string index out of range") }
      return .int64(Int64(bytes[index]))
    default: throw .function("can't index item of type \(value.goType)")
    }
  }

  private func position(_ key: TemplateValue, upTo limit: Int) throws(TemplateFailure) -> Int {
    guard let index: Int64 = key.integer else {
      throw .function("cannot index slice/array with " + (key.isNil ? "nil" : "type \(key.goType)"))
    }
    guard index >= 0, index <= limit else { throw .function("index out of range: \(index)") }
    return Int(index)
  }

  private func slice(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    try call.expect(atLeast: 1)
    guard !call[0].isNil else { throw .function("slice of untyped nil") }
    let keys: ArraySlice<TemplateValue> = call.values.dropFirst()
    guard keys.count <= 3 else { throw .function("too many slice indexes: \(keys.count)") }
    func range(_ count: Int) throws(TemplateFailure) -> Range<Int> {
      try spend(count)
      var bounds: [Int] = [0, count, count]
      for (index, key) in keys.enumerated() { bounds[index] = try position(key, upTo: count) }
      guard bounds[0] <= bounds[1] else {
        throw .function("invalid slice index: \(bounds[0]) > \(bounds[1])")
      }
      return bounds[0]..<bounds[1]
    }
    switch call[0] {
    case .string(let text):
      guard keys.count < 3 else { throw .function("cannot 3-index slice a string") }
      let bytes: [UInt8] = Array(text.utf8)
      return .string(String(decoding: bytes[try range(bytes.count)], as: UTF8.self))
    case .list(let list):
      return TemplateValue(items: Array(list.items[try range(list.items.count)]), type: list.type)
    default: throw .function("can't slice item of type \(call[0].goType)")
    }
  }
}
