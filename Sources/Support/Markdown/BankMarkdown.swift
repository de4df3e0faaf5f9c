import Tree

/// The Markdown of a question bank: code, emphasis, headings and escapes.
///
/// Lists, quotes, rules and links stay text, because a choice such as `* * * * *` or `> out.txt` is none of them.
package enum BankMarkdown {
  /// A prefix that keeps a line from starting a block and preserves its indentation.
  private static let plainLine: String = "\(Masking.codeBreak) "

  /// Converts Markdown to HTML in which line breaks are significant. HTML in the source is passed
  /// through. With `readsOnlyFences`, only fenced code blocks are interpreted.
  package static func html(_ source: String, readsOnlyFences: Bool) -> String {
    var masked: String = ""
    var startsBlock: Bool = true
    for line in maskingPreformatted(source).split(separator: "\n", omittingEmptySubsequences: false)
    {
      let body: Substring = line.drop { $0 == " " }
      let isFence: Bool =
        ["```", "~~~"].contains(where: body.hasPrefix)
        && !body.drop { $0 == body.first }.contains { $0 == body.first }
      let isBlock: Bool =
        startsBlock && !readsOnlyFences && ["    ", "\t", "#"].contains(where: line.hasPrefix)
      startsBlock = isFence || isBlock || line.allSatisfy(\.isWhitespace)
      masked += startsBlock ? "" : plainLine
      if isFence {
        masked += body
      } else {
        masked += readsOnlyFences ? hidden(line) : maskingInline(line)
      }
      masked += "\n"
    }
    var html: String = ""
    MarkdownNode.parse(masked, linksURLs: false) {
      html = $0.children.map { rendered($0, depth: 0) }.joined(separator: "\n\n")
    }
    return html
  }

  private static func hidden(_ text: Substring) -> String {
    String(String.UnicodeScalarView(text.unicodeScalars.map(Masking.masked)))
  }

  private static func maskingPreformatted(_ source: String) -> String {
    source.split(separator: "</pre>", omittingEmptySubsequences: false).map { part in
      guard part.endIndex < source.endIndex, let start = part.firstRange(of: "<pre")?.lowerBound,
        part[..<start].last != "`"
      else { return String(part) }
      return part[..<start] + hidden(part[start...])
    }.joined(separator: "</pre>")
  }

  private static func maskingInline(_ line: Substring) -> String {
    var rest: Substring = line
    var result: String = ""
    while let first = rest.first {
      let isEscape: Bool =
        first == "\\" && rest.dropFirst().first.map("\\`*_{}[]()#+-.!>|".contains) == true
      let tag: Substring = first == "<" ? rest.dropFirst().prefix { !"<>`".contains($0) } : ""
      // A tag with attributes is masked as a whole, so that their values are not read as Markdown.
      let unescapedLength: Int = tag.contains("=\"") ? tag.count + 1 : 1
      let part: Substring = rest.prefix(isEscape ? 2 : unescapedLength)
      result += !isEscape && "\\<&[".contains(first) ? hidden(part) : String(part)
      rest = rest[part.endIndex...]
    }
    var masker = InlineMasker(.scenario)
    return masker.mask(result, columns: nil)
  }

  private static func rendered(_ node: MarkdownNode, depth: Int) -> String {
    func restored(_ text: String) -> String {
      Masking.restored(text.replacing(plainLine, with: ""))
    }
    guard depth <= BlockBuilder.maximumDepth else { return restored(node.plainText) }
    let text: String =
      restored(node.literal) + node.children.map { rendered($0, depth: depth + 1) }.joined()
    var escaped: String { text.replacing("&", with: "&amp;").replacing("<", with: "&lt;") }
    switch node.kind {
    case .codeBlock?: return "<pre>\(escaped)</pre>"
    case .code?: return "<code>\(escaped.trimmed)</code>"
    case .emph?, .strong?: return "<em>\(text)</em>"
    case .softbreak?, .linebreak?: return "\n"
    case .heading? where text.isEmpty: return String(repeating: "#", count: node.headingLevel)
    default: return text
    }
  }
}
