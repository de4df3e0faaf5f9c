import Console

/// Which of the learner's earlier commands a prompt may suggest without giving away a solution.
package enum SuggestionScope: Equatable, Sendable {
  /// Suggest nothing, and do not keep the current input for later suggestions.
  case closed
  /// Suggest the commands that were typed since the task with this index was opened.
  case task(Int)
  /// Suggest any command that the front end knows.
  case open
}

extension Console {
  package var suggestionScope: SuggestionScope { .open }
}

extension Walkthrough {
  package var suggestionScope: SuggestionScope {
    if isAsking || confirmation != nil { return .closed }
    return phase == .working ? .task(index) : .open
  }
}
