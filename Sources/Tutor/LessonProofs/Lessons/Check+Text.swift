import Console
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

extension ValuePattern {
  /// The pattern in words, for a message.
  var text: String {
    func list(_ patterns: [ValuePattern], _ separator: String) -> String {
      patterns.map(\.text).joined(separator: separator)
    }
    return switch self {
    case .empty: "nothing"
    case .scalar(let text): Value.string(text).flow
    case .fields(let fields, let isExhaustive):
      (isExhaustive ? "only {" : "{")
        + fields.map { "\($0.name): \($0.pattern.text)" }.joined(separator: ", ") + "}"
    case .elements(let patterns, let isExhaustive):
      (isExhaustive ? "only [" : "a list with [") + list(patterns, ", ") + "]"
    case .like(let pattern): "text like \(Value.string(pattern).flow)"
    case .contains(let text): "text that contains \(Value.string(text).flow)"
    case .atLeast(let bound): "at least \(bound)"
    case .atMost(let bound): "at most \(bound)"
    case .duration(let duration): "the duration \(duration)"
    case .selects(let labels): "a selector for \(labels.tree.flow)"
    case .exists(let flag): flag ? "a value" : "no value"
    case .not(let pattern): "anything but \(pattern.text)"
    case .anyOf(let patterns): list(patterns, " or ")
    case .allOf(let patterns): list(patterns, " and ")
    case .every(let pattern): "every item to be \(pattern.text)"
    case .count(let pattern): "a count of \(pattern.text)"
    }
  }
}

extension Permission {
  /// The rule as a check writes it.
  var text: String {
    let parts: [Substring] = resource.split(separator: "/", maxSplits: 1)
    let target: String =
      group.isEmpty
      ? resource : "\(parts.first ?? "").\(group)" + (parts.count > 1 ? "/\(parts[1])" : "")
    return "\(verb) \(target)" + (name.isEmpty ? "" : " named \(name)")
      + (namespace.isEmpty ? "" : " in \(namespace)")
  }
}

extension Value {
  /// The value on one line, in the style of YAML's flow syntax.
  var flow: String {
    switch self {
    case .array(let items): "[" + items.map(\.flow).joined(separator: ", ") + "]"
    case .object(let fields):
      "{" + fields.map { "\($0.key): \($0.value.flow)" }.joined(separator: ", ") + "}"
    case .string(let text)
    where text.isEmpty || !text.allSatisfy { $0.isLetter || $0.isNumber || "-_./=".contains($0) }:
      json(escapingHTML: false)
    default: brief
    }
  }
}
