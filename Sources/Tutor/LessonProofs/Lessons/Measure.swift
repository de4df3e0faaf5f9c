import Markdown
import Messages

/// Limits on the length of texts, and typographic rules.
enum Measure {
  /// The maximum size of a section, in English words or Chinese characters.
  static let words = 95
  static let characters = 165

  /// English words, or Chinese characters with a Latin word counted as one.
  static func size(of blocks: [Block], _ language: Language) -> Int {
    blocks.flatMap(\.inlines).reduce(0) { $0 + size(of: $1.plain, language) }
  }

  private static func size(of text: String, _ language: Language) -> Int {
    guard language == .chinese else { return text.split(whereSeparator: \.isWhitespace).count }
    var count = 0
    var isInWord = false
    for character in text {
      if character.isHan {
        count += 1
        isInWord = false
      } else if character.isLetter || character.isNumber {
        if !isInWord { count += 1 }
        isInWord = true
      } else if character.isWhitespace {
        isInWord = false
      }
    }
    return count
  }

  /// The typographic mistakes in a block.
  static func problems(in block: Block, _ language: Language) -> [String] {
    // Quotations are exempt.
    if case .quote = block.content { return [] }
    let text = block.inlines.map { $0.typographicText }.joined()
    var problems: [String] = []
    if text.contains("!") || text.contains("！") { problems.append("remove the exclamation mark") }
    guard language == .chinese else {
      if let found = text.first(where: \.isHan) {
        problems.append("Chinese character in English text: \(found)")
      }
      return problems
    }
    var previous: Character?
    for character in text {
      if let last = previous {
        if touches(last, character) || touches(character, last) {
          problems.append("missing space between \(last) and \(character)")
        }
        if last.isHan, ",;:?".contains(character) {
          problems.append("use full-width punctuation instead of \(character) after \(last)")
        }
      }
      previous = character
    }
    return problems
  }

  private static func touches(_ left: Character, _ right: Character) -> Bool {
    left.isHan && right.isASCII && (right.isLetter || right.isNumber)
  }
}

extension Inline {
  /// The text without markup.
  fileprivate var plain: String {
    switch self {
    case .text(let text), .emphasis(let text), .code(let text), .link(let text, _): text
    case .live: "0"
    }
  }

  /// The text for typographic checks: code and values count as one Latin word, whatever they contain.
  fileprivate var typographicText: String {
    switch self {
    case .text(let text), .emphasis(let text), .link(let text, _): text
    case .code, .live: "x"
    }
  }

}
