import AppSupport
import ArgumentParser
import DiskReading
import Messages

/// Runs a subcommand of kubestep in the middle of another one.
@MainActor
package enum NestedCommand {
  /// The root command. `Main` sets it at startup, because this target cannot import `CLI`.
  package static var root: (any ParsableCommand.Type)?

  package static func run(_ arguments: [String], _ language: Language) {
    guard let root else { return }
    let allowed: [String] = AllowReadOptions.allowed
    defer { AllowReadOptions.allowed = allowed }
    do {
      var command = try root.parseAsRoot(arguments + ["--lang", language.rawValue])
      try command.run()
    } catch let exitError as ExitError {
      if !exitError.message.isEmpty { CLIMessages.message(exitError.message + "\n") }
    } catch {
      CLIMessages.message(ParserMessages.text(for: error, in: root) + "\n")
    }
  }
}
