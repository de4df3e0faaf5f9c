import Lessons

/// Tracks which previously typed commands the line editor may suggest in each `SuggestionScope`.
package struct SuggestedCommands {
  private var typed: [String]
  private var scope: SuggestionScope = .closed
  /// The number of commands that were typed before the scope began.
  private var scopeStart: Int = 0

  /// - Parameter saved: commands of earlier runs, which may be those of other learners.
  package init(saved: [String]) { typed = saved }

  /// Moves to the scope of the next prompt, and returns its commands.
  package mutating func enter(_ next: SuggestionScope) -> [String] {
    if next != scope { scopeStart = typed.count }
    scope = next
    return switch scope {
    case .closed: []
    case .task: Array(typed[scopeStart...])
    case .open: typed
    }
  }

  package mutating func add(_ command: String) {
    if scope != .closed { typed.append(command) }
  }
}
