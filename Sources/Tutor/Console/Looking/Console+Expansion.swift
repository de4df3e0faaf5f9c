import Snapshots

extension Console {
  /// The shell's expansion of one word such as `$N` or `"$(kubectl …)"`; its errors are printed. Nil for a plain word,
  /// for several, and for one that does more than look.
  mutating func expanded(word: String) -> [String]? {
    guard word.contains(where: { "$`'\"".contains($0) }), Self.isOneWord(word) else { return nil }
    var look = Look("echo " + word, context, in: world)
    guard case .seen = look.run() else { return nil }
    let words = look.pieces.filter { !$0.isError }.map(\.text).joined().split(
      whereSeparator: \.isWhitespace)
    guard words.count <= 1 else { return nil }
    running.pieces += look.pieces.filter(\.isError)
    return words.map(String.init)
  }

  /// A verb's arguments after the shell's expansion; unchanged if that would do more than look.
  mutating func expanded(_ arguments: [String]) -> [String] {
    let text: String = arguments.joined(separator: " ")
    guard text.contains(where: { "$`".contains($0) }) else { return arguments }
    var look = Look("echo - " + text, context, in: world)
    guard case .seen = look.run() else { return arguments }
    running.pieces += look.pieces.filter(\.isError)
    return look.pieces.filter { !$0.isError }.map(\.text).joined()
      .split(whereSeparator: \.isWhitespace).dropFirst().map(String.init)
  }

  /// True when every blank and operator stands inside quotes or brackets.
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
