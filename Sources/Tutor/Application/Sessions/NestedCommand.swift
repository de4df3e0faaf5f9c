import Messages

/// Runs a subcommand of kubestep in the middle of another one.
@MainActor
enum NestedCommand {
  static func run(_ arguments: [String], _ language: Language) {
    let allowed: [String] = AllowReadOptions.allowed
    defer { AllowReadOptions.allowed = allowed }
    do {
      var command = try Kubestep.parseAsRoot(arguments + ["--lang", language.rawValue])
      try command.run()
    } catch let leave as ExitError {
      if !leave.message.isEmpty { CLIMessages.message(leave.message + "\n") }
    } catch {
      CLIMessages.message(ParserMessages.text(for: error, in: Kubestep.self) + "\n")
    }
  }
}
