import Cluster
import Messages

/// Evaluates the expression in `$((…))`, with 64-bit integers and C's operators.
struct Arithmetic {
  /// An error in an arithmetic expression, with dash's message.
  struct Failure: Error {
    let message: String
    var limit: Limit?
  }

  /// A parenthesis or a variable's expression takes two levels.
  private static let depthLimit: Limit = .nesting(100)
  private static let expansionLimit = Limit(
    10_000, "bytes of expressions in variables", "字节（变量中的表达式）")

  private let text: [Unicode.Scalar]
  private var position = 0
  private var depth = 0
  /// Positive within an operand that `&&`, `||` or `?:` does not evaluate.
  private var skipping: Int = 0
  /// The variables whose values are being evaluated as expressions.
  private var expanding: [String] = []
  /// The total size of the values that were evaluated as expressions.
  private(set) var expandedBytes: Int = 0
  private let dialect: Dialect
  private let lookUp: (String) -> String?
  /// The assignments that the expression makes, in order.
  private(set) var assignments: [(name: String, value: Int64)] = []
  /// The operands of the comparisons that it evaluates.
  private(set) var comparisons: [(Int64, Int64)] = []

  init(_ text: String, dialect: Dialect, lookUp: @escaping (String) -> String?) {
    self.dialect = dialect
    self.text = Array(text.unicodeScalars)
    self.lookUp = lookUp
  }

  mutating func value() throws(Failure) -> Int64 {
    skipBlanks()
    if position == text.count { return 0 }
    var result = try ternary()
    while consume(",") { result = try ternary() }
    skipBlanks()
    guard position == text.count else { throw unexpected() }
    return result
  }

  private func unexpected() -> Failure {
    Failure(
      message: "arithmetic expression: expecting EOF: \"\(String(scalars: text))\""
    )
  }

  private func missing() -> Failure {
    Failure(
      message:
        "arithmetic expression: expecting primary: \"\(String(scalars: text))\"")
  }

  private func exceeded(_ limit: Limit) -> Failure {
    Failure(message: limit.text.english, limit: limit)
  }

  private mutating func skipBlanks() {
    while position < text.count, [" ", "\t", "\n"].contains(text[position]) { position += 1 }
  }

  /// Consumes `symbol` unless the character after it is one of `followers`. Returns whether it did.
  private mutating func consume(_ symbol: String, not followers: String = "") -> Bool {
    skipBlanks()
    let scalars = Array(symbol.unicodeScalars)
    guard position + scalars.count <= text.count,
      Array(text[position..<position + scalars.count]) == scalars
    else { return false }
    if position + scalars.count < text.count,
      followers.unicodeScalars.contains(text[position + scalars.count])
    {
      return false
    }
    position += scalars.count
    return true
  }

  private mutating func ternary() throws(Failure) -> Int64 {
    depth += 1
    defer { depth -= 1 }
    guard depth < Self.depthLimit.count else { throw exceeded(Self.depthLimit) }
    if let (name, symbol) = assignmentStart() {
      let right = try ternary()
      let value = symbol.isEmpty ? right : try apply(symbol, number(of: name), right)
      assign(name, value)
      return value
    }
    let condition = try binary(0)
    guard consume("?") else { return condition }
    if condition == 0 { skipping += 1 }
    let first = try ternary()
    skipping += condition == 0 ? -1 : 1
    guard consume(":") else { throw Failure(message: "arithmetic expression: expecting ':'") }
    let second = try ternary()
    if condition != 0 { skipping -= 1 }
    return condition != 0 ? first : second
  }

  private mutating func assign(_ name: String, _ value: Int64) {
    if skipping == 0 { assignments.append((name, value)) }
  }

  /// Consumes `name =` or `name +=`, and returns the name and the operator before the `=`.
  private mutating func assignmentStart() -> (name: String, symbol: String)? {
    let start = position
    if let name = name() {
      for symbol in ["+", "-", "*", "/", "%", "<<", ">>", "&", "|", "^", ""]
      where consume(symbol + "=", not: symbol.isEmpty ? "=" : "") {
        return (name, symbol)
      }
    }
    position = start
    return nil
  }

