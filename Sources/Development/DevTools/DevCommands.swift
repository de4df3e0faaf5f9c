import ArgumentParser
import CLI

/// The root command of `kubestep-dev`.
struct DevCommands: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "kubestep-dev", version: Kubestep.configuration.version,
    subcommands: [
      BenchCommand.self, FuzzCommand.self, IntegrityCommand.self, OracleCommand.self,
      SiteCommand.self,
    ])
}
