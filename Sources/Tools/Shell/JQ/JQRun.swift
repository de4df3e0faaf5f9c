import Cluster
import Patterns

/// The cost of a jq run so far; its branches share it.
final class JQEffort {
  var sum: Effort
  /// Filters that run within one another now; each takes some of the stack.
  private var depth = 0
  private static let mostDepth = 300

  init(_ sum: Effort) { self.sum = sum }

  func spend(_ steps: Int = 1) throws(JQFailure) {
    sum.spend(steps)
    if sum.isSpent { throw .spent }
  }

  /// Called where a filter begins; `leave` where it ends, whichever way.
  func enter() throws(JQFailure) {
    guard depth < Self.mostDepth else { throw .syntax("too many levels of nesting") }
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

  /// Called before a value is traversed in full: a value that holds the same list twice at every level is
  /// small in memory but exponentially large when written out.
  func spend(reading value: Datum) throws(JQFailure) {
    var left = (sum.limit - sum.steps) * Self.partsPerStep
    let before = left
    guard value.fits(into: &left, levels: Self.mostLevels) else {
      // As deep as jq itself reads.
      if left > 0 { throw .message("Exceeds depth limit") }
      sum.spend(sum.limit)
      throw .spent
    }
    try spend((before - left) / Self.partsPerStep)
  }

  private static let partsPerStep = 8
  private static let mostLevels = 256
}

/// A run of a jq filter: each value that comes out is handed on at once, as jq prints them.
struct JQRun {
  /// A value with the way to it from the filter's input, by which `|=`, `del` and `paths` find it again.
  struct Spot {
    var value: Datum
    /// Keys and indices; nil for what was computed.
    var path: [Datum]?
  }

  typealias Variables = [String: Datum]
  typealias Receiver = (Spot) throws(JQFailure) -> Void

  let variables: Variables
  let effort: JQEffort

  init(_ variables: Variables, _ effort: JQEffort) {
    self.variables = variables
    self.effort = effort
  }

  private func with(_ name: String, _ value: Datum) -> JQRun {
    JQRun(variables.merging([name: value]) { $1 }, effort)
  }

  /// All values that a filter makes of one.
  func values(_ node: JQNode, _ input: Datum) throws(JQFailure) -> [Datum] {
    var found: [Datum] = []
    try run(node, Spot(value: input)) { spot in found.append(spot.value) }
    return found
  }

  /// Gives each value that a filter makes of one. (`dynamic`: the optimiser would make a copy of all that is called here for
  /// each closure, which takes it as long as the rest of the module.)
  dynamic func run(_ node: JQNode, _ input: Spot, _ give: Receiver) throws(JQFailure) {
    try effort.spend()
    try effort.enter()
    defer { effort.leave() }
    guard node.isMaking else { return try carryOut(node, input, give) }
    try carryOut(node, input) { spot throws(JQFailure) in
      try effort.spend(making: spot.value)
      try give(spot)
    }
  }

  private func carryOut(
    _ node: JQNode, _ input: Spot, _ give: Receiver
  ) throws(JQFailure) {
    switch node {
    case .identity: try give(input)
    case .everything: try everything(input, give)
    case .literal(let value): try give(Spot(value: value))
    case .text(let pieces, let format): try text(pieces, format, input, give)
    case .field(let base, let key):
      for key in try values(key, input.value) {
        try run(base, input) { spot throws(JQFailure) in try give(Self.member(spot, key)) }
      }
    case .slice(let base, let from, let to):
      let start = try from.map { node throws(JQFailure) in try number(node, input) }
      let end = try to.map { node throws(JQFailure) in try number(node, input) }
      try run(base, input) { spot throws(JQFailure) in
        try give(Spot(value: Self.part(of: spot.value, start ?? nil, end ?? nil)))
      }
    case .each(let base):
      try run(base, input) { spot throws(JQFailure) in
        for inner in try Self.parts(of: spot) { try give(inner) }
      }
    case .attempt(let body, let otherwise): try attempt(body, otherwise, input, give)
    case .pipe(let first, let second):
      try run(first, input) { spot throws(JQFailure) in try run(second, spot, give) }
    case .comma(let first, let second):
      try run(first, input, give)
      try run(second, input, give)
    case .binary(let sign, let left, let right): try binary(sign, left, right, input, give)
    case .update(let sign, let left, let right): try update(sign, left, right, input, give)
    case .negative(let inner):
      for value in try values(inner, input.value) {
        guard case .number(let number) = value else {
          throw .message("\(value.kind) (\(value.brief)) cannot be negated")
        }
        try give(Spot(value: .number(Decimal(0) - number)))
      }
    case .array(let inner):
      let items = try inner.map { node throws(JQFailure) in try values(node, input.value) }
      try give(Spot(value: .array(items ?? [])))
    case .object(let members): try object(members[...], Datum.Members(), input, give)
    case .variable(let name):
      guard let value = variables[name] else { throw .syntax("$\(name) is not defined") }
      try give(Spot(value: value))
    case .bind(let source, let name, let body):
      for value in try values(source, input.value) { try with(name, value).run(body, input, give) }
    case .reduce(let source, let name, let start, let step):
      var result = try values(start, input.value).last ?? .null
      for (round, value) in try values(source, input.value).enumerated() {
        result = try with(name, value).values(step, result).last ?? .null
        // Check the depth regularly: freeing a deeply nested value would overflow the stack.
        if round % 64 == 63 { try effort.spend(reading: result) }
      }
      try give(Spot(value: result))
    case .choice(let branches, let otherwise): try choice(branches[...], otherwise, input, give)
    case .call(let name, let arguments): try call(name, arguments, input, give)
    case .format(let name):
      try effort.spend(reading: input.value)
      try give(Spot(value: .string(try JQFormat.text(input.value, name))))
    }
  }

