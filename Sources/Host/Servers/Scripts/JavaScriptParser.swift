// Functions and statements of JavaScript.
extension ScriptParser {
  mutating func javaScriptFile() throws(ScriptProblem) -> [ScriptStatement] {
    var statements: [ScriptStatement] = []
    while next.kind != .end { statements += try statement() }
    return statements
  }

  /// `x => …` and `(a, b) => …`, with `async` or without; nil where something else comes.
  mutating func arrow() throws(ScriptProblem) -> ScriptExpression? {
    guard language == .javaScript else { return nil }
    let shift = isWord("async") ? 1 : 0
    let start = ahead(shift)
    if start.kind == .name, ahead(shift + 1).text == "=>", ahead(shift + 1).kind == .sign {
      for _ in 0..<shift { skip() }
      let parameter = ScriptTarget.name(try name())
      skip()
      return .function(try arrowBody([parameter]))
    }
    guard start.kind == .sign, start.text == "(" else { return nil }
    var open = 0
    var end = shift
    while ahead(end).kind != .end {
      if ahead(end).kind == .sign {
        if ahead(end).text == "(" { open += 1 }
        if ahead(end).text == ")" { open -= 1 }
        if open == 0 { break }
      }
      end += 1
    }
    guard ahead(end + 1).kind == .sign, ahead(end + 1).text == "=>" else { return nil }
    for _ in 0...shift { skip() }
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

  /// A function's parameters, up to the closing bracket; the opening one is taken.
  private mutating func parameters() throws(ScriptProblem) -> [ScriptTarget] {
    var all: [ScriptTarget] = []
    while !takes(")") {
      all.append(try pattern())
      if !isSign(")") { try expect(",") }
    }
    return all
  }

  /// A name, or the shape of what is taken apart.
  private mutating func pattern() throws(ScriptProblem) -> ScriptTarget {
    try enter()
    defer { leave() }
    var target: ScriptTarget
    if takes("...") { return .rest(try pattern()) }
    if takes("{") {
      var members: [(key: String, target: ScriptTarget)] = []
      while !takes("}") {
        let key = try name()
        var own = ScriptTarget.name(key)
        if takes(":") { own = try pattern() }
        if takes("=") { own = .preset(own, try expression()) }
        members.append((key, own))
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

  /// A function behind its word.
  mutating func function(named given: String = "") throws(ScriptProblem) -> ScriptFunction {
    let name = next.kind == .name ? try name() : given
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
      // `pattern` reads `= value` as a preset; here it is the value.
      if case .preset(let own, let given) = target {
        target = own
        value = given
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
      guard case .preset(let own, let value) = target else { throw problem() }
      start = [.declare(own, value, line: line)]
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

  /// `export` before a declaration, a value or names in brackets: it puts them into `exports`.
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
        let own = try name()
        all.append(export(.name(own), as: takes("as") ? try name() : own))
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

  /// `import x from 'y'` and its like, as `require` would have it.
  private mutating func importing(_ line: Int) throws(ScriptProblem) -> [ScriptStatement] {
    var targets: [ScriptTarget] = []
    var preset: ScriptTarget?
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
        preset = .name(try name())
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
    if let preset {
      all.append(.declare(preset, .call(.name("__default__"), [file]), line: line))
    }
    return all.isEmpty ? [.expression(call, line: line)] : all
  }
}
