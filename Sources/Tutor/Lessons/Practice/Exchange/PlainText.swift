import Console
import Markdown
import Resources

extension Prose {
  /// The text as Markdown, with what it quotes and runs filled in from a world: for programs that have no cluster.
  func markdown(in language: Language, on console: Console) -> String {
    let values = LiveValues(scene: Check.Scene(console), score: Score(), step: "")
    return self[language].map { $0.markdown(values) }.joined(separator: "\n\n")
  }
}

extension Block {
  fileprivate func markdown(_ values: LiveValues) -> String {
    let code = { (lines: [String]) in lines.map { "    " + $0 }.joined(separator: "\n") }
    switch content {
    case .paragraph(let parts), .question(let parts): return Self.markdown(parts, values)
    case .numberedItem(let number, let parts): return "\(number). " + Self.markdown(parts, values)
    case .item(let parts): return "- " + Self.markdown(parts, values)
    case .choice(let letter, let parts): return "\(letter). " + Self.markdown(parts, values)
    case .quote(let parts): return "> " + Self.markdown(parts, values)
    case .code(let lines): return code(lines)
    case .commands(let lines):
      return code(
        lines.flatMap { line in
          ["$ " + line] + values.output(of: line).split(separator: "\n").map(String.init)
        })
    }
  }

  private static func markdown(_ parts: [Inline], _ values: LiveValues) -> String {
    values.filled(parts).map { part in
      switch part {
      case .code(let text): "`\(text)`"
      case .emphasis(let text): "*\(text)*"
      case .text(let text), .live(let text): text
      }
    }.joined()
  }
}
