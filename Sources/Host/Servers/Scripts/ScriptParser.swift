/// A recursive-descent parser for Python and JavaScript. This file parses the expressions, which
/// the languages share. `PythonParser.swift` and `JavaScriptParser.swift` parse the statements.
struct ScriptParser {
  let language: ScriptLanguage
  private let tokens: [ScriptToken]
  private var position = 0
  /// The nesting depth of expressions, operators and statements, which is limited.
  private var depth = 0
  /// JavaScript's declarations so far, by the scope that they belong to.
  var declarationCounts: (block: Int, function: Int) = (0, 0)
  private static let maximumDepth = 120
  /// The limit on a chain of operators, member accesses or calls. Each link deepens the tree.
  static let maximumTerms = 100

  /// The statements of a whole script.
  static func parse(
    _ text: String, _ language: ScriptLanguage
  ) throws(ScriptProblem) -> [ScriptStatement] {
    var parser = ScriptParser(try ScriptLexer.read(text, language), language)
    return language == .python ? try parser.pythonFile() : try parser.javaScriptFile()
  }

  private init(_ tokens: [ScriptToken], _ language: ScriptLanguage) {
    self.tokens = tokens
    self.language = language
  }

  // MARK: Tokens

  var next: ScriptToken { tokens[min(position, tokens.count - 1)] }
  func peek(_ count: Int) -> ScriptToken { tokens[min(position + count, tokens.count - 1)] }
  var line: Int { next.line }

  mutating func skip() { position += 1 }
  mutating func goBack() { position -= 1 }

  func isSign(_ text: String) -> Bool { next.kind == .sign && next.text == text }
  func isWord(_ text: String) -> Bool { next.kind == .name && next.text == text }

  /// Consumes the next token if it is this operator or keyword.
  mutating func consume(_ text: String) -> Bool {
    guard isSign(text) || isWord(text) else { return false }
    skip()
    return true
  }

  mutating func expect(_ text: String) throws(ScriptProblem) {
    guard consume(text) else { throw unexpectedToken() }
  }

  mutating func name() throws(ScriptProblem) -> String {
    guard next.kind == .name else { throw unexpectedToken() }
    skip()
    return tokens[position - 1].text
  }

  /// The error for an unexpected token. It is a syntax error only if the real language also rejects
  /// the code. Otherwise, it reports the syntax as not simulated.
  func unexpectedToken() -> ScriptProblem {
    let keywords: Set<Substring> = Set(
      """
      and as assert async await case class default del delete do else export extends for from
      function get if import in instanceof is lambda let match new not of or raise return set static
      type typeof using var void with yield
      """.split(whereSeparator: \.isWhitespace))
    let isOperand = { (token: ScriptToken) -> Bool in
      token.kind == .text || token.kind == .name && !keywords.contains(token.text[...])
    }
    let openBrackets: Int = tokens.filter { $0.kind == .sign }.reduce(0) {
      $0 + (["(": 1, "[": 1, "{": 1, ")": -1, "]": -1, "}": -1][$1.text] ?? 0)
    }
    let isAtEnd: Bool = next.kind == .end || next.kind == .lineEnd
    let followsOperand: Bool = position > 0 && !next.isFirst && isOperand(peek(-1))
    guard openBrackets != 0 || isAtEnd || next.kind == .indent || followsOperand && isOperand(next)
    else { return unsupported("the syntax at '\(next.text)'") }
    let what = isAtEnd ? "end of input" : "token '\(next.text)'"
    return ScriptProblem(
      line: line,
      name: "SyntaxError", text: language == .python ? "invalid syntax" : "Unexpected \(what)")
  }

  func unsupported(_ what: String) -> ScriptProblem {
    ScriptProblem(line: line, name: nil, text: what)
  }

  // MARK: Expressions

  /// Called on entering a construct that can nest; `leave` is called at its end.
  mutating func enter(_ levels: Int = 1) throws(ScriptProblem) {
    guard depth < Self.maximumDepth else {
      throw unsupported("code with more than \(Self.maximumDepth) levels of nesting")
    }
    depth += levels
  }

