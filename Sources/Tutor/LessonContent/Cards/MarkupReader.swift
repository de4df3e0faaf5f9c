import Markdown

/// Converts a `FormattedText` to styled lines in one pass. Markdown is converted to HTML first.
/// Anything that is not recognized as markup is kept as text.
struct MarkupReader {
  let bytes: [UInt8]
  let format: FormattedText.Format
  var position: Int = 0

  /// The numbers of open elements that affect the style.
  var codeDepth: Int = 0
  var emphasisDepth: Int = 0
  var preDepth: Int = 0
  /// The last number of each open list; nil for a bulleted list.
  var lists: [Int?] = []

  private(set) var lines: [MarkupLine] = []
  var startsParagraph: Bool = true
  private var parts: [Inline] = []
  private var buffer: [UInt8] = []
  private(set) var hasContent: Bool = false
  private var collapsesSpace: Bool = true

  private init(_ text: FormattedText) {
    format = text.format
    let hasFences: Bool = format == .moodle && ["```", "~~~"].contains { text.source.contains($0) }
    let source: String =
      format == .markdown || hasFences
      ? BankMarkdown.html(text.source, readsOnlyFences: hasFences) : text.source
    bytes = Array(source.utf8)
  }

  static func lines(of text: FormattedText) -> [MarkupLine] {
    var reader = MarkupReader(text)
    while reader.position < reader.bytes.count { reader.step() }
    reader.endLine()
    return reader.lines
  }

  private mutating func step() {
    let byte = bytes[position]
    if format != .plain {
      if byte == UInt8(ascii: "<"), readTag() { return }
      if byte == UInt8(ascii: "&"), readEntity() { return }
    }
    position += 1
    if format == .html, preDepth == 0, byte.isSpace {
      if !collapsesSpace { buffer.append(UInt8(ascii: " ")) }
      collapsesSpace = true
    } else if byte == UInt8(ascii: "\n") {
      breakLine()
    } else if byte == 0xC2, peek(0) == 0xA0 {
      // Editors indent with no-break spaces.
      position += 1
      append(UInt8(ascii: " "))
    } else {
      append(byte)
    }
  }

  // MARK: Input

  func peek(_ offset: Int) -> UInt8? {
    position + offset < bytes.count ? bytes[position + offset] : nil
  }

  /// The first index at or after `start` whose byte does not satisfy the condition.
  func end(from start: Int, while condition: (UInt8) -> Bool) -> Int {
    var index = start
    while index < bytes.count, condition(bytes[index]) { index += 1 }
    return index
  }

  func string(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

  // MARK: Output

  mutating func append(_ byte: UInt8) {
    buffer.append(byte)
    collapsesSpace = false
    if !byte.isSpace { hasContent = true }
  }

  mutating func append(_ text: String) {
    for byte in text.utf8 { append(byte) }
  }

  /// Ends the current run of text; called before the style changes.
  mutating func flush() {
    guard !buffer.isEmpty else { return }
    let text = String(decoding: buffer, as: UTF8.self)
    let isEmphasized = emphasisDepth > 0 && !text.trimmed.isEmpty
    if codeDepth > 0 {
      parts.append(.code(text))
    } else {
      parts.append(isEmphasized ? .emphasis(text) : .text(text))
    }
    buffer.removeAll()
  }

  /// Ends the line, which is dropped if it is blank.
  mutating func endLine() {
    while buffer.last?.isSpace == true { buffer.removeLast() }
    flush()
    if hasContent { addLine(parts, isPreformatted: preDepth > 0) }
    parts = []
    hasContent = false
    collapsesSpace = true
  }

  /// A line break. A blank line ends a paragraph, but is kept inside code.
  mutating func breakLine() {
    if !hasContent {
      if preDepth == 0 {
        startsParagraph = true
      } else if !startsParagraph {
        addLine([], isPreformatted: true)
      }
    }
    endLine()
  }

  mutating func endParagraph() {
    endLine()
    startsParagraph = true
  }

  mutating func addLine(_ parts: [Inline], isPreformatted: Bool) {
    lines.append(
      MarkupLine(parts: parts, isPreformatted: isPreformatted, startsParagraph: startsParagraph))
    startsParagraph = false
  }
}

extension UInt8 {
  package var isSpace: Bool { self == 0x20 || self == 0x09 || self == 0x0A }
  var isASCIIDigit: Bool { self >= 0x30 && self <= 0x39 }
  var isASCIILetter: Bool { self | 0x20 >= 0x61 && self | 0x20 <= 0x7A }
  var isASCIIAlphanumeric: Bool { isASCIIDigit || isASCIILetter }
}
