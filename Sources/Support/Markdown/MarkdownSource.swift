import Tree

/// Preprocesses Markdown for cmark-gfm. Comments, `<details>` tags and code actions are removed and
/// become annotations on their lines. A blank line is inserted wherever a lesson starts a block
/// without one.
struct MarkdownSource {
  enum Annotation {
    /// The paragraph on this line begins with `? `, or with a choice's letter.
    case question
    case choice(String)
    /// The paragraph on this line is a `<summary>`, or a placeholder for `</details>`.
    case summary, endOfDetails
    /// The paragraph on this line is a placeholder for `<!-- NAME: VALUE -->`.
    case directive(name: String, value: String)
    /// The `{{…}}` after the code block that begins on this line.
    case action(String)
  }

  struct Line {
    let text: String
    /// In the file, counted from 1.
    let number: Int
    var annotation: Annotation?
  }

  let dialect: MarkdownDocument.Dialect
  private(set) var lines: [Line] = []
  private(set) var errors: [MarkdownProblem] = []
  private(set) var warnings: [MarkdownProblem] = []

  /// The unread lines, in reverse order.
  private var pending: [(text: Substring, number: Int)]
  private var number: Int = 0
  private var masker: InlineMasker
  private var paragraphStart: Int?
  private var tableColumns: Int?
  private var openDetails: Int = 0
  /// The line on which the last search for a closing mark failed. Not searching before it keeps the cost linear.
  private var searchedLine: Int = 0

  var text: String { lines.map { $0.text + "\n" }.joined() }

  init(_ text: String, before: Int, dialect: MarkdownDocument.Dialect) {
    self.dialect = dialect
    masker = InlineMasker(dialect)
    let rows: [Substring] = text.withUnixLineEndings.utf8
      .split(omittingEmptySubsequences: false) { $0 == 10 || $0 == 13 }.map(Substring.init)
    pending = zip(rows, (before + 1)...).map { ($0, $1) }.reversed()
    while let line = pending.popLast() {
      number = line.number
      read(line.text, isWholeText: rows.count == 1)
    }
    endParagraph()
  }

  private mutating func read(_ line: Substring, isWholeText: Bool) {
    let body: Substring = line.drop { $0 == " " || $0 == "\t" }
    let indent: Substring = line[..<body.startIndex]
    if body.allSatisfy(\.isWhitespace) { return endParagraph() }
    if readFence(line) || body.first == "<" && readTag(body, indent: indent) { return }
    if openDetails > 0, let end = body.firstRange(of: "</details>"),
      body[..<end.lowerBound].count(where: { $0 == "`" }).isMultiple(of: 2)
    {
      pending += [(body[end.lowerBound...], number), (line[..<end.lowerBound], number)]
      return
    }
    if dialect == .lesson {
      if line.hasPrefix("? ") { return begin(.question, line.dropFirst(2)) }
      if let letter = line.first, "abcdefgh".contains(letter), line.dropFirst().hasPrefix(". ") {
        return begin(.choice(String(letter)), line.dropFirst(3))
      }
      if line.trimmed == "* * * * *" {
        return append(String(line.trimmed.unicodeScalars.map(Masking.masked).map(Character.init)))
      }
      // An answer such as `*`, `---` or `>= 2`.
      if isWholeText && line.allSatisfy("-+*_#>".contains)
        || line.first == ">" && line.dropFirst().first.map("=>0123456789".contains) == true
      {
        return append(String(Masking.filler) + line)
      }
    }
    if line.hasPrefix("#"), line.drop(while: { $0 == "#" }).first == " " {
      endParagraph()
      append(String(line))
      // A title may have a single backtick.
      masker = InlineMasker(dialect)
      return endParagraph()
    }
    if tableColumns != nil, !line.contains("|") { endParagraph() }
    if tableColumns == nil, let rule = pending.last?.text, rule.allSatisfy("|-: \t".contains),
      rule.contains("|"), rule.contains("-")
    {
      endParagraph()
      tableColumns = rule.split(separator: "|").count { $0.contains("-") }
    }
    append(String(line))
  }

  private mutating func append(_ text: String, _ annotation: Annotation? = nil) {
    paragraphStart = paragraphStart ?? number
    var masked: String = masker.mask(text, columns: tableColumns)
    warnings += masker.warnings.map { MarkdownProblem(number, $0) }
    masker.warnings = []
    if dialect == .scenario, masker.openTicks > 0 {
      masked.unicodeScalars.append(Masking.codeBreak)
    }
    lines.append(Line(text: masked, number: number, annotation: annotation))
  }

  /// Starts a paragraph, and keeps its text from being parsed as another kind of block.
  private mutating func begin(
    _ annotation: Annotation, _ text: Substring = "", indent: Substring = ""
  ) {
    endParagraph()
    append("\(indent.prefix(3))\(Masking.filler) \(text)", annotation)
  }

  private mutating func endParagraph() {
    if masker.openTicks > 0 { fail("unclosed `: missing `") }
    if masker.isInLiveValue { fail("unclosed {{: missing }}") }
    masker = InlineMasker(dialect)
    paragraphStart = nil
    tableColumns = nil
    lines.append(Line(text: "", number: number))
  }

  private mutating func fail(_ message: String) {
    errors.append(MarkdownProblem(paragraphStart ?? number, message))
  }

