import Tree

/// A small in-memory SQL engine, shared by PostgreSQL and MySQL. It runs the simplest forms of each
/// statement, stores every value as a string, and reports errors as PostgreSQL does.
struct SQLDatabase: Hashable, Sendable {
  struct Column: Hashable, Sendable {
    let name: String
    let type: String
    /// The size in brackets after the type: `250` of `varchar(250)`.
    var size = ""
    var isKey = false
    var isRequired = false
    /// True if a row without a value gets the next number (`serial`, `AUTO_INCREMENT`).
    var isSerial = false
    var isNumber: Bool {
      ["int", "integer", "bigint", "smallint", "serial", "bigserial", "numeric"].contains(type)
    }

    /// The column as written in `CREATE TABLE`.
    fileprivate var definition: String {
      var text: String = "\"\(name)\" \(type)"
      if !size.isEmpty { text += "(\(size))" }
      if isKey {
        text += " PRIMARY KEY"
      } else if isRequired {
        text += " NOT NULL"
      }
      if isSerial, !type.hasSuffix("serial") { text += " AUTO_INCREMENT" }
      return text
    }
  }

  struct Table: Hashable, Sendable {
    let name: String
    var columns: [Column]
    var rows: [[String?]] = []
    var nextNumber = 1
  }

  /// A statement's result. `tag` is PostgreSQL's command tag, such as `INSERT 0 1`.
  struct Result: Hashable, Sendable {
    var columns: [Column] = []
    var rows: [[String?]] = []
    let tag: String
  }

  private(set) var tables: [Table] = []

  /// Builds the system catalogs `pg_database` and `pg_tables`.
  func systemCatalogs(_ facts: Facts) -> SQLDatabase {
    func table(_ name: String, _ columns: [String], _ rows: [[String?]]) -> Table {
      Table(name: name, columns: columns.map { Column(name: $0, type: "text") }, rows: rows)
    }
    let names: [String] = facts.databases.sortedByBytes()
    return SQLDatabase(tables: [
      table(
        "pg_database", ["datname", "datdba", "encoding", "datcollate", "datctype"],
        names.map { [$0, facts.user, "UTF8", "en_US.utf8", "en_US.utf8"] }),
      table(
        "pg_tables", ["schemaname", "tablename", "tabletype", "tableowner"],
        tables.map { ["public", $0.name, "table", facts.user] }),
    ])
  }

  /// Facts about the server that statements can query.
  struct Facts: Sendable {
    let user: String
    let database: String
    let version: String
    let now: String
    /// The names for `pg_database`.
    var databases: [String] = []
    var isMySQL = false
    /// Other values that statements can select, keyed by expression, such as `@@server_id`.
    var others: [String: String] = [:]
  }

  static let unsupportedMessage =
    "this statement is not simulated"

  mutating func run(_ statement: String, _ facts: Facts) throws(SQLProblem) -> Result {
    guard let words = SQLToken.read(statement, isMySQL: facts.isMySQL) else {
      throw SQLProblem("unterminated quoted string")
    }
    var reader = SQLReader(words, schema: facts.isMySQL ? facts.database : nil, now: facts.now)
    let result: Result
    if reader.consume("select") {
      result = try select(&reader, facts)
    } else if reader.consume("insert", "into") {
      result = try insert(&reader)
    } else if reader.consume("update") {
      result = try update(&reader)
    } else if reader.consume("delete", "from") {
      result = try delete(&reader)
    } else if reader.consume("create", "table") {
      result = try create(&reader)
    } else if reader.consume("drop", "table") {
      result = try drop(&reader)
    } else if reader.consume("begin") || reader.consume("commit") || reader.consume("set") {
      return Result(tag: words[0].text.uppercased())
    } else {
      let known = [
        "create", "alter", "grant", "truncate", "with", "explain", "show", "copy", "table",
      ]
      guard let first = words.first, case .name(let name) = first, known.contains(name) else {
        throw reader.syntaxError()
      }
      throw SQLProblem(Self.unsupportedMessage, code: "0A000")
    }
    guard reader.isAtEnd else { throw reader.syntaxError() }
    return result
  }

  // MARK: Tables

