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
    let start = ahead(offset)
    if start.kind == .name, ahead(offset + 1).text == "=>", ahead(offset + 1).kind == .sign {
      for _ in 0..<offset { skip() }
      let parameter = ScriptTarget.name(try name())
      skip()
      return .function(try arrowBody([parameter]))
    }
    guard start.kind == .sign, start.text == "(" else { return nil }
    var open = 0
    var end = offset
    while ahead(end).kind != .end {
      if ahead(end).kind == .sign {
        if ahead(end).text == "(" { open += 1 }
        if ahead(end).text == ")" { open -= 1 }
        if open == 0 { break }
      }
      end += 1
    }
    guard ahead(end + 1).kind == .sign, ahead(end + 1).text == "=>" else { return nil }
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
      name: "", parameters: parameters, body: [.give(try expression())])
  }

  /// Parses parameters up to `)`. The opening parenthesis is already consumed.
  private mutating func parameters() throws(ScriptProblem) -> [ScriptTarget] {
    var all: [ScriptTarget] = []
    while !takes(")") {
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
    if takes("...") { return .rest(try pattern()) }
    if takes("{") {
      var members: [(key: String, target: ScriptTarget)] = []
      while !takes("}") {
        let key = try name()
        var binding = ScriptTarget.name(key)
        if takes(":") { binding = try pattern() }
        if takes("=") { binding = .preset(binding, try expression()) }
        members.append((key, binding))
        if !isSign("}") { try expect(",") }
      }
      target = .record(members)
    } else if takes("[") {
      var items: [ScriptTarget] = []
      while !takes("]") {
        items.append(isSign(",") ? .name("") : try pattern())
        if !isSign("]") { try expect(",") }
      }
      target = .list(items)
    } else {
      target = .name(try name())
    }
    if takes("=") { target = .preset(target, try expression()) }
    return target
  }

  /// Parses a function after the `function` keyword, or a method after its name.
  mutating func function(named defaultName: String = "") throws(ScriptProblem) -> ScriptFunction {
    let name = next.kind == .name ? try name() : defaultName
    try expect("(")
    return ScriptFunction(name: name, parameters: try parameters(), body: try block())
  }

  private mutating func block() throws(ScriptProblem) -> [ScriptStatement] {
    guard takes("{") else { return try statement() }
    var statements: [ScriptStatement] = []
    let before: (block: Int, function: Int) = declarationCounts
    while !takes("}") {
      guard next.kind != .end else { throw problem() }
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
    if takes(";") { return [] }
    if isSign("{") { return try block() }
    if takes("export") { return try exporting(line) }
    for keyword in ["const", "let", "var"] where takes(keyword) {
      if keyword == "var" { declarationCounts.function += 1 } else { declarationCounts.block += 1 }
      let all = try declarations(line)
      _ = takes(";")
      let names: [String] = all.compactMap {
        if case .declare(.name(let name), _, _) = $0 { name } else { nil }
      }
      return keyword == "const" ? all + [.freeze(names)] : all
    }
    if isWord("async"), ahead(1).text == "function" { skip() }
    if takes("function") { return [.define(try function(), decorators: [], line: line)] }
    if takes("import") { return try importing(line) }
    if takes("if") {
      try expect("(")
      let condition = try expression()
      try expect(")")
      let body = try block()
      return [
        .choice([(condition, body)], otherwise: takes("else") ? try block() : [])
      ]
    }
    if takes("for") { return [try loop(line)] }
    if takes("while") {
      try expect("(")
      let condition = try expression()
      try expect(")")
      return [.loop(condition, try block())]
    }
    if takes("try") { return [try attempt()] }
    if takes("throw") {
      let value = try expression()
      _ = takes(";")
      return [.raise(value, line: line)]
    }
    if takes("return") {
      let isBare = isSign(";") || isSign("}") || next.isFirst || next.kind == .end
      let value = isBare ? nil : try expression()
      _ = takes(";")
      return [.give(value)]
    }
    for word in ["break", "continue"] where takes(word) {
      _ = takes(";")
      return [word == "break" ? .leave : .goOn]
    }
    for word in ["class", "switch", "do"] where isWord(word) { throw unknown("'\(word)'") }
    let value = try expression()
    guard takes(";") || next.isFirst || isSign("}") || next.kind == .end else { throw problem() }
    return [.expression(value, line: line)]
  }

  private mutating func declarations(_ line: Int) throws(ScriptProblem) -> [ScriptStatement] {
    var all: [ScriptStatement] = []
    repeat {
      var target = try pattern()
      var value: ScriptExpression?
      // `pattern` parses `= value` as a default, but here it is the initializer.
      if case .preset(let variable, let initializer) = target {
        target = variable
        value = initializer
      }
      all.append(.declare(target, value, line: line))
    } while takes(",")
    return all
  }

  private mutating func loop(_ line: Int) throws(ScriptProblem) -> ScriptStatement {
    _ = takes("await")
    try expect("(")
    var start: [ScriptStatement] = []
    if isWord("var") { declarationCounts.function += 1 }
    if takes("const") || takes("let") || takes("var") {
      let target = try pattern()
      for word in ["of", "in"] where takes(word) {
        let list = try expression()
        try expect(")")
        return .each(target, in: list, ofKeys: word == "in", try block())
      }
      guard case .preset(let variable, let value) = target else { throw problem() }
      start = [.declare(variable, value, line: line)]
      if takes(",") { start += try declarations(line) }
    } else if !isSign(";") {
      start = [.expression(try expression(), line: line)]
    }
    try expect(";")
    let condition = isSign(";") ? nil : try expression()
    try expect(";")
    let step = isSign(")") ? nil : try expression()
    try expect(")")
    return .count(start, condition, step, try block())
  }

  private mutating func attempt() throws(ScriptProblem) -> ScriptStatement {
    let body = try block()
    var catches: [ScriptCatch] = []
    if takes("catch") {
      var name: ScriptTarget?
      if takes("(") {
        name = try pattern()
        try expect(")")
      }
      catches = [ScriptCatch(kinds: [], name: name, body: try block())]
    }
    return .attempt(body, catches, finally: takes("finally") ? try block() : [])
  }

  /// Translates `export` to assignments to `exports`.
  private mutating func exporting(_ line: Int) throws(ScriptProblem) -> [ScriptStatement] {
    func export(_ value: ScriptExpression, as name: String) -> ScriptStatement {
      .expression(.assign(.member(.name("exports"), name), "=", value), line: line)
    }
    if takes("default") {
      let value = try expression()
      _ = takes(";")
      return [export(value, as: "default")]
    }
    if takes("{") {
      var all: [ScriptStatement] = []
      while !takes("}") {
        let localName = try name()
        all.append(export(.name(localName), as: takes("as") ? try name() : localName))
        if !isSign("}") { try expect(",") }
      }
      if isWord("from") { throw unknown("'export … from'") }
      _ = takes(";")
      return all
    }
    if isSign("*") { throw unknown("'export *'") }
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
      if takes("*") {
        try expect("as")
        targets.append(.name(try name()))
      } else if isSign("{") {
        skip()
        var members: [(key: String, target: ScriptTarget)] = []
        while !takes("}") {
          let key = try name()
          members.append((key, .name(takes("as") ? try name() : key)))
          if !isSign("}") { try expect(",") }
        }
        targets.append(.record(members))
      } else {
        defaultImport = .name(try name())
      }
      _ = takes(",")
    }
    _ = takes("from")
    guard next.kind == .text else { throw problem() }
    let file = ScriptArgument(value: .value(.text(next.text)))
    skip()
    _ = takes(";")
    let call = ScriptExpression.call(.name("require"), [file])
    var all: [ScriptStatement] = targets.map { .declare($0, call, line: line) }
    if let defaultImport {
      all.append(.declare(defaultImport, .call(.name("__default__"), [file]), line: line))
    }
    return all.isEmpty ? [.expression(call, line: line)] : all
  }
}
