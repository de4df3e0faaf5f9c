import ClientHelp
import Cluster
import Getopt
import Servers

/// Tells the real options of a database client that are not simulated from mistakes.
enum ClientOptions {
  /// Reports a note for each real option that was not recognized. Any other problem is a usage error.
  static func check(_ given: Arguments, of name: String, _ system: inout System) throws(Halt) {
    if given.unknown.contains(where: ["--help", "-?"].contains) {
      let page: String = ["mariadb": "mysql", "mariadb-admin": "mysqladmin"][name] ?? name
      system.print(HelpPage([page]).text(system.context.language).replacing(page, with: name))
      throw .exit(0, "")
    }
    let options: FlagTable = FlagTables.servers[name]
    guard let problem = given.problem else { return }
    guard !given.unknown.isEmpty, given.unknown.allSatisfy(options.contains) else {
      throw .exit(1, "\(name): \(problem)")
    }
    for option in given.unknown { system.report(ServerLimitations.option("\(name) \(option)")) }
  }

  /// The version in an image's variable, without its packaging suffix.
  static func version(_ variable: String, _ system: System) -> String? {
    system.session.variables[variable].map { String($0.prefix { $0 != "-" }) }
  }
}
