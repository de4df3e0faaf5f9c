import Cluster
import Messages
import Patterns

/// Parses an awk program.
struct AwkParser {
  /// The unsimulated feature that stopped the parser; nil after success or a real syntax error.
  private(set) var unsupportedFeature: String?
  private(set) var hasExit: Bool = false

  private static let depthLimit: Limit = .nesting(60)

  private enum Token: Hashable {
    case name(String), number(String), text(String), symbol(String), regex(String), newline, end
  }

  private let text: [Unicode.Scalar]
  private var position = 0
  private var token = Token.end
  /// True when a slash begins a regular expression here.
  private var expectsValue = true
  private var depth = 0
  /// True in the arguments of `print`, where `>` is a redirection and not a comparison.
  private var isPrinting = false

  init(_ text: String) {
    self.text = Array(text.unicodeScalars)
    advance()
  }

  private func failure(_ what: String = "syntax error") -> Halt {
    .exit(2, "awk: line 1: \(what) at or near \(shown)")
  }

  private var shown: String {
    switch token {
    case .name(let text), .number(let text), .text(let text), .symbol(let text), .regex(let text):
      text
    case .newline, .end: "end of line"
    }
  }

  // MARK: Tokens

  private static let symbols = [
    "&&", "||", "==", "!=", "<=", ">=", "!~", "+=", "-=", "*=", "/=", "++", "--", "{", "}", "(",
    ")", ";", ",", "$", "<", ">", "~", "!", "+", "-", "*", "/", "%", "=", "?", ":", "[", "]",
  ]

  private mutating func advance() {
    token = next()
    switch token {
    case .name, .number, .text, .regex, .symbol(")"), .symbol("]"), .symbol("++"), .symbol("--"):
      expectsValue = false
    default: expectsValue = true
    }
  }

  private mutating func next() -> Token {
    while position < text.count {
      if text[position] == "#" {
        while position < text.count, text[position] != "\n" { position += 1 }
      } else if text[position] == " " || text[position] == "\t" {
        position += 1
      } else if text[position] == "\\", position + 1 < text.count, text[position + 1] == "\n" {
        position += 2
      } else {
        break
      }
    }
    guard position < text.count else { return .end }
    let scalar = text[position]
    if scalar == "\n" {
      position += 1
      return .newline
    }
    if isNameStart(scalar) { return .name(scan(while: isNamePart)) }
    if isDigit(scalar)
      || (scalar == "." && position + 1 < text.count && isDigit(text[position + 1]))
    {
      let start: Int = position
      position += AwkNumber.length(ofPrefix: text[start...].lazy.map { UInt8(clamping: $0.value) })
      return .number(String(scalars: text[start..<position]))
    }
    if scalar == "\"" { return .text(Escapes.decode(quoted("\""), octalNeedsZero: false).text) }
    if scalar == "/", expectsValue { return .regex(quoted("/")) }
    for symbol in Self.symbols where text[position...].starts(with: symbol.unicodeScalars) {
      position += symbol.unicodeScalars.count
      return .symbol(symbol)
    }
    position += 1
    return .symbol(String(scalar))
  }

  private mutating func scan(while isIncluded: (Unicode.Scalar) -> Bool) -> String {
    var result = ""
    while position < text.count, isIncluded(text[position]) {
      result.unicodeScalars.append(text[position])
      position += 1
    }
    return result
  }

  private mutating func quoted(_ delimiter: Unicode.Scalar) -> String {
    var result = ""
    position += 1
    while position < text.count, text[position] != delimiter {
      if text[position] == "\\", position + 1 < text.count {
        if text[position + 1] != delimiter || delimiter == "\"" {
          result.unicodeScalars.append("\\")
        }
        result.unicodeScalars.append(text[position + 1])
        position += 2
      } else {
        result.unicodeScalars.append(text[position])
        position += 1
      }
    }
    position = min(text.count, position + 1)
    return result
  }

  private mutating func consume(_ symbol: String) -> Bool {
    guard token == .symbol(symbol) else { return false }
    advance()
    return true
  }

  private mutating func consume(name: String) -> Bool {
    guard token == .name(name) else { return false }
    advance()
    return true
  }

