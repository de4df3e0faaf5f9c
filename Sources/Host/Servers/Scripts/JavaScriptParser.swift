// Functions and statements of JavaScript.
extension ScriptParser {
  mutating func javaScriptFile() throws(ScriptProblem) -> [ScriptStatement] {
    var statements: [ScriptStatement] = []
    while next.kind != .end { statements += try statement() }
    return statements
  }

  /// Parses an arrow function, which may be `async`. Returns nil, and consumes nothing, if there
  /// is none.
  mutating func arrow() throws(ScriptProblem) -> ScriptExpression? {
    guard language == .javaScript else { return nil }
    let offset = isWord("async") ? 1 : 0
    let start = peek(offset)
    if start.kind == .name, peek(offset + 1).text == "=>", peek(offset + 1).kind == .sign {
      for _ in 0..<offset { skip() }
      let parameter = ScriptTarget.name(try name())
      skip()
      return .function(try arrowBody([parameter]))
    }
    guard start.kind == .sign, start.text == "(" else { return nil }
    var open = 0
    var end = offset
    while peek(end).kind != .end {
      if peek(end).kind == .sign {
        if peek(end).text == "(" { open += 1 }
        if peek(end).text == ")" { open -= 1 }
        if open == 0 { break }
      }
      end += 1
    }
    guard peek(end + 1).kind == .sign, peek(end + 1).text == "=>" else { return nil }
    for _ in 0...offset { skip() }
    let parameters = try parameters()
    try expect("=>")
    return .function(try arrowBody(parameters))
  }

  private mutating func arrowBody(
    _ parameters: [ScriptTarget]
  ) throws(ScriptProblem) -> ScriptFunction {
    if isSign("{") {
      return ScriptFunction(name: "", parameters: parameters, body: try block())
    }
    return ScriptFunction(
      name: "", parameters: parameters, body: [.returnValue(try expression())])
  }

  /// Parses parameters up to `)`. The opening parenthesis is already consumed.
  private mutating func parameters() throws(ScriptProblem) -> [ScriptTarget] {
    var all: [ScriptTarget] = []
    while !consume(")") {
      all.append(try pattern())
      if !isSign(")") { try expect(",") }
    }
    return all
  }

  /// Parses a name or a destructuring pattern, with an optional default value.
  private mutating func pattern() throws(ScriptProblem) -> ScriptTarget {
    try enter()
    defer { leave() }
    var target: ScriptTarget
    if consume("...") { return .rest(try pattern()) }
    if consume("{") {
      var members: [(key: String, target: ScriptTarget)] = []
      while !consume("}") {
        let key = try name()
        var binding = ScriptTarget.name(key)
        if consume(":") { binding = try pattern() }
        if consume("=") { binding = .withDefault(binding, try expression()) }
        members.append((key, binding))
        if !isSign("}") { try expect(",") }
      }
      target = .record(members)
    } else if consume("[") {
      var items: [ScriptTarget] = []
      while !consume("]") {
        items.append(isSign(",") ? .name("") : try pattern())
        if !isSign("]") { try expect(",") }
      }
      target = .list(items)
    } else {
      target = .name(try name())
    }
    if consume("=") { target = .withDefault(target, try expression()) }
    return target
  }

  /// Parses a function after the `function` keyword, or a method after its name.
  mutating func function(named defaultName: String = "") throws(ScriptProblem) -> ScriptFunction {
    let name = next.kind == .name ? try name() : defaultName
    try expect("(")
    return ScriptFunction(name: name, parameters: try parameters(), body: try block())
  }

  private mutating func block() throws(ScriptProblem) -> [ScriptStatement] {
    guard consume("{") else { return try statement() }
    var statements: [ScriptStatement] = []
    let before: (block: Int, function: Int) = declarationCounts
    while !consume("}") {
      guard next.kind != .end else { throw unexpectedToken() }
      statements += try statement()
    }
    // A `var` must be visible after the block.
    let hasScope: Bool =
      declarationCounts.block > before.block && declarationCounts.function == before.function
    return hasScope ? [.block(statements)] : statements
  }

  /// One statement; a declaration may hold several.
  private mutating func statement() throws(ScriptProblem) -> [ScriptStatement] {
    try enter(Self.levelsOfStatement)
    defer { leave(Self.levelsOfStatement) }
    let line = line
    if consume(";") { return [] }
    if isSign("{") { return try block() }
    if consume("export") { return try exporting(line) }
    for keyword in ["const", "let", "var"] where consume(keyword) {
      if keyword == "var" { declarationCounts.function += 1 } else { declarationCounts.block += 1 }
      let all = try declarations(line)
      _ = consume(";")
      let names: [String] = all.compactMap {
        if case .declare(.name(let name), _, _) = $0 { name } else { nil }
      }
      return keyword == "const" ? all + [.freeze(names)] : all
    }
    if isWord("async"), peek(1).text == "function" { skip() }
    if consume("function") { return [.define(try function(), decorators: [], line: line)] }
    if consume("import") { return try importing(line) }
    if consume("if") {
      try expect("(")
      let condition = try expression()
      try expect(")")
      let body = try block()
      return [
        .conditional([(condition, body)], otherwise: consume("else") ? try block() : [])
      ]
    }
    if consume("for") { return [try loop(line)] }
    if consume("while") {
      try expect("(")
      let condition = try expression()
      try expect(")")
      return [.whileLoop(condition, try block())]
    }
    if consume("try") { return [try attempt()] }
    if consume("throw") {
      let value = try expression()
      _ = consume(";")
      return [.raise(value, line: line)]
    }
    if consume("return") {
      let isBare = isSign(";") || isSign("}") || next.isFirst || next.kind == .end
      let value = isBare ? nil : try expression()
      _ = consume(";")
      return [.returnValue(value)]
    }
    for word in ["break", "continue"] where consume(word) {
      _ = consume(";")
      return [word == "break" ? .breakLoop : .continueLoop]
    }
    for word in ["class", "switch", "do"] where isWord(word) { throw unsupported("'\(word)'") }
    let value = try expression()
    guard consume(";") || next.isFirst || isSign("}") || next.kind == .end else {
      throw unexpectedToken()
    }
    return [.expression(value, line: line)]
  }

