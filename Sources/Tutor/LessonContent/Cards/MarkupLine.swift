import Markdown

/// A line of a formatted text after its markup has been read.
struct MarkupLine {
  let parts: [Inline]
  /// True inside `<pre>` or a Markdown code block.
  let isPreformatted: Bool
  let startsParagraph: Bool
  let text: String

  init(parts: [Inline], isPreformatted: Bool, startsParagraph: Bool) {
    self.parts = parts
    self.isPreformatted = isPreformatted
    self.startsParagraph = startsParagraph
    text = parts.map(\.words).joined()
  }

  private var isIndented: Bool { text.hasPrefix("  ") || text.hasPrefix("\t") }

  private var isSentence: Bool {
    let words = text.split(whereSeparator: \.isWhitespace)
    guard let last = words.last?.last else { return false }
    return "?!.。？！：".contains(last) || words.count > 8
      || (last == ":" && words.count > 1 && words[0] != "-")
  }

  /// Groups lines into paragraphs and code blocks.
  static func blocks(of lines: [MarkupLine]) -> [Block] {
    let isCode = codeFlags(of: lines)
    var blocks: [Block] = []
    var start = 0
    while start < lines.count {
      var end = start + 1
      // A new paragraph ends the group, except inside code that was detected by its indentation.
      while end < lines.count, isCode[end] == isCode[start],
        !lines[end].startsParagraph || (isCode[end] && !lines[end].isPreformatted)
      {
        end += 1
      }
      let group = lines[start..<end]
      let content: Block.Content =
        isCode[start]
        ? .code(group.map(\.text))
        : .paragraph(Array(group.map(\.parts).joined(separator: [.text("\n")])))
      blocks.append(Block(content: content, line: 0))
      start = end
    }
    return blocks
  }

  /// Code is often pasted without markup. An indented line counts as code, together with its neighbors up to the next sentence.
  private static func codeFlags(of lines: [MarkupLine]) -> [Bool] {
    var flags = lines.map(\.isPreformatted)
    var start = 0
    var hasIndentation = false
    // A run of lines ends at a sentence, a preformatted line or the end. It is code if any of its
    // lines is indented.
    for index in 0...lines.count {
      if index < lines.count, !lines[index].isPreformatted {
        let line = lines[index]
        if line.isIndented || !line.isSentence {
          hasIndentation = hasIndentation || (line.isIndented && !line.isSentence)
          continue
        }
      }
      if hasIndentation { for member in start..<index { flags[member] = true } }
      start = index + 1
      hasIndentation = false
    }
    return flags
  }
}
