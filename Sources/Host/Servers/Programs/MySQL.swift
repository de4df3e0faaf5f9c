import Files
import Messages
import Tree

/// mysqld and mariadbd, together with the entrypoint scripts of their images. The first start
/// requires a password setting. Each database has a folder, but all data is stored as SQL
/// statements in `ibdata1`.
struct MySQL: DatabaseServer, LockingServer {
  static var isStateful: Bool { true }

  static let dataFolder: String = "/var/lib/mysql"
  /// MySQL 8.0 and later keep their data dictionary here, and add it to the data of 5.7.
  private static let dictionaryFile: String = dataFolder + "/mysql.ibd"
  /// InnoDB retries the lock once a second, up to this many times.
  private static let maximumLockAttempts: Int = 100
  private var data: MySQLData
  private let version: String
  let memory: Int64
  private(set) var account: FileUser?
  private let isMaria: Bool
  private let port: UInt16
  private let bindAddress: String
  private var isRestored: Bool = false
  private var lockAttempts: Int = 0
  /// The next attempt to lock the data; nil once the server has the lock.
  private(set) var alarm: ServerAlarm?

  var holdsLock: Bool { alarm == nil }

  var catalog: DatabaseCatalog {
    DatabaseCatalog(
      product: .mysql, folder: Self.dataFolder, accounts: data.users.map { ($0.name, $0.password) },
      databases: data.databases, tables: data.tables.tables.map(\.name), isRestored: isRestored)
  }

  init(_ host: inout ServerHost) throws(ServerHalt) {
    isMaria = host.variables["MARIADB_VERSION"] != nil
    version = host.variables[isMaria ? "MARIADB_VERSION" : "MYSQL_VERSION"] ?? "8.4.6"
    if ["--version", "-V"].contains(host.arguments.dropFirst().first) {
      host.print("/usr/sbin/\(isMaria ? "mariadbd" : "mysqld")  Ver \(version) for Linux on x86_64")
      throw .exit(0)
    }
    let prefix: String = Self.timestamp(host)
    host.print(
      "\(prefix) [Note] [Entrypoint]: Entrypoint script for \(isMaria ? "MariaDB" : "MySQL") Server \(version) started."
    )
    let settings: [String: String] = Self.settings(&host)
    memory = Self.idleMemory(version, isMaria: isMaria, settings)
    port = settings["port"].flatMap { UInt16($0) } ?? 3306
    bindAddress = settings["bind-address"] ?? "0.0.0.0"
    data = MySQLData(server: version, identity: settings["server-id"].flatMap { Int($0) } ?? 1)
    if host.files.entry(at: Self.dataFolder + "/mysql") == nil {
      try initializeDatabase(prefix, &host)
    } else {
      try requireReadableData(&host)
      isRestored = true
      restore(host)
      for name in ["MYSQL_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD"] {
        guard let password = host.variables[name],
          data.users.contains(where: { $0.name == "root" && $0.password != password })
        else { continue }
        host.ignoredVariable = name
      }
    }
    if hasDataDictionary, host.files.entry(at: Self.dictionaryFile) == nil {
      try? host.write(Self.dictionaryFile, "")
    }
    account = host.dropPrivileges(to: "mysql", owning: Self.dataFolder)
    try host.isDataLocked ? waitForLock(&host) : listen(&host)
  }

  mutating func wake(_ host: inout ServerHost) throws(ServerHalt) {
    if host.isDataLocked { return try waitForLock(&host) }
    alarm = nil
    restore(host)
    try listen(&host)
  }

  private var hasDataDictionary: Bool { !isMaria && !version.hasPrefix("5.") }

  private func requireReadableData(_ host: inout ServerHost) throws(ServerHalt) {
    if hasDataDictionary || host.files.entry(at: Self.dictionaryFile) == nil { return }
    let problem: String =
      isMaria
      ? "InnoDB: Invalid flags 0x4800 in ./ibdata1"
      : "[FATAL] InnoDB: Table flags are 0 in the data dictionary but the flags in file ./ibdata1 are 0x4800!"
    host.print("\(Self.timestamp(host)) 0 [ERROR] \(problem)", isError: true)
    host.failure = .setting(
      .file(Self.dataFolder),
      Text(
        "cannot open a data directory that MySQL 8.0 or later has written",
        "无法打开 MySQL 8.0 或更高版本写入的数据目录"),
      fix: Text(
        "Use the image that wrote the data, or give this server a new volume",
        "使用写入这些数据的镜像，或为该服务提供一个新的卷"))
    throw .exit(isMaria ? 1 : 2)
  }

  private mutating func restore(_ host: ServerHost) {
    data.restore((try? host.read(Self.dataFolder + "/ibdata1")) ?? "")
  }