  private mutating func name() -> String? {
    skipBlanks()
    guard position < text.count, isNameStart(text[position]) else { return nil }
    var name = ""
    while position < text.count, isNamePart(text[position]) {
      name.unicodeScalars.append(text[position])
      position += 1
    }
    return name
  }

  /// Binary operators by precedence, lowest first, each with the characters that must not follow
  /// it.
  private static let levels: [[(symbol: String, not: String)]] = [
    [("||", "")], [("&&", "")], [("|", "|=")], [("^", "=")], [("&", "&=")],
    [("==", ""), ("!=", "")], [("<=", ""), (">=", ""), ("<", "<"), (">", ">")],
    [("<<", "="), (">>", "=")], [("+", "="), ("-", "=")], [("*", "="), ("/", "="), ("%", "=")],
  ]

  private mutating func binary(_ level: Int) throws(Failure) -> Int64 {
    guard level < Self.levels.count else { return try power() }
    var left = try binary(level + 1)
    repeating: while true {
      for (symbol, followers) in Self.levels[level] where consume(symbol, not: followers) {
        let isSkipped: Bool = symbol == "&&" && left == 0 || symbol == "||" && left != 0
        if isSkipped { skipping += 1 }
        let right: Int64 = try binary(level + 1)
        if isSkipped { skipping -= 1 }
        if skipping == 0, ["<", "<=", ">", ">=", "==", "!="].contains(symbol) {
          comparisons.append((left, right))
        }
        left = try apply(symbol, left, right)
        continue repeating
      }
      return left
    }
  }

  /// `**`, which groups from the right. dash lacks it.
  private mutating func power() throws(Failure) -> Int64 {
    var base: Int64 = try unary()
    guard dialect != .dash, consume("**") else { return base }
    depth += 1
    defer { depth -= 1 }
    var exponent: Int64 = try power()
    guard exponent >= 0 || skipping > 0 else { throw Failure(message: "exponent less than 0") }
    var result: Int64 = 1
    while exponent > 0 {
      if exponent & 1 == 1 { result &*= base }
      base = base &* base
      exponent = exponent >> 1
    }
    return result
  }

  private func apply(_ symbol: String, _ left: Int64, _ right: Int64) throws(Failure) -> Int64 {
    if skipping > 0 { return 0 }
    switch symbol {
    case "+": return left &+ right
    case "-": return left &- right
    case "*": return left &* right
    case "/", "%":
      guard right != 0 else { throw Failure(message: "arithmetic expression: division by zero") }
      if right == -1 { return symbol == "/" ? 0 &- left : 0 }
      return symbol == "/" ? left / right : left % right
    case "<<": return left << (right & 63)
    case ">>": return left >> (right & 63)
    case "<": return left < right ? 1 : 0
    case ">": return left > right ? 1 : 0
    case "<=": return left <= right ? 1 : 0
    case ">=": return left >= right ? 1 : 0
    case "==": return left == right ? 1 : 0
    case "!=": return left != right ? 1 : 0
    case "&": return left & right
    case "|": return left | right
    case "^": return left ^ right
    case "&&": return left != 0 && right != 0 ? 1 : 0
    default: return left != 0 || right != 0 ? 1 : 0
    }
  }

  private mutating func unary() throws(Failure) -> Int64 {
    depth += 1
    defer { depth -= 1 }
    guard depth < Self.depthLimit.count else { throw exceeded(Self.depthLimit) }
    if consume("!", not: "=") { return try unary() == 0 ? 1 : 0 }
    let start = position
    if let step = step(), let name = name() {
      let value = try number(of: name) &+ step
      assign(name, value)
      return value
    }
    position = start
    if consume("~") { return ~(try unary()) }
    if consume("-") { return 0 &- (try unary()) }
    if consume("+") { return try unary() }
    if consume("(") {
      var value = try ternary()
      while consume(",") { value = try ternary() }
      guard consume(")") else { throw Failure(message: "arithmetic expression: expecting ')'") }
      return value
    }
    guard var name = name() else { return try literal() }
    if consume("[") {
      name = ShellSession.element(Int(try ternary()), of: name)
      guard consume("]") else { throw unexpected() }
    }
    let value = try number(of: name)
    if let step = step() { assign(name, value &+ step) }
    return value
  }

