import Tree

/// Conditions on labels that must all hold, after `labels.Selector`.
public struct Selector: Hashable, Sendable {
  /// In the byte order of their keys, unless they come from an unvalidated API object.
  public private(set) var requirements: [LabelRequirement]
  /// True when the selector matches nothing, like an absent selector.
  public private(set) var isNothing = false

  public static let everything = Selector([])
  public static let nothing: Selector = {
    var selector = Selector([])
    selector.isNothing = true
    return selector
  }()

  public init(_ requirements: [LabelRequirement]) {
    self.requirements = requirements.sorted { $0.key.precedes($1.key) }
  }

  /// Selects the objects that have all of these labels. The labels are not validated.
  public init(labels: StringMap) {
    requirements = labels.map { LabelRequirement(unchecked: $0.key, .equals, [$0.value]) }
  }

  /// Reads the form that `kubectl -l` takes: `app=web,tier in (a,b),!legacy`.
  public init(parsing text: String) throws(SelectorError) {
    var parser = SelectorParser(text)
    self.init(try parser.requirements())
  }

  /// Skips the validation of names, for the scheduler. An omitted selector matches nothing.
  public init(_ selector: LabelSelector?) {
    self.init(labels: selector?.matchLabels ?? StringMap())
    isNothing = selector == nil
    for term in selector?.matchExpressions ?? [] { add(term.key, term.operator, term.values) }
  }

  /// Converts a node selector's requirements (`nodeaffinity.nodeSelectorRequirementsAsSelector`).
  public init(nodeRequirements: [NodeSelectorRequirement]) {
    requirements = []
    for term in nodeRequirements { add(term.key, term.operator, term.values) }
  }

  /// An invalid expression makes the selector match nothing.
  private mutating func add(_ key: String, _ name: String, _ values: [String]) {
    guard let operation = LabelOperator(apiName: name),
      !values.isEmpty || operation == .exists || operation == .doesNotExist
    else {
      isNothing = true
      return
    }
    requirements.append(LabelRequirement(unchecked: key, operation, values))
  }

  /// Matches what both selectors match.
  public func adding(_ other: Selector) -> Selector {
    var sum: Selector = self
    sum.requirements += other.requirements
    sum.isNothing = isNothing || other.isNothing
    return sum
  }

  public func requiring(_ key: String, in values: [String], negated: Bool = false) -> Selector {
    var sum: Selector = self
    sum.requirements.append(LabelRequirement(unchecked: key, negated ? .notIn : .in, values))
    return sum
  }

  /// True when every set of labels is selected.
  public var isEmpty: Bool { requirements.isEmpty && !isNothing }

  public func matches(_ labels: StringMap) -> Bool {
    !isNothing && requirements.allSatisfy { $0.matches(labels) }
  }

  public var text: String { requirements.map(\.text).joined(separator: ",") }
}

extension Selector: CustomStringConvertible {
  public var description: String { text }
}