  mutating func leave(_ levels: Int = 1) { depth -= levels }

  /// A statement uses as much stack as this many operators; an expression as much as two.
  static let levelsOfStatement = 4

  mutating func expression() throws(ScriptProblem) -> ScriptExpression {
    try enter(2)
    defer { leave(2) }
    if let function = try arrow() { return function }
    if language == .python, consume("lambda") { return try lambda() }
    let left = try binary(1)
    if language == .python {
      guard consume("if") else { return left }
      let condition = try binary(1)
      try expect("else")
      return .conditional(condition, left, otherwise: try expression())
    }
    if consume("?") {
      let yes = try expression()
      try expect(":")
      return .conditional(left, yes, otherwise: try expression())
    }
    let signs = ["=", "+=", "-=", "*=", "/=", "%="]
    if let sign = signs.first(where: isSign) {
      skip()
      return .assign(try target(left), sign, try expression())
    }
    return left
  }

  /// Parses the code embedded in a template.
  func expression(in code: String, line: Int) throws(ScriptProblem) -> ScriptExpression {
    let text = String(code.drop(while: \.isWhitespace))
    var inner = ScriptParser(try ScriptLexer.read(text, language, line: line), language)
    inner.depth = depth
    let value: ScriptExpression = try inner.expression()
    if inner.next.kind == .end || inner.next.kind == .lineEnd { return value }
    guard language == .python else { throw inner.unexpectedToken() }
    // What follows is a format, such as `:.2f`. The call stops the script only if it is reached.
    return .call(.value(.library("format")), [ScriptArgument(value: value)])
  }

  /// Converts an expression to the target of an assignment.
  func target(_ expression: ScriptExpression) throws(ScriptProblem) -> ScriptTarget {
    switch expression {
    case .name(let name): return .name(name)
    case .member(let object, let name, _): return .member(object, name)
    case .index(let object, let key): return .index(object, key)
    case .list(let items, _):
      var targets: [ScriptTarget] = []
      for item in items { targets.append(try target(item.value)) }
      return .list(targets)
    default: throw unexpectedToken()
    }
  }

  /// The binary operators. A higher number binds more tightly.
  private static let precedences: [ScriptLanguage: [String: Int]] = [
    .javaScript: [
      "??": 1, "||": 2, "&&": 3, "==": 5, "!=": 5, "===": 5, "!==": 5, "<": 6, ">": 6, "<=": 6,
      ">=": 6, "in": 6, "instanceof": 6, "+": 7, "-": 7, "*": 8, "/": 8, "%": 8, "**": 9,
    ],
    .python: [
      "or": 2, "and": 3, "==": 5, "!=": 5, "<": 5, ">": 5, "<=": 5, ">=": 5, "in": 5, "not": 5,
      "is": 5, "+": 7, "-": 7, "*": 8, "/": 8, "//": 8, "%": 8, "**": 9,
    ],
  ]

  private mutating func binary(_ minimumLevel: Int) throws(ScriptProblem) -> ScriptExpression {
    if language == .python, minimumLevel <= 4, consume("not") {
      try enter()
      defer { leave() }
      return .unary("not", try binary(4))
    }
    var left = try unary()
    var terms = 1
    /// The right operand of the latest comparison in Python.
    var compared: ScriptExpression?
    while next.kind == .sign || next.kind == .name,
      let level = Self.precedences[language]?[next.text], level >= minimumLevel
    {
      terms += 1
      guard terms < Self.maximumTerms else {
        throw unsupported("\(Self.maximumTerms) terms in a row")
      }
      var sign = next.text
      skip()
      if sign == "not" {
        try expect("in")
        sign = "not in"
      } else if sign == "is", consume("not") {
        sign = "is not"
      }
      let right: ScriptExpression = try binary(level + 1)
      let isComparison: Bool = language == .python && level == 5
      switch isComparison ? compared : nil {
      case nil: left = .binary(sign, left, right)
      // `a < b < c` evaluates `b` once, so only a `b` without effects can be repeated.
      case .name(let name)?: left = .binary("and", left, .binary(sign, .name(name), right))
      case .value(let value)?: left = .binary("and", left, .binary(sign, .value(value), right))
      default: throw unsupported("chained comparisons")
      }
      compared = isComparison ? right : nil
    }
    return left
  }

