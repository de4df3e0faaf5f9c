import Messages
import Tree

/// Parses a jq filter (the manual of jq 1.6, "Basic filters" to "Assignment"), without `def` and
/// modules.
struct JQParser {
  private static let depthLimit: Limit = .nesting(60)

  private enum Token: Equatable {
    case symbol(String)
    case word(String)
    /// `.name`
    case field(String)
    case variable(String)
    case number(String)
    case format(String)
    case quote
    case end

    var shown: String {
      switch self {
      case .symbol(let text), .word(let text), .number(let text): text
      case .field(let name): "." + name
      case .variable(let name): "$" + name
      case .format(let name): "@" + name
      case .quote: "\""
      case .end: "end of the filter"
      }
    }
  }

  private let text: [Character]
  private var position = 0
  private var token: Token?
  private var depth = 0

  /// True for yq's dialect. The names of its functions and operators get the prefix `yq` in the
  /// syntax tree, which sends them to `callYQ` and `resultYQ`.
  private let isYQ: Bool

  private init(_ text: String, isYQ: Bool) {
    self.text = Array(text)
    self.isYQ = isYQ
  }

  static func parse(_ text: String, isYQ: Bool = false) throws(JQFailure) -> JQNode {
    var parser = JQParser(text, isYQ: isYQ)
    if try parser.peek() == .end { return .identity }
    let node = try parser.pipe()
    guard try parser.peek() == .end else { throw try parser.unexpected() }
    return node
  }

  // MARK: Tokens

  private static let symbols = [
    "?//", "//=", "|=", "+=", "-=", "*=", "/=", "%=", "==", "!=", "<=", ">=", "//", "..", "|", ",",
    "=", "<", ">", "+", "-", "*", "/", "%", "(", ")", "[", "]", "{", "}", ":", ";", ".", "?",
  ]

  private mutating func peek() throws(JQFailure) -> Token {
    if let token { return token }
    let next = try read()
    token = next
    return next
  }

  private mutating func take(_ symbol: String) throws(JQFailure) -> Bool {
    let next = try peek()
    guard next == .symbol(symbol) || next == .word(symbol) else { return false }
    token = nil
    return true
  }

  private mutating func expect(_ symbol: String) throws(JQFailure) {
    guard try take(symbol) else { throw try unexpected() }
  }

  private mutating func unexpected() throws(JQFailure) -> JQFailure {
    .syntax("syntax error, unexpected \(try peek().shown)")
  }

  private func isWord(_ index: Int) -> Bool {
    guard index < text.count, text[index].isASCII else { return false }
    return text[index].isLetter || text[index].isNumber || text[index] == "_"
  }

  private mutating func word() -> String {
    let start = position
    while isWord(position) { position += 1 }
    return String(text[start..<position])
  }

  private mutating func read() throws(JQFailure) -> Token {
    while position < text.count, text[position].isWhitespace { position += 1 }
    guard position < text.count else { return .end }
    let character = text[position]
    if character == "#" {
      while position < text.count, text[position] != "\n" { position += 1 }
      return try read()
    }
    if character == "\"" { return .quote }
    if isYQ, character == "." {
      let name = String(text[(position + 1)...].prefix { !" ;{}:[],|.()=\n!\"?".contains($0) })
      if name.contains("*") { throw .syntax("wildcards in keys") }
      position += name.isEmpty ? 0 : 1 + name.count
      if !name.isEmpty { return .field(name) }
    }
    if character == ".", isWord(position + 1), !text[position + 1].isNumber {
      position += 1
      return .field(word())
    }
    if character == "$" || character == "@" {
      position += 1
      return character == "$" ? .variable(word()) : .format(word())
    }
    if character.isNumber {
      let start = position
      while position < text.count, isWord(position) || text[position] == "." {
        let isExponent: Bool = "eE".contains(text[position])
        position +=
          isExponent && position + 1 < text.count && "+-".contains(text[position + 1]) ? 2 : 1
      }
      return .number(String(text[start..<position]))
    }
    if isWord(position) { return .word(word()) }
    for symbol in Self.symbols where text[position...].starts(with: Array(symbol)) {
      position += symbol.count
      return .symbol(symbol)
    }
    throw .syntax("syntax error, unexpected \(character)")
  }

  // MARK: Operators, from lowest to highest precedence

