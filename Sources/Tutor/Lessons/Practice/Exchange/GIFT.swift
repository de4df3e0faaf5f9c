/// Moodle's GIFT: questions as text. The rules are those of Moodle's own reader, `question/format/gift/format.php`.
package enum GIFT {
  /// The characters that must be escaped in a text.
  private static let signs: [Character] = ["\\", "~", "=", "#", "{", "}", ":"]

  // MARK: Writing

  package static func text(of cards: [Card]) -> (text: String, omissions: [Omission]) {
    var (text, category) = ("", "")
    var omissions: [Omission] = []
    for card in cards {
      if case .pairs(let pairs) = card.content, pairs.contains(where: { $0.left.contains("->") }) {
        omissions.append(
          Omission(line: nil, name: card.name, reason: "GIFT cannot say -> in what is matched"))
        continue
      }
      if card.category != category {
        text += "$CATEGORY: \(card.category)\n\n"
        category = card.category
      }
      text += "::\(escaped(card.name))::[markdown]\(escaped(card.text)){\n"
      for line in lines(of: card.content) { text += "  \(line)\n" }
      if !card.feedback.isEmpty { text += "  ####\(escaped(card.feedback))\n" }
      text += "}\n\n"
    }
    return (text, omissions)
  }

  private static func lines(of content: Card.Content) -> [String] {
    switch content {
    case .choices(let choices, let isSingle):
      choices.map { choice in
        let feedback = choice.feedback.isEmpty ? "" : "#" + escaped(choice.feedback)
        let mark =
          isSingle && choice.weight == Card.Choice.whole
          ? "=" : choice.weight == 0 ? "~" : "~%\(percent(choice.weight))%"
        return mark + escaped(choice.text) + feedback
      }
    case .truth(let isTrue): [isTrue ? "TRUE" : "FALSE"]
    case .words(let words): words.map { "=" + escaped($0) }
    case .number(let number): ["#\(number)"]
    case .pairs(let pairs): pairs.map { "=\(escaped($0.left)) -> \(escaped($0.right))" }
    }
  }

  private static func escaped(_ text: String) -> String {
    var result = ""
    for character in text {
      if signs.contains(character) { result.append("\\") }
      if character.isNewline { result += "\\n" } else { result.append(character) }
    }
    return result
  }

  /// `33.33333`, `-50`.
  private static func percent(_ weight: Int) -> String {
    let (whole, rest) = (weight.magnitude / 100_000, weight.magnitude % 100_000)
    var fraction = String(rest + 100_000).dropFirst()
    while fraction.last == "0" { fraction.removeLast() }
    return (weight < 0 ? "-" : "") + String(whole) + (fraction.isEmpty ? "" : ".\(fraction)")
  }

  // MARK: Reading

  package static func cards(in text: String) -> (cards: [Card], omissions: [Omission]) {
    var cards: [Card] = []
    var omissions: [Omission] = []
    var category = ""
    for (line, block) in blocks(of: text) {
      if block.hasPrefix("$CATEGORY:") {
        category = String(block.dropFirst("$CATEGORY:".count)).trimmed
        continue
      }
      var reader = GIFTReader(block)
      let name = reader.name()
      do throws(GIFTReader.Problem) {
        var card = try reader.card(named: name.isEmpty ? "question-\(line)" : name)
        card.category = category
        cards.append(card)
      } catch {
        omissions.append(
          Omission(line: line, name: name.isEmpty ? "question" : name, reason: error.text))
      }
    }
    return (cards, omissions)
  }

  /// Questions are parted by blank lines; lines that begin with // are for people.
  private static func blocks(of text: String) -> [(line: Int, text: String)] {
    var blocks: [(line: Int, text: String)] = []
    var isOpen = false
    for (number, row) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .enumerated()
    {
      let row = String(row).trimmed
      if row.isEmpty {
        isOpen = false
      } else if row.hasPrefix("//") {
        continue
      } else if isOpen {
        blocks[blocks.count - 1].text += "\n" + row
      } else {
        blocks.append((number + 1, row))
        // A category stands alone, also without a blank line behind it.
        isOpen = !row.hasPrefix("$CATEGORY:")
      }
    }
    return blocks
  }
}
