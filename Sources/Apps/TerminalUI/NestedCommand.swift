import AppSupport
import ArgumentParser
import DiskReading
import Messages

/// Runs a subcommand of kubestep in the middle of another one.
@MainActor
package enum NestedCommand {
  /// The command that has the subcommands. The program sets it when it starts.
  package static var root: (any ParsableCommand.Type)?

  package static func run(_ arguments: [String], _ language: Language) {
    guard let root else { return }
    let allowed: [String] = AllowReadOptions.allowed
    defer { AllowReadOptions.allowed = allowed }
    do {
      var command = try root.parseAsRoot(arguments + ["--lang", language.rawValue])
      try command.run()
    } catch let leave as ExitError {
      if !leave.message.isEmpty { CLIMessages.message(leave.message + "\n") }
    } catch {
      CLIMessages.message(ParserMessages.text(for: error, in: root) + "\n")
    }
  }
}