  private mutating func waitForLock(_ host: inout ServerHost) throws(ServerHalt) {
    let source: String = isMaria ? "InnoDB:" : "[MY-012574] [InnoDB]"
    host.print(
      "\(Self.timestamp(host)) 1 [ERROR] \(source) Unable to lock ./ibdata1 error: 11",
      isError: true)
    lockAttempts += 1
    guard lockAttempts <= Self.maximumLockAttempts else {
      host.print("\(Self.timestamp(host)) 0 [ERROR] [MY-010119] [Server] Aborting", isError: true)
      host.failure = .setting(
        .file(Self.dataFolder),
        Text(
          "cannot lock ibdata1, because another server uses the same data directory",
          "无法锁定 ibdata1，因为另一个服务正在使用同一个数据目录"),
        fix: Text("Give each server its own volume", "为每个服务分别提供一个卷"))
      throw .exit(1)
    }
    alarm = ServerAlarm(time: host.time.microseconds + 1_000_000, isFirst: false, isPeriodic: true)
  }

  private func listen(_ host: inout ServerHost) throws(ServerHalt) {
    try host.open(
      port, on: bindAddress,
      "[ERROR] [Server] Can't start server: Bind on TCP/IP port: Address already in use")
    let name = isMaria ? "mariadbd" : "/usr/sbin/mysqld"
    host.print(
      "\(Self.timestamp(host)) 0 [System] [MY-010931] [Server] \(name): ready for connections. Version: '\(version)'  socket: '/var/run/mysqld/mysqld.sock'  port: \(port)",
      isError: true)
  }

  private static func timestamp(_ host: ServerHost) -> String { host.logDate.dashed + "+00:00" }

  /// Nominal figures. The Performance Schema accounts for much of MySQL's memory, and MariaDB leaves it off.
  private static func idleMemory(_ version: String, isMaria: Bool, _ settings: [String: String])
    -> Int64
  {
    if isMaria || version.hasPrefix("5.5") { return 130 << 20 }
    let isLean: Bool =
      settings["skip-performance-schema"] != nil
      || ["0", "off", "false"].contains(settings["performance-schema"]?.lowercased())
    if isLean { return (version.hasPrefix("5.") ? 130 : 180) << 20 }
    return (version.hasPrefix("5.7") ? 200 : 400) << 20
  }

  private mutating func initializeDatabase(_ prefix: String, _ host: inout ServerHost)
    throws(ServerHalt)
  {
    let brands = isMaria ? ["MARIADB_", "MYSQL_"] : ["MYSQL_"]
    func setting(_ name: String) -> String? {
      let value = brands.compactMap { host.variables[$0 + name] }.first { !$0.isEmpty }
      let file = brands.compactMap { host.variables[$0 + name + "_FILE"] }.first
      return value ?? file.flatMap { try? host.read($0) }?.trimmingNewlines
    }
    let passwordAlternatives = [
      "ROOT_PASSWORD_HASH", "ALLOW_EMPTY_PASSWORD", "ALLOW_EMPTY_ROOT_PASSWORD",
      "RANDOM_ROOT_PASSWORD",
    ]
    let password = setting("ROOT_PASSWORD")
    guard password != nil || passwordAlternatives.contains(where: { setting($0) != nil }) else {
      host.print(
        "\(prefix) [ERROR] [Entrypoint]: Database is uninitialized and password option is not specified\n"
          + (isMaria
            ? "\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD"
            : "    You need to specify one of the following as an environment variable:\n    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD"),
        isError: true)
      host.failure = .variable(brands[0] + "ROOT_PASSWORD")
      throw .exit(1)
    }
    if !isMaria, setting("USER") == "root" {
      host.print(
        "\(prefix) [ERROR] [Entrypoint]: MYSQL_USER=\"root\", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user",
        isError: true)
      host.failure = .setting(
        .variable("MYSQL_USER"),
        Text(
          "has MYSQL_USER=root, but that variable creates a regular user",
          "设置了 MYSQL_USER=root，但该变量只能用来创建普通用户"),
        fix: Text(
          "Remove MYSQL_USER; MYSQL_ROOT_PASSWORD configures root",
          "去掉 MYSQL_USER；root 由 MYSQL_ROOT_PASSWORD 配置"))
      throw .exit(1)
    }
    host.print("\(prefix) [Note] [Entrypoint]: Initializing database files")
    host.initialize()
    data.users = [MySQLData.User(name: "root", password: password ?? "")]
    if let name = setting("DATABASE") { data.databases.append(name) }
    if let name = setting("USER") {
      data.users.append(MySQLData.User(name: name, password: setting("PASSWORD") ?? ""))
    }
    var session = MySQLData.Session(
      user: "root@localhost", database: setting("DATABASE") ?? "",
      now: HTTPDate(host.time.seconds).dashed)
    for statement in host.initializationStatements() {
      do throws(MySQLProblem) { _ = try data.run(statement, &session) } catch {
        host.print("ERROR \(error.number) (\(error.state)): \(error.text)", isError: true)
        // A real error ends the script, but a limit of the simulation does not.
        guard let limitation = error.limitation(of: statement) else {
          host.rejectInitialization(statement)
          throw .exit(1)
        }
        host.report(limitation)
      }
    }
    do throws(FileProblem) {
      try host.makeFolder(Self.dataFolder)
      try host.makeFolder(Self.dataFolder + "/mysql")
      try persist(since: MySQLData(server: version, identity: 1), &host)
    } catch {
      host.print(
        "\(prefix) [ERROR] [Server] mysqld: Can't create directory '/var/lib/mysql/' (OS errno \(error.rawValue) - \(error.text))",
        isError: true)
      host.failure = .write(Self.dataFolder, error, host.files.user)
      throw .exit(1)
    }
    host.print("\(Self.timestamp(host)) [Note] [Entrypoint]: Database files initialized")
  }