  private mutating func create(_ reader: inout SQLReader) throws(SQLProblem) -> Result {
    let mayExist = reader.consume("if", "not", "exists")
    let name = try reader.table()
    try reader.expect("(")
    var columns: [Column] = []
    repeat {
      let name = try reader.name()
      if Self.constraints.contains(name) || reader.hasSchemas && Self.indexes.contains(name) {
        let named = Self.rest(of: &reader)
        guard name == "primary" else { continue }
        for index in columns.indices where named.contains(.name(columns[index].name)) {
          columns[index].isKey = true
          columns[index].isRequired = true
        }
        continue
      }
      var column = Column(name: name, type: try reader.name())
      if reader.consume("(") {
        while let next = reader.rest.first, next != .sign(")") {
          column.size += next.text
          _ = reader.consume(next.text) || (try? reader.value()) != nil
        }
        try reader.expect(")")
      }
      // Other column constraints are accepted and ignored.
      let words = Self.rest(of: &reader)
      column.isKey = words.contains(.name("primary"))
      column.isRequired = column.isKey || words.contains(.name("not"))
      column.isSerial = column.type.hasSuffix("serial") || words.contains(.name("auto_increment"))
      columns.append(column)
    } while reader.consume(",")
    try reader.expect(")")
    // `ENGINE=InnoDB` and the like.
    if reader.rest.first == .name("engine") { _ = Self.rest(of: &reader) }
    if tables.contains(where: { $0.name == name }) {
      if mayExist { return Result(tag: "CREATE TABLE") }
      throw SQLProblem("relation \"\(name)\" already exists", code: "42P07", name: name)
    }
    tables.append(Table(name: name, columns: columns))
    return Result(tag: "CREATE TABLE")
  }

  /// Keywords that begin a table constraint instead of a column.
  private static let constraints = ["primary", "unique", "constraint", "foreign", "check"]
  /// Keywords that begin a constraint only in MySQL; elsewhere they are ordinary names.
  private static let indexes = ["key", "index"]

  /// Consumes the tokens up to the next comma or closing parenthesis at this nesting level.
  static func rest(of reader: inout SQLReader) -> [SQLToken] {
    var words: [SQLToken] = []
    var depth: Int = 0
    while let next = reader.rest.first, depth > 0 || next != .sign(",") && next != .sign(")") {
      if next == .sign("(") { depth += 1 }
      if next == .sign(")") { depth -= 1 }
      words.append(next)
      reader.skip()
    }
    return words
  }

  private mutating func drop(_ reader: inout SQLReader) throws(SQLProblem) -> Result {
    let mayBeMissing = reader.consume("if", "exists")
    let name = try reader.table()
    guard let index = tables.firstIndex(where: { $0.name == name }) else {
      if mayBeMissing { return Result(tag: "DROP TABLE") }
      throw SQLProblem("table \"\(name)\" does not exist", code: "42P01", name: name)
    }
    tables.remove(at: index)
    return Result(tag: "DROP TABLE")
  }

  func tableIndex(of name: String) throws(SQLProblem) -> Int {
    guard let index = tables.firstIndex(where: { $0.name == name }) else {
      throw SQLProblem("relation \"\(name)\" does not exist", code: "42P01", name: name)
    }
    return index
  }

  func column(_ name: String, of table: Table) throws(SQLProblem) -> Int {
    guard let index = table.columns.firstIndex(where: { $0.name == name }) else {
      throw SQLProblem("column \"\(name)\" does not exist", code: "42703", name: name)
    }
    return index
  }

  // MARK: Rows

  private mutating func insert(_ reader: inout SQLReader) throws(SQLProblem) -> Result {
    let index = try tableIndex(of: try reader.table())
    var table = tables[index]
    var targets = Array(table.columns.indices)
    if reader.consume("(") {
      targets = []
      repeat { targets.append(try column(try reader.name(), of: table)) } while reader.consume(",")
      try reader.expect(")")
    }
    try reader.expect("values")
    var count = 0
    repeat {
      try reader.expect("(")
      var values: [String?] = []
      repeat { values.append(try reader.value()) } while reader.consume(",")
      try reader.expect(")")
      guard values.count <= targets.count else {
        throw SQLProblem("INSERT has more expressions than target columns")
      }
      var row = [String?](repeating: nil, count: table.columns.count)
      for (target, value) in zip(targets, values) {
        if let value, table.columns[target].isNumber, Int(value) == nil, !value.contains(".") {
          throw SQLProblem(
            "invalid input syntax for type integer: \"\(value)\"", code: "22P02", name: value)
        }
        row[target] = value
      }
      for target in table.columns.indices where table.columns[target].isSerial && row[target] == nil
      {
        row[target] = "\(table.nextNumber)"
        table.nextNumber += 1
      }
      table.rows.append(row)
      count += 1
    } while reader.consume(",")
    tables[index] = table
    return Result(tag: "INSERT 0 \(count)")
  }

