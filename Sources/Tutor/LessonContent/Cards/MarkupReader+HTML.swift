import CourseFormat

/// Reads HTML tags and character references. An unknown tag is kept as text, because `<pod>` is
/// usually a placeholder.
///
/// `MarkupReader` turns an imported question's text into styled lines. It scans `bytes` from
/// `position`, and writes with `append`, `endLine` and `endParagraph`. `flush` ends a run of one
/// style, and the depth counters track the open elements.
extension MarkupReader {
  private static let blockTags: Set<String> = names(
    "p div h1 h2 h3 h4 h5 h6 blockquote table hr dl figure section article center")
  private static let lineTags: Set<String> = names("tr dt dd caption figcaption")
  private static let codeTags: Set<String> = names("code tt kbd samp")
  private static let emphasisTags: Set<String> = names("b strong i em u mark")
  private static let ignoredTags: Set<String> = names(
    "span font a small big s strike del ins abbr acronym cite q var wbr nobr thead tbody tfoot "
      + "col colgroup html head body meta o:p")

  private static func names(_ list: String) -> Set<String> {
    Set(list.split(separator: " ").map(String.init))
  }

  /// Consumes the tag or comment at `position`. Returns false, without moving, if there is none.
  mutating func readTag() -> Bool {
    if bytes[position...].starts(with: "<!--".utf8) {
      skip(past: "-->")
      return true
    }
    let isClosing = peek(1) == UInt8(ascii: "/")
    let nameStart = position + (isClosing ? 2 : 1)
    let nameEnd = end(from: nameStart) { $0.isASCIIAlphanumeric || $0 == UInt8(ascii: ":") }
    guard nameEnd > nameStart, nameEnd < bytes.count, " \t\n/>".utf8.contains(bytes[nameEnd]),
      let close = endOfTag(from: nameEnd)
    else { return false }
    let start = position
    position = close + 1
    if apply(string(nameStart..<nameEnd).lowercased(), isClosing, attributes: nameEnd..<close) {
      return true
    }
    position = start
    return false
  }

