import Tree

/// The piped input of a client, such as `kubectl run -i`, that has not yet been forwarded to the
/// container.
package struct ClientInput: Sendable {
  private let text: String
  private var lines: ArraySlice<String>

  package init(_ bytes: Bytes) {
    text = bytes.text
    lines = Lines.split(text)[...]
  }

  package var isEmpty: Bool { lines.isEmpty }

  /// Returns the next line, or all remaining input if `prompt` is `System.pipePrompt`. Returns nil
  /// at the end of input.
  package mutating func next(for prompt: String) -> String? {
    guard prompt == System.pipePrompt, !isEmpty else { return lines.popFirst() }
    defer { lines = [] }
    return lines.startIndex == 0 ? text : lines.map { $0 + "\n" }.joined()
  }
}
