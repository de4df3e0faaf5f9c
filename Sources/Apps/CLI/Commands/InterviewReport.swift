import Lessons
import Scoring
import Terminal
import Tree

/// An interview as JSON, one object per line: each prompt, each result and the totals.
@MainActor
final class InterviewReport {
  private var reported: Int = 0
  private var prompt: Value = .null

  /// Prints the results and the prompt that are new since the last call.
  func update(_ session: any Session) {
    let results: [ScoredItem] = session.items.filter { $0.outcome != .open }
    for result in results.dropFirst(reported) { write(["result": result.tree]) }
    reported = results.count
    let next: Value = session.tree
    if next != prompt { write(next) }
    prompt = next
  }

  private func write(_ tree: Value) { Output.write(tree.json(escapingHTML: false) + "\n") }
}