  /// True if a lesson's step never closes this markup. It is then literal text, as it was in 0.7.0.
  private mutating func isUnclosed(_ end: Substring, after rest: Substring = "") -> Bool {
    guard dialect == .lesson, !rest.contains(end) else { return false }
    if number >= searchedLine {
      let line = pending.last {
        $0.text.contains(end) || $0.text.hasPrefix("## ") && $0.text.contains(":")
      }
      if line?.text.contains(end) == true { return false }
      searchedLine = line?.number ?? .max
      warnings.append(MarkdownProblem(number, "missing \(end) in this step"))
    }
    return true
  }

  /// Passes a fenced block through unmasked, and removes any action from its closing line. Returns
  /// false if `line` does not open a fence.
  private mutating func readFence(_ line: Substring) -> Bool {
    let body: Substring = line.drop(while: " \t>-*+.0123456789".contains)
    let margin: Substring = line[..<body.startIndex]
    guard body.hasPrefix("```") || body.hasPrefix("~~~"), " \t>".contains(margin.last ?? " ")
    else { return false }
    var fence: Substring = body.prefix { $0 == body.first }
    let info: Substring = body.dropFirst(fence.count)
    guard !info.contains("`") else { return false }
    let isPlain: Bool = dialect == .lesson && line.hasPrefix("```")
    if fence != "```", isUnclosed(fence) {
      guard isPlain else {
        append(margin + String(Masking.filler) + body)
        return true
      }
      fence = "```"
    }
    endParagraph()
    let start: Int = lines.count
    lines.append(Line(text: String(margin + fence + info), number: number))
    let prefix = String(margin.map { $0 == ">" || $0 == "\t" ? $0 : " " })
    while let (text, number) = pending.popLast() {
      let content: Substring = text.drop { $0 == " " || prefix.contains($0) }
      let after: String = content.drop { $0 == fence.first }.trimmed
      let isNested: Bool = text.utf8.count - content.utf8.count > prefix.count + 3
      if content.hasPrefix(fence),
        after.isEmpty && !isNested || after.hasPrefix("{{") || isPlain && text.hasPrefix(fence)
      {
        if after.hasPrefix("{{") { lines[start].annotation = .action(after) }
        lines.append(Line(text: prefix + fence, number: number))
        return true
      }
      // A line with less indentation would end the list item, and the block with it.
      lines.append(
        Line(text: text.hasPrefix(prefix) ? String(text) : prefix + content, number: number))
    }
    fail("unclosed code block: missing \(fence)")
    return true
  }

  /// Handles a supported HTML tag or comment at the start of a line. Returns false for any other.
  private mutating func readTag(_ body: Substring, indent: Substring) -> Bool {
    let name: String =
      body.hasPrefix("<!--") ? "!--" : body.dropFirst().prefix { !"> ".contains($0) }.lowercased()
    let rest: Substring = name == "!--" ? body.dropFirst(4) : body.drop { $0 != ">" }.dropFirst()
    switch name {
    case "!--":
      if !indent.isEmpty, isUnclosed("-->", after: rest) { return false }
      endParagraph()
      let parts: [Substring] = take(rest, upTo: "-->", of: "comment")
        .split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
      guard dialect == .lesson, parts.count == 2, !parts[1].contains("\n") else { return true }
      begin(.directive(name: parts[0].trimmed, value: parts[1].trimmed), indent: indent)
    case "details":
      if rest.contains("<summary"), isUnclosed("</summary>", after: rest) { return false }
      openDetails += 1
      pending.append((rest, number))
      while pending.last?.text.allSatisfy(\.isWhitespace) == true { pending.removeLast() }
      var summary: String = ""
      if pending.last?.text.drop(while: \.isWhitespace).hasPrefix("<summary") == true,
        !isUnclosed("</summary>")
      {
        let text: Substring = pending.removeLast().text.drop { $0 != ">" }.dropFirst()
        summary = take(text, upTo: "</summary>", of: "summary").replacing("\n", with: " ")
      }
      // A summary is bold anyway.
      for tag in ["<b>", "</b>", "<strong>", "</strong>"] { summary.replace(tag, with: "") }
      begin(.summary, summary[...], indent: indent)
    case "/details" where openDetails > 0:
      openDetails -= 1
      pending.append((rest, number))
      begin(.endOfDetails, indent: indent)
    case "pre" where dialect == .scenario:
      endParagraph()
      var code: String = take(rest, upTo: "</pre>", of: "pre")
      for (entity, text) in [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&amp;", "&")] {
        code.replace(entity, with: text)
      }
      let rows: [Substring] = code.split(separator: "\n", omittingEmptySubsequences: false)
      lines +=
        (["~~~~~~"] + rows.drop(while: \.isEmpty).dropLast(rows.last == "" ? 1 : 0) + ["~~~~~~"])
        .map { Line(text: String($0), number: number) }
    default: return false
    }
    endParagraph()
    return true
  }

  /// The text up to a closing tag. What follows that tag is read next.
  private mutating func take(_ first: Substring, upTo end: String, of subject: String) -> String {
    var text: String = ""
    var line: (text: Substring, number: Int)? = (first, number)
    while let (rest, number) = line {
      if let range = rest.firstRange(of: end) {
        pending.append((rest[range.upperBound...].drop(while: \.isWhitespace), number))
        return text + rest[..<range.lowerBound]
      }
      text += rest + "\n"
      line = pending.popLast()
    }
    fail("unclosed \(subject): missing \(end)")
    return text
  }
}
