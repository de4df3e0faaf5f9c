import Cluster
import Getopt
import Messages

/// The keys, commands and features of Docker Compose that are not simulated.
///
/// A `LimitationTable` holds the notes that tell a learner so, each with what to do `instead`. Its
/// rows come from a data file, plus those that `adding` derives from `FlagTables`, the lists of the
/// real commands' flags. A `naming` function gives a flag's row its name, or nil for no row.
package enum ComposeLimitations {
  package static let tables: [LimitationTable] = [keys, commands, features]

  private static let otherKeys: String = "any other key"
  private static let ignored = Text(
    "It is ignored here, and the rest of the file applies.", "这里会忽略它，文件的其余部分照常生效。")

  static let keys = LimitationTable(
    "Compose keys", in: .compose,
    adding: [
      .init(other: otherKeys, instead: ignored)
    ]
      + FlagTables.docker["container resources"].rows(
        instead: Text(
          "It is ignored here; mem_limit and cpus work.", "这里会忽略它；mem_limit 和 cpus 可以生效。"),
        naming: key) + FlagTables.docker["container security"].rows(instead: ignored, naming: key),
    describe: { FlagTables.docker["docker *"].description(of: $0) })

  /// Those tables list both `docker run` flags and Compose keys. This selects the keys.
  private static func key(_ name: String) -> String? { name.hasPrefix("-") ? nil : name }

  static let commands = LimitationTable(
    "Compose commands", in: .compose,
    adding: ["commands", "build", "config"].flatMap { command in
      let table: FlagTable = FlagTables.docker["compose " + command]
      return table.rows(instead: plainConfig) { name in
        if table[name]?.isIgnored == true { return nil }
        return command == "commands" ? name : "\(command) \(name)"
      }
    })

  private static let plainConfig = Text(
    "Use docker compose config without this flag.", "请改用不带这个参数的 docker compose config。")

  static let features = LimitationTable("Compose features", in: .compose)
}

extension System {
  /// Reports a note for each Compose key that is not simulated. `prefix` is their section.
  mutating func report(composeKeys paths: [String], in prefix: String = "") {
    for path in paths.map({ prefix + $0 }) { report(ComposeLimitations.limitation(ofKey: path)) }
  }
}

extension ComposeLimitations {
  fileprivate static func limitation(ofKey path: String) -> Limitation? {
    keys[path] ?? keys[otherKeys, shownAs: path]
  }
}