  private mutating func update(_ reader: inout SQLReader) throws(SQLProblem) -> Result {
    let index = try tableIndex(of: try reader.table())
    try reader.expect("set")
    var changes: [(Int, String?)] = []
    repeat {
      let target = try column(try reader.name(), of: tables[index])
      try reader.expect("=")
      changes.append((target, try reader.value()))
    } while reader.consume(",")
    let condition = try condition(&reader, tables[index])
    var count = 0
    for row in tables[index].rows.indices where condition(tables[index].rows[row]) {
      for (target, value) in changes { tables[index].rows[row][target] = value }
      count += 1
    }
    return Result(tag: "UPDATE \(count)")
  }

  private mutating func delete(_ reader: inout SQLReader) throws(SQLProblem) -> Result {
    let index = try tableIndex(of: try reader.table())
    let condition = try condition(&reader, tables[index])
    let before = tables[index].rows.count
    tables[index].rows.removeAll(where: condition)
    return Result(tag: "DELETE \(before - tables[index].rows.count)")
  }

  /// Parses an optional clause such as `WHERE a = 1 AND b <> 'x'` into a predicate on rows.
  func condition(
    _ reader: inout SQLReader, _ table: Table
  ) throws(SQLProblem) -> ([String?]) -> Bool {
    var tests: [(Int, String, String?)] = []
    if reader.consume("where") {
      repeat {
        let target = try column(try reader.name(), of: table)
        let sign = ["=", "<>", "!=", "<=", ">=", "<", ">", "like"].first { reader.consume($0) }
        guard let sign else { throw reader.syntaxError() }
        tests.append((target, sign, try reader.value()))
      } while reader.consume("and")
    }
    return { row in
      tests.allSatisfy { target, sign, operand in
        guard let value = row[target], let operand else { return false }
        return Self.holds(value, sign, operand)
      }
    }
  }

  static func holds(_ left: String, _ sign: String, _ right: String) -> Bool {
    if sign == "like" {
      let core = right.filter { $0 != "%" }
      return switch (right.hasPrefix("%"), right.hasSuffix("%")) {
      case (true, true): left.contains(core)
      case (true, false): left.hasSuffix(core)
      case (false, true): left.hasPrefix(core)
      case (false, false): left == right
      }
    }
    let order: Int = compare(left, right)
    return switch sign {
    case "=": order == 0
    case "<>", "!=": order != 0
    case "<": order < 0
    case ">": order > 0
    case "<=": order <= 0
    default: order >= 0
    }
  }

  /// Returns -1, 0 or 1. Two integers compare numerically, and other values compare as strings.
  private static func compare(_ left: String, _ right: String) -> Int {
    if let leftNumber = Int(left), let rightNumber = Int(right) {
      if leftNumber == rightNumber { return 0 }
      return leftNumber < rightNumber ? -1 : 1
    }
    if left == right { return 0 }
    return left.precedes(right) ? -1 : 1
  }

  /// Drops the tables whose names start with `prefix`, and returns their number.
  mutating func remove(prefix: String) -> Int {
    let before = tables.count
    tables.removeAll { $0.name.hasPrefix(prefix) }
    return before - tables.count
  }

  // MARK: On disk

  /// The SQL statements that recreate all tables.
  var dump: String {
    tables.map { table in
      let columns = table.columns.map(\.definition).joined(separator: ", ")
      let rows = table.rows.map { row in
        "INSERT INTO \"\(table.name)\" VALUES ("
          + row.map { $0.map { "'\($0.replacing("'", with: "''"))'" } ?? "NULL" }.joined(
            separator: ", ")
          + ");\n"
      }
      return "CREATE TABLE \"\(table.name)\" (\(columns));\n" + rows.joined()
    }.joined()
  }

  mutating func restore(_ dump: String) {
    let facts = Facts(user: "", database: "", version: "", now: "")
    for statement in Self.statements(dump) { _ = try? run(statement, facts) }
    for index in tables.indices { tables[index].nextNumber = tables[index].rows.count + 1 }
  }

  /// Splits a script at the semicolons that are outside quotes.
  static func statements(_ text: String) -> [String] {
    var result: [String] = []
    var current: String = ""
    var quote: Unicode.Scalar? = nil
    for scalar in text.unicodeScalars {
      if let open = quote {
        if scalar == open { quote = nil }
      } else if scalar == "'" || scalar == "\"" || scalar == "`" {
        quote = scalar
      } else if scalar == ";" {
        result.append(current)
        current = ""
        continue
      }
      current.unicodeScalars.append(scalar)
    }
    return (result + [current]).filter { $0.contains { !$0.isWhitespace } }
  }
}
