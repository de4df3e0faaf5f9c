struct ScriptToken: Sendable {
  enum Kind: Hashable, Sendable {
    case name, number, text, template, sign, lineEnd, indent, dedent, end
  }

  let kind: Kind
  let text: String
  /// A template's literal text and embedded code, alternating and starting with text.
  var parts: [String] = []
  let line: Int
  /// True for the first token on a line.
  var isFirst = false
}

/// Splits a script into tokens. For Python, it also emits tokens for line ends and changes of
/// indentation.
struct ScriptLexer {
  private let language: ScriptLanguage
  private var rest: ArraySlice<Unicode.Scalar>
  private var line = 1
  private var tokens: [ScriptToken] = []
  private var indents = [0]
  /// The number of open brackets. Python ignores line breaks inside brackets.
  private var depth = 0
  private var isFirst = true

  static func read(
    _ text: String, _ language: ScriptLanguage, line: Int = 1
  ) throws(ScriptProblem) -> [ScriptToken] {
    var lexer = ScriptLexer(text, language)
    lexer.line = line
    try lexer.run()
    return lexer.tokens
  }

  private init(_ text: String, _ language: ScriptLanguage) {
    self.language = language
    // Both languages read CR and CRLF as LF, also inside a multiline string.
    let normalized = String(text.map { $0 == "\r" || $0 == "\r\n" ? "\n" : $0 })
    rest = Array(normalized.unicodeScalars)[...]
  }

  private static let longOperators = [
    "===", "!==", "**=", "...", "//=", "=>", "==", "!=", "<=", ">=", "&&", "||", "??", "?.", "++",
    "--", "+=", "-=", "*=", "/=", "%=", "**", "->", ":=",
  ].map { Array($0.unicodeScalars) }

  private mutating func add(_ kind: ScriptToken.Kind, _ text: String, parts: [String] = []) {
    tokens.append(ScriptToken(kind: kind, text: text, parts: parts, line: line, isFirst: isFirst))
    isFirst = false
  }

  private mutating func run() throws(ScriptProblem) {
    if rest.first == "\u{FEFF}" { rest.removeFirst() }
    if rest.starts(with: ["#", "!"]) { rest = rest.drop { $0 != "\n" } }
    if language == .python { try indent() }
    while let first = rest.first {
      switch first {
      case "\n":
        rest.removeFirst()
        if language == .python, depth == 0, tokens.last.map({ $0.kind != .lineEnd }) ?? false {
          add(.lineEnd, "")
        }
        line += 1
        isFirst = true
        if language == .python, depth == 0 { try indent() }
      case " ", "\t": rest.removeFirst()
      case "\\" where rest.dropFirst().first == "\n":
        rest = rest.drop { $0 != "\n" }.dropFirst()
        line += 1
      case "#" where language == .python: rest = rest.drop { $0 != "\n" }
      case "/" where language == .javaScript && rest.dropFirst().first == "/":
        rest = rest.drop { $0 != "\n" }
      case "/" where language == .javaScript && rest.dropFirst().first == "*": comment()
      case "/" where language == .javaScript:
        // Only an operand can be divided.
        guard let last = tokens.last, last.text != "return" || last.kind != .name,
          last.kind != .sign || [")", "]", "++", "--"].contains(last.text)
        else { throw ScriptProblem(line: line, name: nil, text: "regular expressions") }
        try sign()
      case "#" where language == .javaScript:
        throw ScriptProblem(line: line, name: nil, text: "private members")
      case "'", "\"": try text(first, isRaw: false, isTemplate: false)
      case "`" where language == .javaScript: try text(first, isRaw: false, isTemplate: true)
      case "0"..."9": number()
      case let letter where Self.isLetter(letter): try identifier()
      default: try sign()
      }
    }
    if language == .python {
      if tokens.last.map({ $0.kind != .lineEnd }) ?? false { add(.lineEnd, "") }
      for _ in indents.dropFirst() { add(.dedent, "") }
    }
    add(.end, "")
  }

  private static func isLetter(_ scalar: Unicode.Scalar) -> Bool {
    scalar.properties.isAlphabetic || scalar == "_" || scalar == "$"
  }

  /// Skips blank lines and comments, and emits indent or dedent tokens for the next line of code.
  private mutating func indent() throws(ScriptProblem) {
    while true {
      let blank = rest.prefix { $0 == " " || $0 == "\t" }
      let after = rest.dropFirst(blank.count)
      if after.first == "\n" {
        rest = after.drop { $0 != "\n" }.dropFirst()
        line += 1
        continue
      }
      if after.first == "#" {
        rest = after.drop { $0 != "\n" }
        if rest.isEmpty { return }
        rest.removeFirst()
        line += 1
        continue
      }
      guard !after.isEmpty else { return rest = after }
      rest = after
      let width = blank.reduce(0) { $0 + ($1 == "\t" ? 8 : 1) }
      if width > indents[indents.count - 1] {
        indents.append(width)
        add(.indent, "")
        isFirst = true
      }
      while width < indents[indents.count - 1] {
        indents.removeLast()
        add(.dedent, "")
        isFirst = true
      }
      guard width == indents[indents.count - 1] else {
        throw ScriptProblem(
          line: line, name: "IndentationError",
          text: "unindent does not match any outer indentation level")
      }
      return
    }
  }

  private mutating func comment() {
    while let next = rest.popFirst() {
      if next == "\n" { line += 1 }
      if next == "*", rest.first == "/" {
        rest.removeFirst()
        return
      }
    }
  }

