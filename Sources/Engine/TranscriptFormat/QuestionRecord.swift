import Tree

/// A question to the tutor. It is not an input, so no replay or grade depends on it or its reply.
package struct QuestionRecord: Hashable, Codable, Sendable {
  package let text: String
  /// The lesson step at which it was asked.
  package let step: String?
  /// The number of inputs that precede the question in its transcript.
  package var position: Int = 0

  package init(text: String, step: String?, position: Int = 0) {
    self.text = text
    self.step = step
    self.position = position
  }

  package var tree: Value {
    var tree: Value = ["text": .string(text)]
    tree["step"] = step.map(Value.string)
    return tree
  }

  /// Splits the screen output before a question's record into the session's output and the question
  /// with its reply. The record's `bytes` field is the length of the second part.
  static func split(_ screen: String, at record: Value) -> (session: String, question: String) {
    let count = Int(clamping: max(0, record["bytes"]?.int ?? 0))
    let bytes = Array(screen.utf8)
    return (
      String(decoding: bytes.dropLast(count), as: UTF8.self),
      String(decoding: bytes.suffix(count), as: UTF8.self)
    )
  }
}

extension QuestionRecord {
  package init(_ tree: Value) {
    self.init(text: tree["text"]?.string ?? "", step: tree["step"]?.string)
  }
}
