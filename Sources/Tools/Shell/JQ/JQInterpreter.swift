import Cluster
import Messages
import Patterns

/// The work that a jq run has done so far. It is a class so that all nested filters share it.
final class JQEffort {
  var sum: Effort
  /// The nesting depth of running filters, which is limited to protect the stack.
  private var depth = 0
  private static let depthLimit: Limit = .nesting(300)

  init(_ sum: Effort) { self.sum = sum }

  func spend(_ steps: Int = 1) throws(JQFailure) {
    sum.spend(steps)
    if sum.isSpent { throw .spent }
  }

  /// Call when a filter starts, and call `leave` when it ends, even with an error.
  func enter() throws(JQFailure) {
    guard depth < Self.depthLimit.count else { throw .limit(Self.depthLimit) }
    depth += 1
  }

  func leave() { depth -= 1 }

  func spend(bytes count: Int) throws(JQFailure) {
    sum.spend(bytes: count)
    if sum.isSpent { throw .spent }
  }

  /// Charges the cost of making a value, excluding the cost of its parts.
  func spend(making value: Datum) throws(JQFailure) {
    switch value {
    case .string(let text): try spend(bytes: text.utf8.count)
    case .array(let items): try spend(items.count / Self.partsPerStep)
    case .object(let members): try spend(members.keys.count / Self.partsPerStep)
    default: return
    }
  }

  /// Charges the cost of traversing a whole value, before doing so. A value that holds the same
  /// list twice at every level is small in memory but exponentially large when written out.
  func spend(reading value: Datum) throws(JQFailure) {
    var budget = (sum.limit - sum.steps) * Self.partsPerStep
    let before = budget
    guard value.fits(into: &budget, levels: Self.maximumLevels) else {
      // With budget left, the value is nested deeper than jq's own parser allows.
      if budget > 0 { throw .limit(.nesting(Self.maximumLevels)) }
      sum.spend(sum.limit)
      throw .spent
    }
    try spend((before - budget) / Self.partsPerStep)
  }

  private static let partsPerStep = 8
  private static let maximumLevels = 256
}

/// Evaluates a jq filter. Each output is passed to a callback as soon as it is produced, so that
/// outputs before an error are printed, as in jq.
struct JQInterpreter {
  /// A value with its path from the filter's input, which `|=`, `del` and `paths` need.
  struct LocatedValue {
    var value: Datum
    /// Keys and indices; nil for a computed value, which has no path.
    var path: [Datum]?
  }

  typealias Variables = [String: Datum]
  typealias Receiver = (LocatedValue) throws(JQFailure) -> Void

  let variables: Variables
  let effort: JQEffort

  init(_ variables: Variables, _ effort: JQEffort) {
    self.variables = variables
    self.effort = effort
  }

  private func with(_ name: String, _ value: Datum) -> JQInterpreter {
    JQInterpreter(variables.merging([name: value]) { $1 }, effort)
  }

  /// All outputs of a filter for one input.
  func values(_ node: JQNode, _ input: Datum) throws(JQFailure) -> [Datum] {
    var found: [Datum] = []
    try run(node, LocatedValue(value: input)) { located in found.append(located.value) }
    return found
  }

  /// Passes each output of a filter to `emit`.
  ///
  /// `dynamic` keeps the optimizer from specializing this function and its callees for each
  /// closure, which would take as long as compiling the rest of the module.
  dynamic func run(_ node: JQNode, _ input: LocatedValue, _ emit: Receiver) throws(JQFailure) {
    try effort.spend()
    try effort.enter()
    defer { effort.leave() }
    guard node.canGrow else { return try evaluate(node, input, emit) }
    try evaluate(node, input) { located throws(JQFailure) in
      try effort.spend(making: located.value)
      try emit(located)
    }
  }

