import Console
import Markdown
import Messages
import Narration
import Snapshots
import Typography

/// Lays out a lesson's text at a terminal's width: paragraphs are wrapped, what is run stands indented.
package struct Page: Sendable {
  /// Lines longer than this are hard to read on any terminal.
  private static let widest = 96

  /// The columns by which a command's output is indented.
  static let outputIndent = 2

  /// Takes the place of the indent before a key line.
  private static let keyMark: String = "» "

  let columns: Int
  package let isAccessible: Bool
  let isStyled: Bool
  package let language: Language
  /// True to lay out commands so that they can be copied from a screen.
  package var isTerminal: Bool = false
  /// Lines of output that contain one of these are marked.
  var keyLines: [String] = []
  /// Pairs a verdict with its options, where earlier questions can be shown again.
  var question: String = ""
  var isLesson: Bool = false
  /// The IDs of the folded blocks that `details N` opens, and the numbers of those that this page has.
  var folds: [Int] = []
  var shownFolds: [Int] = []
  package var withholdsFolds: Bool = false
  /// The indentation of a block inside a list item.
  var margin: String = ""
  package var spans: [Span] = []
  var needsBlank = false
  /// The commands of the block that is being shown.
  var blockCommands: [String]?

  package init(columns: Int, isAccessible: Bool, isStyled: Bool, language: Language) {
    self.columns = min(max(columns, 30), Page.widest)
    self.isAccessible = isAccessible
    self.isStyled = isStyled
    self.language = language
  }

  // MARK: Lines

  package mutating func blank() { needsBlank = true }

  private mutating func separate() {
    if needsBlank { spans.append(Span(.text, "\n")) }
    needsBlank = false
  }

  /// Marks the spans that `write` adds as the terminal's form of a passage.
  mutating func add(_ passage: Passage, _ write: (inout Page) -> Void) {
    separate()
    let start: Int = spans.count
    write(&self)
    spans.mark(from: start, as: passage)
  }

  /// Text as it is, with its newlines.
  package mutating func verbatim(_ style: Span.Style, _ text: String) {
    guard !text.isEmpty else { return }
    separate()
    spans.append(Span(style, text))
  }

  mutating func verbatim(_ style: Span.Style, tinted picture: TintedText) {
    tint(like: picture) { $0.verbatim(style, picture.plain) }
  }

  /// Gives the spans that `write` adds the tints of the picture that they lay out.
  mutating func tint(like picture: TintedText?, _ write: (inout Page) -> Void) {
    let start: Int = spans.count
    write(&self)
    let pieces: [TintedText] = picture?.laidOut(asPieces: spans[start...].map(\.text)) ?? []
    for (index, piece) in zip(start..., pieces) { spans[index].tinted = piece }
  }

  /// `── selectors  4/15  title ──────`, or a sentence.
  package mutating func rule(lesson: String, step: Int, of count: Int, title: String) {
    add(.heading(position: "\(lesson) \(step)/\(count)", title: title)) {
      $0.drawRule(lesson: lesson, step: step, of: count, title: title)
    }
    blank()
  }

  private mutating func drawRule(lesson: String, step: Int, of count: Int, title: String) {
    if isAccessible {
      let text = Text(
        "\(lesson), step \(step) of \(count): \(title)",
        "\(lesson)，第 \(step) 步，共 \(count) 步：\(title)")
      spans += text[language].folded(width: columns).map { Span(.rule, $0 + "\n") }
    } else {
      let text = "── \(lesson)  \(step)/\(count)  \(title)"
      let lines = text.folded(width: columns, continuation: "   ")
      let rest = columns - (lines.last?.displayWidth ?? 0) - 1
      let end = rest > 0 ? " " + String(repeating: "─", count: rest) : ""
      spans.append(Span(.rule, lines.joined(separator: "\n") + end + "\n"))
    }
  }

  package mutating func say(_ style: Span.Style, _ text: String) { say(style, [.text(text)]) }

  mutating func say(_ style: Span.Style, words: Message.Words, role: Message.Role = .statement) {
    let parts: [Inline] =
      isStyled && isTerminal ? words.inlines : inlines(words.plain, commands: words.unbroken)
    add(words.passage(style, role)) { $0.say(style, parts) }
  }

  package mutating func say(_ style: Span.Style, _ message: Message) {
    say(style, words: message[language], role: message.role)
  }

  package func inlines(_ text: String, commands: [String]) -> [Inline] {
    [Inline](text, commands: isTerminal ? commands : [])
  }

  mutating func say(_ style: Span.Style, _ parts: [Inline]) {
    paragraph(parts, style: style)
    needsBlank = false
  }

  /// A line of a list behind a mark of its own, ended.
  package mutating func item(
    _ mark: String, _ parts: [Inline], _ values: LiveValues, _ style: Span.Style
  ) {
    let rest = String(repeating: " ", count: mark.displayWidth)
    paragraph(values.filled(parts), first: mark, rest: rest, style: style)
  }

  // MARK: Blocks

  /// A code block, whose first row follows `prefix`.
  package mutating func code(_ lines: [String], prefix: String) {
    let margin = String(repeating: " ", count: prefix.displayWidth)
    let script: [String]? =
      isTerminal ? CommandLayout(columns: columns, prefix: prefix).rows(ofBlock: lines) : nil
    let rows: [String] = script ?? lines.enumerated().map { ($0 == 0 ? prefix : margin) + $1 }
    verbatim(.code, rows.map { $0 + "\n" }.joined())
  }

  /// Columns where there is room for them, and otherwise a list item for each row.
  mutating func show(_ table: MarkdownTable) {
    let layout = TableLayout(table, columns: columns) { [isStyled, isTerminal] parts, width in
      var style: Span.Style = .text
      return Marks.text(of: parts, isStyled: isStyled, holdsCode: isTerminal).wrapped(width: width)
        .map {
          Marks.spans(of: $0, .text, &style)
        }
    }
    let code: [String] = isTerminal ? Array(table.rows.joined().joined()).codeWithSpaces : []
    if !isAccessible, let lines = layout.spans(),
      code.allSatisfy({ text in lines.contains { $0.text.contains(text) } })
    {
      spans += lines
    } else {
      for item in layout.listItems(language) { paragraph(item, first: "- ", rest: "  ") }
    }
  }

  /// A command with what it printed, indented.
  mutating func command(_ line: String, _ output: PrintedText) {
    commandLine(line)
    tint(like: output.tinted) { $0.show(printed: output) }
  }

  package mutating func show(printed: PrintedText) {
    guard let passage = Passage(printed) else { return output(printed.text) }
    add(passage) { $0.output(printed.text) }
  }

  package mutating func commandLine(_ line: String) {
    let lines: [Substring] = line.split(separator: "\n", omittingEmptySubsequences: false)
    let rows: [String] =
      isTerminal
      ? CommandLayout(columns: columns, prefix: "  $ ").rows(of: line)
      : lines.count == 1
        ? Self.continued(line, columns)
        : lines.enumerated().map { ($0 == 0 ? "  $ " : "  > ") + $1 }
    add(.command(line)) { $0.spans += rows.map { Span(.command, $0 + "\n") } }
  }

  /// The rows of a long command in piped output, which scripts may compare.
  private static func continued(_ line: String, _ columns: Int) -> [String] {
    let parts = parts(of: line)
    let isFitting = line.displayWidth + 4 <= columns
    // A part too long for a line of its own is best left to the terminal to wrap.
    if isFitting || parts.contains(where: { $0.displayWidth + 8 > columns }) {
      return ["  $ " + line]
    }
    var lines: [String] = []
    var here = "  $"
    for part in parts {
      if here.displayWidth + part.displayWidth + 3 > columns {
        lines.append(here + " \\")
        here = "     "
      }
      here += " " + part
    }
    return lines + [here]
  }

  /// The words of a command, quoted ones whole, and flags with the word behind them.
  private static func parts(of line: String) -> [String] {
    var parts: [String] = []
    var word: String = ""
    for token in ShellScanner((line + " ")[...]) {
      guard token.kind == .space, token.isBare, token.source == " " else {
        word += token.source
        continue
      }
      if let flag = parts.last, flag.first == "-", !flag.contains(where: { " =".contains($0) }),
        word.first != "-"
      {
        parts[parts.count - 1] += " " + word
      } else {
        parts.append(word)
      }
      word = ""
    }
    // A comment or an open quote lasts to the end.
    return parts + word.split(separator: " ").map(String.init)
  }

  package mutating func output(_ text: String, isError: Bool = false) {
    guard !text.isEmpty else { return }
    separate()
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    if lines.last?.isEmpty ?? false { lines.removeLast() }
    // Unmarked lines stay together, because a narrow terminal folds a table as a whole.
    var run = ""
    func flush() {
      if !run.isEmpty { spans.append(Span(isError ? .error : .output, run)) }
      run = ""
    }
    defer { flush() }
    for line in lines {
      if keyLines.contains(where: { line.contains($0) }) {
        flush()
        let mark = isAccessible ? Text("Key line: ", "关键行：")[language] : Self.keyMark
        spans.append(Span(.keyLine, mark + line + "\n"))
      } else {
        run += line.isEmpty ? "\n" : "  \(line)\n"
      }
    }
  }

  // MARK: Paragraphs

  mutating func paragraph(
    _ parts: [Inline], first: String = "", rest: String = "", style: Span.Style = .text
  ) {
    // A screen reader would read out the signs that stand in for styles.
    let layout = ParagraphLayout(
      columns: columns, isStyled: isStyled || isAccessible, isTerminal: isTerminal, style: style,
      first: margin + first, rest: margin + rest)
    let marker: String = first.filter { $0 != " " }
    let isChoice: Bool = style == .question && marker.count == 1 && marker.allSatisfy(\.isLetter)
    let choice: Passage = .choice(letter: marker, parts, question: question)
    let commands: [String] =
      blockCommands ?? Block(content: .paragraph(parts), line: 0).commands(isLesson: false)
    add(isChoice ? choice : .paragraph(marker: marker, parts, style, commands: commands)) {
      $0.spans += layout.spans(of: parts)
    }
  }
}
