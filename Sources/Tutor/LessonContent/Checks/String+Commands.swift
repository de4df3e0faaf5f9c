import Tree

extension String {
  /// The tree of a JSON object or array.
  var jsonDocument: Value? { hasPrefix("{") || hasPrefix("[") ? try? Value(json: self) : nil }

  /// True for the tutor commands that run on a copy of the world and only print a report.
  package var isReportCommand: Bool {
    (hasPrefix("load ") || hasPrefix("trace --list ")) && !contains(where: "|>".contains)
  }

  /// The command whose output lines a lesson counts. `trace --list` had no header in 0.2.0.
  package var forCounting: String {
    hasPrefix("trace --list ") && !contains("|") ? "trace --no-headers" + dropFirst(5) : self
  }

  /// The text with one blank where there were several.
  package var squeezed: String { split(whereSeparator: \.isWhitespace).joined(separator: " ") }

  package var withoutContinuations: String {
    utf8.contains(10) ? replacing("\\\n", with: "") : self
  }

  package var lineCount: Int { split(separator: "\n").count { !$0.allSatisfy(\.isWhitespace) } }
}