  /// In yq, a pipe binds more tightly than `,`, `and` and `or`.
  private mutating func pipe(_ symbols: ArraySlice<String> = [",", "or", "and"]) throws(JQFailure)
    -> JQNode
  {
    guard isYQ, let symbol = symbols.first else { return try chain() }
    var left = try pipe(symbols.dropFirst())
    while try take(symbol) {
      let right = try pipe(symbols.dropFirst())
      left = symbol == "," ? .comma(left, right) : .binary(symbol, left, right)
    }
    return left
  }

  private mutating func chain() throws(JQFailure) -> JQNode {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.depthLimit.count else { throw .limit(Self.depthLimit) }
    let left = try comma()
    if try take("as") {
      if [.symbol("{"), .symbol("[")].contains(try peek()) { throw .syntax("destructuring") }
      guard case .variable(let name) = try peek() else { throw try unexpected() }
      token = nil
      try expect("|")
      return .bind(left, name, try pipe())
    }
    return try take("|") ? .pipe(left, try chain()) : left
  }

  private mutating func comma() throws(JQFailure) -> JQNode {
    var left = try alternative()
    while !isYQ, try take(",") { left = .comma(left, try alternative()) }
    return left
  }

  private mutating func alternative() throws(JQFailure) -> JQNode {
    let left = try assignment()
    return try take("//") ? .binary("//", left, try alternative()) : left
  }

  private mutating func assignment() throws(JQFailure) -> JQNode {
    let left = try level(isYQ ? 2 : 0)
    for symbol in ["=", "|=", "+=", "-=", "*=", "/=", "%=", "//="] where try take(symbol) {
      return .update(isYQ && symbol == "+=" ? "yq+=" : symbol, left, try alternative())
    }
    return left
  }

  private static let levels = [
    ["or"], ["and"], ["==", "!=", "<=", ">=", "<", ">"], ["+", "-"], ["*", "/", "%"],
  ]

  private mutating func level(_ number: Int) throws(JQFailure) -> JQNode {
    guard number < Self.levels.count else { return try prefixed() }
    var left = try level(number + 1)
    while let symbol = try takeOperator(of: Self.levels[number]) {
      left = .binary(isYQ ? "yq" + symbol : symbol, left, try level(number + 1))
    }
    return left
  }

  private mutating func takeOperator(of symbols: [String]) throws(JQFailure) -> String? {
    for symbol in symbols where try take(symbol) { return symbol }
    return nil
  }

  private mutating func prefixed() throws(JQFailure) -> JQNode {
    try take("-") ? .negative(try postfixed()) : try postfixed()
  }

  // MARK: Terms

  private mutating func postfixed() throws(JQFailure) -> JQNode {
    var node = try term()
    while true {
      if try take("?") {
        node = .attempt(node, otherwise: nil)
      } else if case .field(let name) = try peek() {
        token = nil
        node = field(name, of: node)
      } else if try take("[") {
        node = try bracket(node)
      } else if try peek() == .symbol("."), position < text.count, "[\"".contains(text[position]) {
        token = nil
        if text[position] == "\"" { node = .field(node, key: try string()) }
      } else {
        return node
      }
    }
  }

  private func field(_ name: String, of node: JQNode) -> JQNode {
    isYQ
      ? .pipe(node, .call("yq.", [.literal(.string(name))]))
      : .field(node, key: .literal(.string(name)))
  }

  private mutating func bracket(_ node: JQNode) throws(JQFailure) -> JQNode {
    if try take("]") {
      return isYQ ? .pipe(node, .attempt(.iterate(.identity), otherwise: nil)) : .iterate(node)
    }
    if try take(":") {
      let end = try pipe()
      try expect("]")
      return .slice(node, from: nil, to: end)
    }
    let start = try pipe()
    if try take(":") {
      let end = try peek() == .symbol("]") ? nil : try pipe()
      try expect("]")
      return .slice(node, from: start, to: end)
    }
    try expect("]")
    return .field(node, key: start)
  }