  private func evaluate(
    _ node: JQNode, _ input: LocatedValue, _ emit: Receiver
  ) throws(JQFailure) {
    switch node {
    case .identity: try emit(input)
    case .recursiveDescent: try everything(input, emit)
    case .literal(let value): try emit(LocatedValue(value: value))
    case .text(let pieces, let format): try text(pieces, format, input, emit)
    case .field(let base, let key):
      for key in try values(key, input.value) {
        try run(base, input) { located throws(JQFailure) in try emit(Self.member(located, key)) }
      }
    case .slice(let base, let from, let to):
      let start = try from.map { node throws(JQFailure) in try number(node, input) }
      let end = try to.map { node throws(JQFailure) in try number(node, input) }
      try run(base, input) { located throws(JQFailure) in
        try emit(LocatedValue(value: Self.part(of: located.value, start ?? nil, end ?? nil)))
      }
    case .iterate(let base):
      try run(base, input) { located throws(JQFailure) in
        for inner in try Self.parts(of: located) { try emit(inner) }
      }
    case .attempt(let body, let otherwise): try attempt(body, otherwise, input, emit)
    case .pipe(let first, let second):
      try run(first, input) { located throws(JQFailure) in try run(second, located, emit) }
    case .comma(let first, let second):
      try run(first, input, emit)
      try run(second, input, emit)
    case .binary(let sign, let left, let right): try binary(sign, left, right, input, emit)
    case .update(let sign, let left, let right): try update(sign, left, right, input, emit)
    case .negative(let inner):
      for value in try values(inner, input.value) {
        guard case .number(let number) = value else {
          throw .message("\(value.kind) (\(value.brief)) cannot be negated")
        }
        try emit(LocatedValue(value: .number(Decimal(0) - number)))
      }
    case .array(let inner):
      let items = try inner.map { node throws(JQFailure) in try values(node, input.value) }
      try emit(LocatedValue(value: .array(items ?? [])))
    case .object(let members): try object(members[...], Datum.Members(), input, emit)
    case .variable(let name):
      guard let value = variables[name] else { throw .syntax("$\(name) is not defined") }
      try emit(LocatedValue(value: value))
    case .bind(let source, let name, let body):
      for value in try values(source, input.value) { try with(name, value).run(body, input, emit) }
    case .reduce(let source, let name, let start, let step):
      var result = try values(start, input.value).last ?? .null
      for (index, value) in try values(source, input.value).enumerated() {
        result = try with(name, value).values(step, result).last ?? .null
        // Check the depth regularly: freeing a deeply nested value would overflow the stack.
        if index % 64 == 63 { try effort.spend(reading: result) }
      }
      try emit(LocatedValue(value: result))
    case .choice(let branches, let otherwise): try choice(branches[...], otherwise, input, emit)
    case .call(let name, let arguments): try call(name, arguments, input, emit)
    case .format(let name):
      try effort.spend(reading: input.value)
      try emit(LocatedValue(value: .string(try JQFormat.text(input.value, name))))
    }
  }

  private func number(_ node: JQNode, _ input: LocatedValue) throws(JQFailure) -> Int? {
    guard let value = try values(node, input.value).first else { return nil }
    if case .number(let number) = value { return number.floor.int }
    if case .null = value { return nil }
    throw .message("Start and end indices of an array slice must be numbers")
  }

  // MARK: Indexing and iteration

  static func member(_ located: LocatedValue, _ key: Datum) throws(JQFailure) -> LocatedValue {
    let path = located.path.map { $0 + [key] }
    switch (located.value, key) {
    case (.object(let members), .string(let name)):
      return LocatedValue(value: members[name] ?? .null, path: path)
    case (.array(let items), .number(let number)):
      var index = number.floor.int ?? -1
      if index < 0 { index += items.count }
      return LocatedValue(value: items.indices.contains(index) ? items[index] : .null, path: path)
    case (.null, .string), (.null, .number), (.null, .null):
      return LocatedValue(value: .null, path: path)
    case (_, .string(let name)):
      throw .message("Cannot index \(located.value.kind) with string \"\(name)\"")
    default: throw .message("Cannot index \(located.value.kind) with \(key.kind)")
    }
  }

