// Parses one command, simple or compound.
extension Parser {
  mutating func statement() throws(SyntaxError) -> Statement {
    try lexer.increaseDepth()
    defer { lexer.depth -= 1 }
    let kind: Statement.Kind
    try replaceAliases()
    let keyword = try peekText()
    let line = lexer.line
    var isSymbol = false
    if case .symbol = try peek() { isSymbol = true }
    switch keyword {
    case "("? where isSymbol:
      advance()
      if lexer.current == "(", let word = try lexer.arithmetic(skipping: 1)?.first {
        kind = .arithmetic(word)
      } else {
        kind = .subshell(try inner(until: ")"))
      }
    case "{"?:
      advance()
      kind = .group(try inner(until: "}"))
    case "if"?: kind = try ifClause()
    case "while"?, "until"?: kind = try loop()
    case "for"?: kind = try forClause()
    case "case"?: kind = try caseClause()
    case "function"? where lexer.dialect != .dash:
      let start = lexer.tokenStart
      advance()
      guard case .word(let word) = try peek(), let name = word.bare else { throw unexpected() }
      advance()
      return try function(name, from: start, line: line)
    case "select"? where lexer.dialect == .bash, "coproc"? where lexer.dialect == .bash:
      throw lexer.bashOnly(keyword ?? "", otherwise: unexpected())
    default: return try simple(line: line)
    }
    var redirections: [Redirection] = []
    while let next = try redirection() { redirections.append(next) }
    return Statement(kind: kind, redirections: redirections, line: line)
  }

  /// Expands aliases at the start of a command. An alias is never expanded recursively.
  private mutating func replaceAliases() throws(SyntaxError) {
    while case .word(let word) = try peek(), let name = word.bare,
      let text = lexer.applicableAliases[name]
    {
      try lexer.replaceToken(name, by: text + " ")
      advance()
    }
  }

  // MARK: Compound commands

  private mutating func ifClause() throws(SyntaxError) -> Statement.Kind {
    advance()
    var branches: [(condition: Program, body: Program)] = []
    while true {
      let condition = try list(until: ["then"])
      try expect("then")
      branches.append((condition, try list(until: ["elif", "else", "fi"])))
      if try consume("elif") { continue }
      var otherwise: Program?
      if try consume("else") { otherwise = try list(until: ["fi"]) }
      try expect("fi")
      return .ifClause(branches: branches, otherwise: otherwise)
    }
  }

  private mutating func loop() throws(SyntaxError) -> Statement.Kind {
    let isUntil = try peekText() == "until"
    let start: Int = lexer.tokenStart
    advance()
    let condition = try list(until: ["do"])
    let body: Program = try body()
    return .loop(
      Loop(isUntil: isUntil, condition: condition, body: body, text: loopText(from: start)))
  }

  /// The loop whose `done` was just read, shortened to one line.
  private func loopText(from start: Int) -> String {
    let source = String(scalars: lexer.text[start..<max(start, lexer.tokenStart)].prefix(400))
    let text: String = (source.split(whereSeparator: \.isWhitespace) + ["done"]).joined(
      separator: " ")
    return text.count > 120 ? text.prefix(119) + "…" : text
  }

  private mutating func body() throws(SyntaxError) -> Program {
    try expect("do")
    let body = try list(until: ["done"])
    try expect("done")
    return body
  }

  /// Parses `for ((START; CONDITION; STEP))` after its first parenthesis, and rewrites it as a
  /// group of START and a loop.
  private mutating func arithmeticFor(from start: Int) throws(SyntaxError) -> Statement.Kind {
    guard lexer.current == "(", let words = try lexer.arithmetic(skipping: 1, separator: ";"),
      words.count == 3
    else { throw lexer.failure("Bad for loop variable") }
    _ = try consume(";")
    try skipNewlines()
    let line = lexer.line
    func item(_ kind: Statement.Kind, isNegated: Bool = false) -> Item {
      let pipeline = Pipeline(isNegated: isNegated, stages: [Statement(kind: kind, line: line)])
      return Item(operands: [.init(runsOnSuccess: nil, pipeline: pipeline)])
    }
    let isEndless = words[1].parts.allSatisfy {
      if case .text(let text, _) = $0 { text.allSatisfy(\.isWhitespace) } else { false }
    }
    let condition = Program(items: [item(.arithmetic(words[1]), isNegated: isEndless)])
    let body: Program = try body()
    let loop = item(
      .loop(Loop(condition: condition, body: body, step: words[2], text: loopText(from: start))))
    // Negated, so that a start of zero is no failure under `set -e`.
    return .group(Program(items: [item(.arithmetic(words[0]), isNegated: true), loop]))
  }

  private mutating func forClause() throws(SyntaxError) -> Statement.Kind {
    let start: Int = lexer.tokenStart
    advance()
    if try consume("(") { return try arithmeticFor(from: start) }
    guard case .word(let word) = try peek(), let name = word.bare, isName(name) else {
      if case .end = try peek() { throw unexpected() }
      throw lexer.failure("Bad for loop variable")
    }
    advance()
    try skipNewlines()
    var words: [Word]?
    if try consume("in") {
      var list: [Word] = []
      while case .word(let word) = try peek() {
        list.append(word)
        advance()
      }
      words = list
      switch try peek() {
      case .symbol(";"), .newline: advance()
      default: throw unexpected()
      }
    } else if case .symbol(";") = try peek() {
      advance()
    }
    try skipNewlines()
    return .forClause(name: name, words: words, body: try body())
  }

