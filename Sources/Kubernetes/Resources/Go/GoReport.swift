import Tree

/// The layout of go-cmp's reports (`cmp/report_text.go`). A value takes one line if it fits, and
/// otherwise one line for each member, with aligned keys.
indirect enum GoReport {
  struct Line {
    /// `-` for a removed line, `+` for an added one, or a space.
    var mark: Character = " "
    var key = ""
    var value: GoReport
    var comment = ""

    static func ellipsis(_ comment: String) -> Line {
      Line(value: .text("..."), comment: comment)
    }
    var isEllipsis: Bool { if case .text("...") = value { true } else { false } }
  }

  case text(String)
  /// A report between a prefix and a suffix, such as braces.
  case wrap(String, GoReport, String)
  case list([Line])

  // MARK: Values

  /// Abbreviates a value that is the same in both versions: few members, and no type names or zero
  /// values.
  static func identical(_ node: GoNode) -> GoReport {
    switch node {
    case .scalar(let text, _): return .text(text)
    case .none: return .text("nil")
    case .pointer(let inner, _): return .wrap("&", identical(inner), "")
    case .structure(_, let members, let isLeaf):
      if isLeaf { return whole(of: node, verbosity: 1, isTyped: false) }
      return .wrap("{", short(members.filter { !$0.value.isZero }, identical), "}")
    case .list(_, let items):
      return .wrap("{", short(items.map { GoNode.Member(key: "", value: $0) }, identical), "}")
    case .map(_, let members): return .wrap("{", short(members, identical), "}")
    }
  }

  private static func short(
    _ members: [GoNode.Member], most: Int = 4, _ show: (GoNode) -> GoReport
  ) -> GoReport {
    var lines = members.prefix(most).map { Line(key: $0.key, value: show($0.value)) }
    if members.count > most { lines.append(Line(value: .text("..."))) }
    return .list(lines)
  }

  /// Formats a value that only one version has. `verbosity` limits the number of members, and
  /// decreases at each level of nesting.
  static func whole(of node: GoNode, verbosity: Int, isTyped: Bool) -> GoReport {
    let most = verbosity > 0 ? ((1 << verbosity) >> 1) << 2 : 0
    func inside(_ typed: Bool) -> (GoNode) -> GoReport {
      { whole(of: $0, verbosity: max(0, verbosity - 1), isTyped: typed) }
    }
    switch node {
    case .scalar(let text, _): return .text(text)
    case .none: return .text("nil")
    case .pointer(let inner, _):
      return .wrap("&", whole(of: inner, verbosity: verbosity, isTyped: isTyped), "")
    case .structure(let type, let members, _):
      let filled = members.filter { !$0.value.isZero }
      return .wrap((isTyped ? type : "") + "{", short(filled, most: most, inside(isTyped)), "}")
    case .list(let type, let items):
      let members = items.map { GoNode.Member(key: "", value: $0) }
      return .wrap((isTyped ? type : "") + "{", short(members, most: most, inside(false)), "}")
    case .map(let type, let members):
      return .wrap((isTyped ? type : "") + "{", short(members, most: most, inside(false)), "}")
    }
  }

  // MARK: Layout

  /// The space in each line's prefix. go-cmp randomly chooses this non-breaking space or a plain
  /// one in each process, to keep callers from relying on its output, so both are realistic.
  private static let blank = "\u{A0}"

  /// The report as it is printed, every line with its mark in front.
  var whole: String { Self.blank + Self.blank + compacted(" ").expanded(" ", 0) }

  private static func linePrefix(_ mark: Character) -> String {
    (mark == " " ? blank : String(mark)) + blank
  }

  /// Collapses each part that fits on one line.
  private func compacted(_ mark: Character) -> GoReport {
    switch self {
    case .text: return self
    case .wrap(let prefix, let inner, let suffix):
      let compact = inner.compacted(mark)
      if case .text(let text) = compact { return .text(prefix + text + suffix) }
      return .wrap(prefix, compact, suffix)
    case .list(let lines):
      var compact = lines
      var isWide = false
      var text: [String] = []
      for index in lines.indices {
        let lineMark = lines[index].mark == " " ? mark : lines[index].mark
        compact[index].value = lines[index].value.compacted(lineMark)
        if lines[index].mark != " " || !lines[index].comment.isEmpty { isWide = true }
        guard case .text(let value) = compact[index].value else {
          isWide = true
          continue
        }
        text.append((lines[index].key.isEmpty ? "" : lines[index].key + ": ") + value)
      }
      let line = text.joined(separator: ", ")
      if mark != " ", line.utf8.count > 78 { isWide = true }
      return isWide ? .list(compact) : .text(line)
    }
  }

  private func expanded(_ mark: Character, _ depth: Int) -> String {
    switch self {
    case .text(let text): return text
    case .wrap(let prefix, let inner, let suffix):
      return prefix + inner.expanded(mark, depth) + suffix
    case .list(let lines):
      let widths = Self.keyWidths(lines)
      var text = ""
      for (line, width) in zip(lines, widths) {
        let lineMark = line.mark == " " ? mark : line.mark
        text += "\n" + Self.linePrefix(lineMark) + String(repeating: "\t", count: depth + 1)
        if !line.key.isEmpty {
          text += line.key + ": "
          text += String(repeating: " ", count: max(0, width - line.key.unicodeScalars.count))
        }
        text += line.value.expanded(lineMark, depth + 1)
        if !line.isEllipsis { text += "," }
        if !line.comment.isEmpty { text += " // " + line.comment }
      }
      return text + "\n" + Self.linePrefix(mark) + String(repeating: "\t", count: depth)
    }
  }

  /// The width of each key, which aligns the values of adjacent single-line members.
  private static func keyWidths(_ lines: [Line]) -> [Int] {
    var widths = lines.map(\.key.unicodeScalars.count)
    var start = 0
    func align(_ end: Int) {
      let most = widths[start..<end].max() ?? 0
      for index in start..<end { widths[index] = most }
    }
    for (index, line) in lines.enumerated() {
      var isSingle = false
      if case .text = line.value, !line.key.isEmpty { isSingle = true }
      if !isSingle {
        align(index)
        start = index + 1
      }
    }
    align(lines.count)
    return widths
  }
}