  private mutating func declarations(_ line: Int) throws(ScriptProblem) -> [ScriptStatement] {
    var all: [ScriptStatement] = []
    repeat {
      var target = try pattern()
      var value: ScriptExpression?
      // `pattern` parses `= value` as a default, but here it is the initializer.
      if case .withDefault(let variable, let initializer) = target {
        target = variable
        value = initializer
      }
      all.append(.declare(target, value, line: line))
    } while consume(",")
    return all
  }

  private mutating func loop(_ line: Int) throws(ScriptProblem) -> ScriptStatement {
    _ = consume("await")
    try expect("(")
    var start: [ScriptStatement] = []
    if isWord("var") { declarationCounts.function += 1 }
    if consume("const") || consume("let") || consume("var") {
      let target = try pattern()
      for word in ["of", "in"] where consume(word) {
        let list = try expression()
        try expect(")")
        return .forEach(target, in: list, ofKeys: word == "in", try block())
      }
      guard case .withDefault(let variable, let value) = target else { throw unexpectedToken() }
      start = [.declare(variable, value, line: line)]
      if consume(",") { start += try declarations(line) }
    } else if !isSign(";") {
      start = [.expression(try expression(), line: line)]
    }
    try expect(";")
    let condition = isSign(";") ? nil : try expression()
    try expect(";")
    let step = isSign(")") ? nil : try expression()
    try expect(")")
    return .forLoop(start, condition, step, try block())
  }

  private mutating func attempt() throws(ScriptProblem) -> ScriptStatement {
    let body = try block()
    var catches: [ScriptCatch] = []
    if consume("catch") {
      var name: ScriptTarget?
      if consume("(") {
        name = try pattern()
        try expect(")")
      }
      catches = [ScriptCatch(kinds: [], name: name, body: try block())]
    }
    return .tryCatch(body, catches, finally: consume("finally") ? try block() : [])
  }

  /// Translates `export` to assignments to `exports`.
  private mutating func exporting(_ line: Int) throws(ScriptProblem) -> [ScriptStatement] {
    func export(_ value: ScriptExpression, as name: String) -> ScriptStatement {
      .expression(.assign(.member(.name("exports"), name), "=", value), line: line)
    }
    if consume("default") {
      let value = try expression()
      _ = consume(";")
      return [export(value, as: "default")]
    }
    if consume("{") {
      var all: [ScriptStatement] = []
      while !consume("}") {
        let localName = try name()
        all.append(export(.name(localName), as: consume("as") ? try name() : localName))
        if !isSign("}") { try expect(",") }
      }
      if isWord("from") { throw unsupported("'export … from'") }
      _ = consume(";")
      return all
    }
    if isSign("*") { throw unsupported("'export *'") }
    let all = try statement()
    return all
      + all.compactMap { statement in
        switch statement {
        case .declare(.name(let name), _, _): export(.name(name), as: name)
        case .define(let function, _, _): export(.name(function.name), as: function.name)
        default: nil
        }
      }
  }

  /// Translates `import` to calls of `require`.
  private mutating func importing(_ line: Int) throws(ScriptProblem) -> [ScriptStatement] {
    var targets: [ScriptTarget] = []
    var defaultImport: ScriptTarget?
    while !isWord("from"), next.kind != .text {
      if consume("*") {
        try expect("as")
        targets.append(.name(try name()))
      } else if isSign("{") {
        skip()
        var members: [(key: String, target: ScriptTarget)] = []
        while !consume("}") {
          let key = try name()
          members.append((key, .name(consume("as") ? try name() : key)))
          if !isSign("}") { try expect(",") }
        }
        targets.append(.record(members))
      } else {
        defaultImport = .name(try name())
      }
      _ = consume(",")
    }
    _ = consume("from")
    guard next.kind == .text else { throw unexpectedToken() }
    let file = ScriptArgument(value: .value(.text(next.text)))
    skip()
    _ = consume(";")
    let call = ScriptExpression.call(.name("require"), [file])
    var all: [ScriptStatement] = targets.map { .declare($0, call, line: line) }
    if let defaultImport {
      all.append(.declare(defaultImport, .call(.name("__default__"), [file]), line: line))
    }
    return all.isEmpty ? [.expression(call, line: line)] : all
  }
}
