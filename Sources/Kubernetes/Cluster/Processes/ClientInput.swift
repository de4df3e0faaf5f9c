import Tree

/// The input that is piped to a client, as far as it has not been passed to a container's program.
package struct ClientInput: Sendable {
  private let text: String
  private var lines: ArraySlice<String>

  package init(_ text: String) {
    self.text = text
    lines = Lines.split(text)[...]
  }

  package var isEmpty: Bool { lines.isEmpty }

  /// The next line, or all the rest for a program that waits at `System.pipePrompt`; nil at the end.
  package mutating func next(for prompt: String) -> String? {
    guard prompt == System.pipePrompt, !isEmpty else { return lines.popFirst() }
    defer { lines = [] }
    return lines.startIndex == 0 ? text : lines.map { $0 + "\n" }.joined()
  }
}
