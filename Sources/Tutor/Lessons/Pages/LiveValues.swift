import Console
import Judging
import LessonContent
import Markdown
import Narration
import Snapshots

/// The values that a text quotes from the model and from the learner's results.
package struct LiveValues: Sendable {
  package let scene: Check.Scene
  package let score: Score
  /// The step whose text it is.
  package let step: String

  package init(scene: Check.Scene, score: Score, step: String) {
    self.scene = scene
    self.score = score
    self.step = step
  }

  package func output(of line: String) -> String { tintedOutput(of: line).text }

  func tintedOutput(of line: String) -> PrintedText {
    var copy: Console = scene.consoleForChecking
    copy.settings.columns -= Page.outputIndent
    let outcome: Outcome = copy.run(line) { Console.noDisk($0) }
    let tinted: TintedText? = outcome.tinted.map { NameHashes(scene.console.snapshot).dimmed($0) }
    return PrintedText(outcome.out + outcome.err, tinted: tinted, form: outcome.form)
  }

  package func filled(_ parts: [Inline]) -> [Inline] {
    parts.map { part in
      guard case .live(let expression) = part else { return part }
      return .text(value(of: expression) ?? "{{\(expression)}}")
    }
  }

  /// Nil where the expression means nothing; a command that fails also means nothing.
  package func value(of expression: String) -> String? {
    let words = expression.split(separator: " ").map(String.init)
    guard let first = words.first else { return nil }
    let about = words.count > 1 ? words[1] : step
    switch first {
    case "points": return String(score.points)
    case "possible": return String(score.possible)
    case "predictions":
      return String(score.steps.reduce(0) { $0 + ($1.kind == .predict ? 1 : $1.pausePredictions) })
    case "right":
      let atPauses: Int = score.steps.reduce(0) { $0 + $1.guesses.values.count { $0 } }
      return String(score.steps.count { $0.kind == .predict && $0.state == .right } + atPauses)
    case "tasks": return String(score.steps.count { $0.kind == .task })
    case "solved": return String(score.steps.count { $0.kind == .task && $0.state == .right })
    case "answer": return score.steps.first { $0.id == about }.map { $0.answer ?? "-" }
    case "truth": return score.steps.first { $0.id == about }.map { $0.truth ?? "-" }
    case "tries": return score.steps.first { $0.id == about }.map { String($0.attempts) }
    case "count": return count(of: words.dropFirst().joined(separator: " "))
    default:
      let found = scene.output(of: expression)
      return found.exit == 0 ? found.out.trimmed : nil
    }
  }

  private func count(of line: String) -> String? {
    let found = scene.output(of: line.forCounting)
    return found.exit == 0 ? String(found.out.lineCount) : nil
  }
}
