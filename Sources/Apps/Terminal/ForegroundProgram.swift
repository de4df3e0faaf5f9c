import CEditShim
import Platform

/// Runs another program, such as an editor, that controls the terminal until it exits.
@MainActor package enum ForegroundProgram {
  package enum End: Equatable, Sendable {
    case done
    /// The program exited with a nonzero status or was killed by a signal.
    case failed
    case notFound
  }

  /// Restores the terminal's original modes, runs the program, and then takes the terminal back.
  /// While the program runs, Ctrl-C goes to it.
  package static func run(_ arguments: [String], environment: [String: String]) -> End {
    guard !arguments.isEmpty else { return .notFound }
    switch Subprocess.withCArrays(arguments, environment, { ce_run_foreground($0, $1) }) {
    case 0: return .done
    case -1: return .notFound
    default: return .failed
    }
  }
}
