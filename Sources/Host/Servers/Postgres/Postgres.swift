import Files
import Messages
import Tree

/// PostgreSQL, together with the entrypoint script of its image. The first start requires a
/// password. The server stores its tables in `PGDATA` and speaks version 3 of the wire protocol.
struct Postgres: DatabaseServer {
  /// The databases that have been written to, by name.
  private var databases: [String: SQLDatabase] = [:]
  /// The database of the latest query.
  private var latest: String?
  private let folder: String
  private var user: String
  /// The name of the database (`POSTGRES_DB`).
  private var name: String
  private var password: String
  private var trustsAll: Bool
  private let version: String
  let account: FileUser?
  private var isRestored: Bool = false
  private var sessions: [UInt64: (user: String, database: String, isAdmitted: Bool)] = [:]

  static var isStateful: Bool { true }
  var memory: Int64 { 40 << 20 }
  var catalog: DatabaseCatalog {
    let current: String = latest ?? name
    var catalog = DatabaseCatalog(
      product: .postgres, folder: folder, accounts: [(user, password)],
      databases: name == "postgres" ? [name] : [name, "postgres"],
      tables: databases[current]?.tables.map(\.name) ?? [], isRestored: isRestored)
    for other in openDatabases where other != current {
      catalog.otherTables += databases[other]?.tables.map { ($0.name, other) } ?? []
    }
    return catalog
  }

  /// The databases that accept connections.
  private var openDatabases: [String] { [name] + ["postgres", "template1"].filter { $0 != name } }

  private func file(of database: String) -> String {
    folder + (database == name ? "/base/tables.sql" : "/base/\(database).sql")
  }

  init(_ host: inout ServerHost) throws(ServerHalt) {
    version = host.variables["PG_VERSION"].map { $0.prefixed(upTo: "-") } ?? "17.6"
    if ["--version", "-V"].contains(host.arguments.dropFirst().first) {
      host.print("postgres (PostgreSQL) \(version)")
      throw .exit(0)
    }
    folder = host.variables["PGDATA"] ?? "/var/lib/postgresql/data"
    user = host.variables["POSTGRES_USER"] ?? "postgres"
    name = host.variables["POSTGRES_DB"] ?? user
    let file = host.variables["POSTGRES_PASSWORD_FILE"].flatMap { try? host.read($0) }
    password = host.variables["POSTGRES_PASSWORD"] ?? file?.trimmingNewlines ?? ""
    trustsAll = host.variables["POSTGRES_HOST_AUTH_METHOD"] == "trust"
    account = host.dropPrivileges(to: "postgres", owning: folder)
    if host.user == 0, host.files.account("postgres") != nil {
      host.print(
        host.isFromEntrypoint
          ? "error: failed switching to 'postgres': operation not permitted" : Self.refusesRoot,
        isError: true)
      host.failure = .setting(
        .arguments,
        Text(
          "runs PostgreSQL as root, which it refuses, and \(host.isFromEntrypoint ? "the image's entrypoint may not switch users" : "the command bypasses the image's entrypoint, which switches users")",
          "以 root 运行 PostgreSQL 而被拒绝，\(host.isFromEntrypoint ? "镜像的入口脚本又缺少切换用户所需的 capabilities" : "该命令绕过了负责切换用户的入口脚本")"
        ),
        fix: Text(
          "\(host.isFromEntrypoint ? "Add the capabilities SETUID and SETGID" : "Pass only arguments"), or run it as the user postgres",
          "\(host.isFromEntrypoint ? "加上 SETUID 和 SETGID" : "只传参数")，或以 postgres 用户运行"))
      throw .exit(1)
    }
    if host.files.entry(at: folder + "/PG_VERSION") == nil {
      try refuseOlderLayout(&host)
      try initializeDatabase(&host)
    } else {
      host.print(
        "\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n")
      isRestored = true
      try restore(&host)
    }
    let (address, port) = Self.listenAddress(&host)
    log("starting PostgreSQL \(version) on x86_64-pc-linux-gnu, 64-bit", &host)
    try host.open(
      port, on: address,
      "LOG:  could not bind IPv4 address \"\(address)\": Address already in use")
    log("listening on IPv4 address \"\(address)\", port \(port)", &host)
    log("database system is ready to accept connections", &host)
  }

  /// `17`, or `9.6` before version 10.
  private var major: String {
    version.split(separator: ".").prefix(version.hasPrefix("9.") ? 2 : 1).joined(separator: ".")
  }

