import Files

// Evaluates expressions.
extension ScriptRun {
  mutating func evaluate(
    _ expression: ScriptExpression, _ scope: Int
  ) throws(ScriptStop) -> ScriptValue {
    try step()
    expressionDepth += 1
    defer { expressionDepth -= 1 }
    let value = try result(of: expression, scope)
    if expression.allocates { try spend(making: value) }
    return value
  }

  private mutating func result(
    of expression: ScriptExpression, _ scope: Int
  ) throws(ScriptStop) -> ScriptValue {
    switch expression {
    case .value(let value): return value
    case .name(let name):
      if let value = find(name, from: scope) { return value }
      if let value = builtin(name) { return value }
      throw error(
        language == .python ? "NameError" : "ReferenceError",
        language == .python ? "name '\(name)' is not defined" : "\(name) is not defined")
    case .template(let parts):
      var result = ""
      for part in parts { result += text(try evaluate(part, scope)) }
      return .text(result)
    case .list(let items, let isTuple):
      return list(try arguments(items, scope).values, isTuple: isTuple)
    case .record(let members):
      var fields = ScriptFields()
      for (key, value) in members {
        let found = try evaluate(value, scope)
        if let key {
          fields[text(try evaluate(key, scope))] = found
        } else if let spread = object(found) {
          for name in spread.fields.names { fields[name] = spread.fields[name] }
        }
      }
      return record(fields)
    case .function(let function): return closure(function, scope)
    case .member(let object, let name, let isOptional):
      let value = try evaluate(object, scope)
      if isOptional, value == .nothing { return .nothing }
      return try member(value, name)
    case .index(let object, let key):
      return try element(try evaluate(object, scope), try evaluate(key, scope))
    case .slice(let object, let start, let end):
      let value = try evaluate(object, scope)
      let first = try start.map { item throws(ScriptStop) in try evaluate(item, scope) }
      let last = try end.map { item throws(ScriptStop) in try evaluate(item, scope) }
      return slice(value, first ?? .nothing, last ?? .nothing)
    case .call(let callee, let argumentList): return try call(callee, argumentList, scope)
    case .unary(let sign, let operand): return try unary(sign, operand, scope)
    case .binary(let sign, let left, let right): return try binary(sign, left, right, scope)
    case .conditional(let condition, let yes, let otherwise):
      return try evaluate(isTrue(try evaluate(condition, scope)) ? yes : otherwise, scope)
    case .assign(let target, let sign, let value):
      var result = try evaluate(value, scope)
      if sign != "=" {
        let old: ScriptExpression =
          switch target {
          case .name(let name): .name(name)
          case .member(let object, let name): .member(object, name, isOptional: false)
          case .index(let object, let key): .index(object, key)
          default: .value(.nothing)
          }
        let before: ScriptValue
        if language == .python, case .name(let name) = target,
          !memory[scope].globalNames.contains(name), scope != root(of: scope),
          memory[scope].fields[name] == nil
        {
          throw error(
            "UnboundLocalError",
            "cannot access local variable '\(name)' where it is not associated with a value")
        } else {
          before = try evaluate(old, scope)
        }
        result = try calculate(String(sign.dropLast()), before, result)
      }
      try put(result, into: target, scope)
      return result
    case .comprehension(let value, let target, let source, let condition):
      var results: [ScriptValue] = []
      for item in try items(of: try evaluate(source, scope)) {
        try put(item, into: target, scope, isNew: true)
        if let condition, !isTrue(try evaluate(condition, scope)) { continue }
        results.append(try evaluate(value, scope))
      }
      return list(results)
    }
  }

  mutating func arguments(
    _ argumentList: [ScriptArgument], _ scope: Int
  ) throws(ScriptStop) -> ScriptArguments {
    var result = ScriptArguments()
    for item in argumentList {
      let value = try evaluate(item.value, scope)
      if let name = item.name {
        result.named[name] = value
      } else if item.isSpread, language == .python, let spread = object(value),
        spread.kind == "record"
      {
        for name in spread.fields.names { result.named[name] = spread.fields[name] }
      } else if item.isSpread {
        let items = try items(of: value)
        try spend(parts: items.count)
        result.values += items
      } else {
        result.values.append(value)
      }
    }
    return result
  }

