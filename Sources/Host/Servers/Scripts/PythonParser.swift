// Functions and statements of Python.
extension ScriptParser {
  mutating func pythonFile() throws(ScriptProblem) -> [ScriptStatement] {
    var statements: [ScriptStatement] = []
    while next.kind != .end { statements += try pythonStatement() }
    return statements
  }

  mutating func lambda() throws(ScriptProblem) -> ScriptExpression {
    var parameters: [ScriptTarget] = []
    while !consume(":") {
      parameters.append(.name(try name()))
      _ = consume(",")
    }
    return .function(
      ScriptFunction(
        name: "<lambda>", parameters: parameters, body: [.returnValue(try expression())]))
  }

  private mutating func endLine() throws(ScriptProblem) {
    if next.kind == .end { return }
    guard next.kind == .lineEnd else { throw unexpectedToken() }
    skip()
  }

  /// Parses a colon and the line or indented block that follows it.
  private mutating func body() throws(ScriptProblem) -> [ScriptStatement] {
    try expect(":")
    guard next.kind == .lineEnd else { return try pythonStatement() }
    skip()
    guard next.kind == .indent else {
      throw ScriptProblem(line: line, name: "IndentationError", text: "expected an indented block")
    }
    skip()
    var statements: [ScriptStatement] = []
    while next.kind != .dedent {
      guard next.kind != .end else { break }
      statements += try pythonStatement()
    }
    skip()
    return statements
  }

  private mutating func pythonStatement() throws(ScriptProblem) -> [ScriptStatement] {
    try enter(Self.levelsOfStatement)
    defer { leave(Self.levelsOfStatement) }
    let line = line
    var decorators: [ScriptExpression] = []
    while consume("@") {
      decorators.append(try expression())
      try endLine()
    }
    _ = consume("async")
    if consume("def") { return [try definition(decorators, line)] }
    if consume("if") { return [try choice()] }
    if consume("while") {
      let condition = try expression()
      let body: [ScriptStatement] = try body()
      guard !isWord("else") else { throw unsupported("'else' after a loop") }
      return [.whileLoop(condition, body)]
    }
    if consume("for") {
      let target = try names()
      try expect("in")
      let list = try expression()
      let body: [ScriptStatement] = try body()
      guard !isWord("else") else { throw unsupported("'else' after a loop") }
      return [.forEach(target, in: list, ofKeys: false, body)]
    }
    if consume("try") { return [try attempt()] }
    if consume("with") {
      let value = try expression()
      let target = consume("as") ? ScriptTarget.name(try name()) : .name("_")
      return [.declare(target, value, line: line)] + (try body())
    }
    var statements: [ScriptStatement] = try simple(line)
    while consume(";"), next.kind != .lineEnd { statements += try simple(line) }
    try endLine()
    return statements
  }

  private mutating func definition(
    _ decorators: [ScriptExpression], _ line: Int
  ) throws(ScriptProblem) -> ScriptStatement {
    let name = try name()
    try expect("(")
    var parameters: [ScriptTarget] = []
    while !consume(")") {
      if consume("**") {
        parameters.append(.rest(.rest(.name(try self.name()))))
      } else if consume("*") || consume("/") {
        if next.kind == .name { parameters.append(.rest(.name(try self.name()))) }
      } else {
        var target = ScriptTarget.name(try self.name())
        if consume(":") { _ = try expression() }
        if consume("=") { target = .withDefault(target, try expression()) }
        parameters.append(target)
      }
      if !isSign(")") { try expect(",") }
    }
    if consume("->") { _ = try expression() }
    let function = ScriptFunction(name: name, parameters: parameters, body: try body())
    return .define(function, decorators: decorators, line: line)
  }

  private mutating func choice() throws(ScriptProblem) -> ScriptStatement {
    var cases: [(condition: ScriptExpression, body: [ScriptStatement])] = []
    repeat {
      let condition = try expression()
      cases.append((condition, try body()))
    } while consume("elif")
    return .conditional(cases, otherwise: consume("else") ? try body() : [])
  }

