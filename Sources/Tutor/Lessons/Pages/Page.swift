import Console
import Markdown
import Messages
import Narration
import Snapshots
import Typography

/// Lays out the tutor's text for a terminal, as styled `spans`. Paragraphs are wrapped, and
/// commands and their output are indented. Each block also carries its `Passage`, which a web page
/// typesets instead.
package struct Page: Sendable {
  /// Lines longer than this are hard to read on any terminal.
  private static let widest = 96

  /// The columns by which a command's output is indented.
  static let outputIndent = 2

  /// Replaces the indentation of a highlighted output line.
  private static let keyMark: String = "» "

  let columns: Int
  package let isAccessible: Bool
  let isStyled: Bool
  package let language: Language
  /// Output lines that contain one of these texts are highlighted.
  var keyLines: [String] = []
  /// Identifies the question, so that a web page can pair a verdict with its choices even if an
  /// earlier question is shown again.
  var question: String = ""
  var isLesson: Bool = false
  /// The IDs of the step's `<details>` elements, in the order in which `details N` numbers them.
  var folds: [Int] = []
  /// The numbers of the `<details>` elements that this page has shown.
  var shownFolds: [Int] = []
  /// True to hide the content of `<details>` elements, which may hold a solution.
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

  /// Requests a blank line before the next output, if there is any.
  package mutating func blank() { needsBlank = true }

  private mutating func separate() {
    if needsBlank { spans.append(Span(.text, "\n")) }
    needsBlank = false
  }

  /// Runs `write`, and marks the spans that it adds as the terminal form of a passage.
  mutating func add(_ passage: Passage, _ write: (inout Page) -> Void) {
    separate()
    let start: Int = spans.count
    write(&self)
    spans.mark(from: start, as: passage)
  }

  /// Adds text without wrapping it.
  package mutating func verbatim(_ style: Span.Style, _ text: String) {
    guard !text.isEmpty else { return }
    separate()
    spans.append(Span(style, text))
  }

  mutating func verbatim(_ style: Span.Style, tinted picture: TintedText) {
    tint(like: picture) { $0.verbatim(style, picture.plain) }
  }

  /// Runs `write`, which lays out the plain text of `picture`, and gives the new spans its colors.
  mutating func tint(like picture: TintedText?, _ write: (inout Page) -> Void) {
    let start: Int = spans.count
    write(&self)
    let pieces: [TintedText] = picture?.laidOut(asPieces: spans[start...].map(\.text)) ?? []
    for (index, piece) in zip(start..., pieces) { spans[index].tinted = piece }
  }

  /// Adds a step's heading: `── selectors  4/15  title ──────`, or a sentence in accessible mode.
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
      isStyled ? words.inlines : inlines(words.plain, commands: words.unbroken)
    add(words.passage(style, role)) { $0.say(style, parts) }
  }

  package mutating func say(_ style: Span.Style, _ message: Message) {
    say(style, words: message[language], role: message.role)
  }

  package func inlines(_ text: String, commands: [String]) -> [Inline] {
    [Inline](text, commands: commands)
  }

  mutating func say(_ style: Span.Style, _ parts: [Inline]) {
    paragraph(parts, style: style)
    needsBlank = false
  }

  /// Adds a list item with a custom marker, and fills in its live values.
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
      CommandLayout(columns: columns, prefix: prefix).rows(ofBlock: lines)
    let rows: [String] = script ?? lines.enumerated().map { ($0 == 0 ? prefix : margin) + $1 }
    verbatim(.code, rows.map { $0 + "\n" }.joined())
  }

  /// Adds a table: as columns if they fit, and otherwise as a list item for each row.
  mutating func show(_ table: MarkdownTable) {
    let layout = TableLayout(table, columns: columns) { [isStyled] parts, width in
      var style: Span.Style = .text
      return StyleMarkers.text(of: parts, isStyled: isStyled).wrapped(
        width: width
      )
      .map {
        StyleMarkers.spans(of: $0, .text, &style)
      }
    }
    let code: [String] = Array(table.rows.joined().joined()).codeWithSpaces
    if !isAccessible, let lines = layout.spans(),
      code.allSatisfy({ text in lines.contains { $0.text.contains(text) } })
    {
      spans += lines
    } else {
      for item in layout.listItems(language) { paragraph(item, first: "- ", rest: "  ") }
    }
  }

  /// Adds a command and its indented output.
  mutating func command(_ line: String, _ output: PrintedText) {
    commandLine(line)
    tint(like: output.tinted) { $0.show(printed: output) }
  }

  package mutating func show(printed: PrintedText) {
    guard let passage = Passage(printed) else { return output(printed.text) }
    add(passage) { $0.output(printed.text) }
  }

  package mutating func commandLine(_ line: String) {
    let rows: [String] = CommandLayout(columns: columns, prefix: "  $ ").rows(of: line)
    add(.command(line)) { $0.spans += rows.map { Span(.command, $0 + "\n") } }
  }

  /// Adds a command's output, indented and with its key lines highlighted.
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

  /// Adds a wrapped paragraph. `first` is the prefix of its first row, and `rest` that of the
  /// others.
  mutating func paragraph(
    _ parts: [Inline], first: String = "", rest: String = "", style: Span.Style = .text
  ) {
    // A screen reader would read aloud the characters that replace styles in plain text.
    let layout = ParagraphLayout(
      columns: columns, isStyled: isStyled || isAccessible, style: style,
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
