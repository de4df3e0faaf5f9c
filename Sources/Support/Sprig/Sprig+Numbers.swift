import Simulation
import Tree

extension Sprig {
  static let numbers: [Function] = [
    Function("int", [.any]) { call, _ in .int(call[0].integer) },
    Function("int64", [.any]) { call, _ in .int(call[0].integer) },
    Function("atoi", [.string]) { call, _ in .int(Int64(call.string(0)) ?? 0) },
    Function("toDecimal", [.any]) { call, _ in .int(Int64(call[0].text, radix: 8) ?? 0) },
    Function("add1", [.any]) { call, _ in .int(call[0].integer &+ 1) },
    Function("add", [], rest: .any) { call, _ in .int(call.values.map(\.integer).reduce(0, &+)) },
    Function("sub", [.any, .any]) { call, _ in .int(call[0].integer &- call[1].integer) },
    Function("mul", [.any], rest: .any) { call, _ in
      .int(call.values.map(\.integer).reduce(1, &*))
    },
    Function("div", [.any, .any]) { (call, _) throws(Failure) in
      .int(call[0].integer.dividedReportingOverflow(by: try divisor(call)).partialValue)
    },
    Function("mod", [.any, .any]) { (call, _) throws(Failure) in
      .int(call[0].integer.remainderReportingOverflow(dividingBy: try divisor(call)).partialValue)
    },
    maximum, maximum.named("biggest"),
    Function("min", [.any], rest: .any) { call, _ in .int(call.values.map(\.integer).min() ?? 0) },
    floating("float64", rest: nil) { $0[0].float },
    floating("floor", rest: nil) { $0[0].float.rounded(.down) },
    floating("ceil", rest: nil) { $0[0].float.rounded(.up) },
    floating("maxf", rest: .any) { $0.values.map(\.float).max() ?? 0 },
    floating("minf", rest: .any) { $0.values.map(\.float).min() ?? 0 },
    floating("add1f", rest: nil) { sum($0[0].float, 1) },
    floating("subf", rest: .any) { call in
      call.values.dropFirst().reduce(call[0].float) { sum($0, -$1.float) }
    },
    floating("mulf", rest: .any) { $0.values.map(\.float).reduce(1, product) },
    Function("addf", [], rest: .any) { (call, _) throws(Failure) in
      try Value(float: call.values.map(\.float).reduce(0, sum))
    },
    Function("divf", [.any], rest: .any) { (call, _) throws(Failure) in
      let divisors: [Double] = call.values.dropFirst().map(\.float)
      guard !divisors.contains(0) else { throw .failed("decimal division by 0") }
      return try Value(float: divisors.reduce(call[0].float, quotient))
    },
    Function("round", [.any, .int], rest: .float, body: round),
    Function("until", [.int]) { (call, context) throws(Failure) in
      let count: Int = call.int(0)
      return .array(try range(0, count, count < 0 ? -1 : 1, &context))
    },
    Function("untilStep", [.int, .int, .int]) { (call, context) throws(Failure) in
      .array(try range(call.int(0), call.int(1), call.int(2), &context))
    },
    Function("seq", [], rest: .int, body: sequence),
  ]

  private static let maximum = Function("max", [.any], rest: .any) { call, _ in
    .int(call.values.map(\.integer).max() ?? 0)
  }

  private static func floating(
    _ name: String, rest: Function.Parameter?, _ body: @escaping @Sendable (Arguments) -> Double
  ) -> Function {
    Function(name, [.any], rest: rest) { (call, _) throws(Failure) in try Value(float: body(call)) }
  }

  private static func divisor(_ call: Arguments) throws(Failure) -> Int64 {
    guard call[1].integer != 0 else { throw .failed("runtime error: integer divide by zero") }
    return call[1].integer
  }

  /// Applies a decimal operation. Returns nil if it overflows, and the caller then uses floating
  /// point.
  private static func exactly(
    _ left: Double, _ right: Double, _ operation: (ScaledDecimal, ScaledDecimal) -> Double?
  ) -> Double? {
    guard let left = ScaledDecimal(left), let right = ScaledDecimal(right) else { return nil }
    return operation(left, right)
  }

  private static func sum(_ left: Double, _ right: Double) -> Double {
    exactly(left, right) { $0.adding($1)?.float } ?? left + right
  }

  private static func product(_ left: Double, _ right: Double) -> Double {
    exactly(left, right) { $0.multiplied(by: $1)?.float } ?? left * right
  }

  private static func quotient(_ left: Double, _ right: Double) -> Double {
    exactly(left, right) { $0.divided(by: $1) } ?? left / right
  }

  private static func round(_ call: Arguments, _: inout Context) throws(Failure) -> Value {
    let threshold: Double = call.values.count > 2 ? call[2].float : 0.5
    let scale: Double = Double("1e\(call.int(1))") ?? .infinity
    let scaled: Double = call[0].float * scale
    let fraction: Double = scaled - scaled.rounded(.towardZero)
    return try Value(float: scaled.rounded(fraction >= threshold ? .up : .down) / scale)
  }

  /// The memory that one element of a generated list takes, in budget units.
  private static let elementCost: Int = 16

  private static func range(
    _ start: Int, _ stop: Int, _ step: Int, _ context: inout Context
  ) throws(Failure) -> [Value] {
    guard stop < start ? step < 0 : step > 0, start != stop else { return [] }
    let distance = UInt(bitPattern: max(start, stop) &- min(start, stop))
    let count = Int(clamping: (distance - 1) / step.magnitude + 1)
    try context.spend(count *| elementCost)
    return (0..<count).map { Value(integer: start &+ $0 &* step) }
  }

  private static func sequence(_ call: Arguments, _ context: inout Context) throws(Failure) -> Value
  {
    let count: Int = call.values.count
    guard (1...3).contains(count) else { return "" }
    let start: Int = count == 1 ? 1 : call.int(0)
    let end: Int = call.int(count - 1)
    let direction: Int = end < start ? -1 : 1
    let step: Int = count == 3 ? call.int(1) : direction
    let numbers: [Value] = try range(start, end &+ direction, step, &context)
    return .string(numbers.map(\.text).joined(separator: " "))
  }
}