  private mutating func caseClause() throws(SyntaxError) -> Statement.Kind {
    advance()
    guard case .word(let subject) = try peek() else { throw unexpected() }
    advance()
    try skipNewlines()
    try expect("in")
    var cases: [(patterns: [Word], body: Program)] = []
    while true {
      try skipNewlines()
      if try consume("esac") { return .caseClause(subject, cases: cases) }
      if case .symbol("(") = try peek() { advance() }
      var patterns: [Word] = []
      while true {
        guard case .word(let pattern) = try peek() else { throw unexpected(expecting: ")") }
        patterns.append(pattern)
        advance()
        if case .symbol("|") = try peek() { advance() } else { break }
      }
      try expect(")")
      cases.append((patterns, try list(until: [";;", "esac"])))
      if case .symbol(";;") = try peek() { advance() }
    }
  }

  // MARK: Simple commands

  private mutating func simple(line: Int) throws(SyntaxError) -> Statement {
    var assignments: [Assignment] = []
    var words: [Word] = []
    var redirections: [Redirection] = []
    let start = lexer.tokenStart
    while true {
      if let redirection = try redirection() {
        redirections.append(redirection)
        continue
      }
      guard case .word(let word) = try peek() else { break }
      advance()
      if lexer.current == "(", let last = word.bare?.last, "!*+?@".contains(last) {
        throw lexer.bashOnly(
          "\(last)(PATTERN)", otherwise: SyntaxError(line: lexer.line, unexpected: "\"(\""))
      }
      let declares: Bool = ["declare", "export", "local", "readonly", "typeset"].contains(
        words.first?.bare)
      if words.isEmpty || declares, var assignment = Assignment(word),
        !declares || lexer.current == "(" || !assignment.isPlain && lexer.dialect == .bash
      {
        assignment.isDeclared = declares
        if declares { words.append(Word(parts: [.text(assignment.name, isQuoted: false)])) }
        if assignment.value.parts.isEmpty, lexer.current == "(" { assignment.list = try elements() }
        assignments.append(assignment)
        continue
      }
      words.append(word)
      if words.count == 1, word.bare == "[[" { words += try condition() }
      guard words.count == 1, assignments.isEmpty, case .symbol("(") = try peek() else { continue }
      guard let name = word.bare, isName(name.replacing("-", with: "_")) else {
        throw unexpected()
      }
      return try function(name, from: start, line: line)
    }
    if assignments.isEmpty, words.isEmpty, redirections.isEmpty { throw unexpected() }
    return Statement(
      kind: .simple(assignments: assignments, words: words), redirections: redirections, line: line)
  }

  private mutating func function(
    _ name: String, from start: Int, line: Int
  ) throws(SyntaxError) -> Statement {
    if try consume("(") { try expect(")") }
    try skipNewlines()
    let body = try statement()
    _ = try peek()
    let text = String(scalars: lexer.text[start..<max(start, lexer.tokenStart)])
    return Statement(kind: .function(name: name, body: [body], text: text), line: line)
  }

  /// Parses the words in the parentheses of `a=(x y)`.
  private mutating func elements() throws(SyntaxError) -> [Word] {
    try expect("(")
    var words: [Word] = []
    while true {
      try skipNewlines()
      guard case .word(let word) = try peek() else { break }
      words.append(word)
      advance()
    }
    try expect(")")
    return words
  }

  /// Parses the words of `[[ … ]]`, in which `&&`, `<` and parentheses are ordinary words.
  private mutating func condition() throws(SyntaxError) -> [Word] {
    var words: [Word] = []
    while true {
      switch try peek() {
      case .word(let word):
        words.append(word)
        if word.bare == "=~" { words.append(try lexer.regularExpression()) }
        if word.bare == "]]" {
          advance()
          return words
        }
      case .symbol(let text): words.append(Word(parts: [.text(text, isQuoted: false)]))
      case .number(let number): words.append(Word(parts: [.text("\(number)", isQuoted: false)]))
      case .newline: break
      case .end: throw unexpected(expecting: "]]")
      }
      advance()
    }
  }

  mutating func redirection() throws(SyntaxError) -> Redirection? {
    var descriptor: Int?
    if case .number(let number) = try peek() {
      descriptor = number
      advance()
    }
    guard case .symbol(let symbol) = try peek(), symbol.contains(where: { $0 == "<" || $0 == ">" })
    else {
      if descriptor != nil { throw unexpected() }
      return nil
    }
    advance()
    guard case .word(let word) = try peek() else { throw unexpected() }
    advance()
    if symbol == "<<" || symbol == "<<-" {
      let number = lexer.addHereDocument(word, stripsTabs: symbol == "<<-")
      return Redirection(descriptor: descriptor, operator: symbol, target: .document(number))
    }
    return Redirection(descriptor: descriptor, operator: symbol, target: .file(word))
  }
}
