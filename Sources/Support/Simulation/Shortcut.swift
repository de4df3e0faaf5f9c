/// Work that is skipped because its result is known. Tests turn each one off to prove that nothing else changes.
package enum Shortcut: CaseIterable, Sendable {
  /// A probe of a server's own health endpoint passes without a search for its listener or an HTTP exchange.
  case healthProbes
  /// A passing probe does not rebuild the status of a pod that has not changed since its last report.
  case unchangedStatus
  /// The world does not look again at a node whose pods, servers and files have not changed.
  case unchangedNodes
  /// A resumed program reuses the inputs that its earlier runs parsed.
  case parsedInputs
  /// `undo` does not retry a line that only printed, such as a mistyped one.
  case printingLines
  /// A container's file system is not assembled for a request that cannot read it.
  case unreadFiles
  /// An event without a write, an occurrence or a refusal is not searched for visible changes.
  case quietEvents
  /// A task's checks and hints share the output of their commands.
  case sharedOutput
  /// The copy check evaluates no hints for a command that the lesson lists.
  case listedCommands

  @TaskLocal package static var allows: @Sendable (Shortcut) -> Bool = { _ in true }

  /// Test this last in a condition, so that it is read only where the shortcut would apply, which
  /// tests rely on.
  package var isEnabled: Bool { Self.allows(self) }
}
