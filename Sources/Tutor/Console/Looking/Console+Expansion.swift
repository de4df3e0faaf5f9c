import Snapshots

// Shell expansion for the arguments of debugger commands, which the shell does not run. It runs
// `echo` on a copy of the world (a `ReadOnlyTrial`). `pieces` are chunks of output.
extension Console {
  /// Expands one shell word, such as `$N` or `"$(kubectl …)"`, and prints any errors.
  /// - Returns: at most one word. Nil if there is nothing to expand, if the input or the result is
  ///   several words, or if the expansion has side effects.
  mutating func expanded(word: String) -> [String]? {
    guard word.contains(where: { "$`'\"".contains($0) }), Self.isOneWord(word) else { return nil }
    var look = ReadOnlyTrial("echo " + word, context, in: world)
    guard case .readOnly = look.run() else { return nil }
    let words = look.pieces.filter { !$0.isError }.map(\.text).joined().split(
      whereSeparator: \.isWhitespace)
    guard words.count <= 1 else { return nil }
    running.pieces += look.pieces.filter(\.isError)
    return words.map(String.init)
  }

  /// A verb's arguments after shell expansion. They are unchanged if expansion has side effects.
  mutating func expanded(_ arguments: [String]) -> [String] {
    let text: String = arguments.joined(separator: " ")
    guard text.contains(where: { "$`".contains($0) }) else { return arguments }
    // The leading `-`, which is dropped below, keeps `echo` from reading an argument as an option.
    var look = ReadOnlyTrial("echo - " + text, context, in: world)
    guard case .readOnly = look.run() else { return arguments }
    running.pieces += look.pieces.filter(\.isError)
    return look.pieces.filter { !$0.isError }.map(\.text).joined()
      .split(whereSeparator: \.isWhitespace).dropFirst().map(String.init)
  }

  /// True when every space and operator is inside quotes or parentheses.
  private static func isOneWord(_ text: String) -> Bool {
    var closers: [Character] = []
    for character in text {
      if character == closers.last {
        closers.removeLast()
      } else if closers.last != "'", "'\"`(".contains(character) {
        closers.append(character == "(" ? ")" : character)
      } else if closers.isEmpty, character.isWhitespace || ";|&<>".contains(character) {
        return false
      }
    }
    return closers.isEmpty
  }
}
