import Judging
import Markdown
import Messages

/// Formats a task's goals as the checklist that the learner sees. A goal is a list of checks with
/// an optional description, and a `Judgment` says which goals are met.
extension Goal {
  /// The author's wording as Markdown; nil for a plain check or invalid Markdown.
  package func block(in language: Language) -> Block? {
    guard let text else { return nil }
    let document = MarkdownDocument(text[language])
    guard document.errors.isEmpty, let block = document.blocks.first, !block.inlines.isEmpty else {
      return nil
    }
    return block
  }
}

extension [Goal] {
  /// The lines of a checklist, each with the indexes of its unmet goals. Goals with the same wording share a line.
  package func checklist(
    _ judgment: Judgment, _ language: Language
  ) -> [(parts: [Inline], unmet: [Int])] {
    var rows: [(words: String, parts: [Inline], unmet: [Int])] = []
    for (goalIndex, goal) in enumerated() {
      let words: String = (goal.text ?? goal.checks[0].defaultGoal(in: judgment.judged))[language]
      let unmet: [Int] = judgment.met[goalIndex] ? [] : [goalIndex]
      if let index = rows.firstIndex(where: { $0.words == words }) {
        rows[index].unmet += unmet
      } else {
        rows.append((words, goal.block(in: language)?.inlines ?? [.text(words)], unmet))
      }
    }
    return rows.map { ($0.parts, $0.unmet) }
  }
}
