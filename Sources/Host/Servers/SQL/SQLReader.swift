/// A token of a SQL statement.
enum SQLToken: Hashable, Sendable {
  /// A keyword or a name, in lower case unless it was quoted.
  case name(String)
  case text(String)
  case number(String)
  case sign(String)

  /// Splits a statement into tokens. Returns nil if a quote is not closed.
  /// - Parameter isMySQL: True if double quotes delimit a string instead of an identifier.
  static func read(_ statement: String, isMySQL: Bool = false) -> [SQLToken]? {
    var words: [SQLToken] = []
    var rest = statement.unicodeScalars[...]
    while let first = rest.first {
      switch first {
      case " ", "\n", "\t", "\r": rest.removeFirst()
      case "'", "\"", "`":
        rest.removeFirst()
        var text = ""
        while true {
          guard let next = rest.popFirst() else { return nil }
          if next == first {
            // A doubled quote is an escaped quote character.
            guard rest.first == first else { break }
            rest.removeFirst()
          }
          text.unicodeScalars.append(next)
        }
        words.append(first == "'" || isMySQL && first == "\"" ? .text(text) : .name(text))
      case "0"..."9":
        let digits = rest.prefix { ("0"..."9").contains($0) || $0 == "." }
        words.append(.number(String(digits)))
        rest = rest.dropFirst(digits.count)
      case "a"..."z", "A"..."Z", "_":
        let letters = rest.prefix {
          ("a"..."z").contains($0) || ("A"..."Z").contains($0) || ("0"..."9").contains($0)
            || $0 == "_" || $0 == "."
        }
        words.append(.name(String(letters).lowercased()))
        rest = rest.dropFirst(letters.count)
      default:
        let two = String(rest.prefix(2))
        let sign = ["<=", ">=", "<>", "!=", "--", "::"].contains(two) ? two : String(first)
        if sign == "--" {
          rest = rest.drop { $0 != "\n" }
          continue
        }
        words.append(.sign(sign))
        rest = rest.dropFirst(sign.unicodeScalars.count)
      }
    }
    return words
  }

  /// The token's text, without quotes.
  var text: String {
    switch self {
    case .name(let text), .text(let text), .number(let text), .sign(let text): text
    }
  }
}

/// A failed statement, with PostgreSQL's message and SQLSTATE.
struct SQLProblem: Error, Hashable, Sendable {
  let code: String
  let text: String

  /// The table, column, value or token that it is about.
  let name: String?

  init(_ text: String, code: String = "42601", name: String? = nil) {
    self.name = name
    self.text = text
    self.code = code
  }
}

/// A cursor over the tokens of a statement.
struct SQLReader {
  private(set) var rest: ArraySlice<SQLToken>
  /// The default database for unqualified table names; nil if there is only one database.
  private let schema: String?
  private let now: String
  var hasSchemas: Bool { schema != nil }

  init(_ words: [SQLToken], schema: String? = nil, now: String = "") {
    rest = words[...]
    self.schema = schema
    self.now = now
  }

  var isAtEnd: Bool { rest.isEmpty }

  /// Consumes these keywords or operators if they come next, in this order.
  mutating func consume(_ words: String...) -> Bool {
    guard rest.count >= words.count,
      zip(rest, words).allSatisfy({ $0 == .name($1) || $0 == .sign($1) })
    else { return false }
    rest = rest.dropFirst(words.count)
    return true
  }

  mutating func skip() { rest = rest.dropFirst() }

  func syntaxError() -> SQLProblem {
    SQLProblem(
      rest.first.map { "syntax error at or near \"\($0.text)\"" } ?? "syntax error at end of input",
      name: rest.first?.text)
  }

  mutating func expect(_ word: String) throws(SQLProblem) {
    if !consume(word) { throw syntaxError() }
  }

  mutating func name() throws(SQLProblem) -> String {
    guard case .name(let name)? = rest.first else { throw syntaxError() }
    rest = rest.dropFirst()
    return name.hasPrefix("public.") ? String(name.dropFirst(7)) : name
  }

  /// Reads a table name, and qualifies it with the default database if there is one.
  mutating func table() throws(SQLProblem) -> String {
    var name = try name()
    if consume(".") { name += "." + (try self.name()) }
    guard let schema, !name.contains(".") else { return name }
    guard !schema.isEmpty else { throw SQLProblem("No database selected", code: "3D000") }
    return schema + "." + name
  }

  /// A literal; nil for NULL.
  mutating func value() throws(SQLProblem) -> String? {
    if consume("now", "(", ")") || consume("current_timestamp") { return now }
    if consume("null") || consume("default") { return nil }
    if consume("true") { return "t" }
    if consume("false") { return "f" }
    let isNegative = consume("-")
    switch rest.first {
    case .text(let text)?, .number(let text)?:
      rest = rest.dropFirst()
      return (isNegative ? "-" : "") + text
    default: throw syntaxError()
    }
  }
}
