import CourseFormat
import LessonContent
import Messages

/// Reads and writes Moodle's GIFT question format. The rules are those of Moodle's reader,
/// `question/format/gift/format.php`.
package enum GIFT {
  /// The characters that must be escaped with a backslash.
  static let reserved: [UInt8] = Array("\\~=#{}:".utf8)

  // MARK: Writing

  package static func text(of cards: [QuestionCard]) -> (text: String, omissions: [Omission]) {
    var text = ""
    var category = ""
    var omissions: [Omission] = []
    for card in cards {
      guard !hasAmbiguousArrow(card) else {
        let reason = Text("GIFT would read its -> as a matching pair", "GIFT 会把其中的 -> 当作配对符号")
        omissions.append(Omission(name: card.name, reason: reason))
        continue
      }
      if card.category != category {
        text += "$CATEGORY: \(card.category)\n\n"
        category = card.category
      }
      let format = card.text.format
      text += "::\(escaped(card.name))::\(written(card.text, inheriting: nil)){"
      if case .numbers = card.content { text += "#" }
      for line in lines(of: card.content, format) { text += "\n  \(line)" }
      if !card.feedback.isEmpty { text += "\n  ####\(written(card.feedback, inheriting: format))" }
      text += "\n}\n\n"
    }
    return (text, omissions)
  }

  /// GIFT has no escape for `->`.
  private static func hasAmbiguousArrow(_ card: QuestionCard) -> Bool {
    guard case .words(let words) = card.content else { return false }
    return words.contains { $0.text.source.contains("->") }
  }

  /// The same text as HTML, which can spell `->` with a character reference.
  private static func withoutArrows(_ text: FormattedText) -> FormattedText {
    text.source.contains("->") ? FormattedText(text.blocks.html, .html) : text
  }

  private static func lines(of content: QuestionCard.Content, _ format: FormattedText.Format)
    -> [String]
  {
    let write = { (text: FormattedText) in written(text, inheriting: format) }
    let feedback = { (text: FormattedText) in text.isEmpty ? "" : "#" + write(text) }
    if let (isTrue, wrong, right) = content.trueFalse {
      let both = right.isEmpty ? feedback(wrong) : "#\(write(wrong))#\(write(right))"
      return [(isTrue ? "TRUE" : "FALSE") + both]
    }
    switch content {
    case .choices(let choices, let isSingle):
      return choices.map { choice in
        let mark: String =
          if isSingle && choice.weight == QuestionCard.Answer.whole {
            "="
          } else if choice.weight == 0 {
            "~"
          } else {
            "~%\(choice.percent)%"
          }
        return mark + write(choice.text) + feedback(choice.feedback)
      }
    case .words(let words):
      return words.map {
        "=%\($0.percent)%" + written($0.text, inheriting: .plain)
          + feedback(withoutArrows($0.feedback))
      }
    case .numbers(let numbers):
      return numbers.map {
        "=%\($0.percent)%" + $0.text.source.squeezed + feedback($0.feedback)
      }
    case .pairs(let pairs):
      return pairs.map { "=\(write(withoutArrows($0.left))) -> \(escaped(menuText($0.right)))" }
    }
  }

  /// The right-hand side of a pair has no format tag: Moodle shows it in a menu.
  private static func menuText(_ text: FormattedText) -> String {
    guard text.format != .moodle else { return text.source }
    let plain = text.singleLine
    return FormattedText(plain, .moodle).plainText == plain ? plain : plain.escapingHTML
  }

  /// Escapes text and prefixes its format tag. The tag is omitted if the text has the inherited
  /// format and its start cannot be mistaken for a tag or a weight.
  private static func written(_ text: FormattedText, inheriting format: FormattedText.Format?)
    -> String
  {
    guard !text.isEmpty else { return "" }
    let looksLikeTag = FormattedText.Format.allCases.contains { text.source.hasPrefix("[\($0)]") }
    let looksLikeWeight = text.source.hasPrefix("%") && text.source.dropFirst().contains("%")
    let needsTag = text.format != format || looksLikeTag || looksLikeWeight
    return (needsTag ? "[\(text.format)]" : "") + escaped(text.source)
  }

  private static func escaped(_ text: String) -> String {
    var bytes: [UInt8] = []
    for byte in text.utf8 {
      let isNewline = byte == UInt8(ascii: "\n")
      if isNewline || reserved.contains(byte) { bytes.append(UInt8(ascii: "\\")) }
      bytes.append(isNewline ? UInt8(ascii: "n") : byte)
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  // MARK: Reading

  static func read(_ lines: [String]) -> QuestionBank {
    var bank = QuestionBank()
    var category = ""
    for (line, block) in blocks(of: lines) {
      if block.hasPrefix("$CATEGORY:") {
        category = block.dropFirst("$CATEGORY:".count).trimmed
        continue
      }
      var reader = GIFTReader(block)
      let name = reader.name()
      do throws(Omission) {
        var card = try reader.card(
          named: name.isEmpty ? QuestionBank.defaultName(line: line) : name)
        card.category = category
        bank.add(card, line: line)
      } catch {
        bank.skip(Omission(line: line, name: name, reason: error.reason))
      }
    }
    return bank
  }

  /// Blank lines separate questions, and lines that begin with `//` are comments.
  private static func blocks(of lines: [String]) -> [(line: Int, text: String)] {
    var blocks: [(line: Int, text: String)] = []
    var isOpen = false
    for (number, line) in zip(1..., lines) {
      let content = line.drop(while: \.isWhitespace)
      if content.isEmpty {
        isOpen = false
      } else if content.hasPrefix("//") {
        continue
      } else if isOpen {
        blocks[blocks.count - 1].text += "\n" + line
      } else {
        blocks.append((number, String(content)))
        // A category line is a block by itself, even if no blank line follows it.
        isOpen = !content.hasPrefix("$CATEGORY:")
      }
    }
    return blocks
  }
}