  /// Consumes `++` or `--` and returns 1 or -1. Before a digit they are two operators, as in
  /// `x--1`.
  private mutating func step() -> Int64? {
    if consume("++", not: "0123456789") { return 1 }
    if consume("--", not: "0123456789") { return -1 }
    return nil
  }

  private mutating func number(of name: String) throws(Failure) -> Int64 {
    if let value = assignments.last(where: { $0.name == name })?.value { return value }
    let text = lookUp(name) ?? ""
    if text.isEmpty || skipping > 0 { return 0 }
    if let number = Int64(text) { return number }
    guard dialect != .dash else {
      throw Failure(message: "Illegal number: \(text)")
    }
    // In bash and ash, a value is itself an expression.
    guard !expanding.contains(name) else {
      throw Failure(message: "expression recursion level exceeded")
    }
    expandedBytes += text.utf8.count
    guard expandedBytes <= Self.expansionLimit.count else { throw exceeded(Self.expansionLimit) }
    var inner = Arithmetic(text, dialect: dialect, lookUp: lookUp)
    inner.depth = depth
    inner.expanding = expanding + [name]
    inner.expandedBytes = expandedBytes
    inner.assignments = assignments
    let value: Int64 = try inner.value()
    expandedBytes = inner.expandedBytes
    assignments = inner.assignments
    return value
  }

  private mutating func literal() throws(Failure) -> Int64 {
    var digits = ""
    while position < text.count, isNamePart(text[position]) {
      digits.unicodeScalars.append(text[position])
      position += 1
    }
    guard !digits.isEmpty else { throw missing() }
    var number: Int64?
    if dialect != .dash, let radix = Int(digits), (2...36).contains(radix), consume("#") {
      let rest: ArraySlice<Unicode.Scalar> = text[position...].prefix(while: isNamePart)
      position += rest.count
      number = Int64(String(scalars: rest), radix: radix)
    } else if digits.lowercased().hasPrefix("0x") {
      number = Int64(digits.dropFirst(2), radix: 16)
    } else if digits.count > 1, digits.hasPrefix("0") {
      number = Int64(digits, radix: 8)
    } else {
      number = Int64(digits)
    }
    guard let number else { throw unexpected() }
    return number
  }
}

extension ShellInterpreter {
  /// The value of an arithmetic expression.
  mutating func evaluateArithmetic(_ word: Word, _ system: inout System) throws(Halt) -> Int {
    let text = try expandToString(word, &system)
    // The parser tries every operator at each operand, so charge more than one step per byte.
    try system.spend(10 * text.utf8.count)
    var randomValues: [String] = []
    var shellVariables: [String: String] = [:]
    for name in text.unicodeScalars.split(whereSeparator: { !isNamePart($0) }).map(String.init) {
      if name == "RANDOM", let number = try random(&system) { randomValues.append(number) }
      shellVariables[name] = shellVariable(name, &system)
    }
    let snapshot = system
    let interpreter = self
    var expression = Arithmetic(text, dialect: system.dialect) {
      ($0 == "RANDOM" ? randomValues.popLast() : nil) ?? shellVariables[$0]
        ?? interpreter.variable($0, snapshot)
    }
    do {
      let result = try expression.value()
      try system.spend(10 * expression.expandedBytes)
      system.track(comparisons: expression.comparisons, from: [word])
      for (name, value) in expression.assignments { try store(name, String(value), &system) }
      return Int(result)
    } catch let error as Arithmetic.Failure {
      if let limit = error.limit { throw system.refuse(limit, by: "sh") }
      throw .exit(2, "\(errorPrefix): \(error.message)")
    } catch let error as Halt {
      throw error
    } catch {
      throw .exit(2, "\(errorPrefix): arithmetic expression")
    }
  }
}
