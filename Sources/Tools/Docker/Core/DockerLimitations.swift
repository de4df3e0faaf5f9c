import Cluster
import Getopt
import Messages

/// The commands and flags of the real Docker CLI that are not simulated.
///
/// A `LimitationTable` holds the notes that tell a learner so: what the `real` program does, and
/// what happens here `instead`. Its rows come from a data file, plus those that `adding` derives
/// from `FlagTables`, the lists of the real commands' flags.
package enum DockerLimitations {
  package static let tables: [LimitationTable] = [
    commands, flags, otherFlags, features, DaemonConfiguration.limitations,
    DockerNetworking.limitations,
  ]

  static let commands = LimitationTable("Docker commands", in: .docker)

  /// Notes for flags that mean the same in every command that has them.
  static let flags = LimitationTable(
    "Docker flags", in: .docker,
    adding: FlagTables.docker["container resources"].rows(
      instead: Text(
        "It is ignored here; --memory and --cpus of docker run are enforced.",
        "这里会忽略它；docker run 的 --memory 和 --cpus 会生效。"), naming: flagName)
      + FlagTables.docker["container security"].rows(
        instead: Text(
          "The defaults apply here; --cap-add, --cap-drop, --read-only and --user work.",
          "这里使用默认值；--cap-add、--cap-drop、--read-only 和 --user 可用。"), naming: flagName))

  private static func flagName(_ name: String) -> String? { name.hasPrefix("-") ? name : nil }

  /// The remaining flags that a simulated command accepts without acting on them.
  private static let otherFlags = LimitationTable(
    "Other Docker flags",
    Docker.verbs.flatMap { verb in
      verb.unsimulatedFlags.map(\.name).filter {
        !verb.ineffectiveFlags.contains($0) && verb.flagLimitations["--" + $0] == nil
      }.map { name in
        let note: Limitation = flag(name, of: verb.title)
        return .init([note.subject.english], real: note.real, instead: supported("docker COMMAND"))
      }
    })

  static let features = LimitationTable("Docker features", in: .docker)

  static func supported(_ command: String) -> Text {
    Text(
      "It is ignored here; \(command) --help lists the flags that work.",
      "这里会忽略它；\(command) --help 列出了可用的参数。")
  }

  /// Builds the note for a command's flag, such as `gpus` of `docker run`. A row in `table` takes
  /// precedence over the general wording.
  static func flag(
    _ name: String, value: String? = nil, of command: String, in table: LimitationTable = flags
  ) -> Limitation {
    let subject = "\(command) --\(name)" + (value.map { " " + $0 } ?? "")
    let row = table["--" + name] ?? flags["--" + name]
    let real: Text? = row?.real ?? FlagTables.docker.description(of: subject)
    return Limitation(
      subject, real: real ?? Limitation.undescribed, instead: row?.instead ?? supported(command))
  }
}

extension DockerClient {
  /// Reports a flag that is not simulated or, if `value` is given, just that value of the flag.
  mutating func report(flag name: String, value: String? = nil) {
    system.report(
      DockerLimitations.flag(name, value: value, of: verb.title, in: verb.flagLimitations))
  }

  /// Reports a row of `DockerLimitations.features`.
  mutating func report(feature name: String, shownAs shown: String? = nil) {
    if let limitation = DockerLimitations.features[name, shownAs: shown] {
      system.report(limitation)
    }
  }
}
