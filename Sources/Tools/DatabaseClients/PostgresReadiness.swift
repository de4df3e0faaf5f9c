import Cluster
import Getopt
import Servers
import Shell
import Tree

/// pg_isready. Any response means that the server is ready, even one that rejects the user.
struct PostgresReadiness: Command {
  let name = "pg_isready"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    try Exchanges.requireInstalled("postgres", for: name, &system)
    let parsed = Arguments(
      arguments, flags: "qV", values: "hpUdt",
      long: [
        "host": "h", "port": "p", "username": "U", "dbname": "d", "timeout": "t", "quiet": "q",
        "version": "V",
      ])
    try ClientOptions.check(parsed, of: name, &system)
    if parsed.has("V") {
      system.print("pg_isready (PostgreSQL) \(PostgresClient.version(system))")
      return 0
    }
    let host = parsed["h"] ?? system.session.variables["PGHOST"]
    let port = parsed["p"] ?? system.session.variables["PGPORT"] ?? "5432"
    var request = PostgresMessages()
    let systemUser: String = try PostgresClient.defaultUser(&system)
    let user: String = parsed["U"] ?? systemUser
    request.begin(
      user: user, database: parsed["d"] ?? system.session.variables["PGDATABASE"] ?? user)
    request.add("X", [])
    var isReady = false
    if case .bytes(let bytes) = try Exchanges.send(
      host ?? "127.0.0.1", port, request.bytes, &system, isReadinessCheck: true,
      isUnixSocket: host == nil)
    {
      isReady = PostgresMessages.read(bytes[...]) != nil
    }
    if !parsed.has("q") {
      system.print(
        "\(host ?? "/var/run/postgresql"):\(port) - \(isReady ? "accepting connections" : "no response")"
      )
    }
    return isReady ? 0 : 2
  }
}
