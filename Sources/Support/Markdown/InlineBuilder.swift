import Tree

/// Flattens the inline nodes of one block. Of nested styles, a link wins, and then code.
struct InlineBuilder {
  private(set) var actions: [CodeAction] = []
  private(set) var images: [MarkdownImage] = []
  private(set) var warnings: [String] = []
  private let dialect: MarkdownDocument.Dialect

  init(_ dialect: MarkdownDocument.Dialect) { self.dialect = dialect }

  mutating func read(_ node: MarkdownNode) -> [Inline] {
    var parts: [Inline] = []
    for part in joiningLines(flattened(node, isEmphasized: false, depth: 0)).merged {
      switch part {
      case .text(let text): parts += split(takingAction(from: text, after: parts.last), Inline.text)
      case .emphasis(let text):
        parts += split(takingAction(from: text, after: parts.last), Inline.emphasis)
      default: parts.append(part)
      }
    }
    if case .text(let text)? = parts.first {
      parts[0] = .text(String(text.drop(while: \.isWhitespace)))
    }
    if case .text(var text)? = parts.last {
      while text.last?.isWhitespace == true { text.removeLast() }
      parts[parts.count - 1] = .text(text)
    }
    return parts.merged
  }

  /// A soft line break is a part that holds only a carriage return.
  private mutating func flattened(_ parent: MarkdownNode, isEmphasized: Bool, depth: Int)
    -> [Inline]
  {
    let styled: (String) -> Inline = { isEmphasized ? .emphasis($0) : .text($0) }
    guard depth <= BlockBuilder.maximumDepth else { return [styled(parent.plainText)] }
    return parent.children.flatMap { node -> [Inline] in
      switch node.kind {
      case .code? where dialect == .scenario:
        [
          .code(
            Masking.restored(node.literal.replacing("\(Masking.codeBreak) ", with: "\n")).trimmed)
        ]
      case .code?: [.code(Masking.restored(node.literal))]
      case .softbreak?: [styled("\r")]
      case .linebreak?: [.text("\n")]
      case .emph?, .strong?: flattened(node, isEmphasized: true, depth: depth + 1)
      case .link?, .image?: reference(node)
      default: [styled(node.literal)]
      }
    }
  }

  private mutating func reference(_ node: MarkdownNode) -> [Inline] {
    let label: String = Masking.restored(node.plainText)
    let url: String = Masking.restored(node.url)
    if ["http://", "https://"].contains(where: url.lowercased().hasPrefix) {
      if node.kind == .image { warnings.append("a remote image is shown as a link: \(url)") }
      return [.link(label.isEmpty ? url : label, url: url)]
    }
    if node.kind == .image {
      images.append(MarkdownImage(path: url, description: label))
      return []
    }
    // The autolink extension mistakes `user@host.example` for an email address.
    if url.hasSuffix(label), dialect == .scenario { return [.text(label)] }
    warnings.append("this link is shown as text, because it is neither http nor https: \(url)")
    return [.text(dialect == .lesson ? "[\(label)](\(url))" : label)]
  }

  /// Chinese lines are joined without a space, and others with one.
  private func joiningLines(_ parts: [Inline]) -> [Inline] {
    func isWide(_ index: Int, _ end: (String.UnicodeScalarView) -> Unicode.Scalar?) -> Bool {
      guard parts.indices.contains(index) else { return false }
      return (0x2E80..<0xF_0000).contains(end(parts[index].words.unicodeScalars)?.value ?? 0)
    }
    return parts.enumerated().map { index, part in
      guard part == .text("\r") || part == .emphasis("\r") else { return part }
      let space: String = isWide(index - 1, \.last) && isWide(index + 1, \.first) ? "" : " "
      return part == .text("\r") ? .text(space) : .emphasis(space)
    }
  }

  private mutating func takingAction(from text: String, after previous: Inline?) -> String {
    let start: String = dialect == .lesson ? String(Masking.liveStart) : "{{"
    let end: String = dialect == .lesson ? String(Masking.liveEnd) : "}}"
    guard case .code(let code)? = previous, text.hasPrefix(start),
      let range = text.firstRange(of: end)
    else { return text }
    let marker: String = Masking.restored(String(text[..<range.lowerBound].dropFirst(start.count)))
    if let action = CodeAction(marker[...], code) {
      actions.append(action)
    } else if !["", "open"].contains(marker) {
      return text
    }
    return String(text[range.upperBound...])
  }

  /// Splits the live values out of masked text, and unmasks the rest.
  private func split(_ text: String, _ styled: (String) -> Inline) -> [Inline] {
    // Every masked scalar starts with the byte 0xF3 in UTF-8.
    guard text.utf8.contains(0xF3) else { return [styled(text)] }
    var parts: [Inline] = []
    var run: String = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      case Masking.liveStart, Masking.liveEnd:
        let words: String = Masking.restored(run)
        parts.append(scalar == Masking.liveStart ? styled(words) : .live(words.trimmed))
        run = ""
      case Masking.lineBreak: run += "\n"
      case " " where run.utf8.last == 10: break
      default: run.unicodeScalars.append(scalar)
      }
    }
    return parts + [styled(Masking.restored(run))]
  }
}

extension [Inline] {
  /// Without empty text, and with neighbors of one style joined.
  var merged: [Inline] {
    var parts: [Inline] = []
    var run: String = ""
    var isEmphasized: Bool = false
    func flush() {
      if !run.isEmpty { parts.append(isEmphasized ? .emphasis(run) : .text(run)) }
      run = ""
    }
    for part in self {
      switch part {
      case .text(let text), .emphasis(let text):
        if !text.isEmpty, (part == .emphasis(text)) != isEmphasized {
          flush()
          isEmphasized.toggle()
        }
        run += text
      default:
        flush()
        parts.append(part)
      }
    }
    flush()
    return parts
  }
}
