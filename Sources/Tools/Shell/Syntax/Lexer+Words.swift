// Scans words, with their quotes and expansions.
extension Lexer {
  /// Collects the parts of a word. Adjacent text with the same quoting becomes one part.
  private struct Builder {
    var parts: [Word.Part] = []
    private var text = String.UnicodeScalarView()
    private var isQuoted = false
    private var isOpen = false

    mutating func add(_ scalar: Unicode.Scalar, quoted: Bool) {
      open(quoted: quoted)
      text.append(scalar)
    }

    /// Starts a text part, so that empty quotes (`''`) still produce a word.
    mutating func open(quoted: Bool) {
      if isOpen, isQuoted != quoted { close() }
      isOpen = true
      isQuoted = quoted
    }

    mutating func add(_ part: Word.Part) {
      close()
      parts.append(part)
    }

    mutating func close() {
      if isOpen { parts.append(.text(String(text), isQuoted: isQuoted)) }
      text = .init()
      isOpen = false
    }
  }

  mutating func word() throws(SyntaxError) -> Word {
    if isAtProcess { return Word(parts: [try process()]) }
    var word: Word = try self.word { Self.isMeta($0) }
    // `--file=<(…)`.
    if isAtProcess { word.parts.append(try process()) }
    return word
  }

  private mutating func process() throws(SyntaxError) -> Word.Part {
    current == ">" ? .outputProcess(try substitution()) : .process(try substitution())
  }

  /// Scans the regular expression after `=~`, in which parentheses and `|` are not operators.
  mutating func regularExpression() throws(SyntaxError) -> Word {
    skipBlanks()
    var openParentheses = 0
    return try word { scalar in
      if scalar == "(" { openParentheses += 1 }
      if scalar == ")" { openParentheses -= 1 }
      return openParentheses < 0 || openParentheses == 0 && scalar.properties.isWhitespace
    }
  }

  /// Scans a word up to the first unquoted character for which `isEnd` returns true.
  private mutating func word(until isEnd: (Unicode.Scalar) -> Bool) throws(SyntaxError) -> Word {
    var builder = Builder()
    while let scalar = current, !isEnd(scalar) {
      switch scalar {
      case "\\":
        guard let next = ahead(1) else {
          builder.add("\\", quoted: true)
          position += 1
          continue
        }
        position += 2
        if next == "\n" { line += 1 } else { builder.add(next, quoted: true) }
      case "'": try singleQuoted(&builder)
      case "\"": try doubleQuoted(&builder)
      case "$" where ahead(1) == "'" && dialect != .dash: try escapeQuoted(&builder)
      case "$", "`":
        if let part = try expansion(isQuoted: false) {
          builder.add(part)
        } else {
          builder.add(scalar, quoted: false)
          position += 1
        }
      default:
        if scalar == "\n" { line += 1 }
        builder.add(scalar, quoted: false)
        position += 1
      }
    }
    builder.close()
    return Word(parts: builder.parts)
  }

  private mutating func singleQuoted(_ builder: inout Builder) throws(SyntaxError) {
    position += 1
    builder.open(quoted: true)
    while let scalar = current {
      position += 1
      if scalar == "'" { return }
      if scalar == "\n" { line += 1 }
      builder.add(scalar, quoted: true)
    }
    throw unterminatedString("'")
  }

  /// Scans `$'…'` and decodes its backslash escapes.
  private mutating func escapeQuoted(_ builder: inout Builder) throws(SyntaxError) {
    position += 2
    var raw = String.UnicodeScalarView()
    while let scalar = current, scalar != "'" {
      if scalar == "\\", let next = ahead(1) {
        raw.append(contentsOf: next == "'" || next == "\"" ? [next] : [scalar, next])
        position += 2
      } else {
        if scalar == "\n" { line += 1 }
        raw.append(scalar)
        position += 1
      }
    }
    guard current != nil else { throw unterminatedString("'") }
    position += 1
    builder.open(quoted: true)
    for scalar in Escapes.decode(String(raw), octalNeedsZero: false).text.unicodeScalars {
      builder.add(scalar, quoted: true)
    }
  }

