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

extension Check {
  package var commands: [CheckedCommand] {
    switch self {
    case .output(let line, .equals(let text)), .output(let line, .contains(let text)):
      [CheckedCommand(text: line, sought: [text])]
    case .output(let line, _): [CheckedCommand(text: line)]
    // These only ask whether there is any output.
    case .lines(let line, .equals("0")), .lines(let line, .atLeast(1)):
      [CheckedCommand(text: line.forCounting)]
    case .lines(let line, _): [CheckedCommand(text: line.forCounting, isCounted: true)]
    case .state(_, let source):
      [source["output"]?.string].compactMap(\.self).map {
        CheckedCommand(text: $0, sought: Self.literals(in: source["matches"] ?? .null))
      }
    case .not(let checks), .any(let checks): checks.flatMap(\.commands)
    case .object, .count, .typed, .ran, .fetched, .failed: []
    }
  }

  private static func literals(in pattern: Value) -> [String] {
    switch pattern {
    case .string(let text): text.split(separator: "*").map(String.init)
    case .array(let items): items.flatMap(literals)
    case .object(let fields): fields.values.flatMap(literals)
    default: []
    }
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