  private mutating func call(
    _ callee: ScriptExpression, _ argumentList: [ScriptArgument], _ scope: Int
  ) throws(ScriptStop) -> ScriptValue {
    // A promise is represented by its value. `then` calls its handler at once, and `catch` handles
    // an error thrown by the expression before it.
    if language == .javaScript, case .member(let before, let name, _) = callee,
      ["then", "catch", "finally"].contains(name)
    {
      let handlers = try arguments(argumentList, scope)
      do throws(ScriptStop) {
        let value = try evaluate(before, scope)
        if name == "catch" { return value }
        let result = try call(handlers[0], ScriptArguments(name == "then" ? [value] : []))
        return name == "then" ? result : value
      } catch {
        guard case .raised(let problem) = error, name == "catch" || handlers.values.count > 1 else {
          throw error
        }
        return try call(handlers[name == "catch" ? 0 : 1], ScriptArguments([problem]))
      }
    }
    let value = try evaluate(callee, scope)
    return try call(value, try arguments(argumentList, scope))
  }

  private mutating func unary(
    _ sign: String, _ operand: ScriptExpression, _ scope: Int
  ) throws(ScriptStop) -> ScriptValue {
    if sign == "typeof", case .name(let name) = operand, find(name, from: scope) == nil,
      builtin(name) == nil
    {
      return .text("undefined")
    }
    let value = try evaluate(operand, scope)
    switch (sign, value) {
    case ("!", _), ("not", _): return .flag(!isTrue(value))
    case ("-", .number(let number)): return .number(0 &- number)
    case ("-", .decimal(let text)): return .decimal("-" + text)
    case ("+", .text(let text)): return Int64(text).map { .number($0) } ?? .decimal("NaN")
    case ("typeof", _): return .text(kind(of: value))
    default: return value
    }
  }

  private mutating func binary(
    _ sign: String, _ left: ScriptExpression, _ right: ScriptExpression, _ scope: Int
  ) throws(ScriptStop) -> ScriptValue {
    let first = try evaluate(left, scope)
    switch sign {
    case "&&", "and": return isTrue(first) ? try evaluate(right, scope) : first
    case "||", "or": return isTrue(first) ? first : try evaluate(right, scope)
    case "??": return first == .nothing ? try evaluate(right, scope) : first
    default: return try calculate(sign, first, try evaluate(right, scope))
    }
  }