  /// From version 18 on, the entrypoint script refuses to ignore data or a mount where older images kept theirs.
  private func refuseOlderLayout(_ host: inout ServerHost) throws(ServerHalt) {
    let home: String = "/var/lib/postgresql"
    guard host.isFromEntrypoint, folder == "\(home)/\(major)/docker" else { return }
    var found: [String] =
      ([home, home + "/data"] + host.files.list(home).map { "\(home)/\($0)/docker" })
      .filter { host.files.entry(at: $0 + "/PG_VERSION") != nil }
    if found.isEmpty, Int(major) ?? 0 >= 18,
      host.files.view.mounts.contains(where: { $0.point == home + "/data" })
    {
      found = [home + "/data (unused mount/volume)"]
    }
    guard !found.isEmpty else { return }
    host.print(
      """
      Error: in 18+, these Docker images are configured to store database data in a
             format which is compatible with "pg_ctlcluster" (specifically, using
             major-version-specific directory names).

             Counter to that, there appears to be PostgreSQL data in:
               \(found.joined(separator: " "))

             The suggested container configuration for 18+ is to place a single mount
             at /var/lib/postgresql which will then place PostgreSQL data in a
             subdirectory.
      """, isError: true)
    host.failure = .setting(
      .image,
      Text(
        "has data or a mount in the layout of PostgreSQL 17, but version \(major) uses \(folder)",
        "的数据或挂载沿用了 PostgreSQL 17 的目录结构，但版本 \(major) 使用 \(folder)"),
      fix: Text(
        "Mount the volume at /var/lib/postgresql, or use the image's earlier version for existing data",
        "把卷挂载到 /var/lib/postgresql；已有数据则请继续使用旧版本的镜像"))
    throw .exit(1)
  }

  /// The address and port that the server's options select. Other options get a note.
  private static func listenAddress(_ host: inout ServerHost) -> (address: String, port: UInt16) {
    var address: String = "0.0.0.0"
    var port: UInt16 = host.variables["PGPORT"].flatMap { UInt16($0) } ?? 5432
    var words: ArraySlice<String> = host.arguments.dropFirst()
    while let word = words.popFirst() {
      let value: String = word.count == 2 ? words.popFirst() ?? "" : String(word.dropFirst(2))
      let setting: String = ["-p": "port=", "-h": "listen_addresses="][word, default: ""] + value
      let settingValue = String(setting.drop { $0 != "=" }.dropFirst())
      switch setting.prefixed(upTo: "=") {
      case "port": port = UInt16(settingValue) ?? port
      case "listen_addresses": if ServerHost.isLoopback(settingValue) { address = "127.0.0.1" }
      case let name:
        host.report(ServerLimitations.setting("postgres " + (word == "-c" ? "-c " + name : word)))
      }
    }
    return (address, port)
  }

  /// Opens an existing database, whose superuser is the one that it was created with.
  private mutating func restore(_ host: inout ServerHost) throws(ServerHalt) {
    let created: String = ((try? host.read(folder + "/PG_VERSION")) ?? "").trimmingNewlines
    guard created.isEmpty || created == major else {
      host.print(
        "FATAL:  database files are incompatible with server\nDETAIL:  The data directory was initialized by PostgreSQL version \(created), which is not compatible with this version \(version).",
        isError: true)
      host.failure = .setting(
        .image,
        Text(
          "runs PostgreSQL \(major), but version \(created) initialized the data in \(folder)",
          "运行的是 PostgreSQL \(major)，但 \(folder) 中的数据是版本 \(created) 初始化的"),
        fix: Text(
          "Use postgres:\(created), or dump the data and restore it into a new volume",
          "改用 postgres:\(created)，或先导出数据再恢复到新的卷中"))
      throw .exit(1)
    }
    restoreAccount(&host)
    for database in openDatabases {
      databases[database, default: SQLDatabase()].restore(
        (try? host.read(file(of: database))) ?? "")
    }
  }

  private mutating func restoreAccount(_ host: inout ServerHost) {
    let stored: [String] = ((try? host.read(folder + "/base/pg_authid")) ?? "")
      .split(separator: "\n", maxSplits: 3, omittingEmptySubsequences: false).map(String.init)
    guard stored.count == 4 else { return }
    if user != stored[0] {
      host.ignoredVariable = "POSTGRES_USER"
    } else if !password.isEmpty, password != stored[3] {
      host.ignoredVariable = "POSTGRES_PASSWORD"
    }
    user = stored[0]
    name = stored[1]
    trustsAll = stored[2] == "trust"
    password = stored[3]
  }