  private func number(_ node: JQNode, _ input: Spot) throws(JQFailure) -> Int? {
    guard let value = try values(node, input.value).first else { return nil }
    if case .number(let number) = value { return number.floor.int }
    if case .null = value { return nil }
    throw .message("Start and end indices of an array slice must be numbers")
  }

  // MARK: Ways into a value

  static func member(_ spot: Spot, _ key: Datum) throws(JQFailure) -> Spot {
    let path = spot.path.map { $0 + [key] }
    switch (spot.value, key) {
    case (.object(let members), .string(let name)):
      return Spot(value: members[name] ?? .null, path: path)
    case (.array(let items), .number(let number)):
      var place = number.floor.int ?? -1
      if place < 0 { place += items.count }
      return Spot(value: items.indices.contains(place) ? items[place] : .null, path: path)
    case (.null, .string), (.null, .number), (.null, .null): return Spot(value: .null, path: path)
    case (_, .string(let name)):
      throw .message("Cannot index \(spot.value.kind) with string \"\(name)\"")
    default: throw .message("Cannot index \(spot.value.kind) with \(key.kind)")
    }
  }

  static func parts(of spot: Spot) throws(JQFailure) -> [Spot] {
    switch spot.value {
    case .array(let items):
      return items.enumerated().map { place, item in
        Spot(value: item, path: spot.path.map { $0 + [.number(Decimal(Int64(place)))] })
      }
    case .object(let members):
      return members.keys.map { key in
        Spot(value: members[key] ?? .null, path: spot.path.map { $0 + [.string(key)] })
      }
    case .null: throw .message("Cannot iterate over null")
    default: throw .message("Cannot iterate over \(spot.value.kind) (\(spot.value.brief))")
    }
  }

  private static func part(of value: Datum, _ from: Int?, _ to: Int?) throws(JQFailure) -> Datum {
    func range(_ count: Int) -> Range<Int> {
      let place = { (number: Int) in min(max(0, number < 0 ? number + count : number), count) }
      let start = place(from ?? 0)
      let end = place(to ?? count)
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

  private func everything(_ spot: Spot, _ give: Receiver) throws(JQFailure) {
    try give(spot)
    switch spot.value {
    case .array, .object: for inner in try Self.parts(of: spot) { try everything(inner, give) }
    default: break
    }
  }

  // MARK: Building and choosing

  private func text(
    _ pieces: [JQNode.Piece], _ format: String?, _ input: Spot, _ give: Receiver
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
    for text in texts { try give(Spot(value: .string(text))) }
  }

  private func object(
    _ members: ArraySlice<(key: JQNode, value: JQNode)>, _ soFar: Datum.Members, _ input: Spot,
    _ give: Receiver
  ) throws(JQFailure) {
    guard let member = members.first else { return try give(Spot(value: .object(soFar))) }
    for key in try values(member.key, input.value) {
      guard case .string(let name) = key else {
        throw .message("Object keys must be strings")
      }
      for value in try values(member.value, input.value) {
        var grown = soFar
        grown[name] = value
        try object(members.dropFirst(), grown, input, give)
      }
    }
  }

  private func choice(
    _ branches: ArraySlice<(condition: JQNode, result: JQNode)>, _ otherwise: JQNode?,
    _ input: Spot, _ give: Receiver
  ) throws(JQFailure) {
    guard let branch = branches.first else {
      return try run(otherwise ?? .identity, input, give)
    }
    for condition in try values(branch.condition, input.value) {
      if condition.isTrue {
        try run(branch.result, input, give)
      } else {
        try choice(branches.dropFirst(), otherwise, input, give)
      }
    }
  }

  private func attempt(
    _ body: JQNode, _ otherwise: JQNode?, _ input: Spot, _ give: Receiver
  ) throws(JQFailure) {
    // Outputs before a failure are kept. They are buffered so that failures downstream are not caught here.
    var found: [Spot] = []
    var failure: Datum?
    do throws(JQFailure) {
      try run(body, input) { spot throws(JQFailure) in found.append(spot) }
    } catch {
      guard case .value(let value) = error else { throw error }
      failure = value
    }
    for spot in found { try give(spot) }
    if let failure, let otherwise { try run(otherwise, Spot(value: failure), give) }
  }
}
