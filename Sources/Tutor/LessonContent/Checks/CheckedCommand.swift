import Tree

/// A command whose output a check or an answer reads.
package struct CheckedCommand {
  package let text: String
  package var isCounted: Bool = false
  /// The texts that the output is compared with.
  package var sought: [String] = []

  package init(text: String, isCounted: Bool = false, sought: [String] = []) {
    (self.text, self.isCounted, self.sought) = (text, isCounted, sought)
  }
}

extension Question.Truth {
  package var commands: [CheckedCommand] {
    switch self {
    case .count(let line): [CheckedCommand(text: line.forCounting, isCounted: true)]
    case .words(let line): [CheckedCommand(text: line, isCounted: true)]
    case .output(let line): [CheckedCommand(text: line)]
    case .choices(let choices): choices.flatMap(\.checks).flatMap(\.commands)
    case .roads(_, let goal): goal.flatMap(\.commands)
    case .order(let items):
      items.compactMap { item -> CheckedCommand? in
        guard case .line(_, let command) = item.moment else { return nil }
        return CheckedCommand(text: command)
      }
    case .known: []
    }
  }

  package var isComputed: Bool { if case .known = self { false } else { true } }
}
