/// Reads choices that are given by their exact text, which may contain commas, `and` or shell
/// syntax.
extension AnswerReader {
  /// The answer in a line that has only the texts of choices, their letters and separators.
  func quotedAnswer(in line: String) -> [String]? {
    guard
      [.choice, .choices, .order].contains(form) || form == .match && subject != nil
    else { return nil }
    let texts: [(letter: String, text: String)] = zip(
      letters,
      subject?.choices
        ?? wordings.indices.map(self.texts(ofChoice:))
    )
    .flatMap { letter, texts in texts.map { (letter, Self.quotable($0)) } }
    .filter { !$0.text.isEmpty && !letters.contains($0.text) }
    var rest: Substring = Self.quotable(line)[...]
    var found = [String]()
    var hasText = false
    // The letter that was just read, which may be followed by its own text, as in `b. Port 22`.
    var label: String?
    while !rest.isEmpty {
      let matches: [(letter: String, text: String)] = texts.filter {
        Self.starts(rest, with: $0.text) && keepsCase(of: $0.letter, in: line)
      }
      if let match = matches.max(by: { $0.text.count < $1.text.count }) {
        guard label ?? match.letter == match.letter,
          matches.allSatisfy({ $0.text != match.text || $0.letter == match.letter })
        else { return nil }
        if label == nil { found.append(match.letter) }
        label = nil
        hasText = true
        rest = rest.dropFirst(match.text.count)
      } else if let letter = letters.first(where: { Self.starts(rest, with: $0) }) {
        found.append(letter)
        label = letter
        rest = rest.dropFirst(letter.count)
      } else if let separator = Self.separators.first(where: { Self.starts(rest, with: $0) }) {
        label = nil
        rest = rest.dropFirst(separator.count)
      } else if let mark = rest.first, " .:()-–—\"'“”".contains(mark) {
        rest.removeFirst()
      } else {
        return nil
      }
    }
    guard hasText, found.count <= letters.count + 1 else { return nil }
    let distinct: [String] = letters.filter(found.contains)
    return switch form {
    case .choice: distinct.count == 1 ? distinct : nil
    case .order, .match: found.count == letters.count && distinct == letters ? found : nil
    default: distinct
    }
  }

  private static let separators: [String] = Vocabulary.words("separators")

  /// Normalizes a text for comparison: lowercase, without backticks and the final period.
  private static func quotable(_ text: String) -> String {
    var text: String = text.narrowed.lowercased().replacing("’", with: "'").filter { $0 != "`" }
      .squeezed
    if text.hasSuffix("."), !text.hasSuffix(" .") { text.removeLast() }
    return text
  }

  /// True when the text starts with the prefix, and the prefix does not end within a word or a name.
  private static func starts(_ text: Substring, with prefix: String) -> Bool {
    guard text.hasPrefix(prefix) else { return false }
    let isInWord = { (character: Character?) -> Bool in
      character.map { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "/") } ?? false
    }
    let rest: Substring = text.dropFirst(prefix.count)
    guard isInWord(prefix.last) else { return true }
    return !isInWord(rest.first)
      && !(prefix.count > 1 && rest.first == "." && isInWord(rest.dropFirst().first))
  }
}
