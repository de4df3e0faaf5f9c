import Cluster
import Patterns
import Simulation
import Tree

/// Executes an awk program: call `begin`, then `take` for each input line, then `end`.
struct AwkInterpreter {
  enum Value {
    case text(String)
    case number(Double)
    /// A value from the input, which compares as a number if it looks like one (a "numeric
    /// string").
    case input(String)
  }

  private let rules: [AwkRule]
  var variables: [String: Value] = [:]
  private var arrays: [String: [String: Value]] = [:]
  private(set) var output = ""
  private(set) var exit: Int32?
  private var line = ""
  private var fields: [String] = []
  /// The number of records read, `NR`.
  private(set) var count: Int = 0
  /// By rule index, true while the input is inside the rule's range pattern.
  private var openRanges: [Int: Bool] = [:]
  private(set) var effort: Effort
  /// The error of a pattern that was computed at run time, which ends the program.
  private(set) var failure: Expression.Failure?

  init(_ rules: [AwkRule], separator: String?, _ effort: Effort) {
    self.effort = effort
    self.rules = rules
    variables["FS"] = .text(separator.map { $0 == "t" || $0 == "\\t" ? "\t" : $0 } ?? " ")
    variables["OFS"] = .text(" ")
    variables["ORS"] = .text("\n")
  }

  var readsInput: Bool {
    rules.contains { if case .begin = $0.pattern { false } else { true } }
  }

  mutating func begin() {
    for rule in rules { if case .begin = rule.pattern { run(rule) } }
  }

  mutating func end() {
    if exit != nil { return }
    for rule in rules { if case .end = rule.pattern { run(rule) } }
  }

  mutating func take(_ text: String) {
    count += 1
    line = text
    effort.spend(bytes: 8 + text.utf8.count)
    if effort.isSpent { return }
    split()
    for (index, rule) in rules.enumerated() {
      switch rule.pattern {
      case .begin, .end: continue
      case .always: break
      case .when(let condition): guard truth(value(condition)) else { continue }
      case .range(let first, let last):
        let wasOpen = openRanges[index] ?? false
        guard wasOpen || truth(value(first)) else { continue }
        openRanges[index] = !truth(value(last))
      }
      if run(rule) || exit != nil { return }
    }
  }

  private mutating func compiled(_ pattern: String) -> Regex? {
    do throws(Expression.Failure) { return try Regex(pattern, extended: true) } catch {
      failure = error
      exit = 2
      return nil
    }
  }

  private mutating func split() { fields = parts(of: line, separator: nil) }

  private mutating func parts(of text: String, separator: AwkExpression?) -> [String] {
    var regex: Regex?
    if case .regex(let literal)? = separator {
      regex = literal
    } else {
      let pattern: String = string(separator.map { value($0) } ?? variables["FS"] ?? .text(" "))
      if pattern == " " {
        return text.unicodeScalars.split { $0 == " " || $0 == "\t" || $0 == "\n" }.map {
          String($0)
        }
      }
      if pattern.isEmpty { return text.unicodeScalars.map { String($0) } }
      if !text.isEmpty, pattern.unicodeScalars.count == 1,
        let delimiter = pattern.unicodeScalars.first
      {
        return text.unicodeScalars.split(separator: delimiter, omittingEmptySubsequences: false).map
        {
          String($0)
        }
      }
      regex = compiled(pattern)
    }
    guard let regex, !text.isEmpty else { return [] }
    let scalars = Array(text.unicodeScalars)
    var parts: [String] = []
    var from: Int = 0
    while let found = regex.match(scalars, from: from, &effort), found[1] > found[0] {
      parts.append(String(scalars: scalars[from..<found[0]]))
      from = found[1]
    }
    return parts + [String(scalars: scalars[from...])]
  }

  /// Runs a rule's action. Returns true if the remaining rules must be skipped, as after `next`.
  @discardableResult
  private mutating func run(_ rule: AwkRule) -> Bool {
    guard let body = rule.body else {
      output += line + string(variables["ORS"] ?? .text("\n"))
      return false
    }
    return run(body)
  }

