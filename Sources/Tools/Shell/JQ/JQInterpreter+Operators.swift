import Messages

// Arithmetic, comparison and assignment.
extension JQInterpreter {
  private static let remainderLimit = Limit(64, "bits in the operands of %", "位（% 的操作数）")
  private static let indexLimit = Limit(100_000, "elements added by one assignment", "个元素（单次赋值新增）")

  func binary(
    _ symbol: String, _ left: JQNode, _ right: JQNode, _ input: LocatedValue, _ emit: Receiver
  ) throws(JQFailure) {
    switch symbol {
    case "//":
      var found: [LocatedValue] = []
      // Errors on the left side are suppressed.
      try run(.attempt(left, otherwise: nil), input) { located throws(JQFailure) in
        if located.value.isTrue { found.append(located) }
      }
      if found.isEmpty { return try run(right, input, emit) }
      for located in found { try emit(located) }
    case "and", "or":
      for lhs in try values(left, input.value) {
        guard lhs.isTrue == (symbol == "and") else {
          try emit(LocatedValue(value: .bool(lhs.isTrue)))
          continue
        }
        for rhs in try values(right, input.value) {
          try emit(LocatedValue(value: .bool(rhs.isTrue)))
        }
      }
    default:
      for rhs in try values(right, input.value) {
        for lhs in try values(left, input.value) {
          // `+` reuses its operands' parts; every other operator is charged for reading both operands.
          if symbol != "+" {
            try effort.spend(reading: lhs)
            try effort.spend(reading: rhs)
          }
          try emit(LocatedValue(value: Self.result(of: symbol, lhs, rhs)))
        }
      }
    }
  }

  static func result(of symbol: String, _ left: Datum, _ right: Datum) throws(JQFailure) -> Datum {
    switch symbol {
    case _ where symbol.hasPrefix("yq"):
      return try resultYQ(of: String(symbol.dropFirst(2)), left, right)
    case "==": return .bool(left == right)
    case "!=": return .bool(left != right)
    case "<": return .bool(left < right)
    case ">": return .bool(right < left)
    case "<=": return .bool(!(right < left))
    case ">=": return .bool(!(left < right))
    default: break
    }
    switch (symbol, left, right) {
    case ("+", .null, _): return right
    case ("+", _, .null): return left
    case ("+", .number(let lhs), .number(let rhs)): return .number(lhs + rhs)
    case ("+", .string(let lhs), .string(let rhs)): return .string(lhs + rhs)
    case ("+", .array(let lhs), .array(let rhs)): return .array(lhs + rhs)
    case ("+", .object(var lhs), .object(let rhs)):
      for key in rhs.keys { lhs[key] = rhs[key] }
      return .object(lhs)
    case ("-", .number(let lhs), .number(let rhs)): return .number(lhs - rhs)
    case ("-", .array(let lhs), .array(let rhs)):
      return .array(lhs.filter { item in !rhs.contains { $0 == item } })
    case ("*", .number(let lhs), .number(let rhs)): return .number(lhs * rhs)
    case ("*", .object(let lhs), .object(let rhs)): return .object(merged(lhs, rhs))
    case ("/", .number(let lhs), .number(let rhs)):
      guard let result = lhs / rhs else {
        throw .message(
          "number (\(lhs.text)) and number (\(rhs.text)) cannot be divided because the divisor is zero"
        )
      }
      return .number(result)
    case ("/", .string(let lhs), .string(let rhs)):
      return .array(lhs.pieces(separatedBy: rhs).map { .string($0) })
    case ("%", .number(let lhs), .number(let rhs)):
      guard let dividend = lhs.floor.int, let divisor = rhs.floor.int else {
        throw .limit(remainderLimit)
      }
      guard divisor != 0 else {
        throw .message(
          "number (\(lhs.text)) and number (\(rhs.text)) cannot be divided because the divisor is zero"
        )
      }
      let rest = dividend.remainderReportingOverflow(dividingBy: divisor).partialValue
      return .number(Decimal(Int64(rest)))
    default:
      let verbs = [
        "+": "added", "-": "subtracted", "*": "multiplied", "/": "divided", "%": "divided",
      ]
      throw .message(
        "\(left.kind) (\(left.brief)) and \(right.kind) (\(right.brief)) cannot be \(verbs[symbol] ?? "joined")"
      )
    }
  }