  private mutating func doubleQuoted(_ builder: inout Builder) throws(SyntaxError) {
    position += 1
    builder.open(quoted: true)
    while let scalar = current {
      switch scalar {
      case "\"":
        position += 1
        return
      case "\\":
        guard let next = ahead(1) else { break }
        if next == "\n" {
          line += 1
        } else {
          if !"$`\"\\".unicodeScalars.contains(next) { builder.add("\\", quoted: true) }
          builder.add(next, quoted: true)
        }
        position += 2
        continue
      case "$", "`":
        if let part = try expansion(isQuoted: true) {
          builder.add(part)
          continue
        }
      case "\n": line += 1
      default: break
      }
      builder.add(scalar, quoted: true)
      position += 1
    }
    throw unterminatedString("\"")
  }

  /// Scans the expansion that starts at a `$` or a backquote. Nil if the character is literal.
  mutating func expansion(isQuoted: Bool) throws(SyntaxError) -> Word.Part? {
    if current == "`" { return .command(try backquoted(isQuoted: isQuoted), isQuoted: isQuoted) }
    guard let next = ahead(1) else { return nil }
    switch next {
    case "(":
      if ahead(2) == "(", let word = try arithmetic(skipping: 3)?.first {
        return .arithmetic(word, isQuoted: isQuoted)
      }
      return .command(try substitution(), isQuoted: isQuoted)
    case "[" where dialect == .bash:
      throw bashOnly("$[…]", otherwise: badSubstitution())
    case "\"" where dialect == .bash && !isQuoted:
      throw bashOnly("$\"…\"", otherwise: badSubstitution())
    case "{":
      position += 2
      return .parameter(try braced(isQuoted: isQuoted), isQuoted: isQuoted)
    default:
      position += 1
      guard let name = parameterName(isBraced: false) else {
        position -= 1
        return nil
      }
      return .parameter(Parameter(name: name), isQuoted: isQuoted)
    }
  }

  /// Scans a variable name, a positional parameter or a special parameter such as `?`.
  private mutating func parameterName(isBraced: Bool) -> String? {
    guard let first = current else { return nil }
    if isNameStart(first) {
      var name = String.UnicodeScalarView()
      while let scalar = current, isNamePart(scalar) {
        name.append(scalar)
        position += 1
      }
      return String(name)
    }
    if isDigit(first) {
      var name = String.UnicodeScalarView([first])
      position += 1
      while isBraced, let scalar = current, isDigit(scalar) {
        name.append(scalar)
        position += 1
      }
      return String(name)
    }
    guard "?$!#@*-".unicodeScalars.contains(first) else { return nil }
    position += 1
    return String(first)
  }

  /// Scans `${…}`, starting after the opening brace.
  private mutating func braced(isQuoted: Bool) throws(SyntaxError) -> Parameter {
    try increaseDepth()
    defer { depth -= 1 }
    var isLength = false
    if current == "#", let next = ahead(1), next != "}", !"-:=+?%#".unicodeScalars.contains(next) {
      isLength = true
      position += 1
    }
    if current == "!", let next = ahead(1), next == "#" || isDigit(next) {
      throw bashOnly("${!NAME}", otherwise: badSubstitution())
    }
    let isIndices = current == "!" && ahead(1).map(isNameStart) == true
    if isIndices { position += 1 }
    guard let name = parameterName(isBraced: true) else { throw badSubstitution() }
    var parameter = Parameter(name: name, isLength: isLength)
    if current == "[", isName(name) {
      position += 1
      parameter.index = try word { $0 == "]" }
      guard current == "]" else { throw badSubstitution() }
      position += 1
    }
    if isIndices, parameter.listSymbol == nil {
      throw bashOnly("${!NAME}", otherwise: badSubstitution())
    }
    parameter.isIndices = isIndices
    if current == "}" {
      position += 1
      return parameter
    }
    var symbol = ""
    if current == ":" {
      symbol = ":"
      position += 1
    }
    guard let scalar = current else { throw badSubstitution() }
    if "-=+?".unicodeScalars.contains(scalar) {
      symbol.unicodeScalars.append(scalar)
      position += 1
    } else if symbol.isEmpty, "#%/".unicodeScalars.contains(scalar) {
      symbol.unicodeScalars.append(scalar)
      position += 1
      if let next = current, next == scalar || scalar == "/" && (next == "#" || next == "%") {
        symbol.unicodeScalars.append(next)
        position += 1
      }
    } else if symbol.isEmpty, dialect == .bash,
      let change = ["^^}", ",,}", "^}", ",}"].first(where: { starts(with: $0) })
    {
      symbol = String(change.dropLast())
      position += symbol.count
    } else if symbol.isEmpty, "^,@".unicodeScalars.contains(scalar) {
      throw bashOnly("${NAME\(scalar)…}", otherwise: badSubstitution())
    } else if symbol.isEmpty || scalar == "}" {
      throw badSubstitution()
    }
    if isLength { throw failure("Bad substitution") }
    parameter.operator = symbol
    var divider: Unicode.Scalar?
    if symbol == ":" { divider = ":" }
    if symbol.hasPrefix("/") { divider = "/" }
    parameter.word = try word { $0 == "}" || $0 == divider }
    if let divider, current == divider {
      position += 1
      parameter.second = try word { $0 == "}" }
    }
    guard current == "}" else { throw failure("Missing '}'", incomplete: true) }
    position += 1
    return parameter
  }