  private mutating func run(_ statements: [AwkStatement]) -> Bool {
    for statement in statements {
      switch statement {
      case .print(let items):
        let texts = items.isEmpty ? [line] : items.map { string(value($0)) }
        for text in texts { effort.spend(bytes: text.utf8.count) }
        if effort.isSpent { return true }
        output += texts.joined(separator: string(variables["OFS"] ?? .text(" ")))
        output += string(variables["ORS"] ?? .text("\n"))
      case .printf(let items):
        let words: [Printf.Argument] = items.map { item in
          let value: Value = value(item)
          return Printf.Argument(text: string(value), number: number(value))
        }
        output += Printf.text(words.first?.text ?? "", Array(words.dropFirst()), &effort)
      case .expression(let expression): _ = value(expression)
      case .condition(let condition, let first, let second):
        if run(truth(value(condition)) ? first : second) { return true }
      case .next: return true
      case .exit(let status):
        exit =
          status.map { Int32(truncatingIfNeeded: AwkNumber.integer(number(value($0))) & 255) } ?? 0
      }
      if exit != nil { return true }
    }
    return false
  }

  // MARK: Values

  private func string(_ value: Value) -> String {
    switch value {
    case .text(let text), .input(let text): text
    case .number(let number): AwkNumber.text(number)
    }
  }

  private func number(_ value: Value) -> Double {
    switch value {
    case .text(let text), .input(let text): AwkNumber.read(text).number
    case .number(let number): number
    }
  }

  private func truth(_ value: Value) -> Bool {
    switch value {
    case .text(let text): !text.isEmpty
    case .input(let text):
      AwkNumber.read(text).isWhole ? number(value) != 0 : !text.isEmpty
    case .number(let number): number != 0
    }
  }

  private mutating func value(_ expression: AwkExpression) -> Value {
    effort.spend(1)
    if effort.isSpent { return .text("") }
    switch expression {
    case .text(let text): return .text(text)
    case .number(let number): return .number(number)
    case .regex(let regex): return flag(regex.match(Array(line.unicodeScalars), &effort) != nil)
    case .field(let index): return field(AwkNumber.integer(number(value(index))))
    case .variable("NR"), .variable("FNR"): return .number(Double(count))
    case .variable("NF"): return .number(Double(fields.count))
    case .variable(let name): return variables[name] ?? .input("")
    case .element(let name, let key):
      let key: String = string(value(key))
      return arrays[name]?[key] ?? .input("")
    case .split(let text, let name, let separator):
      let text: String = string(value(text))
      effort.spend(bytes: text.utf8.count)
      let parts: [String] = parts(of: text, separator: separator)
      arrays[name] = Dictionary(
        uniqueKeysWithValues: parts.enumerated().map { (String($0 + 1), .input($1)) })
      return .number(Double(parts.count))
    case .assign(let target, let symbol, let right):
      var result = value(right)
      if symbol != "=" {
        result = .number(
          calculate(String(symbol.dropLast()), number(value(target)), number(result)))
      }
      assign(target, result)
      return result
    case .step(let target, let change):
      let before = number(value(target))
      assign(target, .number(calculate("+", before, change)))
      return .number(before)
    case .not(let inner): return flag(!truth(value(inner)))
    case .minus(let inner): return .number(-number(value(inner)))
    case .choice(let condition, let first, let second):
      return value(truth(value(condition)) ? first : second)
    case .binary(let symbol, let left, let right): return binary(symbol, left, right)
    case .call(let name, let arguments): return call(name, arguments)
    }
  }

  private func flag(_ flag: Bool) -> Value { .number(flag ? 1 : 0) }

  private func field(_ index: Int) -> Value {
    if index == 0 { return .input(line) }
    guard index > 0, index <= fields.count else { return .input("") }
    return .input(fields[index - 1])
  }

