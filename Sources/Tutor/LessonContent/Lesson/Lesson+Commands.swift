import CourseFormat
import Markdown

extension Lesson {
  /// The commands that a step runs, asks for at a pause or has in its text.
  package func commands(quotedIn step: Step) -> [String] {
    var lines: [String] = step.lines + step.walkPauses.compactMap(\.inspection?.command)
    if case .walk(let walk) = step.content { lines += walk.run }
    for text in texts.compactMap({ $0.step(step.id) }) {
      for block in text.opening + text.parts.flatMap(\.blocks) {
        switch block.content {
        case .code(let rows), .commands(let rows): lines += rows
        default: for case .code(let code) in block.inlines { lines.append(code) }
        }
      }
    }
    return lines
  }
}
