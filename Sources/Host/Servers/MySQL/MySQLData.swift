import Tree

/// The databases and users of a MySQL server. It runs the statements that manage them, and passes
/// statements about tables to `SQLDatabase`.
struct MySQLData: Hashable, Sendable {
  struct User: Hashable, Sendable {
    let name: String
    var password: String
  }

  /// The state of a connection: its user, selected database and current time.
  struct Session: Sendable {
    let user: String
    var database: String
    let now: String
  }

  private static let systemDatabases = ["information_schema", "mysql", "performance_schema", "sys"]
  var users: [User] = []
  var databases: [String] = []
  private(set) var tables = SQLDatabase()
  private let server: String
  private let identity: Int

  init(server: String, identity: Int) {
    self.server = server
    self.identity = identity
  }

  func has(_ database: String) -> Bool { (databases + Self.systemDatabases).contains(database) }

  /// True if a real server's result could depend on privileges, which are not simulated. That is
  /// never so for root, or for the image's user within its own database.
  func dependsOnPrivileges(_ query: MySQLMessage.Query) -> Bool {
    let words: [SQLToken] = SQLToken.read(query.text, isMySQL: true) ?? []
    if query.user == "root" { return false }
    let userDatabase: String? = users.dropFirst().first?.name == query.user ? databases.first : nil
    let keywords: [Substring] =
      "database databases flush global grant grants revoke schema schemas user".split(
        separator: " ")
    return !query.database.isEmpty && query.database != userDatabase
      || zip([.sign(";")] + words, words).contains { before, word in
        guard case .name(let name) = word, name.prefixed(upTo: ".") != userDatabase else {
          return false
        }
        return before == .name("use") || has(name.prefixed(upTo: "."))
          || keywords.contains(name[...])
      }
  }

  mutating func run(
    _ statement: String, _ session: inout Session
  ) throws(MySQLProblem) -> SQLDatabase.Result {
    guard let words = SQLToken.read(statement, isMySQL: true) else {
      throw .syntax(near: statement.trimmed)
    }
    var reader = SQLReader(words)
    do throws(SQLProblem) {
      if let result = try runAdministrative(&reader, words, &session) { return result }
      let facts = SQLDatabase.Facts(
        user: session.user, database: session.database, version: server, now: session.now,
        isMySQL: true,
        others: [
          "@@server_id": String(identity), "@@version": server, "user()": session.user,
          "current_user()": session.user,
          "database()": session.database.isEmpty ? "NULL" : session.database,
        ])
      var result = try tables.run(statement, facts)
      Self.rename(&result, as: statement)
      return result
    } catch {
      throw MySQLProblem(error, statement: statement, database: session.database)
    }
  }

  /// Runs a statement about databases, users or the schema. Returns nil for any other statement.
  private mutating func runAdministrative(
    _ reader: inout SQLReader, _ words: [SQLToken], _ session: inout Session
  ) throws(SQLProblem) -> SQLDatabase.Result? {
    if reader.consume("use") {
      let name = try reader.name()
      guard has(name) else { throw SQLProblem(name, code: "1049") }
      session.database = name
      return SQLDatabase.Result(tag: "USE \(name)")
    }
    if reader.consume("create", "database") || reader.consume("create", "schema") {
      let mayExist = reader.consume("if", "not", "exists")
      let name = try reader.name()
      if has(name), !mayExist { throw SQLProblem(name, code: "1007") }
      if !has(name) { databases.append(name) }
      return SQLDatabase.Result(tag: "CREATE DATABASE 1")
    }
    if reader.consume("drop", "database") || reader.consume("drop", "schema") {
      let mayBeMissing = reader.consume("if", "exists")
      let name = try reader.name()
      guard databases.contains(name) || mayBeMissing else { throw SQLProblem(name, code: "1008") }
      let count = tables.remove(prefix: name + ".")
      databases.removeAll { $0 == name }
      if session.database == name { session.database = "" }
      return SQLDatabase.Result(tag: "DROP DATABASE \(count)")
    }
    if reader.consume("show", "databases") || reader.consume("show", "schemas") {
      return Self.list("Database", (databases + Self.systemDatabases).sortedByBytes())
    }
    if reader.consume("show", "tables") {
      let name =
        reader.consume("from") || reader.consume("in") ? try reader.name() : session.database
      guard !name.isEmpty else { throw SQLProblem("No database selected", code: "3D000") }
      guard has(name) else { throw SQLProblem(name, code: "1049") }
      let found = tables.tables.map(\.name).filter { $0.hasPrefix(name + ".") }
      return Self.list(
        "Tables_in_\(name)", found.map { String($0.dropFirst(name.count + 1)) }.sortedByBytes())
    }
    if reader.consume("describe") || reader.consume("desc")
      || reader.consume("show", "columns", "from")
    {
      return try describe(&reader, session)
    }
    if let result = try runForUsers(words) { return result }
    return nil
  }

  private static func list(_ title: String, _ names: [String]) -> SQLDatabase.Result {
    SQLDatabase.Result(
      columns: [SQLDatabase.Column(name: title, type: "text")], rows: names.map { [$0] },
      tag: "SELECT \(names.count)")
  }

