/// Extracts the lines of a long output that contain given texts, with their context: table headers,
/// enclosing keys and short sections.
struct KeyLines {
  /// A YAML or `describe` section is kept whole if it has at most this many lines.
  private static let sectionLimit: Int = 7

  private let lines: [Substring]

  init(_ output: String) { lines = output.split(separator: "\n", omittingEmptySubsequences: false) }

  /// Returns at most `limit` lines, in their original order. Earlier texts and earlier matches have
  /// priority.
  func excerpt(containing texts: [String], limit: Int) -> String {
    let matches: [Int] = texts.flatMap { text in
      lines.indices.lazy.filter { lines[$0].contains(text) }.prefix(limit)
    }
    var chosen: Set<Int> = []
    for group in matches.map({ [$0] + headings(of: $0) }) + matches.map(section) {
      let more: Set<Int> = chosen.union(chosen.isEmpty ? Array(group.prefix(limit)) : group)
      if more.count <= limit { chosen = more }
    }
    return chosen.sorted().map { lines[$0] + "\n" }.joined()
  }

  /// The indexes of the line's table header and of the keys that it is nested under, nearest first.
  private func headings(of index: Int) -> [Int] {
    var found: [Int] = []
    var depth: Int = depth(of: index)
    for above in (0..<index).reversed() {
      if lines[above].isEmpty { break }
      if self.depth(of: above) < depth || found.isEmpty && isHeader(above, at: depth) {
        found.append(above)
        depth = self.depth(of: above)
      }
    }
    return found
  }

  /// The indexes of a table header and its first rows, or of the short section that the line begins
  /// or belongs to.
  private func section(at index: Int) -> [Int] {
    if isHeader(index, at: depth(of: index)) { return Array(lines.indices[index...].prefix(4)) }
    let start: Int = lines[index].last == ":" ? index : headings(of: index).first ?? index
    let body: Range<Int> = lines.indices[(start + 1)...].prefix { depth(of: $0) > depth(of: start) }
    return body.count < Self.sectionLimit && body.contains(index) || start == index
      ? [start] + body : []
  }

  /// A line's indentation. A list item counts as deeper than its key, although YAML indents them
  /// equally.
  private func depth(of index: Int) -> Int {
    let indent: Int = lines[index].prefix { $0 == " " }.count
    return lines[index].dropFirst(indent).hasPrefix("- ") ? indent + 1 : indent
  }

  private func isHeader(_ index: Int, at depth: Int) -> Bool {
    let words: [Substring] = Array(lines[index].split(whereSeparator: \.isWhitespace).prefix(2))
    let isNamed: Bool = words.count { $0.prefix(2).allSatisfy(\.isUppercase) } == 2
    let isUnderlined: Bool = lines.dropFirst(index + 1).first?.contains("--- ") ?? false
    return self.depth(of: index) == depth && (isUnderlined || isNamed)
  }
}
