import Cluster
import Getopt
import Servers
import Shell
import Tree

/// The `mysql` and `mariadb` clients, which run statements from `-e`, standard input or a prompt.
/// It also implements `mysqladmin ping`.
struct MySQLClient: Command {
  let name: String

  static let all: [any Command] = ["mysql", "mariadb", "mysqladmin", "mariadb-admin"].map {
    MySQLClient(name: $0)
  }

  private struct Options {
    var host = ""
    var port = "3306"
    var user = "root"
    var password = ""
    var database = ""
    var showsColumnNames = true
    var isTable = false
    /// True when row counts are printed, as in an interactive session.
    var isInteractive = false
  }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    if !system.hasServer("mariadbd") {
      try Exchanges.requireInstalled("mysqld", for: name, &system)
    }
    // `-p` takes a password only if it is attached, as in `-pSECRET`. On its own, it prompts.
    let promptsForPassword = arguments.contains { $0 == "-p" || $0 == "--password" }
    let parsed = Arguments(
      arguments.filter { $0 != "-p" && $0 != "--password" }, flags: "BNstvfAbrV",
      values: "hPupeDS",
      long: [
        "host": "h", "port": "P", "user": "u", "password": "p", "execute": "e", "database": "D",
        "table": "t", "batch": "B", "skip-column-names": "N", "silent": "s", "protocol": "S",
        "socket": "S", "version": "V", "verbose": "v", "force": "f", "raw": "r",
      ])
    try ClientOptions.check(parsed, of: name, &system)
    if parsed.has("V") {
      system.print(banner(system))
      return 0
    }
    var options = Options()
    options.host = parsed["h"] ?? ""
    options.port = parsed["P"] ?? "3306"
    options.user = parsed["u"] ?? (name == "mysqladmin" ? "root" : options.user)
    options.password = parsed["p"] ?? system.session.variables["MYSQL_PWD"] ?? ""
    options.showsColumnNames = !parsed.has("N")
    options.isTable = parsed.has("t") || system.context.isTerminal && !parsed.has("B")
    if parsed["p"] != nil, !name.hasPrefix("mariadb") {
      system.printError(
        "\(name): [Warning] Using a password on the command line interface can be insecure.")
    }
    if promptsForPassword {
      options.password = try system.readLine(prompt: "Enter password: ") ?? ""
    }
    if name.hasSuffix("admin") { return try administer(parsed.operands, options, &system) }
    options.database = parsed["D"] ?? parsed.operands.first ?? ""
    if let text = parsed["e"] { return try send(text, options, &system) }
    try system.readInputToEnd()
    if !input.isEmpty { return try send(input.text, options, &system) }
    options.isInteractive = true
    return try runInteractively(&options, &system)
  }

  private func banner(_ system: System) -> String {
    if let version = ClientOptions.version("MARIADB_VERSION", system) {
      return "\(name) from \(version)-MariaDB, client 15.2 for debian-linux-gnu (x86_64)"
    }
    let version: String = ClientOptions.version("MYSQL_VERSION", system) ?? "8.4.6"
    guard version.hasPrefix("5.") else {
      return "\(name)  Ver \(version) for Linux on x86_64 (MySQL Community Server - GPL)"
    }
    return
      "\(name)  Ver \(name == "mysql" ? "14.14" : "8.42") Distrib \(version), for Linux (x86_64)"
  }

  private func administer(
    _ words: [String], _ options: Options, _ system: inout System
  ) throws(Halt) -> Int32 {
    guard words.first == "ping" else {
      let realCommands: String =
        "create debug drop extended-status kill password processlist refresh reload shutdown status variables version"
      if let word = words.first,
        word.hasPrefix("flush-") || realCommands.split(separator: " ").contains(word[...])
      {
        system.report(ServerLimitations.option("\(name) \(word)"))
        return 1
      }
      throw .exit(1, "mysqladmin: Unknown command: '\(words.first ?? "")'")
    }
    let answers = try ask("select 1", options, &system)
    guard answers != nil else { return 1 }
    system.print("mysqld is alive")
    return 0
  }

  private func runInteractively(_ options: inout Options, _ system: inout System) throws(Halt)
    -> Int32
  {
    guard let first = try ask("select @@version", options, &system) else { return 1 }
    switch first.first {
    case .failure(let number, let state, let text)?:
      system.printError("ERROR \(number) (\(state)): \(text)")
      return 1
    case .table(_, let rows)?:
      system.print(
        "Welcome to the MySQL monitor.  Commands end with ; or \\g.\nServer version: \(rows.first?.first.flatMap { $0 } ?? "")\n\nType 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n"
      )
    default: break
    }
    var text = ""
    let database = options.database.isEmpty ? "(none)" : options.database
    let prompt = name == "mariadb" ? "MariaDB [\(database)]> " : "mysql> "
    while let line = try system.readLine(prompt: text.isEmpty ? prompt : "    -> ") {
      let words = line.split(separator: " ").map { $0.filter { $0 != ";" } }
      if text.isEmpty, ["exit", "quit", "\\q"].contains(words.first ?? "") { break }
      text += line + "\n"
      let choosesDatabase = words.count == 2 && words[0].lowercased() == "use"
      guard line.contains(";") || line.hasSuffix("\\G") || choosesDatabase else { continue }
      let status = try send(text, options, &system)
      if choosesDatabase, status == 0 { options.database = words[1].filter { $0 != "`" } }
      text = ""
    }
    system.print("Bye")
    return 0
  }

  // MARK: Queries and results

  /// Sends statements and returns their results. Prints an error and returns nil if it cannot
  /// connect.
  private func ask(
    _ text: String, _ options: Options, _ system: inout System
  ) throws(Halt) -> [MySQLMessage.Response]? {
    let host = options.host.isEmpty || options.host == "localhost" ? "127.0.0.1" : options.host
    let question = MySQLMessage.Query(
      user: options.user, password: options.password, database: options.database, text: text)
    switch try Exchanges.send(
      host, options.port, question.bytes, &system, isReadinessCheck: name.hasSuffix("admin"),
      isUnixSocket: options.host.isEmpty)
    {
    case .bytes(let bytes): return MySQLMessage.answers(in: bytes)
    case .failure(let reason):
      let isUnknown = reason == .unknownName
      let message =
        if isUnknown {
          "ERROR 2005 (HY000): Unknown MySQL server host '\(host)' (-2)"
        } else if options.host.isEmpty {
          "ERROR 2002 (HY000): Can't connect to local MySQL server through socket '/var/run/mysqld/mysqld.sock' (2)"
        } else {
          "ERROR 2003 (HY000): Can't connect to MySQL server on '\(host):\(options.port)' (\(reason == .refused ? 111 : 110))"
        }
      system.printError(message)
      return nil
    }
  }

  private func send(
    _ text: String, _ options: Options, _ system: inout System
  ) throws(Halt) -> Int32 {
    guard let answers = try ask(text, options, &system) else { return 1 }
    let isUse = text.lowercased().hasPrefix("use ")
    for answer in answers {
      switch answer {
      case .failure(let number, let state, let text):
        // Error 1045 is "Access denied", which belongs to no line.
        let location = options.isInteractive || number == 1045 ? "" : " at line 1"
        system.printError("ERROR \(number) (\(state))\(location): \(text)")
        return 1
      case .done(let count) where options.isInteractive:
        let noun = count == 1 ? "row" : "rows"
        system.print(
          isUse ? "Database changed" : "Query OK, \(count) \(noun) affected (0.01 sec)\n")
      case .done: break
      case .table(let columns, let rows):
        if !rows.isEmpty { show(columns, rows, options, &system) }
        guard options.isInteractive else { continue }
        let noun = rows.count == 1 ? "row" : "rows"
        system.print(
          rows.isEmpty ? "Empty set (0.00 sec)\n" : "\(rows.count) \(noun) in set (0.00 sec)\n")
      }
    }
    return 0
  }

  private func show(
    _ columns: [(name: String, isNumber: Bool)], _ rows: [[String?]], _ options: Options,
    _ system: inout System
  ) {
    let cells = rows.map { $0.map { $0 ?? "NULL" } }
    guard options.isTable else {
      if options.showsColumnNames { system.print(columns.map(\.name).joined(separator: "\t")) }
      for row in cells { system.print(row.joined(separator: "\t")) }
      return
    }
    let widths = columns.indices.map { column in
      ((options.showsColumnNames ? [columns[column].name] : []) + cells.map { $0[column] }).map {
        $0.unicodeScalars.count
      }.max() ?? 0
    }
    let rule = "+" + widths.map { String(repeating: "-", count: $0 + 2) + "+" }.joined()
    func line(_ row: [String], isHeader: Bool) -> String {
      "|"
        + row.indices.map { column in
          let isRight = columns[column].isNumber && !isHeader
          let text =
            isRight
            ? row[column].leftPadded(to: widths[column])
            : row[column].rightPadded(to: widths[column])
          return " \(text) |"
        }.joined()
    }
    system.print(rule)
    if options.showsColumnNames {
      system.print(line(columns.map(\.name), isHeader: true))
      system.print(rule)
    }
    for row in cells { system.print(line(row, isHeader: false)) }
    system.print(rule)
  }
}