  static func parts(of located: LocatedValue) throws(JQFailure) -> [LocatedValue] {
    switch located.value {
    case .array(let items):
      return items.enumerated().map { index, item in
        LocatedValue(value: item, path: located.path.map { $0 + [.number(Decimal(Int64(index)))] })
      }
    case .object(let members):
      return members.keys.map { key in
        LocatedValue(value: members[key] ?? .null, path: located.path.map { $0 + [.string(key)] })
      }
    case .null: throw .message("Cannot iterate over null")
    default: throw .message("Cannot iterate over \(located.value.kind) (\(located.value.brief))")
    }
  }

  private static func part(of value: Datum, _ from: Int?, _ to: Int?) throws(JQFailure) -> Datum {
    func range(_ count: Int) -> Range<Int> {
      let clamped = { (number: Int) in min(max(0, number < 0 ? number + count : number), count) }
      let start = clamped(from ?? 0)
      let end = clamped(to ?? count)
      return start..<max(start, end)
    }
    switch value {
    case .array(let items): return .array(Array(items[range(items.count)]))
    case .string(let text):
      let scalars = Array(text.unicodeScalars)
      return .string(String(scalars: scalars[range(scalars.count)]))
    case .null: return .null
    default: throw .message("Cannot index \(value.kind) with object")
    }
  }

  private func everything(_ located: LocatedValue, _ emit: Receiver) throws(JQFailure) {
    try emit(located)
    switch located.value {
    case .array, .object: for inner in try Self.parts(of: located) { try everything(inner, emit) }
    default: break
    }
  }

  // MARK: Construction and conditionals

  private func text(
    _ pieces: [JQNode.Piece], _ format: String?, _ input: LocatedValue, _ emit: Receiver
  ) throws(JQFailure) {
    var texts = [""]
    for piece in pieces {
      switch piece {
      case .text(let text):
        try effort.spend(texts.count)
        texts = texts.map { $0 + text }
      case .filter(let node):
        var grown: [String] = []
        for value in try values(node, input.value) {
          try effort.spend(reading: value)
          try effort.spend(bytes: texts.reduce(0) { $0 + $1.utf8.count })
          let shown =
            try format.map { name throws(JQFailure) in try JQFormat.text(value, name) }
            ?? value.text
          grown += texts.map { $0 + shown }
        }
        texts = grown
      }
    }
    for text in texts { try emit(LocatedValue(value: .string(text))) }
  }

  private func object(
    _ members: ArraySlice<(key: JQNode, value: JQNode)>, _ soFar: Datum.Members,
    _ input: LocatedValue,
    _ emit: Receiver
  ) throws(JQFailure) {
    guard let member = members.first else { return try emit(LocatedValue(value: .object(soFar))) }
    for key in try values(member.key, input.value) {
      guard case .string(let name) = key else {
        throw .message("Object keys must be strings")
      }
      for value in try values(member.value, input.value) {
        var grown = soFar
        grown[name] = value
        try object(members.dropFirst(), grown, input, emit)
      }
    }
  }

  private func choice(
    _ branches: ArraySlice<(condition: JQNode, result: JQNode)>, _ otherwise: JQNode?,
    _ input: LocatedValue, _ emit: Receiver
  ) throws(JQFailure) {
    guard let branch = branches.first else {
      return try run(otherwise ?? .identity, input, emit)
    }
    for condition in try values(branch.condition, input.value) {
      if condition.isTrue {
        try run(branch.result, input, emit)
      } else {
        try choice(branches.dropFirst(), otherwise, input, emit)
      }
    }
  }

  private func attempt(
    _ body: JQNode, _ otherwise: JQNode?, _ input: LocatedValue, _ emit: Receiver
  ) throws(JQFailure) {
    // Outputs before a failure are kept. They are buffered so that failures downstream are not caught here.
    var found: [LocatedValue] = []
    var failure: Datum?
    do throws(JQFailure) {
      try run(body, input) { located throws(JQFailure) in found.append(located) }
    } catch {
      guard case .value(let value) = error else { throw error }
      failure = value
    }
    for located in found { try emit(located) }
    if let failure, let otherwise { try run(otherwise, LocatedValue(value: failure), emit) }
  }
}