  private mutating func assign(_ target: AwkExpression, _ value: Value) {
    switch target {
    case .variable(let name): variables[name] = value
    case .element(let name, let key):
      let key: String = string(self.value(key))
      arrays[name, default: [:]][key] = value
    case .field(let index):
      let fieldNumber: Int = AwkNumber.integer(number(self.value(index)))
      if fieldNumber == 0 {
        line = string(value)
        return split()
      }
      guard fieldNumber > 0 else { return }
      let separator: String = string(variables["OFS"] ?? .text(" "))
      effort.spend(bytes: max(fieldNumber, fields.count) *| (8 + separator.utf8.count))
      if effort.isSpent { return }
      while fields.count < fieldNumber { fields.append("") }
      fields[fieldNumber - 1] = string(value)
      line = fields.joined(separator: separator)
    default: break
    }
  }

  private mutating func binary(
    _ symbol: String, _ left: AwkExpression, _ right: AwkExpression
  ) -> Value {
    switch symbol {
    case "&&": return flag(truth(value(left)) && truth(value(right)))
    case "||": return flag(truth(value(left)) || truth(value(right)))
    case " ":
      let text = string(value(left)) + string(value(right))
      effort.spend(bytes: text.utf8.count)
      return .text(text)
    case "~", "!~":
      let text = Array(string(value(left)).unicodeScalars)
      var found = false
      if case .regex(let regex) = right {
        found = regex.match(text, &effort) != nil
      } else if let regex = compiled(string(value(right))) {
        found = regex.match(text, &effort) != nil
      }
      return flag(found == (symbol == "~"))
    case "==", "!=", "<", ">", "<=", ">=":
      let order = compare(value(left), value(right))
      switch symbol {
      case "==": return flag(order == 0)
      case "!=": return flag(order != 0)
      case "<": return flag(order < 0)
      case ">": return flag(order > 0)
      case "<=": return flag(order <= 0)
      default: return flag(order >= 0)
      }
    default: return .number(calculate(symbol, number(value(left)), number(value(right))))
    }
  }

  private func compare(_ left: Value, _ right: Value) -> Int {
    func isNumber(_ value: Value) -> Bool {
      switch value {
      case .text: false
      case .number: true
      case .input(let text): text.isEmpty || AwkNumber.read(text).isWhole
      }
    }
    if isNumber(left), isNumber(right) {
      return threeWayComparison(number(left), number(right))
    }
    return threeWayComparison(bytesOf: string(left), string(right))
  }

  private func calculate(_ symbol: String, _ left: Double, _ right: Double) -> Double {
    switch symbol {
    case "+": left + right
    case "-": left - right
    case "*": left * right
    case "/": left / right
    default: left.truncatingRemainder(dividingBy: right)
    }
  }

  private mutating func call(_ name: String, _ arguments: [AwkExpression]) -> Value {
    if name == "length", case .variable(let array)? = arguments.first, let items = arrays[array] {
      return .number(Double(items.count))
    }
    let values = arguments.map { value($0) }
    let text = values.first.map(string) ?? line
    switch name {
    case "length": return .number(Double(text.unicodeScalars.count))
    case "toupper": return .text(text.uppercased())
    case "tolower": return .text(text.lowercased())
    case "int": return .number(number(values.first ?? .text(line)).rounded(.towardZero))
    case "index":
      let part = values.count > 1 ? Array(string(values[1]).unicodeScalars) : []
      let scalars = Array(text.unicodeScalars)
      effort.spend(scalars.count)
      let offset = scalars.indices.first { scalars[$0...].starts(with: part) }
      return .number(Double((offset ?? -1) + 1))
    default:
      // `substr`.
      let start: Int = values.count > 1 ? AwkNumber.integer(number(values[1])) : 1
      let length: Int = values.count > 2 ? AwkNumber.integer(number(values[2])) : .max
      let scalars = Array(text.unicodeScalars)
      let from: Int = min(scalars.count + 1, max(1, start))
      let to: Int = min(scalars.count + 1, max(from, start +| max(0, length)))
      return .text(String(scalars: scalars[from - 1..<to - 1]))
    }
  }
}
