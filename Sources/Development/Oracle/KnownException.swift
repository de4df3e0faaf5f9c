import Tree

/// A recorded case on which the model is known to differ from the real function.
package struct KnownException: Sendable {
  /// A case is identified by an input field, because its position varies between recordings.
  package let field: String
  package let value: Value
  package let reason: String

  package init(where field: String, is value: Value, reason: String) {
    self.field = field
    self.value = value
    self.reason = reason
  }

  package func matches(_ testCase: Value) -> Bool { testCase[field] == value }
}