  /// The settings in the server's configuration files and options. Those without an effect here get a note.
  private static func settings(_ host: inout ServerHost) -> [String: String] {
    var lines: [Substring] = []
    for folder in ["/etc/mysql/conf.d", "/etc/my.cnf.d", "/etc/mysql/mariadb.conf.d"] {
      for name in (try? host.names(in: folder)) ?? [] {
        lines += ((try? host.read(folder + "/" + name)) ?? "").split(whereSeparator: \.isNewline)
      }
    }
    lines += host.arguments.filter { $0.hasPrefix("--") }.map { $0.dropFirst(2) }
    var settings: [String: String] = [:]
    for line in lines.map({ $0.filter { !$0.isWhitespace } }) where line.first?.isLetter == true {
      let name: String = line.prefixed(upTo: "=").replacing("_", with: "-")
      settings[name] = String(line.drop { $0 != "=" }.dropFirst())
      if !["server-id", "port", "bind-address"].contains(name) {
        host.report(ServerLimitations.setting("mysqld --" + name))
      }
    }
    return settings
  }

  /// If the data has changed, creates a folder for each new database and rewrites `ibdata1`.
  private func persist(since old: MySQLData, _ host: inout ServerHost) throws(FileProblem) {
    guard data != old else { return }
    for name in data.databases where host.files.entry(at: "\(Self.dataFolder)/\(name)") == nil {
      try host.makeFolder("\(Self.dataFolder)/\(name)")
    }
    try host.write(Self.dataFolder + "/ibdata1", data.dump)
  }

  // MARK: Protocol

  /// Handles a login and its statements, which arrive together, and returns all results at once.
  mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer {
    guard let query = MySQLMessage.Query(request.bytes) else {
      // A client that only checks whether the server is up gets the greeting.
      return .bytes(MySQLMessage.greeting(version), closes: true)
    }
    let isLocal = request.peer.hasPrefix("127.") || request.peer == host.address
    let user = data.users.first { $0.name == query.user }
    guard let user, user.password == query.password else {
      host.refuse(.database(.login(user: query.user, password: query.password)))
      let peer = isLocal ? "localhost" : request.peer
      let problem = MySQLProblem(
        1045, "28000",
        "Access denied for user '\(query.user)'@'\(peer)' (using password: \(query.password.isEmpty ? "NO" : "YES"))"
      )
      return .bytes(MySQLMessage.answer([.failure(problem)]), closes: true)
    }
    host.files = host.files.seen(by: account)
    let before = data
    var results: [Result<SQLDatabase.Result, MySQLProblem>] = []
    let accountHost = isLocal ? "localhost" : "%"
    var session = MySQLData.Session(
      user: "\(user.name)@\(accountHost)", database: query.database,
      now: HTTPDate(host.time.seconds).dashed)
    if data.dependsOnPrivileges(query) {
      host.report(ServerLimitations.privileges["the privileges of a database user"])
    }
    if !session.database.isEmpty, !data.has(session.database) {
      host.refuse(.database(.database(session.database)))
      let problem = MySQLProblem(1049, "42000", "Unknown database '\(session.database)'")
      return .bytes(MySQLMessage.answer([.failure(problem)]), closes: true)
    }
    for statement in SQLDatabase.statements(query.text) {
      do throws(MySQLProblem) {
        results.append(.success(try data.run(statement, &session)))
      } catch {
        results.append(.failure(error))
        host.report(error.limitation(of: statement))
        if host.limitations.isEmpty, let refusal = error.refusal { host.refuse(.database(refusal)) }
        break
      }
    }
    if data.tables.tables.isEmpty, query.text.lowercased().hasPrefix("show") {
      host.refuse(.database(.noData))
    }
    do throws(FileProblem) { try persist(since: before, &host) } catch {
      results = [
        .failure(MySQLProblem(1030, "HY000", "Got error \(error.rawValue) from storage engine"))
      ]
    }
    return .bytes(MySQLMessage.answer(results), closes: true)
  }
}

extension MySQLProblem {
  /// The note for a failure that may come from a limit of the small SQL engine.
  fileprivate func limitation(of statement: String) -> Limitation? {
    if case .table(let name)? = refusal { return ServerLimitations.systemTable(name) }
    guard [1054, 1064, 1235].contains(number) else { return nil }
    return ServerLimitations.limitation(of: statement, isUnsupported: number == 1235)
  }
}
