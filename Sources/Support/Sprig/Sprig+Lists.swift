import Tree

extension Sprig {
  static let lists: [Function] =
    listsWithMustForms.flatMap(\.withMustForm) + [
      Function("deepEqual", [.any, .any]) { call, _ in
        .bool(call[0].normalized == call[1].normalized)
      },
      Function("concat", [], rest: .any, body: concatenate),
    ]

  private static let listsWithMustForms: [Function] = [
    append, append.named("push"),
    Function("prepend", [.any, .any]) { (call, _) throws(Failure) in
      .array([call[1]] + (try call.list(0, "prepend on")))
    },
    unary("first", "find first on") { $0.first ?? .null }.constantCost,
    unary("last", "find last on") { $0.last ?? .null }.constantCost,
    unary("rest", "find rest on") { .array(Array($0.dropFirst())) },
    unary("initial", "find initial on") { .array(Array($0.dropLast())) },
    unary("reverse", "find reverse on") { .array($0.reversed()) },
    unary("compact", "compact on") { .array($0.filter { !$0.isZeroValue }) },
    unary("uniq", "find uniq on") { items in
      var seen: Set<Value> = []
      return .array(items.filter { seen.insert($0.normalized).inserted })
    },
    Function("without", [.any], rest: .any) { (call, _) throws(Failure) in
      let omitted: Set<Value> = Set(call.values.dropFirst().map(\.normalized))
      let items: [Value] = try call.list(0, "find without on")
      return .array(items.filter { !omitted.contains($0.normalized) })
    },
    Function("has", [.any, .any]) { (call, _) throws(Failure) in
      if call[1].isNull { return false }
      return .bool(try call.list(1, "find has on").map(\.normalized).contains(call[0].normalized))
    },
    Function("slice", [.any], rest: .any, body: slice),
    Function("chunk", [.int, .any], body: chunk),
  ]

  private static let append = Function("append", [.any, .any]) {
    (call, _) throws(Failure) in .array(try call.list(0, "push on") + [call[1]])
  }

  private static func unary(
    _ name: String, _ action: String, _ body: @escaping @Sendable ([Value]) -> Value
  ) -> Function {
    Function(name, [.any]) { (call, _) throws(Failure) in body(try call.list(0, action)) }
  }

  private static func concatenate(_ call: Arguments, _: inout Context) throws(Failure) -> Value {
    var result: [Value] = []
    for value in call.values {
      guard let items: [Value] = value.array else {
        throw value.isNull ? .nilPointer : .failed("Cannot concat type \(value.kindInGo) as list")
      }
      result += items
    }
    return .array(result)
  }

  private static func slice(_ call: Arguments, _: inout Context) throws(Failure) -> Value {
    if call[0].isNull { throw .nilPointer }
    guard let items: [Value] = call[0].array else {
      throw .failed("list should be type of slice or array but \(call[0].kindInGo)")
    }
    if items.isEmpty { return .null }
    let start = Int(clamping: call[1].integer)
    let end: Int = call.values.count > 2 ? Int(clamping: call[2].integer) : items.count
    guard start >= 0, start <= end, end <= items.count else {
      throw .failed("reflect.Value.Slice: slice index out of bounds")
    }
    return .array(Array(items[start..<end]))
  }

  private static func chunk(_ call: Arguments, _: inout Context) throws(Failure) -> Value {
    let items: [Value] = try call.list(1, "chunk")
    let size: Int = min(call.int(0), max(1, items.count))
    guard size > 0 else { throw .failed("runtime error: makeslice: len out of range") }
    return .array(
      stride(from: 0, to: items.count, by: size).map { .array(Array(items[$0...].prefix(size))) })
  }
}
