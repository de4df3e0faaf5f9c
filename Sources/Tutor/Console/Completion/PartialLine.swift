/// The simple command in which an unfinished shell line ends. The shell's parser rejects such lines.
struct PartialLine {
  static let maximumLength: Int = 16_384

  /// The finished words, without quotes and redirections.
  var words: [String] = []
  /// The word before the cursor, without quotes.
  var current: String = ""
  /// The quote that is open in `current`.
  var quote: Character?
  /// True if `current` is the target of a redirection.
  var isRedirected: Bool = false
  /// The machine that `ssh` or `on` runs the command on.
  var host: String?
  private var hasWord: Bool = false

  init(word: String = "") { current = word }

  /// Nil inside a comment or after the start of a here-document's body.
  init?(_ text: String) {
    var outer: [(line: PartialLine, end: Character)] = []
    var hasDocument: Bool = false
    var rest: Substring = text[...]
    while let character = rest.popFirst() {
      switch character {
      case _ where character == quote: quote = nil
      case _ where quote == "'": current.append(character)
      case "\\":
        if let next = rest.popFirst(), next != "\n" { current.append(next) }
      case _ where character == outer.last?.end && quote == nil:
        self = outer.removeLast().line
        current += "$()"
      case "$" where rest.first == "(", "(" where quote == nil, "`":
        if character == "$" { rest.removeFirst() }
        outer.append((self, character == "`" ? "`" : ")"))
        self = PartialLine()
      case _ where quote != nil: current.append(character)
      case "'", "\"":
        quote = character
        hasWord = true
      case " ", "\t": endWord()
      case "\n" where hasDocument: return nil
      case "#" where current.isEmpty && !hasWord:
        rest = rest.drop { $0 != "\n" }
        if rest.isEmpty { return nil }
      case "&" where rest.first == ">", "<", ">":
        if current.allSatisfy(\.isNumber) { current = "" }
        endWord()
        if character == "<", rest.prefix(while: { $0 == "<" }).count == 1 { hasDocument = true }
        rest = rest.drop(while: "<>&".contains)
        isRedirected = true
      case ";", "|", "&", "\n", ")": self = PartialLine()
      default: current.append(character)
      }
    }
  }

  private mutating func endWord() {
    guard hasWord || !current.isEmpty else { return }
    if !isRedirected { words.append(current) }
    current = ""
    hasWord = false
    isRedirected = false
  }
}
