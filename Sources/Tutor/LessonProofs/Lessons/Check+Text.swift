import LessonContent
import Tree

extension Check {
  /// The check in words, for a message.
  var text: String {
    switch self {
    case .object(let name, let path, let comparison):
      [name, path, comparison.text].compactMap { $0 }.joined(separator: " ")
    case .count(let kind, _, let selector, let owner, let comparison):
      ["count of", kind, selector, owner.map { "of \($0)" } ?? "", comparison.text]
        .filter { !$0.isEmpty }.joined(separator: " ")
    case .output(let line, let comparison): "output of \(line) \(comparison.text)"
    case .lines(let line, let comparison): "lines of \(line) \(comparison.text)"
    case .state(_, let source): source.flow
    case .typed(let pattern): "typed \(pattern)"
    case .ran(let patterns): "ran " + patterns.joined(separator: " and ")
    case .fetched(let pattern): "fetched \(pattern)"
    case .failed(let flag): "failed \(flag)"
    case .not(let checks): "not (" + checks.map(\.text).joined(separator: ", ") + ")"
    case .any(let checks): "any of (" + checks.map(\.text).joined(separator: ", ") + ")"
    }
  }
}

extension Check.Comparison {
  var text: String {
    switch self {
    case .equals(let text): "equals \(text)"
    case .atLeast(let number): "is at least \(number)"
    case .atMost(let number): "is at most \(number)"
    case .contains(let text): "contains \(text)"
    case .exists(let flag): flag ? "exists" : "does not exist"
    }
  }
}
