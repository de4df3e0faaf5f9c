/// The shape of the answer that a question asks for.
package enum AnswerForm: String, Sendable, CaseIterable {
  case number, word, list
  /// One letter.
  case choice
  /// Several letters, in any order.
  case choices
  /// All letters, in a particular order.
  case order
  /// A letter for each numbered item, as in `1b 2a`.
  case match
}