  private mutating func attempt() throws(ScriptProblem) -> ScriptStatement {
    let body = try body()
    var catches: [ScriptCatch] = []
    while consume("except") {
      var kinds: [String] = []
      var target: ScriptTarget? = nil
      if !isSign(":") {
        let kind = try expression()
        let all = if case .list(let items, _) = kind { items.map(\.value) } else { [kind] }
        kinds = all.map { item in
          switch item {
          case .name(let name), .member(_, let name, _): name
          default: ""
          }
        }
        if consume("as") { target = .name(try name()) }
      }
      catches.append(ScriptCatch(kinds: kinds, name: target, body: try self.body()))
    }
    let elseBody: [ScriptStatement] = consume("else") ? try self.body() : []
    let finallyBody: [ScriptStatement] = consume("finally") ? try self.body() : []
    return .tryCatch(body, catches, otherwise: elseBody, finally: finallyBody)
  }

  private mutating func simple(_ line: Int) throws(ScriptProblem) -> [ScriptStatement] {
    if consume("pass") { return [] }
    if consume("break") { return [.breakLoop] }
    if consume("continue") { return [.continueLoop] }
    if consume("return") {
      return [
        .returnValue(next.kind == .lineEnd || next.kind == .end || isSign(";") ? nil : try list())
      ]
    }
    if consume("raise") {
      let value = next.kind == .lineEnd ? nil : try expression()
      if consume("from") { _ = try expression() }
      return [.raise(value, line: line)]
    }
    if consume("global") || consume("nonlocal") {
      var names = [try name()]
      while consume(",") { names.append(try name()) }
      return [.global(names)]
    }
    if consume("import") { return try imports(line) }
    if consume("from") { return try importsFrom(line) }
    for word in ["class", "del", "assert"] where isWord(word) { throw unsupported("'\(word)'") }
    // Unless its line ends with a colon, `match` is a name.
    if isWord("match"),
      let end = (1...).first(where: { peek($0).kind == .lineEnd || peek($0).kind == .end }),
      peek(end - 1).kind == .sign, peek(end - 1).text == ":"
    {
      throw unsupported("'match'")
    }
    var value = try list()
    var targets: [ScriptTarget] = []
    if consume(":") { _ = try expression() }
    for sign in ["+=", "-=", "*=", "/=", "//=", "%="] where isSign(sign) {
      skip()
      return [.expression(.assign(try target(value), sign, try list()), line: line)]
    }
    while consume("=") {
      guard targets.count < Self.maximumTerms else {
        throw unsupported("more than \(Self.maximumTerms) names for one value")
      }
      targets.append(try target(value))
      value = try list()
    }
    // `a = b = f()` calls once.
    let whole = targets.reversed().reduce(value) { .assign($1, "=", $0) }
    return [.expression(whole, line: line)]
  }

  /// `a, b` without brackets.
  private mutating func list() throws(ScriptProblem) -> ScriptExpression {
    let first = try expression()
    guard isSign(",") else { return first }
    var items = [ScriptArgument(value: first)]
    while consume(","), next.kind != .lineEnd, !isSign("=") {
      items.append(ScriptArgument(value: try expression()))
    }
    return .list(items, isTuple: true)
  }

  private mutating func dotted() throws(ScriptProblem) -> String {
    var text = try name()
    while consume(".") { text += "." + (try name()) }
    return text
  }

  private func load(_ module: String) -> ScriptExpression {
    .call(.name("__import__"), [ScriptArgument(value: .value(.text(module)))])
  }

  private mutating func imports(_ line: Int) throws(ScriptProblem) -> [ScriptStatement] {
    var all: [ScriptStatement] = []
    repeat {
      let module = try dotted()
      let alias = consume("as") ? try name() : nil
      // `import a.b` binds only `a`, and `b` is reached as its member.
      let first = alias == nil ? module.prefixed(upTo: ".") : module
      all.append(.declare(.name(alias ?? first), load(first), line: line))
    } while consume(",")
    return all
  }

  private mutating func importsFrom(_ line: Int) throws(ScriptProblem) -> [ScriptStatement] {
    let module = try dotted()
    try expect("import")
    let hasBrackets = consume("(")
    var all: [ScriptStatement] = []
    repeat {
      if hasBrackets, isSign(")") { break }
      let name = try name()
      let alias = consume("as") ? try self.name() : name
      all.append(
        .declare(.name(alias), .member(load(module), name, isOptional: false), line: line))
    } while consume(",")
    if hasBrackets { try expect(")") }
    return all
  }
}