  private mutating func expect(_ symbol: String) throws(Halt) {
    guard consume(symbol) else { throw failure() }
  }

  private mutating func skipTerminators() {
    while token == .newline || token == .symbol(";") { advance() }
  }

  // MARK: Rules

  mutating func rules() throws(Halt) -> [AwkRule] {
    var rules: [AwkRule] = []
    skipTerminators()
    while token != .end {
      if token == .name("function") { throw unsupported("function") }
      var pattern = AwkRule.Pattern.always
      if consume(name: "BEGIN") {
        pattern = .begin
      } else if consume(name: "END") {
        pattern = .end
      } else if token != .symbol("{") {
        let first = try expression()
        pattern = .when(first)
        if consume(",") { pattern = .range(first, try expression()) }
      }
      rules.append(AwkRule(pattern: pattern, body: token == .symbol("{") ? try block() : nil))
      skipTerminators()
    }
    return rules
  }

  private mutating func block() throws(Halt) -> [AwkStatement] {
    try expect("{")
    var statements: [AwkStatement] = []
    skipTerminators()
    while token != .symbol("}") {
      if token == .end { throw failure("missing }") }
      statements.append(try statement())
      if token != .symbol("}"), token != .newline, token != .symbol(";") {
        if case .condition? = statements.last {} else { throw failure() }
      }
      skipTerminators()
    }
    advance()
    return statements
  }

  private mutating func unsupported(_ feature: String) -> Halt {
    unsupportedFeature = feature
    return .exit(2, "awk \(feature): not supported")
  }

  private mutating func statement() throws(Halt) -> AwkStatement {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.depthLimit.count else { throw .exceeded(Self.depthLimit, by: "awk") }
    for word in ["for", "while", "do", "function", "delete", "getline"] where token == .name(word) {
      throw unsupported(word)
    }
    if consume(name: "print") { return .print(try list()) }
    if consume(name: "printf") {
      let items: [AwkExpression] = try list()
      if case .text(let format)? = items.first,
        let conversion = Printf.unsimulatedConversion(in: format)
      {
        throw unsupported("printf " + conversion)
      }
      return .printf(items)
    }
    if consume(name: "next") { return .next }
    if consume(name: "exit") {
      hasExit = true
      let isBare =
        token == .symbol("}") || token == .symbol(";") || token == .newline || token == .end
      return .exit(isBare ? nil : try expression())
    }
    if consume(name: "if") {
      try expect("(")
      let condition = try expression()
      try expect(")")
      let first = try body()
      // Look past newlines for `else`, and backtrack if there is none.
      let saved = (position, token, expectsValue)
      skipTerminators()
      if consume(name: "else") { return .condition(condition, first, try body()) }
      (position, token, expectsValue) = saved
      return .condition(condition, first, [])
    }
    return .expression(try expression())
  }

  private mutating func body() throws(Halt) -> [AwkStatement] {
    while token == .newline { advance() }
    return token == .symbol("{") ? try block() : [try statement()]
  }

  private mutating func list() throws(Halt) -> [AwkExpression] {
    var items: [AwkExpression] = []
    let ends: [Token] = [.symbol("}"), .symbol(";"), .newline, .end]
    let before = isPrinting
    isPrinting = true
    defer { isPrinting = before }
    while !ends.contains(token) {
      items.append(try expression())
      guard consume(",") else { break }
    }
    for symbol in [">", "|"] where token == .symbol(symbol) { throw unsupported("print " + symbol) }
    return items
  }

  // MARK: Expressions

  private mutating func expression() throws(Halt) -> AwkExpression {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.depthLimit.count else { throw .exceeded(Self.depthLimit, by: "awk") }
    let left = try or()
    if token == .symbol("^") { throw unsupported("^") }
    if token == .name("in") { throw unsupported("in") }
    if consume("?") {
      let first = try expression()
      try expect(":")
      return .choice(left, first, try expression())
    }
    for symbol in ["=", "+=", "-=", "*=", "/="] where token == .symbol(symbol) {
      switch left {
      case .variable, .field, .element:
        advance()
        return .assign(left, symbol, try expression())
      default: throw failure()
      }
    }
    return left
  }

