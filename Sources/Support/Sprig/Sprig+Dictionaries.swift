import Tree

/// The functions that read dictionaries. Keys and values come in key order, which Go leaves undefined.
extension Sprig {
  static let dictionaries: [Function] = [
    Function("keys", [], rest: .map) { call, _ in
      Value(strings: call.values.flatMap { $0.object?.names ?? [] })
    },
    Function("values", [.map]) { call, _ in .array(call.map(0).values) },
    Function("pick", [.map], rest: .string) { call, _ in filtered(call, keepsNamed: true) },
    Function("omit", [.map], rest: .string) { call, _ in filtered(call, keepsNamed: false) },
    Function("pluck", [.string], rest: .map) { call, _ in
      .array(call.values.compactMap { $0.object?[call.string(0)] })
    }.constantCost,
  ]

  private static func filtered(_ call: Arguments, keepsNamed: Bool) -> Value {
    let named: Set<String> = Set(call.values.compactMap(\.string))
    let kept: [Fields.Element] = call.map(0).filter { named.contains($0.key) == keepsNamed }
    return .object(Fields(kept.map { ($0.key, $0.value) }))
  }
}
