/// Picks the lines of a long output that contain given texts, with the lines that give them meaning.
struct KeyLines {
  /// The most lines of a YAML or `describe` section that is kept whole.
  private static let sectionLimit: Int = 7

  private let lines: [Substring]

  init(_ output: String) { lines = output.split(separator: "\n", omittingEmptySubsequences: false) }

  /// At most `limit` lines, in their order. Earlier texts, and earlier matches, come first.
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

  /// The header of the line's table and the keys that it is nested under, nearest first.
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

  /// The first rows of a header, or the short section that the line begins or belongs to.
  private func section(at index: Int) -> [Int] {
    if isHeader(index, at: depth(of: index)) { return Array(lines.indices[index...].prefix(4)) }
    let start: Int = lines[index].last == ":" ? index : headings(of: index).first ?? index
    let body: Range<Int> = lines.indices[(start + 1)...].prefix { depth(of: $0) > depth(of: start) }
    return body.count < Self.sectionLimit && body.contains(index) || start == index
      ? [start] + body : []
  }

  /// A list item is deeper than its key, though YAML indents them alike.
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
