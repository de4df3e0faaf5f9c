/// The shape of the answer that a question asks for.
package enum AnswerForm: String, Sendable, CaseIterable {
  case number, word, list
  /// One letter.
  case choice
  /// Several letters, in any order.
  case choices
  /// All letters, in their order.
  case order
  /// A letter for each number.
  case match
}
