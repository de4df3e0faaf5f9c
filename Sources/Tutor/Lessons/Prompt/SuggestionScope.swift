import Console

/// Which of the learner's earlier commands a prompt may suggest without giving away a solution.
package enum SuggestionScope: Equatable, Sendable {
  /// None, and what is typed now is never suggested.
  case closed
  /// Those typed since the task with this index was opened.
  case task(Int)
  /// All that the front end offers.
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
