/// Splits shell text into tokens without losing a character. Unlike the shell's lexer, it accepts unfinished lines.
package struct ShellScanner: Sequence, IteratorProtocol {
  package enum Kind {
    /// Literal text in a word.
    case text
    /// A backslash and the character after it.
    case escape
    case quote
    /// The start and the end of a command substitution or a subshell.
    case open, close
    case space, newline, comment, redirection
    /// Ends a command, as `;` and `|` do.
    case separator
  }

  package struct Token {
    package let kind: Kind
    package let source: Substring
    /// The quote that is open after the token, in the innermost command.
    package let quote: Character?
    /// True outside all quotes, backticks and `${…}`.
    package let isBare: Bool
  }

  package private(set) var rest: Substring
  /// The closing characters of the open quotes and expansions.
  private var closers: [(character: Character, isBare: Bool)] = []
  private var isInWord: Bool = false

  package init(_ text: Substring) { rest = text }

  package mutating func next() -> Token? {
    let start: Substring = rest
    guard let character = rest.popFirst() else { return nil }
    let kind: Kind = read(character)
    let source: Substring = start[..<rest.startIndex]
    if source != "\\\n" { isInWord = [.text, .escape, .quote, .close].contains(kind) }
    let closer: Character? = closers.last?.character
    return Token(
      kind: kind, source: source, quote: closer == "'" || closer == "\"" ? closer : nil,
      isBare: closers.last?.isBare ?? true)
  }

  private mutating func read(_ character: Character) -> Kind {
    let closer: Character? = closers.last?.character
    switch character {
    case _ where character == closer:
      closers.removeLast()
      if character == "}" { return .text }
      return ")`".contains(character) ? .close : .quote
    case _ where closer == "'": return .text
    case "\\":
      rest = rest.dropFirst()
      return .escape
    case "$" where rest.first == "(" || rest.first == "{":
      return rest.removeFirst() == "(" ? begin(.open, until: ")") : begin(.text, until: "}")
    case "`": return begin(.open, until: "`")
    case _ where closer == "\"": return .text
    case "'", "\"": return begin(.quote, until: character)
    case _ where closer == "}": return .text
    case "(": return begin(.open, until: ")")
    case " ", "\t": return .space
    case "\n": return .newline
    case "#" where !isInWord:
      rest = rest.drop { $0 != "\n" }
      return .comment
    case "&" where rest.first == ">", "<", ">":
      rest = rest.drop(while: "<>&".contains)
      return .redirection
    case ";", "|", "&", ")": return .separator
    default: return .text
    }
  }

  private mutating func begin(_ kind: Kind, until closer: Character) -> Kind {
    closers.append((closer, closer == ")" && closers.last?.isBare != false))
    return kind
  }
}