  /// The index of the tag's `>`. The search stops at the next `<`, which keeps reading linear.
  private func endOfTag(from start: Int) -> Int? {
    var quote: UInt8?
    var index = start
    while index < bytes.count, bytes[index] != UInt8(ascii: "<") {
      let byte = bytes[index]
      if byte == quote {
        quote = nil
      } else if quote == nil {
        if byte == UInt8(ascii: ">") { return index }
        if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "'") { quote = byte }
      }
      index += 1
    }
    return nil
  }

  /// Returns false for an unknown tag.
  private mutating func apply(_ tag: String, _ isClosing: Bool, attributes: Range<Int>) -> Bool {
    let change = isClosing ? -1 : 1
    switch tag {
    case "br": breakLine()
    case "pre":
      endParagraph()
      preDepth = max(0, preDepth + change)
    case "ul", "ol":
      endLine()
      if isClosing { _ = lists.popLast() } else { lists.append(tag == "ol" ? 0 : nil) }
      if lists.isEmpty { startsParagraph = true }
    case "li":
      endLine()
      if !isClosing { appendListMarker() }
    case "td", "th": if !isClosing, hasContent { append(" | ") }
    case "sup": if !isClosing { append("^") }
    case "sub": if !isClosing { append("_") }
    case "img":
      let description = attribute("alt", in: attributes)
      append(description.isEmpty ? "[image]" : "[image: \(description)]")
    case "script", "style": if !isClosing { skip(past: "</\(tag)>") }
    case _ where Self.blockTags.contains(tag): if preDepth > 0 { endLine() } else { endParagraph() }
    case _ where Self.lineTags.contains(tag): endLine()
    case _ where Self.codeTags.contains(tag):
      flush()
      codeDepth = max(0, codeDepth + change)
    case _ where Self.emphasisTags.contains(tag):
      flush()
      emphasisDepth = max(0, emphasisDepth + change)
    default: return Self.ignoredTags.contains(tag)
    }
    return true
  }

  private mutating func appendListMarker() {
    guard let number = lists.last ?? nil else { return append("- ") }
    lists[lists.count - 1] = number + 1
    append("\(number + 1). ")
  }

  private func attribute(_ name: String, in range: Range<Int>) -> String {
    let text = string(range)
    guard let found = text.firstRange(of: " \(name)="),
      let quote = text[found.upperBound...].first, quote == "\"" || quote == "'"
    else { return "" }
    let value = text[found.upperBound...].dropFirst().prefix { $0 != quote }
    return FormattedText(String(value), .html).singleLine
  }

  /// Moves past the next occurrence of `terminator`, ignoring ASCII case.
  private mutating func skip(past terminator: String) {
    while position < bytes.count {
      if bytes[position...].starts(with: terminator.utf8, by: { $0 | 0x20 == $1 | 0x20 }) {
        return position += terminator.utf8.count
      }
      position += 1
    }
  }

  // MARK: Character references

  mutating func readEntity() -> Bool {
    let end = end(from: position + 1) { $0.isASCIIAlphanumeric || $0 == UInt8(ascii: "#") }
    guard end < bytes.count, bytes[end] == UInt8(ascii: ";"),
      let scalar = Self.scalar(named: string(position + 1..<end))
    else { return false }
    position = end + 1
    let text = String(scalar).withoutControlCharacters
    if text == "\n" { breakLine() } else { append(scalar == "\u{A0}" ? " " : text) }
    return true
  }

  private static func scalar(named name: String) -> Unicode.Scalar? {
    guard name.hasPrefix("#") else { return entities[name] }
    let isHexadecimal = name.lowercased().hasPrefix("#x")
    return UInt32(name.dropFirst(isHexadecimal ? 2 : 1), radix: isHexadecimal ? 16 : 10)
      .flatMap { Unicode.Scalar($0) }
  }

  /// Each run names consecutive code points, starting at the hexadecimal number.
  private static let entityRuns: String = """
    22 quot,26 amp apos,3C lt equals gt,7B lbrace vert rbrace,A0 nbsp iexcl cent pound curren yen \
    brvbar sect uml copy ordf laquo not shy reg macr deg plusmn sup2 sup3 acute micro para middot \
    cedil sup1 ordm raquo frac14 frac12 frac34 iquest Agrave Aacute Acirc Atilde Auml Aring AElig \
    Ccedil Egrave Eacute Ecirc Euml Igrave Iacute Icirc Iuml ETH Ntilde Ograve Oacute Ocirc Otilde \
    Ouml times Oslash Ugrave Uacute Ucirc Uuml Yacute THORN szlig agrave aacute acirc atilde auml \
    aring aelig ccedil egrave eacute ecirc euml igrave iacute icirc iuml eth ntilde ograve oacute \
    ocirc otilde ouml divide oslash ugrave uacute ucirc uuml yacute thorn yuml,152 OElig oelig,\
    394 Delta,3A9 Omega,3B1 alpha beta gamma delta epsilon zeta eta theta iota kappa lambda mu nu \
    xi omicron pi rho sigmaf sigma tau upsilon phi chi psi omega,2002 ensp emsp,2009 thinsp,\
    2013 ndash mdash,2018 lsquo rsquo sbquo,201C ldquo rdquo bdquo,2022 bull,2026 hellip,\
    20AC euro,2122 trade,2190 larr uarr rarr darr harr,21D2 rArr,2212 minus,221E infin,\
    2248 asymp,2260 ne equiv,2264 le ge
    """

  private static let entities: [String: Unicode.Scalar] = {
    var table: [String: Unicode.Scalar] = [:]
    for run in entityRuns.split(separator: ",") {
      let words = run.split(separator: " ")
      guard let first = Int(words[0], radix: 16) else { continue }
      for (offset, name) in words.dropFirst().enumerated() {
        table[String(name)] = Unicode.Scalar(first + offset)
      }
    }
    return table
  }()
}