  private static func merged(_ left: Datum.Members, _ right: Datum.Members) -> Datum.Members {
    var result = left
    for key in right.keys {
      if case .object(let lhs)? = left[key], case .object(let rhs)? = right[key] {
        result[key] = .object(merged(lhs, rhs))
      } else {
        result[key] = right[key]
      }
    }
    return result
  }

  // MARK: Assignment

  func update(
    _ symbol: String, _ left: JQNode, _ right: JQNode, _ input: LocatedValue, _ emit: Receiver
  ) throws(JQFailure) {
    let targets = try paths(left, input.value)
    if symbol == "|=" {
      var result = input.value
      for path in targets {
        let old = Self.value(at: path[...], in: result)
        result = try Self.set(path[...], in: result, to: values(right, old).first)
      }
      return try emit(LocatedValue(value: result))
    }
    for value in try values(right, input.value) {
      var result = input.value
      for path in targets {
        let old = Self.value(at: path[...], in: result)
        let new: Datum =
          switch symbol {
          case "=": value
          case "//=": old.isTrue ? old : value
          default: try Self.result(of: String(symbol.dropLast()), old, value)
          }
        result = try Self.set(path[...], in: result, to: new)
      }
      try emit(LocatedValue(value: result))
    }
  }

  /// The paths of everything that a filter selects in a value, like `path(f)`.
  func paths(_ node: JQNode, _ value: Datum) throws(JQFailure) -> [[Datum]] {
    var found: [[Datum]] = []
    try run(node, LocatedValue(value: value, path: [])) { located throws(JQFailure) in
      guard let path = located.path else {
        throw .message("Invalid path expression with result \(located.value.brief)")
      }
      found.append(path)
    }
    return found
  }

  static func value(at path: ArraySlice<Datum>, in value: Datum) -> Datum {
    path.reduce(value) { here, key in
      (try? member(LocatedValue(value: here), key).value) ?? .null
    }
  }

  /// Returns `value` with `new` stored at `path`, or with that path deleted if `new` is nil.
  static func set(
    _ path: ArraySlice<Datum>, in value: Datum, to new: Datum?
  ) throws(JQFailure) -> Datum {
    guard let key = path.first else { return new ?? .null }
    let rest = path.dropFirst()
    switch (value, key) {
    case (.object, .string(let name)), (.null, .string(let name)):
      var members = Datum.Members()
      if case .object(let old) = value { members = old }
      let inner: Datum? =
        rest.isEmpty ? new : try set(rest, in: members[name] ?? .null, to: new)
      members[name] = inner
      return .object(members)
    case (.array, .number(let number)), (.null, .number(let number)):
      var items: [Datum] = []
      if case .array(let old) = value { items = old }
      guard var index = number.floor.int, index < items.count + indexLimit.count else {
        throw .limit(indexLimit)
      }
      if index < 0 { index += items.count }
      guard index >= 0 else { throw .message("Out of bounds negative array index") }
      if rest.isEmpty, new == nil {
        if items.indices.contains(index) { items.remove(at: index) }
        return .array(items)
      }
      while items.count <= index { items.append(.null) }
      items[index] = try set(rest, in: items[index], to: new)
      return .array(items)
    default: throw .message("Cannot index \(value.kind) with \(key.kind)")
    }
  }
}

extension String {
  /// Splits at every occurrence of `separator`, or into characters if it is empty.
  func pieces(separatedBy separator: String) -> [String] {
    if isEmpty { return [] }
    if separator.isEmpty { return map(String.init) }
    var pieces: [String] = []
    var rest = self[...]
    while let found = rest.firstRange(of: separator) {
      pieces.append(String(rest[..<found.lowerBound]))
      rest = rest[found.upperBound...]
    }
    return pieces + [String(rest)]
  }
}