  mutating func calculate(
    _ sign: String, _ left: ScriptValue, _ right: ScriptValue
  ) throws(ScriptStop) -> ScriptValue {
    switch (language, sign, left, right) {
    case (.javaScript, "==", .text(let text), .number),
      (.javaScript, "!=", .text(let text), .number):
      return try calculate(sign, Int64(text).map { .number($0) } ?? .decimal(text), right)
    case (.javaScript, "==", .number, .text), (.javaScript, "!=", .number, .text):
      return try calculate(sign, right, left)
    default: break
    }
    switch sign {
    case "==", "===", "is": return .flag(equals(left, right))
    case "!=", "!==", "is not": return .flag(!equals(left, right))
    case "in", "not in":
      let isIn: Bool
      if case .text(let haystack) = right {
        isIn = haystack.contains(text(left))
      } else {
        let object = object(right)
        isIn =
          object?.kind == "list"
          ? object?.items.contains { equals($0, left) } ?? false
          : object?.fields[text(left)] != nil
      }
      return .flag(isIn == (sign == "in"))
    default: break
    }
    if case .number(let lhs) = left, case .number(let rhs) = right {
      return try calculate(sign, lhs, rhs)
    }
    if case .text(let lhs) = left, case .text(let rhs) = right {
      switch sign {
      case "+": return .text(lhs + rhs)
      case "<": return .flag(lhs.utf8.lexicographicallyPrecedes(rhs.utf8))
      case ">": return .flag(rhs.utf8.lexicographicallyPrecedes(lhs.utf8))
      case "<=": return .flag(!rhs.utf8.lexicographicallyPrecedes(lhs.utf8))
      case ">=": return .flag(!lhs.utf8.lexicographicallyPrecedes(rhs.utf8))
      default: break
      }
    }
    if language == .python, let lhs = object(left), let rhs = object(right), lhs.kind == "list",
      rhs.kind == "list"
    {
      if sign == "+" { return list(lhs.items + rhs.items) }
      // The first items that differ decide.
      if sign == "<" {
        for (leftItem, rightItem) in zip(lhs.items, rhs.items) where !equals(leftItem, rightItem) {
          return try calculate(sign, leftItem, rightItem)
        }
        return .flag(lhs.items.count < rhs.items.count)
      }
    }
    if sign == "%", language == .python, case .text(let format) = left {
      return .text(try self.format(format, right))
    }
    if language == .javaScript, ["-", "*", "/", "%"].contains(sign) {
      // These operators convert a string to a number.
      if case .text(let digits) = left, let number = Int64(digits.trimmed) {
        return try calculate(sign, .number(number), right)
      }
      if case .text(let digits) = right, let number = Int64(digits.trimmed) {
        return try calculate(sign, left, .number(number))
      }
    }
    if sign == "*", language == .python, case .text(let part) = left,
      case .number(let count) = right
    {
      let count = Int(clamping: max(0, count))
      try spend(parts: part.utf8.count * min(count, ScriptEffort.maximumParts))
      return .text(String(repeating: part, count: count))
    }
    let types: [String] = [kind(of: left), kind(of: right)]
    let concatenates: Bool = types.contains("string") || types.contains("object")
    if sign == "+", language == .javaScript, concatenates { return .text(text(left) + text(right)) }
    for case .library(let name) in [left, right] { throw .unsupported("'\(name)'") }
    if case (.bytes, .bytes) = (left, right) { throw .unsupported("'\(sign)' between bytes") }
    if case .decimal = left { throw .unsupported("calculating with fractions") }
    if case .decimal = right { throw .unsupported("calculating with fractions") }
    // Python allows many other pairs, such as a list times a number.
    let isMistake: Bool = types.contains("NoneType") || types.contains("str") && sign != "*"
    guard language == .python, isMistake else {
      throw .unsupported("'\(sign)' between '\(kind(of: left))' and '\(kind(of: right))'")
    }
    throw error(
      "TypeError",
      "unsupported operand type(s) for \(sign): '\(kind(of: left))' and '\(kind(of: right))'")
  }

  private mutating func calculate(
    _ sign: String, _ left: Int64, _ right: Int64
  ) throws(ScriptStop) -> ScriptValue {
    switch sign {
    case "+", "-", "*":
      let (result, overflows): (Int64, Bool) =
        switch sign {
        case "*": left.multipliedReportingOverflow(by: right)
        case "+": left.addingReportingOverflow(right)
        default: left.subtractingReportingOverflow(right)
        }
      guard !overflows else { throw .unsupported("numbers of more than 64 bits") }
      return .number(result)
    case "<": return .flag(left < right)
    case ">": return .flag(left > right)
    case "<=": return .flag(left <= right)
    case ">=": return .flag(left >= right)
    case "/", "//", "%":
      guard right != 0, left != .min else {
        if language == .javaScript { return .decimal("Infinity") }
        throw error("ZeroDivisionError", "division by zero")
      }
      // Python rounds a quotient down, and JavaScript toward zero.
      let roundsDown: Bool = language == .python && left % right != 0 && (left < 0) != (right < 0)
      if sign == "%" { return .number(left % right + (roundsDown ? right : 0)) }
      guard sign == "//" || left % right == 0 else {
        throw .unsupported("calculating with fractions")
      }
      if sign == "/", language == .python { return .decimal("\(left / right).0") }
      return .number(left / right - (roundsDown ? 1 : 0))
    default: throw .unsupported("'\(sign)'")
    }
  }

  private mutating func format(
    _ text: String, _ value: ScriptValue
  ) throws(ScriptStop) -> String {
    var values = (object(value)?.kind == "list" ? object(value)?.items ?? [] : [value])[...]
    var result = ""
    var rest = text[...]
    while let letter = rest.popFirst() {
      guard letter == "%", let next = rest.popFirst() else {
        result.append(letter)
        continue
      }
      guard "%sdi".contains(next) else { throw .unsupported("the format '%\(next)'") }
      result += next == "%" ? "%" : values.popFirst().map { self.text($0) } ?? ""
    }
    return result
  }
}