  private mutating func term() throws(JQFailure) -> JQNode {
    let next = try peek()
    token = nil
    switch next {
    case .field(let name): return field(name, of: .identity)
    case .variable(let name): return .variable(name)
    case .number(let text):
      guard let value = try? Value(json: text) else {
        throw .syntax("syntax error, unexpected \(text)")
      }
      return .literal(Datum(value))
    case .quote: return try string()
    case .format(let name): return try peek() == .quote ? try string(format: name) : .format(name)
    case .word(let name): return try named(name)
    case .symbol("."):
      if position < text.count, text[position] == "\"" {
        return .field(.identity, key: try string())
      }
      return .identity
    case .symbol(".."): return .recursiveDescent
    case .symbol("("):
      let node = try pipe()
      try expect(")")
      return node
    case .symbol("["):
      if try take("]") { return .array(nil) }
      let node = try pipe()
      try expect("]")
      return .array(node)
    case .symbol("{"): return try object()
    default:
      token = next
      throw try unexpected()
    }
  }

  private mutating func named(_ name: String) throws(JQFailure) -> JQNode {
    switch name {
    case "null": return .literal(.null)
    case "true": return .literal(.bool(true))
    case "false": return .literal(.bool(false))
    case "if": return try choice()
    case "try":
      let body = try postfixed()
      return .attempt(body, otherwise: try take("catch") ? try postfixed() : nil)
    case "reduce":
      let source = try postfixed()
      try expect("as")
      guard case .variable(let name) = try peek() else { throw try unexpected() }
      token = nil
      try expect("(")
      let start = try pipe()
      try expect(";")
      let step = try pipe()
      try expect(")")
      return .reduce(source, name, start: start, step: step)
    case "def", "foreach", "label", "import", "include":
      throw .syntax("\(name) is not among what this jq knows")
    default:
      var arguments: [JQNode] = []
      if try take("(") {
        repeat { arguments.append(try pipe()) } while try take(";")
        try expect(")")
      }
      return .call(isYQ ? "yq" + name : name, arguments)
    }
  }

  private mutating func choice() throws(JQFailure) -> JQNode {
    var branches: [(condition: JQNode, result: JQNode)] = []
    repeat {
      let condition = try pipe()
      try expect("then")
      branches.append((condition, try pipe()))
    } while try take("elif")
    let otherwise = try take("else") ? try pipe() : nil
    try expect("end")
    return .choice(branches, otherwise: otherwise)
  }

  private mutating func object() throws(JQFailure) -> JQNode {
    var members: [(key: JQNode, value: JQNode)] = []
    while try !take("}") {
      let next = try peek()
      token = nil
      let key: JQNode
      var shorthand: JQNode?
      switch next {
      case .word(let name), .number(let name): key = .literal(.string(name))
      case .variable(let name):
        key = .literal(.string(name))
        shorthand = .variable(name)
      case .quote: key = try string()
      case .symbol("("):
        key = try pipe()
        try expect(")")
      default:
        token = next
        throw try unexpected()
      }
      if try take(":") {
        var value = try alternative()
        while try take("|") { value = .pipe(value, try alternative()) }
        members.append((key, value))
      } else {
        members.append((key, shorthand ?? .field(.identity, key: key)))
      }
      if try !take(",") {
        try expect("}")
        break
      }
    }
    return .object(members)
  }

  /// Parses a string and its `\(…)` interpolations, starting at the opening quote.
  private mutating func string(format: String? = nil) throws(JQFailure) -> JQNode {
    token = nil
    position += 1
    var pieces: [JQNode.Piece] = []
    var raw = ""
    func literal() throws(JQFailure) -> JQNode.Piece {
      guard case .string(let text)? = try? Value(json: "\"" + raw + "\"") else {
        throw .syntax("invalid string \(raw)")
      }
      return .text(text)
    }
    while true {
      guard position < text.count else { throw .syntax("syntax error, unterminated string") }
      let character = text[position]
      position += 1
      if character == "\"" { break }
      guard character == "\\", position < text.count else {
        switch character {
        case "\n": raw += "\\n"
        case "\t": raw += "\\t"
        default: raw += String(character)
        }
        continue
      }
      position += 1
      guard text[position - 1] == "(" else {
        raw += "\\" + String(text[position - 1])
        continue
      }
      pieces.append(try literal())
      raw = ""
      let inner = try pipe()
      guard try peek() == .symbol(")") else { throw try unexpected() }
      token = nil
      pieces.append(.filter(inner))
    }
    pieces.append(try literal())
    if pieces.count == 1, case .text(let text) = pieces[0] { return .literal(.string(text)) }
    return .text(pieces, format: format)
  }
}