  private func badSubstitution() -> SyntaxError {
    current == nil ? failure("Missing '}'", incomplete: true) : failure("Bad substitution")
  }

  /// Increments `depth` and enforces its limit. The caller decrements it afterward.
  mutating func increaseDepth() throws(SyntaxError) {
    depth += 1
    if depth > Self.depthLimit.count { throw failure(Self.depthLimit) }
  }

  /// Parses the commands of `$(…)`, `<(…)` or `>(…)`, starting at the two opening characters.
  private mutating func substitution() throws(SyntaxError) -> Program {
    try increaseDepth()
    defer { depth -= 1 }
    var parser = Parser(self)
    parser.lexer.position += 2
    let program = try parser.inner(until: ")")
    follow(parser.lexer)
    return program
  }

  private mutating func backquoted(isQuoted: Bool) throws(SyntaxError) -> Program {
    try increaseDepth()
    defer { depth -= 1 }
    var inner = String.UnicodeScalarView()
    position += 1
    while let scalar = current, scalar != "`" {
      if scalar == "\n" { line += 1 }
      if scalar == "\\", let next = ahead(1),
        "$`\\".unicodeScalars.contains(next) || (isQuoted && next == "\"")
      {
        inner.append(next)
        position += 2
      } else {
        inner.append(scalar)
        position += 1
      }
    }
    guard current == "`" else {
      throw failure("EOF in backquote substitution", incomplete: true)
    }
    position += 1
    var lexer = Lexer(String(inner))
    lexer.depth = depth
    lexer.line = line
    lexer.dialect = dialect
    lexer.aliases = applicableAliases
    lexer.replacements = replacements
    var parser = Parser(lexer)
    let program = try parser.program()
    replacements = parser.lexer.replacements
    return program
  }

  /// Skips `count` opening characters and scans arithmetic expressions, split at `separator`, up to
  /// `))`. Returns nil and rewinds if the parentheses turn out to open a subshell.
  mutating func arithmetic(skipping count: Int, separator: Unicode.Scalar? = nil)
    throws(SyntaxError) -> [Word]?
  {
    let start = position
    let startLine = line
    try increaseDepth()
    defer { depth -= 1 }
    position += count
    var words: [Word] = []
    var builder = Builder()
    var openParentheses = 0
    while let scalar = current {
      if scalar == ")", openParentheses == 0 {
        guard ahead(1) == ")" else { break }
        position += 2
        builder.close()
        return words + [Word(parts: builder.parts)]
      }
      if scalar == separator {
        position += 1
        builder.close()
        words.append(Word(parts: builder.parts))
        builder = Builder()
        continue
      }
      if scalar == "(" { openParentheses += 1 }
      if scalar == ")" { openParentheses -= 1 }
      if scalar == "\n" { line += 1 }
      if scalar == "$" || scalar == "`", let part = try expansion(isQuoted: true) {
        builder.add(part)
        continue
      }
      builder.add(scalar, quoted: true)
      position += 1
    }
    if current == nil { throw failure("Missing '))'", incomplete: true) }
    position = start
    line = startLine
    return nil
  }
}

func isDigit(_ scalar: Unicode.Scalar) -> Bool { ("0"..."9").contains(scalar) }
func isNameStart(_ scalar: Unicode.Scalar) -> Bool {
  ("a"..."z").contains(scalar) || ("A"..."Z").contains(scalar) || scalar == "_"
}
func isNamePart(_ scalar: Unicode.Scalar) -> Bool { isNameStart(scalar) || isDigit(scalar) }

/// True if the string is a valid variable name.
func isName(_ text: String) -> Bool {
  guard let first = text.unicodeScalars.first, isNameStart(first) else { return false }
  return text.unicodeScalars.allSatisfy(isNamePart)
}
