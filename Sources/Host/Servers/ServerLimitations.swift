import Getopt
import Messages

/// Notes about features that the script interpreters, databases and other servers do not simulate.
package enum ServerLimitations {
  package static let tables: [LimitationTable] = [
    httpd, languages, interpreters, sql, privileges, systemTables, options, settings, redisCommands,
    redisSettings, agnhost, endpoints, NginxLimitations.upstreams,
  ]

  static let languages = LimitationTable("Programming languages", in: .images)

  package static let interpreters = LimitationTable("Interpreters", in: .images)

  static let sql = LimitationTable(
    "SQL", prefix: Text("the SQL feature ", "SQL 特性 "),
    FlagTables.servers["SQL"].rows(
      instead: Text(
        "Your statement may be correct. Here, use the simplest forms of CREATE TABLE, INSERT, SELECT, UPDATE, DELETE and DROP TABLE.",
        "你的语句可能没有问题。在这里请使用 CREATE TABLE、INSERT、SELECT、UPDATE、DELETE 和 DROP TABLE 的最简形式。")))

  /// The note for a statement that has failed; nil if it is simple enough for the failure to be real.
  static func limitation(of statement: String, isUnsupported: Bool) -> Limitation? {
    let names: [String] = (SQLToken.read(statement, isMySQL: false) ?? []).compactMap { word in
      if case .name(let name) = word { name.uppercased() } else { nil }
    }
    if let known = names.lazy.compactMap({ sql[$0] }).first { return known }
    if names.dropFirst().contains("SELECT") { return sql["WITH", shownAs: "(SELECT ...)"] }
    guard isUnsupported, let note = sql["WITH", shownAs: names.prefix(2).joined(separator: " ")]
    else { return nil }
    let real = Text("A real database has the whole SQL language.", "真实的数据库支持完整的 SQL 语言。")
    return Limitation(note.subject, real: real, instead: note.instead)
  }

  static let privileges = LimitationTable("MySQL and MariaDB privileges", in: .images)

  private static let systemTables = LimitationTable("System tables of databases", in: .images)

  /// The note for a missing table, if its name is that of a system table.
  static func systemTable(_ name: String) -> Limitation? {
    systemTables[name.hasPrefix("pg_") ? "pg_catalog" : name.prefixed(upTo: "."), shownAs: name]
  }

  private static let options = LimitationTable(
    "Options of programs in images",
    [
      LimitationTable.Row(
        other: "other options of database clients and interpreters",
        instead: Text("Here it has no effect.", "这里它不起作用。"))
    ],
    describe: { FlagTables.servers.description(of: $0) })

  /// The note for a real option, such as `psql --csv`.
  package static func option(_ name: String) -> Limitation? {
    options["other options of database clients and interpreters", shownAs: name]
  }

  package static var redisDatabases: Limitation? {
    let real = Text("It switches to another numbered database.", "它用于切换到其他编号的数据库。")
    return redisCommands["ACL", shownAs: "SELECT"].map {
      Limitation($0.subject, real: real, instead: $0.instead)
    }
  }

  static let settings = LimitationTable("Database settings", in: .images)

  /// The note for a database server's option or configuration file.
  static func setting(_ name: String) -> Limitation? {
    settings["server options and configuration files", shownAs: name]
  }

  static let httpd = LimitationTable("httpd directives", in: .images)

  static func httpdDirective(_ name: String) -> Limitation? {
    httpd["other directives", shownAs: name]?.asAdvice
  }

  static let redisCommands = LimitationTable(
    "Redis commands", prefix: Text("the Redis command ", "Redis 命令 "),
    FlagTables.servers["Redis commands"].rows(
      instead: Text(
        "Here, use the basic commands for strings, lists, hashes and sets.",
        "在这里请使用字符串、列表、哈希和集合的基本命令。")))

  static let redisSettings = LimitationTable(
    "Redis settings", prefix: Text("the Redis setting ", "Redis 配置项 "),
    FlagTables.servers["Redis settings"].rows(
      instead: Text(
        "Here Redis runs as a single server without it.", "这里的 Redis 会忽略它，并以单实例运行。")))

  static let endpoints = LimitationTable(
    "Endpoints of test servers", in: .images)

  static let agnhost = LimitationTable(
    "agnhost commands", prefix: Text("agnhost ", "agnhost "),
    FlagTables.servers["agnhost"].rows(
      instead: Text(
        "Here, use liveness, netexec, pause, porter or serve-hostname.",
        "在这里请使用 liveness、netexec、pause、porter 或 serve-hostname。")))
}