  private mutating func number() {
    let digits = rest.prefix { ("0"..."9").contains($0) || $0 == "." || $0 == "_" || $0 == "n" }
    rest = rest.dropFirst(digits.count)
    var text = ""
    text.unicodeScalars.append(contentsOf: digits.filter { $0 != "_" && $0 != "n" })
    add(.number, text)
  }

  private mutating func identifier() throws(ScriptProblem) {
    let letters = rest.prefix { Self.isLetter($0) || ("0"..."9").contains($0) }
    var text = ""
    text.unicodeScalars.append(contentsOf: letters)
    let after = rest.dropFirst(letters.count)
    // A string prefix, as in f"…" or r'…'.
    if language == .python, letters.count <= 2, let quote = after.first,
      quote == "'" || quote == "\"", text.lowercased().allSatisfy({ "frbu".contains($0) })
    {
      rest = after
      let prefix = text.lowercased()
      try self.text(quote, isRaw: prefix.contains("r"), isTemplate: prefix.contains("f"))
      // b"…" is read as "…".encode().
      for part in prefix.contains("b") ? [".", "encode", "(", ")"] : [] {
        add(part == "encode" ? .name : .sign, part)
      }
      return
    }
    rest = after
    add(.name, text)
  }

  private mutating func text(
    _ quote: Unicode.Scalar, isRaw: Bool, isTemplate: Bool
  ) throws(ScriptProblem) {
    let start = line
    let isTripleQuoted = language == .python && rest.prefix(3).elementsEqual([quote, quote, quote])
    rest = rest.dropFirst(isTripleQuoted ? 3 : 1)
    var parts = [String]()
    var current = ""
    while true {
      guard let next = rest.popFirst() else {
        throw ScriptProblem(line: start, name: "SyntaxError", text: "unterminated string literal")
      }
      if next == quote {
        if !isTripleQuoted { break }
        if rest.prefix(2).elementsEqual([quote, quote]) {
          rest = rest.dropFirst(2)
          break
        }
      }
      if next == "\n" {
        guard isTripleQuoted || quote == "`" else {
          throw ScriptProblem(line: start, name: "SyntaxError", text: "unterminated string literal")
        }
        line += 1
      }
      if next == "\\", isRaw, rest.first == quote || rest.first == "\\" {
        current += "\\" + String(rest.removeFirst())
        continue
      }
      if next == "\\", !isRaw, let letter = rest.first {
        let isOctal: Bool = ("0"..."7").contains(letter)
        if !isOctal { rest.removeFirst() }
        let digits: ArraySlice<Unicode.Scalar> =
          isOctal
          ? rest.prefix(3).prefix { ("0"..."7").contains($0) }
          : rest.prefix(["x": 2, "u": 4, "U": 8][letter] ?? 0)
        if let code = UInt32(String(String.UnicodeScalarView(digits)), radix: isOctal ? 8 : 16),
          let scalar = Unicode.Scalar(code)
        {
          rest = rest.dropFirst(digits.count)
          current.unicodeScalars.append(scalar)
          continue
        }
        let escapes: [Unicode.Scalar: String] = [
          "n": "\n", "t": "\t", "r": "\r", "b": "\u{8}", "f": "\u{C}", "v": "\u{B}", "\n": "",
          "\\": "\\", "'": "'", "\"": "\"",
        ]
        // Python keeps the backslash of an unknown escape sequence.
        current += escapes[letter] ?? (language == .python ? "\\" : "") + String(letter)
        continue
      }
      let opens = language == .python ? next == "{" : next == "$" && rest.first == "{"
      guard isTemplate, opens else {
        if isTemplate, next == "}", rest.first == "}" { rest.removeFirst() }
        current.unicodeScalars.append(next)
        continue
      }
      if language == .python, rest.first == "{" {
        rest.removeFirst()
        current += "{"
        continue
      }
      if language == .javaScript { rest.removeFirst() }
      parts.append(current)
      current = ""
      parts.append(try code())
    }
    if isTemplate { add(.template, "", parts: parts + [current]) } else { add(.text, current) }
  }

  /// Reads the code embedded in a template, up to the matching `}`.
  private mutating func code() throws(ScriptProblem) -> String {
    var text = ""
    var open = 1
    while let next = rest.popFirst() {
      if next == "{" { open += 1 }
      if next == "}" { open -= 1 }
      if open == 0 { return text }
      text.unicodeScalars.append(next)
    }
    throw ScriptProblem(line: line, name: "SyntaxError", text: "expecting '}'")
  }

  private mutating func sign() throws(ScriptProblem) {
    let long = Self.longOperators.first { rest.starts(with: $0) }
    // `//` is an operator in Python, but starts a comment in JavaScript.
    let isFloor = language == .python && rest.starts(with: ["/", "/"])
    let count = isFloor && long == nil ? 2 : long?.count ?? 1
    var text = ""
    text.unicodeScalars.append(contentsOf: rest.prefix(count))
    rest = rest.dropFirst(count)
    if ["(", "[", "{"].contains(text) { depth += 1 }
    if [")", "]", "}"].contains(text) { depth = max(0, depth - 1) }
    guard "()[]{}.,;:?=<>+-*/%!&|@~^".contains(text.first ?? " ") else {
      throw ScriptProblem(line: line, name: "SyntaxError", text: "invalid character '\(text)'")
    }
    add(.sign, text)
  }
}
