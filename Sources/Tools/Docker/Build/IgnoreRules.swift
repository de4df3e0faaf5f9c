import Files
import Patterns
import Tree

/// The patterns of `.dockerignore` or `COPY --exclude` (moby/patternmatcher). The last matching
/// pattern wins, and one that starts with `!` is an exception.
package struct IgnoreRules: Sendable {
  private let rules: [(pattern: PathPattern, isException: Bool, text: String)]

  init(_ patterns: [String]) {
    rules = patterns.compactMap { text in
      let isException = text.hasPrefix("!")
      let path = FilePath.absolute(text.dropFirst(isException ? 1 : 0).trimmed, in: "/")
      return path == "/" ? nil : (PathPattern(docker: path), isException, text)
    }
  }

  /// Docker drops a UTF-8 byte order mark and accepts CRLF. It does not decode UTF-16.
  package init(file text: String) {
    self.init(text.withoutByteOrderMark.scannedLines.filter { !$0.hasPrefix("#") }.map(\.trimmed))
  }

  package func excludes(_ path: String) -> Bool { pattern(excluding: path) != nil }

  func pattern(excluding path: String) -> String? {
    rules.last { $0.pattern.match(path).isWithin }.flatMap { $0.isException ? nil : $0.text }
  }

  /// True if an exception might include something below an excluded folder.
  package func mayInclude(below path: String) -> Bool {
    rules.contains { $0.isException && $0.pattern.match(path).continuesBelow }
  }

  var count: Int { rules.count }
}