  private mutating func unary() throws(ScriptProblem) -> ScriptExpression {
    try enter()
    defer { leave() }
    for sign in ["!", "-", "+", "++", "--"] where isSign(sign) {
      skip()
      let operand = try unary()
      guard sign.count == 2 else { return .unary(sign, operand) }
      return .assign(try target(operand), sign == "++" ? "+=" : "-=", .value(.number(1)))
    }
    // `await` has no effect, because a promise is represented by its value.
    if consume("await") || language == .javaScript && consume("void") { return try unary() }
    if language == .javaScript, consume("typeof") { return .unary("typeof", try unary()) }
    if isWord("yield") || language == .javaScript && isWord("delete") {
      throw unsupported("'\(next.text)'")
    }
    if language == .javaScript, consume("new") { return try postfix(try primary()) }
    return try postfix(try primary())
  }

  private mutating func postfix(_ start: ScriptExpression) throws(ScriptProblem) -> ScriptExpression
  {
    var value = start
    for _ in 0..<Self.maximumTerms {
      if consume(".") {
        value = .member(value, try name(), isOptional: false)
      } else if language == .javaScript, consume("?.") {
        value = .member(value, try name(), isOptional: true)
      } else if isSign("("), !next.isFirst || language == .python {
        skip()
        value = .call(value, try arguments(until: ")"))
      } else if isSign("["), !next.isFirst || language == .python {
        skip()
        value = try subscripted(value)
      } else if language == .javaScript, isSign("++") || isSign("--"), !next.isFirst {
        let sign = next.text == "++" ? "+=" : "-="
        skip()
        // `i++` evaluates to the old value, so undo the increment in the result.
        let change = ScriptExpression.assign(try target(value), sign, .value(.number(1)))
        return .binary(sign == "+=" ? "-" : "+", change, .value(.number(1)))
      } else {
        return value
      }
    }
    throw unsupported("\(Self.maximumTerms) calls in a row")
  }

  private mutating func subscripted(
    _ value: ScriptExpression
  ) throws(ScriptProblem) -> ScriptExpression {
    var start: ScriptExpression?
    if !isSign(":") { start = try expression() }
    if language == .python, consume(":") {
      let end = isSign("]") ? nil : try expression()
      try expect("]")
      return .slice(value, start, end)
    }
    try expect("]")
    return .index(value, start ?? .value(.nothing))
  }

  /// Parses comma-separated values up to `end`. The opening bracket is already consumed.
  mutating func arguments(until end: String) throws(ScriptProblem) -> [ScriptArgument] {
    var items: [ScriptArgument] = []
    while !consume(end) {
      if consume("...") || language == .python && (consume("**") || consume("*")) {
        items.append(ScriptArgument(value: try expression(), isSpread: true))
      } else if language == .python, next.kind == .name, peek(1).text == "=",
        peek(1).kind == .sign
      {
        let name = try name()
        skip()
        items.append(ScriptArgument(name: name, value: try expression()))
      } else {
        let value = try expression()
        if language == .python, consume("for") {
          let item = try comprehension(value)
          try expect(end)
          return [ScriptArgument(value: item, isSpread: end == "]")]
        }
        items.append(ScriptArgument(value: value))
      }
      if !isSign(end) { try expect(",") }
    }
    return items
  }

  private mutating func comprehension(
    _ value: ScriptExpression
  ) throws(ScriptProblem) -> ScriptExpression {
    let target = try names()
    try expect("in")
    let list = try binary(1)
    let condition = consume("if") ? try binary(1) : nil
    return .comprehension(value, target, in: list, where: condition)
  }

  /// `a`, or `a, b`.
  mutating func names() throws(ScriptProblem) -> ScriptTarget {
    var all = [ScriptTarget.name(try name())]
    while consume(",") { all.append(.name(try name())) }
    return all.count == 1 ? all[0] : .list(all)
  }
}
