import Tree

/// The number and title of the step, question or task that a session shows.
package struct Heading: Hashable, Sendable {
  /// Counted from 1.
  package let number: Int
  /// In the session's language.
  package let title: String

  package init(number: Int, title: String) {
    self.number = number
    self.title = title
  }

  package init?(_ tree: Value) {
    guard let number = tree["number"]?.int, number > 0 else { return nil }
    self.init(number: Int(clamping: number), title: tree["title"]?.string ?? "")
  }

  package var tree: Value { ["number": .int(Int64(number)), "title": .string(title)] }
}
