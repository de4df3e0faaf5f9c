import Messages
import Resources

/// Splits shell source into words and operators. A nested parser continues on a copy of the lexer,
/// so scanning can start in the middle of the source.
struct Lexer {
  enum Token {
    case word(Word)
    case symbol(String)
    /// The file descriptor right before `<` or `>`.
    case number(Int)
    case newline
    case end
  }

  /// A here-document whose body starts after the current line.
  private struct PendingDocument {
    /// Its index in `documents`.
    let number: Int
    let delimiter: String
    let isQuoted: Bool
    let stripsTabs: Bool
  }

  private(set) var text: [Unicode.Scalar]
  var position = 0
  var line = 1
  /// Where the last token began.
  private(set) var tokenStart = 0
  /// The bodies of the here-documents, which `Redirection.Target.document` refers to by index.
  var documents: [Word] = []
  private var pendingDocuments: [PendingDocument] = []
  /// True if a here-document without its delimiter is an error. Otherwise the document ends at the
  /// end of the source, as in a script.
  var requiresDelimiters: Bool = false
  /// The nesting depth of substitutions and compound commands.
  var depth = 0
  /// The aliases, which replace a command's first word.
  var aliases = StringMap()
  /// The aliases expanded so far, each with the position where its replacement text ends.
  private var replaced: [(name: String, end: Int)] = []
  /// Counts alias expansions, to stop the exponential growth of aliases that use each other twice.
  var replacements = 0

  var dialect: Dialect = .bash

  static let depthLimit: Limit = .nesting(60)
  private static let aliasLimit = Limit(1_000, "alias replacements", "次别名替换")

  init(_ text: String) { self.text = Array(text.unicodeScalars) }

  var current: Unicode.Scalar? { position < text.count ? text[position] : nil }
  func ahead(_ distance: Int) -> Unicode.Scalar? {
    position + distance < text.count ? text[position + distance] : nil
  }

  func failure(_ message: String, incomplete: Bool = false) -> SyntaxError {
    SyntaxError(line: line, message: message, isIncomplete: incomplete)
  }

  func failure(_ limit: Limit) -> SyntaxError {
    SyntaxError(line: line, message: limit.text.english, limit: limit)
  }

  func unterminatedString(_ mark: Unicode.Scalar) -> SyntaxError {
    SyntaxError(
      line: line, message: "Unterminated quoted string", isIncomplete: true,
      terminator: .quote(mark))
  }

  /// Marks `error` as valid bash syntax that is not simulated. Other dialects get it unchanged.
  func bashOnly(_ feature: String, otherwise error: SyntaxError) -> SyntaxError {
    var error = error
    if dialect == .bash { error.feature = feature }
    return error
  }

  /// True at the `<(` or `>(` of a process substitution.
  var isAtProcess: Bool {
    dialect != .dash && (current == "<" || current == ">") && ahead(1) == "("
  }

  private static let symbols = [
    "&>>", "<<<", "<<-", "&&", "||", ";;", ">>", "<<", ">&", "<&", "<>", ">|", "&>",
    ";", "&", "|", "(", ")", "<", ">",
  ]

  static func isMeta(_ scalar: Unicode.Scalar) -> Bool {
    switch scalar {
    case " ", "\t", "\n", ";", "&", "|", "<", ">", "(", ")": true
    default: false
    }
  }

  mutating func next() throws(SyntaxError) -> Token {
    skipBlanks()
    tokenStart = position
    guard let scalar = current else {
      if !pendingDocuments.isEmpty { try readDocuments() }
      return .end
    }
    if scalar == "\n" {
      position += 1
      line += 1
      try readDocuments()
      return .newline
    }
    if dialect == .bash, starts(with: "|&") {
      position += 2
      try replaceToken("|&", by: " 2>&1 |")
      return try next()
    }
    if starts(with: ";&") || starts(with: ";;&") {
      throw bashOnly(";& and ;;&", otherwise: SyntaxError(line: line, unexpected: "\"&\""))
    }
    // In dash, `&>` is `&` and then `>`.
    for symbol in Self.symbols
    where starts(with: symbol) && !isAtProcess && !(dialect == .dash && symbol.hasPrefix("&>")) {
      position += symbol.unicodeScalars.count
      return .symbol(symbol)
    }
    let word = try word()
    if dialect == .bash, current == "<" || current == ">", let text = word.bare,
      text.hasPrefix("{"), text.hasSuffix("}"), isName(String(text.dropFirst().dropLast()))
    {
      throw bashOnly("{NAME}>FILE", otherwise: SyntaxError(line: line, unexpected: "redirection"))
    }
    if let digits = word.bare, let number = Int(digits), number < 10, digits.count == 1,
      current == "<" || current == ">"
    {
      return .number(number)
    }
    return .word(word)
  }

