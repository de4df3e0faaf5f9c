import ClientHelp
import Cluster
import Getopt
import Servers

/// Option handling that the database clients share.
enum ClientOptions {
  /// Handles `--help`, and reports a note for each real option that is not simulated. Any other
  /// problem is a usage error.
  static func check(_ parsed: Arguments, of name: String, _ system: inout System) throws(Halt) {
    if parsed.unknown.contains(where: ["--help", "-?"].contains) {
      let page: String = ["mariadb": "mysql", "mariadb-admin": "mysqladmin"][name] ?? name
      system.print(HelpPage([page]).text(system.context.language).replacing(page, with: name))
      throw .exit(0, "")
    }
    let options: FlagTable = FlagTables.servers[name]
    guard let problem = parsed.problem else { return }
    guard !parsed.unknown.isEmpty, parsed.unknown.allSatisfy(options.contains) else {
      throw .exit(1, "\(name): \(problem)")
    }
    for option in parsed.unknown { system.report(ServerLimitations.option("\(name) \(option)")) }
  }

  /// The version in an image's environment variable, such as `PG_VERSION`, without its packaging
  /// suffix.
  static func version(_ variable: String, _ system: System) -> String? {
    system.session.variables[variable].map { String($0.prefix { $0 != "-" }) }
  }
}
