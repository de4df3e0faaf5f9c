import Cluster
import Getopt
import Messages
import Servers
import Shell
import Tree

/// psql, which runs statements from `-c`, `-f`, standard input or a prompt. Each request opens a
/// new connection.
struct PostgresClient: Command {
  let name = "psql"

  private struct Options {
    var host = ""
    var port = "5432"
    var user = "postgres"
    var database = ""
    var password = ""
    var statements: [String] = []
    var showsRowsOnly = false
    var isUnaligned = false
    var listing: Listing?
  }

  /// A backslash command such as `\l`, implemented as a catalog query with its own title and column
  /// headings.
  private struct Listing {
    let commands: [String]
    let title: String
    let headings: [String]
    let statement: String
  }

  private static let listings = [
    Listing(
      commands: ["\\l", "\\list"], title: "List of databases",
      headings: ["Name", "Owner", "Encoding", "Collate", "Ctype"],
      statement: "SELECT * FROM pg_database ORDER BY datname"),
    Listing(
      commands: ["\\d", "\\dt"], title: "List of relations",
      headings: ["Schema", "Name", "Type", "Owner"],
      statement: "SELECT * FROM pg_tables ORDER BY tablename"),
  ]

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    try Exchanges.requireInstalled("postgres", for: name, &system)
    let parsed = Arguments(
      arguments, flags: "tAqwWXlV", values: "hpUdcfvFoP",
      long: [
        "host": "h", "port": "p", "username": "U", "dbname": "d", "command": "c",
        "tuples-only": "t", "no-align": "A", "version": "V", "file": "f", "list": "l",
        "quiet": "q", "no-password": "w", "password": "W", "no-psqlrc": "X", "set": "v",
        "variable": "v", "field-separator": "F", "output": "o", "pset": "P",
      ])
    try ClientOptions.check(parsed, of: name, &system)
    for option in parsed.options where "vFoP".contains(option.letter) {
      system.report(ServerLimitations.option("psql -\(option.letter)"))
    }
    if parsed.has("V") {
      system.print("psql (PostgreSQL) \(Self.version(system))")
      return 0
    }
    let variables = system.session.variables
    var options = Options()
    options.host = parsed["h"] ?? variables["PGHOST"] ?? ""
    options.port = parsed["p"] ?? variables["PGPORT"] ?? "5432"
    let systemUser: String = try Self.defaultUser(&system)
    options.user = parsed["U"] ?? parsed.operands.dropFirst().first ?? systemUser
    options.database =
      parsed["d"] ?? parsed.operands.first ?? variables["PGDATABASE"] ?? options.user
    options.password = variables["PGPASSWORD"] ?? ""
    if options.database.contains("://") || options.database.contains("=") {
      system.report(ServerLimitations.option("psql with a connection string"))
      return 2
    }
    options.showsRowsOnly = parsed.has("t")
    options.isUnaligned = parsed.has("A")
    options.statements = parsed.has("l") ? ["\\l"] : parsed.all("c")
    for file in parsed.all("f") where file != "-" {
      guard let text = try system.find(file).text else {
        throw .exit(1, "psql: error: \(file): No such file or directory")
      }
      options.statements.append(text)
    }
    if options.statements.isEmpty { try system.readInputToEnd() }
    if options.statements.isEmpty, !input.isEmpty { options.statements = [input.text] }
    if parsed.has("l"), parsed["d"] == nil, parsed.operands.isEmpty {
      options.database = "postgres"
    }
    var status: Int32 = try connect(&options, mayAsk: !parsed.has("w"), &system)
    if status != 0 { return status }
    for statement in options.statements { status = try send(statement, options, &system) }
    return options.statements.isEmpty ? try runInteractively(options, &system) : status
  }

  /// libpq's default role: `PGUSER`, or else the name of the system user.
  static func defaultUser(_ system: inout System) throws(Halt) -> String {
    let uid: Int64 = system.fileUser.user
    let accountName: String? = try system.readAccounts().users.first { $0.number == uid }?.name
    return system.session.variables["PGUSER"] ?? accountName ?? String(uid)
  }

  /// Tests the login, and prompts for a password if the server requires one. Returns an exit code.
  private func connect(
    _ options: inout Options, mayAsk: Bool, _ system: inout System
  ) throws(Halt) -> Int32 {
    if options.password.isEmpty, !options.host.isEmpty {
      var request = PostgresMessages()
      request.begin(user: options.user, database: options.database)
      request.add("X", [])
      if case .bytes(let bytes) = try Exchanges.send(
        options.host, options.port, request.bytes, &system)
      {
        // An authentication request with code 3 asks for a cleartext password.
        guard PostgresMessages.read(bytes[...])?.body.last == 3 else {
          return show(bytes, options, &system)
        }
        let prompt: String = "Password for user \(options.user): "
        if mayAsk { options.password = try system.readLine(prompt: prompt) ?? "" }
        if options.password.isEmpty {
          return fail("fe_sendauth: no password supplied", options, &system)
        }
      }
    }
    return try send("", options, &system)
  }

  private func fail(_ reason: String, _ options: Options, _ system: inout System) -> Int32 {
    let server: String =
      options.host.isEmpty
      ? "on socket \"/var/run/postgresql/.s.PGSQL.\(options.port)\""
      : "at \"\(options.host)\", port \(options.port)"
    system.printError("psql: error: connection to server \(server) failed: \(reason)")
    return 2
  }

  static func version(_ system: System) -> String {
    ClientOptions.version("PG_VERSION", system) ?? "17.6"
  }

  private func runInteractively(_ options: Options, _ system: inout System) throws(Halt) -> Int32 {
    system.print("psql (\(Self.version(system)))\nType \"help\" for help.\n")
    var text = ""
    while let line = try system.readLine(
      prompt: options.database + (text.isEmpty ? "=# " : "-# "))
    {
      if ["\\q", "exit", "quit"].contains(line) { return 0 }
      text += line + "\n"
      guard line.hasPrefix("\\") || line.contains(";") else { continue }
      _ = try send(text, options, &system)
      text = ""
    }
    return 0
  }

  private func send(
    _ text: String, _ options: Options, _ system: inout System
  ) throws(Halt) -> Int32 {
    let command = String(text.prefix { $0 != "\n" && $0 != ";" }).withoutBlanks
    if let listing = Self.listings.first(where: { $0.commands.contains(command) }) {
      var options = options
      options.listing = listing
      return try send(listing.statement, options, &system)
    }
    if text.hasPrefix("\\") {
      system.printError(
        Text(
          "psql: \(command) is not simulated. Use \\l, \\dt or \\q.",
          "psql：未模拟 \(command)。可以使用 \\l、\\dt 或 \\q。")[system.context.language])
      return 1
    }
    let host = options.host.isEmpty ? "127.0.0.1" : options.host
    // The whole session: startup, password (`p`), query (`Q`) and terminate (`X`).
    var request = PostgresMessages()
    request.begin(user: options.user, database: options.database)
    request.add("p", options.password.bytes + [0])
    request.add("Q", text.bytes + [0])
    request.add("X", [])
    switch try Exchanges.send(
      host, options.port, request.bytes, &system, isUnixSocket: options.host.isEmpty)
    {
    case .failure(let reason):
      if reason == .unknownName {
        throw .exit(
          2, "psql: error: could not translate host name \"\(host)\" to address: \(reason.rawValue)"
        )
      }
      return fail(
        options.host.isEmpty
          ? "No such file or directory\n\tIs the server running locally and accepting connections on that socket?"
          : "\(reason.rawValue)\n\tIs the server running on that host and accepting TCP/IP connections?",
        options, &system)
    case .bytes(let bytes): return show(bytes, options, &system)
    }
  }

  /// Prints the server's response and returns an exit code. The message types are error (`E`), row
  /// description (`T`), data row (`D`) and command complete (`C`).
  private func show(
    _ bytes: [UInt8], _ options: Options, _ system: inout System
  ) -> Int32 {
    var rest = bytes[...]
    var names: [String] = []
    var isNumeric: [Bool] = []
    var rows: [[String]] = []
    while let (kind, body, more) = PostgresMessages.read(rest) {
      rest = more
      switch kind {
      case UInt8(ascii: "E"):
        let parts = body.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
        let level = parts.first.map { String($0.dropFirst()) } ?? ""
        let message = parts.first { $0.hasPrefix("M") }.map { String($0.dropFirst()) } ?? ""
        guard level == "FATAL" else {
          system.printError("ERROR:  \(message)")
          return 1
        }
        return fail("FATAL:  " + message, options, &system)
      case UInt8(ascii: "T"):
        (names, isNumeric) = PostgresMessages.columns(body)
        if let headings = options.listing?.headings, headings.count == names.count {
          names = headings
        }
        rows = []
      case UInt8(ascii: "D"): rows.append(PostgresMessages.row(body))
      case UInt8(ascii: "C"):
        if names.isEmpty {
          system.print(String(decoding: body.dropLast(), as: UTF8.self))
        } else {
          table(names, isNumeric, rows, options, &system)
        }
        names = []
      default: break
      }
    }
    return 0
  }

  private func table(
    _ names: [String], _ isNumeric: [Bool], _ rows: [[String]], _ options: Options,
    _ system: inout System
  ) {
    if options.isUnaligned {
      if !options.showsRowsOnly { system.print(names.joined(separator: "|")) }
      for row in rows { system.print(row.joined(separator: "|")) }
      if !options.showsRowsOnly { system.print(Self.count(rows)) }
      return
    }
    let widths = names.indices.map { column in
      ([names[column]] + rows.map { $0[column] }).map(\.count).max() ?? 0
    }
    func line(_ cells: [String], _ isHeader: Bool) -> String {
      var text = cells.enumerated().map { column, cell in
        let space = widths[column] - cell.count
        let left: Int = if isHeader { space / 2 } else if isNumeric[column] { space } else { 0 }
        return " " + String(repeating: " ", count: left) + cell
          + String(repeating: " ", count: space - left) + " "
      }.joined(separator: "|")
      if !isHeader { while text.last == " " { text.removeLast() } }
      return text
    }
    if !options.showsRowsOnly {
      if let title = options.listing?.title {
        system.print(title.leftPadded(to: (line(names, true).count + title.count) / 2))
      }
      system.print(line(names, true))
      system.print(widths.map { String(repeating: "-", count: $0 + 2) }.joined(separator: "+"))
    }
    for row in rows { system.print(line(row, false)) }
    system.print(options.showsRowsOnly ? "" : Self.count(rows) + "\n")
  }

  private static func count(_ rows: [[String]]) -> String {
    rows.count == 1 ? "(1 row)" : "(\(rows.count) rows)"
  }
}
