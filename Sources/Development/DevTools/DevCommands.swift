import ArgumentParser
import CLI

/// The root of the hidden subcommands that the Makefile runs.
package struct DevCommands: ParsableCommand {
  package static let configuration = CommandConfiguration(
    commandName: "kubestep", version: Kubestep.configuration.version,
    subcommands: [
      BenchCommand.self, FuzzCommand.self, IntegrityCommand.self, OracleCommand.self,
      ReferenceCommand.self,
    ])

  package init() {}

  /// True if the arguments run one of these commands or ask for its help.
  package static func handles(_ arguments: some Sequence<String>) -> Bool {
    let name = arguments.first { $0 != "help" }
    return configuration.subcommands.contains { $0.configuration.commandName == name }
  }
}