  private mutating func initializeDatabase(_ host: inout ServerHost) throws(ServerHalt) {
    guard !password.isEmpty || trustsAll else {
      host.print(Self.needsPassword, isError: true)
      host.failure = .variable("POSTGRES_PASSWORD")
      if let path = host.variables["POSTGRES_PASSWORD_FILE"],
        host.files.entry(at: path)?.isFolder != false
      {
        host.failToOpen(path)
      }
      throw .exit(1)
    }
    if !host.files.list(folder).isEmpty {
      host.print(
        "initdb: error: directory \"\(folder)\" exists but is not empty\ninitdb: hint: If you want to create a new database system, either remove or empty the directory \"\(folder)\" or run initdb with an argument other than \"\(folder)\".",
        isError: true)
      let entry: String = (try? host.names(in: folder))?.first ?? "…"
      host.failure = .setting(
        .file(folder),
        Text(
          "runs initdb, but \(folder) holds \(entry), and PGDATA must be empty",
          "要运行 initdb，但 \(folder) 中有 \(entry)，而 PGDATA 必须是空目录"),
        fix: Text(
          "Set PGDATA to a subdirectory, such as \(folder)/pgdata",
          "把 PGDATA 设为子目录，例如 \(folder)/pgdata"))
      throw .exit(1)
    }
    do throws(FileProblem) {
      host.files.makeFolders(FilePath.split(folder).folder)
      try host.makeFolder(folder)
      try host.write(folder + "/PG_VERSION", major + "\n")
      try host.makeFolder(folder + "/base")
      try host.write(
        folder + "/base/pg_authid",
        [user, name, trustsAll ? "trust" : "password", password].joined(separator: "\n"))
    } catch {
      host.print(
        "initdb: error: could not access directory \"\(folder)\": \(error.text)", isError: true)
      host.failure = .write(folder, error, host.files.user)
      throw .exit(1)
    }
    for statement in host.initializationStatements() {
      var ignored = PostgresMessages()
      let notes: Int = host.limitations.count
      // A real error ends the script, but a limit of the simulation does not.
      if !query(statement, in: name, &ignored, &host), host.limitations.count == notes {
        host.rejectInitialization(statement)
        throw .exit(3)
      }
    }
    host.print(
      """
      The files belonging to this database system will be owned by user "postgres".
      This user must also own the server process.

      """)
    host.initialize()
    host.print(
      """
      Success. You can now start the database server using:

          pg_ctl -D \(folder) -l logfile start


      PostgreSQL init process complete; ready for start up.

      """)
  }

  private static let refusesRoot = """
    "root" execution of the PostgreSQL server is not permitted.
    The server must be started under an unprivileged user ID to prevent
    possible system security compromise.  See the documentation for
    more information on how to properly start the server.
    """

  /// The error of the image's script when no password is set.
  private static let needsPassword = """
    Error: Database is uninitialized and superuser password is not specified.
           You must specify POSTGRES_PASSWORD to a non-empty value for the
           superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

           You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
           connections without a password. This is *not* recommended.

           See PostgreSQL documentation about "trust":
           https://www.postgresql.org/docs/current/auth-trust.html
    """

  private func log(_ text: String, _ host: inout ServerHost) {
    host.print("\(host.logDate.dashed).000 UTC [1] LOG:  \(text)", isError: true)
  }

  // MARK: Protocol

  mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer {
    var rest = request.bytes[...]
    var out = PostgresMessages()
    while !rest.isEmpty {
      let isNew = sessions[request.connection] == nil
      guard let (kind, body, more) = PostgresMessages.read(rest, isFirst: isNew) else {
        return .incomplete
      }
      rest = more
      if isNew {
        let pairs = body.dropFirst(4).split(separator: 0).map {
          String(decoding: $0, as: UTF8.self)
        }
        // A first message without a user is an SSL request, which `N` declines.
        guard let userIndex = pairs.firstIndex(of: "user"), pairs.count > userIndex + 1 else {
          return .bytes([UInt8(ascii: "N")], closes: false)
        }
        let isTrusted = trustsAll || request.peer.hasPrefix("127.")
        let requestedUser = pairs[userIndex + 1]
        let requestedDatabase: String =
          pairs.dropFirst(userIndex + 2).drop { $0 != "database" }.dropFirst().first
          ?? requestedUser
        sessions[request.connection] = (requestedUser, requestedDatabase, false)
        if !isTrusted {
          // AuthenticationCleartextPassword.
          out.add("R", [0, 0, 0, 3])
        } else if !admit(request.connection, password: nil, &out, &host) {
          return .bytes(out.bytes, closes: true)
        }
        continue
      }
      guard let session = sessions[request.connection] else { break }
      switch kind {
      case UInt8(ascii: "p") where !session.isAdmitted:
        let suppliedPassword = String(decoding: body.dropLast(), as: UTF8.self)
        guard admit(request.connection, password: suppliedPassword, &out, &host) else {
          return .bytes(out.bytes, closes: true)
        }
      case UInt8(ascii: "Q") where session.isAdmitted:
        query(String(decoding: body.dropLast(), as: UTF8.self), in: session.database, &out, &host)
      case UInt8(ascii: "X"):
        if !session.isAdmitted { host.refuse(.database(.login(user: session.user, password: ""))) }
        sessions[request.connection] = nil
        return .bytes(out.bytes, closes: true)
      default: break
      }
    }
    return .bytes(out.bytes, closes: false)
  }

