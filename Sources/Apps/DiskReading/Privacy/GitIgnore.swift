import Patterns
import Tree

/// The patterns of one folder's `.gitignore`, as gitignore(5) describes them.
struct GitIgnore {
  private let rules: [(pattern: PathPattern, isException: Bool, needsFolder: Bool)]

  init(_ text: String) {
    let lines: [String] = text.withoutByteOrderMark.scannedLines.map(\.trimmed)
    rules = lines.filter { !$0.isEmpty && !$0.hasPrefix("#") }.map { line in
      let glob = String(line.dropFirst(line.hasPrefix("!") ? 1 : 0))
      let start: String = glob.dropLast().contains("/") ? "" : "**/"
      return (PathPattern(docker: start + glob), line.hasPrefix("!"), line.hasSuffix("/"))
    }
  }

  /// Whether the path, which is relative to the folder, is ignored; nil if no pattern matches it.
  func ignores(_ path: String, isFolder: Bool) -> Bool? {
    rules.last { (isFolder || !$0.needsFolder) && $0.pattern.matches(path) }.map { !$0.isException }
  }
}
