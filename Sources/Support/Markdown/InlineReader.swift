import Tree

/// Splits a paragraph at `code`, *emphasis* and {{live values}}.
struct InlineReader {
  private let line: Int
  private var rest: Substring

  init(_ line: Int, _ text: String) {
    self.line = line
    rest = text[...]
  }

  func parts() throws(MarkdownProblem) -> [Inline] {
    var reader = self
    var parts: [Inline] = []
    var text = ""
    func flush() {
      if !text.isEmpty { parts.append(.text(text)) }
      text = ""
    }
    while let first = reader.rest.first {
      if first == "`" {
        flush()
        parts.append(.code(try reader.upTo("`", after: "`")))
      } else if reader.rest.hasPrefix("{{") {
        flush()
        parts.append(.live(try reader.upTo("}}", after: "{{").trimmed))
      } else if reader.rest.hasPrefix("**") {
        flush()
        parts.append(.emphasis(try reader.upTo("**", after: "**")))
      } else if first == "*", let second = reader.rest.dropFirst().first, !second.isWhitespace {
        flush()
        parts.append(.emphasis(try reader.upTo("*", after: "*")))
      } else {
        // All up to the next `, { or *.
        let mark = reader.rest.dropFirst().utf8.firstIndex {
          $0 == 0x60 || $0 == 0x7B || $0 == 0x2A
        }
        text += reader.rest[..<(mark ?? reader.rest.endIndex)]
        reader.rest = reader.rest[(mark ?? reader.rest.endIndex)...]
      }
    }
    flush()
    return parts
  }

  private mutating func upTo(_ end: String, after start: String) throws(MarkdownProblem) -> String {
    rest = rest.dropFirst(start.count)
    guard var stop = rest.indices.first(where: { rest[$0...].utf8.starts(with: end.utf8) }) else {
      throw MarkdownProblem(line, "unclosed \(start): missing \(end)")
    }
    var next = rest.utf8.index(stop, offsetBy: end.utf8.count)
    // A value may itself end with a brace, as JSONPaths do: the last two of a row are meant.
    while end == "}}", next < rest.endIndex, rest[next] == "}" {
      stop = rest.index(after: stop)
      next = rest.index(after: next)
    }
    defer { rest = rest[next...] }
    return String(rest[..<stop])
  }
}
