/// The Markdown that changes how text is displayed: code, emphasis, headings and escapes.
extension MarkupReader {
  /// At the start of a line: reads a fenced or an indented code block, or skips the marker of a heading.
  mutating func readCodeBlock() -> Bool {
    guard format == .markdown || format == .moodle else { return false }
    let start = end(from: position) { $0 == UInt8(ascii: " ") }
    guard start < lineEnd else { return false }
    let marker = bytes[start]
    let markerEnd = end(from: start) { $0 == marker }
    if "`~".utf8.contains(marker), markerEnd - start >= 3,
      !bytes[markerEnd..<lineEnd].contains(marker)
    {
      readFencedCode(fence: string(start..<markerEnd))
      return true
    }
    guard format == .markdown else { return false }
    if startsParagraph, indentation(at: position) != nil {
      readIndentedCode()
      return true
    }
    guard start == position, marker == UInt8(ascii: "#"), startsParagraph, markerEnd < lineEnd,
      bytes[markerEnd].isSpace
    else { return false }
    position = markerEnd + 1
    return true
  }

  private mutating func readFencedCode(fence: String) {
    endParagraph()
    position = lineEnd + 1
    while position < bytes.count {
      let end = endOfLine(from: position)
      let line = string(position..<end)
      let content = line.trimmed
      if content.hasPrefix(fence), content.allSatisfy({ $0 == fence.first }) {
        position = end + 1
        break
      }
      addLine([.text(line)], isPreformatted: true)
      position = end + 1
    }
    startsParagraph = true
  }

  private mutating func readIndentedCode() {
    while let width = indentation(at: position) {
      let end = endOfLine(from: position)
      addLine([.text(string(position + width..<end))], isPreformatted: true)
      position = end + 1
    }
    startsParagraph = true
  }

  /// The length of the tab or the four spaces that mark a line as code.
  private func indentation(at start: Int) -> Int? {
    guard start < bytes.count else { return nil }
    return ["\t", "    "].first { bytes[start...].starts(with: $0.utf8) }?.utf8.count
  }

  mutating func readInlineMarkdown() -> Bool {
    if let closer = emphasisCloser, position >= closer.lowerBound {
      flush()
      emphasisCloser = nil
      position = max(position, closer.upperBound)
      return true
    }
    switch bytes[position] {
    case UInt8(ascii: "\\"):
      guard let next = peek(1), "\\`*_{}[]()#+-.!>|".utf8.contains(next) else { return false }
      append(next)
      position += 2
    case UInt8(ascii: "`"), UInt8(ascii: "*"), UInt8(ascii: "_"): readDelimiter()
    default: return false
    }
    return true
  }

  private mutating func readDelimiter() {
    let marker = bytes[position]
    let opener = position..<end(from: position) { $0 == marker }
    let isCode = marker == UInt8(ascii: "`")
    position = opener.upperBound
    guard isCode || canOpenEmphasis(opener), let closer = closer(of: opener) else {
      return append(string(opener))
    }
    flush()
    guard isCode else { return emphasisCloser = closer }
    codeDepth += 1
    append(string(opener.upperBound..<closer.lowerBound).trimmed)
    flush()
    codeDepth -= 1
    position = closer.upperBound
  }

  private func canOpenEmphasis(_ opener: Range<Int>) -> Bool {
    guard emphasisCloser == nil, opener.count <= 3, opener.upperBound < lineEnd,
      !bytes[opener.upperBound].isSpace
    else { return false }
    return bytes[opener.lowerBound] == UInt8(ascii: "*") || opener.lowerBound == 0
      || !bytes[opener.lowerBound - 1].isASCIIAlphanumeric
  }

  /// The next run of the same delimiter on this line that can close it.
  private mutating func closer(of opener: Range<Int>) -> Range<Int>? {
    let delimiter = Array(bytes[opener])
    guard !unclosed.contains(delimiter) else { return nil }
    let marker = delimiter[0]
    var index = opener.upperBound
    while index < lineEnd {
      guard bytes[index] == marker else {
        index += 1
        continue
      }
      let run = index..<end(from: index) { $0 == marker }
      index = run.upperBound
      guard run.count == opener.count else { continue }
      if marker == UInt8(ascii: "`") { return run }
      let before = bytes[run.lowerBound - 1]
      let isInsideWord =
        marker == UInt8(ascii: "_") && index < lineEnd && bytes[index].isASCIIAlphanumeric
      if !before.isSpace, before != UInt8(ascii: "\\"), !isInsideWord { return run }
    }
    unclosed.insert(delimiter)
    return nil
  }
}
