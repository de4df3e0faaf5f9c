import Tree

/// A subject that covers all cases of a behavior, such as all clients or all paths, where a request tests only one.
package protocol ComputedSubject: Sendable {
  /// Nil if the subject does not exist.
  func tree(in scene: Check.Scene) -> Value?
  /// Describes a tree that fails the check; nil to compare it with the check's pattern.
  func difference(in tree: Value) -> Difference?
}

extension ComputedSubject {
  package func difference(in tree: Value) -> Difference? { nil }
}