  /// The aliases that apply to the last token. An alias is not expanded inside its own text.
  var applicableAliases: StringMap {
    var known = aliases
    for alias in replaced where alias.end > tokenStart { known[alias.name] = nil }
    return known
  }

  /// Replaces the last token with the text of the alias `name`, which is then scanned next.
  mutating func replaceToken(_ name: String, by replacement: String) throws(SyntaxError) {
    let scalars = Array(replacement.unicodeScalars)
    let start = tokenStart
    replacements += 1 + scalars.count / 100
    guard replacements <= Self.aliasLimit.count else { throw failure(Self.aliasLimit) }
    let end = start + scalars.count
    let oldEnd = position
    text.replaceSubrange(start..<oldEnd, with: scalars)
    replaced = replaced.filter { $0.end > start }.map { ($0.name, end + max(0, $0.end - oldEnd)) }
    replaced.append((name, end))
    position = start
  }

  /// Continues where a nested parser's lexer stopped, keeping the aliases that it expanded.
  mutating func follow(_ inner: Lexer) {
    text = inner.text
    replaced = inner.replaced
    replacements = inner.replacements
    position = inner.position
    line = inner.line
    documents = inner.documents
  }

  func starts(with symbol: String) -> Bool {
    var index = position
    for scalar in symbol.unicodeScalars {
      guard index < text.count, text[index] == scalar else { return false }
      index += 1
    }
    return true
  }

  mutating func skipBlanks() {
    while let scalar = current {
      if scalar == " " || scalar == "\t" {
        position += 1
      } else if scalar == "\\", ahead(1) == "\n" {
        position += 2
        line += 1
      } else if scalar == "#" {
        while let scalar = current, scalar != "\n" {
          _ = scalar
          position += 1
        }
      } else {
        return
      }
    }
  }

  // MARK: Here-documents

  /// Registers a here-document whose body follows this line, and returns its index in `documents`.
  mutating func addHereDocument(_ delimiter: Word, stripsTabs: Bool) -> Int {
    var text = ""
    var isQuoted = false
    for part in delimiter.parts {
      if case .text(let piece, let quoted) = part {
        text += piece
        isQuoted = isQuoted || quoted
      }
    }
    documents.append(Word())
    pendingDocuments.append(
      PendingDocument(
        number: documents.count - 1, delimiter: text, isQuoted: isQuoted, stripsTabs: stripsTabs))
    return documents.count - 1
  }

  private mutating func readDocuments() throws(SyntaxError) {
    let waiting = pendingDocuments
    pendingDocuments = []
    for request in waiting { documents[request.number] = try document(request) }
  }

  private mutating func document(_ request: PendingDocument) throws(SyntaxError) -> Word {
    var body = String.UnicodeScalarView()
    let delimiter = Array(request.delimiter.unicodeScalars)
    while true {
      guard position < text.count else {
        guard requiresDelimiters else { break }
        throw SyntaxError(
          line: line, message: "Unterminated here-document", isIncomplete: true,
          terminator: .delimiter(request.delimiter, stripsTabs: request.stripsTabs))
      }
      var end = position
      while end < text.count, text[end] != "\n" { end += 1 }
      var content = text[position..<end]
      if request.stripsTabs { content = content.drop { $0 == "\t" } }
      position = min(end + 1, text.count)
      line += 1
      if content.elementsEqual(delimiter) { break }
      body.append(contentsOf: content)
      body.append("\n")
    }
    if request.isQuoted { return Word(parts: [.text(String(body), isQuoted: true)]) }
    var inner = Lexer(String(body))
    inner.depth = depth + 1
    inner.dialect = dialect
    return try inner.documentWord()
  }

  /// Scans a here-document's body as if in double quotes, except that `"` is literal.
  private mutating func documentWord() throws(SyntaxError) -> Word {
    var parts: [Word.Part] = []
    var literal = String.UnicodeScalarView()
    while let scalar = current {
      if scalar == "\\", let after = ahead(1), "$`\\\n".unicodeScalars.contains(after) {
        if after != "\n" { literal.append(after) }
        position += 2
      } else if scalar == "$" || scalar == "`", let part = try expansion(isQuoted: true) {
        if !literal.isEmpty { parts.append(.text(String(literal), isQuoted: true)) }
        literal = .init()
        parts.append(part)
      } else {
        literal.append(scalar)
        position += 1
      }
    }
    if !literal.isEmpty { parts.append(.text(String(literal), isQuoted: true)) }
    return Word(parts: parts)
  }
}