  private func describe(
    _ reader: inout SQLReader, _ session: Session
  ) throws(SQLProblem) -> SQLDatabase.Result {
    var name = try reader.name()
    if !name.contains(".") { name = session.database + "." + name }
    guard let table = tables.tables.first(where: { $0.name == name }) else {
      throw SQLProblem("relation \"\(name)\" does not exist", code: "42P01", name: name)
    }
    let rows: [[String?]] = table.columns.map { column in
      [
        column.name, column.type + (column.size.isEmpty ? "" : "(\(column.size))"),
        column.isRequired ? "NO" : "YES", column.isKey ? "PRI" : "", nil,
        column.isSerial ? "auto_increment" : "",
      ]
    }
    let titles = ["Field", "Type", "Null", "Key", "Default", "Extra"]
    return SQLDatabase.Result(
      columns: titles.map { SQLDatabase.Column(name: $0, type: "text") }, rows: rows,
      tag: "SELECT \(rows.count)")
  }

  /// Runs statements such as `CREATE USER 'app'@'%' IDENTIFIED BY 'secret'`. Privileges are
  /// ignored.
  private mutating func runForUsers(_ words: [SQLToken]) throws(SQLProblem) -> SQLDatabase.Result? {
    let texts = words.map { $0.text.lowercased() }
    guard texts.count > 1 else { return nil }
    if texts[0] == "grant" || texts[0] == "revoke" || texts[0] == "flush" {
      return SQLDatabase.Result(tag: "OK 0")
    }
    guard texts[1] == "user", ["create", "alter", "drop"].contains(texts[0]) else { return nil }
    let skipped = texts.dropFirst(2).prefix { ["if", "not", "exists"].contains($0) }.count
    guard words.count > 2 + skipped else { return nil }
    let name = words[2 + skipped].text
    let index = users.firstIndex { $0.name == name }
    if texts[0] == "drop" {
      users.removeAll { $0.name == name }
    } else {
      let password = texts.firstIndex(of: "by").map { words[min($0 + 1, words.count - 1)].text }
      if let index {
        guard texts[0] == "alter" || skipped > 0 else { throw SQLProblem(name, code: "1396") }
        if texts[0] == "alter" { users[index].password = password ?? users[index].password }
      } else {
        users.append(User(name: name, password: password ?? ""))
      }
    }
    return SQLDatabase.Result(tag: "OK 0")
  }

  /// Names each computed column after its expression as typed, such as `NOW()`.
  private static func rename(_ result: inout SQLDatabase.Result, as statement: String) {
    let words = statement.split(whereSeparator: \.isWhitespace)
    guard result.rows.count == 1, words.first?.lowercased() == "select" else { return }
    let end = words.firstIndex { $0.lowercased() == "from" }
    let text = words[1..<(end ?? words.count)].joined(separator: " ")
    let items = text.split(separator: ",").map { String($0).trimmed }
    guard items.count == result.columns.count else { return }
    for (index, item) in items.enumerated()
    where item.contains("(") || item.contains("@") || end == nil {
      guard !item.lowercased().contains(" as ") else { continue }
      let column = result.columns[index]
      result.columns[index] = SQLDatabase.Column(
        name: item.filter { $0 != "'" }, type: column.type)
    }
  }

  // MARK: On disk

  /// The SQL statements that recreate all databases, users and tables.
  var dump: String {
    let names = databases.map { "CREATE DATABASE `\($0)`;\n" }
    let accounts = users.map { user in
      "CREATE USER '\(user.name)' IDENTIFIED BY '\(user.password.replacing("'", with: "''"))';\n"
    }
    return (names + accounts).joined() + tables.dump
  }

  mutating func restore(_ dump: String) {
    var session = Session(user: "", database: "", now: "")
    var rest: [String] = []
    for statement in SQLDatabase.statements(dump) {
      if statement.contains("CREATE DATABASE") || statement.contains("CREATE USER") {
        _ = try? run(statement, &session)
      } else {
        rest.append(statement)
      }
    }
    tables.restore(rest.joined(separator: ";"))
  }
}

/// A failed statement, with MySQL's error number and SQLSTATE.
struct MySQLProblem: Error, Hashable, Sendable {
  let number: Int
  let state: String
  let text: String
  private(set) var refusal: DatabaseRefusal?

  init(_ number: Int, _ state: String, _ text: String) {
    self.number = number
    self.state = state
    self.text = text
  }

  static func syntax(near text: String) -> MySQLProblem {
    MySQLProblem(
      1064, "42000",
      "You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '\(text)' at line 1"
    )
  }

  /// Translates an error of `SQLDatabase`, which uses PostgreSQL's codes and messages.
  init(_ problem: SQLProblem, statement: String, database: String) {
    let name: String = problem.name ?? problem.text
    switch problem.code {
    case "42P01":
      self.init(1146, "42S02", "Table '\(name)' doesn't exist")
      refusal = .table(name)
    case "42P07":
      self.init(1050, "42S01", "Table '\(name.split(separator: ".").last ?? "")' already exists")
    case "42703": self.init(1054, "42S22", "Unknown column '\(name)' in 'field list'")
    case "22P02": self.init(1366, "HY000", "Incorrect integer value: '\(name)'")
    case "3D000": self.init(1046, "3D000", problem.text)
    case "1049":
      self.init(1049, "42000", "Unknown database '\(name)'")
      refusal = .database(name)
    case "1007":
      self.init(1007, "HY000", "Can't create database '\(name)'; database exists")
    case "1008":
      self.init(1008, "HY000", "Can't drop database '\(name)'; database doesn't exist")
    case "1396": self.init(1396, "HY000", "Operation CREATE USER failed for '\(name)'@'%'")
    case "0A000": self.init(1235, "42000", problem.text)
    default:
      let hasToken = problem.name != nil
      let rest = statement.firstRange(of: name).map { String(statement[$0.lowerBound...]) } ?? name
      self = .syntax(near: hasToken ? rest : "")
    }
  }
}