  /// Completes a login, or logs and reports why it fails. The password is nil for a trusted client.
  private mutating func admit(
    _ connection: UInt64, password suppliedPassword: String?, _ out: inout PostgresMessages,
    _ host: inout ServerHost
  ) -> Bool {
    guard let session = sessions.removeValue(forKey: connection) else { return false }
    var problem: SQLProblem?
    if suppliedPassword != nil, suppliedPassword != password || session.user != user {
      problem = SQLProblem(
        "password authentication failed for user \"\(session.user)\"", code: "28P01")
    } else if session.user != user {
      problem = SQLProblem("role \"\(session.user)\" does not exist", code: "28000")
    } else if !openDatabases.contains(session.database) {
      problem = SQLProblem("database \"\(session.database)\" does not exist", code: "3D000")
    }
    if let problem {
      let login: DatabaseRefusal = .login(user: session.user, password: suppliedPassword ?? "")
      host.refuse(.database(problem.code == "3D000" ? .database(session.database) : login))
      let start: String = "\(HTTPDate(host.time.seconds).dashed).000 UTC [60] "
      host.print(start + "FATAL:  " + problem.text, isError: true)
      if suppliedPassword != nil, session.user != user {
        host.print(start + "DETAIL:  Role \"\(session.user)\" does not exist.", isError: true)
      }
      out.fail(problem, "FATAL")
      return false
    }
    sessions[connection] = (session.user, session.database, true)
    // AuthenticationOk, ParameterStatus and ReadyForQuery.
    out.add("R", [0, 0, 0, 0])
    out.add("S", Array("server_version\0\(version)\0".utf8))
    out.add("Z", [UInt8(ascii: "I")])
    return true
  }

  /// Returns false if a statement has failed.
  @discardableResult
  private mutating func query(
    _ text: String, in databaseName: String, _ out: inout PostgresMessages, _ host: inout ServerHost
  ) -> Bool {
    var hasSucceeded: Bool = true
    let facts = SQLDatabase.Facts(
      user: user, database: databaseName,
      version: "PostgreSQL \(version) on x86_64-pc-linux-gnu, compiled by gcc 12.2.0, 64-bit",
      now: HTTPDate(host.time.seconds).dashed + "+00", databases: openDatabases + ["template0"])
    latest = databaseName
    var database: SQLDatabase = databases[databaseName] ?? SQLDatabase()
    let before = database
    for statement in SQLDatabase.statements(text) {
      do throws(SQLProblem) { out.add(try database.run(statement, facts)) } catch {
        host.print(
          "\(HTTPDate(host.time.seconds).dashed).000 UTC [60] ERROR:  \(error.text)\n\(HTTPDate(host.time.seconds).dashed).000 UTC [60] STATEMENT:  \(statement)",
          isError: true)
        out.fail(error, "ERROR")
        if error.code == "42P01", let table = error.name {
          host.report(ServerLimitations.systemTable(table))
          if host.limitations.isEmpty { host.refuse(.database(.table(table))) }
        }
        if ["0A000", "42601", "42883", "42703"].contains(error.code) {
          host.report(
            ServerLimitations.limitation(of: statement, isUnsupported: error.code == "0A000"))
        }
        hasSucceeded = false
        break
      }
    }
    if hasSucceeded, database.tables.isEmpty, text.contains("pg_tables") {
      host.refuse(.database(.noData))
    }
    host.files = host.files.seen(by: account)
    databases[databaseName] = database
    if database != before { try? host.write(file(of: databaseName), database.dump) }
    out.add("Z", [UInt8(ascii: "I")])
    return hasSucceeded
  }

  mutating func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    let words = ["TERM": "smart", "INT": "fast", "QUIT": "immediate"]
    guard let word = words[signal] else { return }
    log("received \(word) shutdown request", &host)
    log("database system is shut down", &host)
    throw .exit(0)
  }
}

extension String {
  /// The text before the first line break.
  var trimmingNewlines: String { String(self[...].utf8.prefix { $0 != 10 && $0 != 13 }) ?? self }
}
