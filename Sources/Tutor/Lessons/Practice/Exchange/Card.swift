/// A question as other programs know it: text, answers, feedback, without a cluster behind it.
package struct Card: Hashable, Sendable {
  package struct Choice: Hashable, Sendable {
    package var text: String
    /// In hundred-thousandths of a hundredth, as precisely as Moodle writes them: 33.33333 % is 3333333.
    package var weight: Int
    package var feedback = ""

    package static let whole = 10_000_000

    package init(text: String, weight: Int, feedback: String = "") {
      self.text = text
      self.weight = weight
      self.feedback = feedback
    }
  }

  package enum Content: Hashable, Sendable {
    /// One right answer, or several that share the points.
    case choices([Choice], isSingle: Bool)
    case truth(Bool)
    /// The right word first, then others that are taken for it.
    case words([String])
    case number(String)
    case pairs([Pair])
  }

  package struct Pair: Hashable, Sendable {
    package var left: String
    package var right: String

    package init(left: String, right: String) { (self.left, self.right) = (left, right) }
  }

  package var name: String
  /// The lesson or subject that it is filed under.
  package var category = ""
  package var text: String
  package var content: Content
  /// The feedback shown after any answer.
  package var feedback = ""

  package init(name: String, text: String, content: Content) {
    self.name = name
    self.text = text
    self.content = content
  }
}

/// Something that a format cannot say, or that a file says wrongly.
package struct Omission: Hashable, Sendable, CustomStringConvertible {
  /// Counted from 1; nil where a question has no line.
  package let line: Int?
  package let name: String
  package let reason: String

  package var description: String { (line.map { "line \($0): " } ?? "") + "\(name): \(reason)" }
}
