import Resources
import Tree

/// The examples of `--help`: lines that work on the model, with a word on what each does.
enum HelpExamples {
  /// `Examples:` as kubectl prints them: a comment over each line; nil for a verb without any.
  static func text(of path: [String], _ language: Language) -> String? {
    let title = "# " + path.joined(separator: " ")
    let table = (reading + "\n" + writing).split(separator: "\n")
    guard let start = table.firstIndex(where: { $0 == title }) else { return nil }
    let rows = table[(start + 1)...].prefix { !$0.hasPrefix("# ") }
    return rows.map { row in
      let parts = row.split(separator: " | ", maxSplits: 2).map(String.init)
      guard parts.count == 3 else { return "" }
      let lines = parts[2].split(separator: " ;; ").map { "  \($0)" }.joined(separator: "\n")
      return "  # \(language == .english ? parts[0] : parts[1])\n\(lines)"
    }.joined(separator: "\n  \n")
  }
}
