import GoTemplates
import Tree

/// The Sprig functions that mutate maps or must preserve their identity, and so cannot work on
/// copies.
extension ChartFunctions {
  static let mapFunctionNames: [String] = [
    "dict", "set", "unset", "get", "hasKey", "dig", "merge", "mustMerge", "mergeOverwrite",
    "mustMergeOverwrite", "deepCopy", "mustDeepCopy",
  ]

  func callMapFunction(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    switch call.name {
    case "dict":
      let map = TemplateMap([])
      for index in stride(from: 0, to: call.values.count, by: 2) {
        map[try call.engine.printed(call[index])] =
          index + 1 < call.values.count ? call[index + 1] : .string("")
      }
      track(map)
      return .map(map)
    case "set":
      try call.expect(3)
      guard let map: TemplateMap = try call.map(0) else {
        throw .function("assignment to entry in nil map")
      }
      map[try call.string(1)] = call[2]
      call.engine.mutations += 1
      track(map)
      return .map(map)
    case "unset":
      try call.expect(2)
      let map: TemplateMap = try call.map(0) ?? TemplateMap([])
      try call.engine.spend(map.count)
      map[try call.string(1)] = nil
      call.engine.mutations += 1
      return .map(map)
    case "get", "hasKey":
      try call.expect(2)
      let map: TemplateMap? = try call.map(0)
      let key: String = try call.string(1)
      return call.name == "get" ? map?[key] ?? .string("") : .bool(map?[key] != nil)
    case "dig": return try dig(call.values)
    case "deepCopy", "mustDeepCopy":
      guard try !call.only().isNil else {
        throw .function("reflect: call of reflect.Value.Type on zero Value")
      }
      return try copy(call[0], call.engine, depth: 0)
    default:
      try call.expect(atLeast: 1)
      let target: TemplateMap = try call.map(0) ?? TemplateMap([])
      for index in call.values.indices.dropFirst() {
        guard let source: TemplateMap = try call.map(index) else { continue }
        try merge(
          source, into: target, overwrites: call.name.hasSuffix("Overwrite"), call.engine, depth: 0)
      }
      return .map(target)
    }
  }

  private func dig(_ values: [TemplateValue]) throws(TemplateFailure) -> TemplateValue {
    guard values.count >= 3 else { throw .function("dig needs at least three arguments") }
    func mismatch(_ value: TemplateValue, _ type: String) -> TemplateFailure {
      .function(
        "interface conversion: interface {} is \(value.isNil ? "nil" : value.goType), not \(type)")
    }
    var value: TemplateValue = values[values.count - 1]
    for key in values.dropLast(2) {
      guard let map: TemplateMap = value.map, map.type == .plain else {
        throw mismatch(value, TemplateMap.GoType.plain.name)
      }
      guard let name: String = key.string else { throw mismatch(key, "string") }
      guard let next: TemplateValue = map[name] else { return values[values.count - 2] }
      value = next
    }
    return value
  }

  private func copy(_ value: TemplateValue, _ engine: TemplateEngine, depth: Int)
    throws(TemplateFailure) -> TemplateValue
  {
    try engine.check(depth: depth)
    try engine.spend(elements: 1)
    switch value {
    case .list(let list):
      var items: [TemplateValue] = []
      for item in list.items { items.append(try copy(item, engine, depth: depth + 1)) }
      return TemplateValue(items: items, type: list.type)
    case .map(let map) where !map.type.isStruct && map.type != .files:
      let result = TemplateMap([], type: map.type)
      for (key, item) in map.entries { result[key] = try copy(item, engine, depth: depth + 1) }
      return .map(result)
    default: return value
    }
  }

  /// Merges as the mergo library does. The target ends up sharing nested maps with the source.
  private func merge(
    _ source: TemplateMap, into target: TemplateMap, overwrites: Bool, _ engine: TemplateEngine,
    depth: Int
  ) throws(TemplateFailure) {
    guard source !== target else { return }
    try engine.check(depth: depth)
    try engine.spend(elements: source.count + 1)
    track(target)
    engine.mutations += 1
    for (key, new) in source.entries {
      let old: TemplateValue = target[key] ?? .missing
      if new.isNil {
        if overwrites { target[key] = new }
        continue
      }
      if let inner: TemplateMap = new.map, let existing: TemplateMap = old.map,
        !inner.type.isStruct, !existing.type.isStruct
      {
        try merge(inner, into: existing, overwrites: overwrites, engine, depth: depth + 1)
        if existing.count > 0 { continue }
      }
      if overwrites || !old.isTrue { target[key] = new }
    }
  }
}