  private mutating func or() throws(Halt) -> AwkExpression {
    var left = try and()
    while consume("||") { left = .binary("||", left, try and()) }
    return left
  }

  private mutating func and() throws(Halt) -> AwkExpression {
    var left = try comparison()
    while consume("&&") { left = .binary("&&", left, try comparison()) }
    return left
  }

  private mutating func comparison() throws(Halt) -> AwkExpression {
    let left = try concatenation()
    for symbol in ["==", "!=", "<=", ">=", "<", ">", "~", "!~"] where token == .symbol(symbol) {
      if symbol == ">", isPrinting { break }
      advance()
      return .binary(symbol, left, try concatenation())
    }
    return left
  }

  private mutating func concatenation() throws(Halt) -> AwkExpression {
    var left = try sum()
    while beginsValue { left = .binary(" ", left, try sum()) }
    return left
  }

  private var beginsValue: Bool {
    switch token {
    case .name(let name): name != "in"
    case .number, .text, .symbol("$"), .symbol("("), .symbol("!"): true
    default: false
    }
  }

  private mutating func sum() throws(Halt) -> AwkExpression {
    var left = try product()
    while let symbol = ["+", "-"].first(where: { token == .symbol($0) }) {
      advance()
      left = .binary(symbol, left, try product())
    }
    return left
  }

  private mutating func product() throws(Halt) -> AwkExpression {
    var left = try unary()
    while let symbol = ["*", "/", "%"].first(where: { token == .symbol($0) }) {
      advance()
      left = .binary(symbol, left, try unary())
    }
    return left
  }

  private mutating func unary() throws(Halt) -> AwkExpression {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.depthLimit.count else { throw .exceeded(Self.depthLimit, by: "awk") }
    if consume("!") { return .not(try unary()) }
    if consume("-") { return .minus(try unary()) }
    if consume("+") { return try unary() }
    for (symbol, count) in [("++", 1.0), ("--", -1)] where consume(symbol) {
      return .assign(try value(), "+=", .number(count))
    }
    let value = try value()
    switch value {
    case .variable, .field, .element:
      if consume("++") { return .step(value, by: 1) }
      if consume("--") { return .step(value, by: -1) }
    default: break
    }
    return value
  }

  private mutating func value() throws(Halt) -> AwkExpression {
    let found = token
    advance()
    switch found {
    case .number(let text): return .number(AwkNumber.read(text).number)
    case .text(let text): return .text(text)
    case .regex(let text):
      do throws(Expression.Failure) { return .regex(try Regex(text, extended: true)) } catch {
        throw .exit(2, "awk: \(error.message)")
      }
    case .symbol("$"):
      depth += 1
      defer { depth -= 1 }
      guard depth <= Self.depthLimit.count else { throw .exceeded(Self.depthLimit, by: "awk") }
      return .field(try value())
    case .symbol("("):
      let before = isPrinting
      isPrinting = false
      defer { isPrinting = before }
      let inner = try expression()
      try expect(")")
      return inner
    case .name(let name):
      if consume("[") {
        let key: AwkExpression = try expression()
        guard name != "ENVIRON", name != "ARGV", consume("]") else {
          throw unsupported(name + "[…]")
        }
        return .element(name, key)
      }
      if [
        "close", "cos", "exp", "getline", "gsub", "log", "match", "rand", "sin", "sprintf",
        "sqrt", "srand", "strftime", "sub", "system", "systime", "atan2", "fflush", "gensub",
        "ARGC", "CONVFMT", "FILENAME", "FNR", "IGNORECASE", "OFMT", "RS",
      ].contains(name) {
        throw unsupported(name)
      }
      guard ["length", "substr", "toupper", "tolower", "index", "int", "split"].contains(name)
      else {
        return .variable(name)
      }
      guard consume("(") else { return .call(name, []) }
      var arguments: [AwkExpression] = []
      while token != .symbol(")") {
        arguments.append(try expression())
        guard consume(",") else { break }
      }
      try expect(")")
      guard name == "split" else { return .call(name, arguments) }
      guard (2...3).contains(arguments.count), case .variable(let array) = arguments[1] else {
        throw failure()
      }
      return .split(arguments[0], into: array, separator: arguments.dropFirst(2).first)
    default: throw failure()
    }
  }
}
