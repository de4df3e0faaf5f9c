/// The last simple command of an unfinished shell line, which the shell's own parser would reject.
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
  /// True after a quote, which starts a word even if the word is empty.
  private var hasWord: Bool = false

  init(word: String = "") { current = word }

  /// Nil inside a comment or after the start of a here-document's body.
  init?(_ text: String) {
    var outer: [PartialLine] = []
    var hasDocument: Bool = false
    for token in ShellScanner(text[...]) {
      switch token.kind {
      case .text: current += token.source
      case .escape: if token.source.last != "\n" { current += token.source.dropFirst() }
      case .quote: hasWord = true
      case .open:
        outer.append(self)
        self = PartialLine()
      case .close:
        self = outer.removeLast()
        current += "$()"
      case .space: endWord()
      case .comment: if token.source.endIndex == text.endIndex { return nil }
      case .redirection:
        if current.allSatisfy(\.isNumber) { current = "" }
        endWord()
        if token.source == "<<" { hasDocument = true }
        isRedirected = true
      case .newline where hasDocument: return nil
      case .newline, .separator: self = PartialLine()
      }
      quote = token.quote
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
