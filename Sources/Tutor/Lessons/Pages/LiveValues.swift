import Console
import Judging
import LessonContent
import Markdown
import Narration
import Snapshots

/// Evaluates the `{{…}}` expressions in a lesson's text, which quote the simulation and the
/// learner's results.
package struct LiveValues: Sendable {
  package let judged: JudgedState
  package let score: Score
  /// The ID of the step that the text belongs to.
  package let step: String

  package init(judged: JudgedState, score: Score, step: String) {
    self.judged = judged
    self.score = score
    self.step = step
  }

  /// Runs a command on a copy of the console, and returns its output.
  package func output(of line: String) -> String { tintedOutput(of: line).text }

  func tintedOutput(of line: String) -> PrintedText {
    var copy: Console = judged.consoleForChecking
    copy.settings.columns -= Page.outputIndent
    let outcome: Outcome = copy.run(line) { Console.noDisk($0) }
    let tinted: TintedText? = outcome.tinted.map { NameHashes(judged.console.snapshot).dimmed($0) }
    return PrintedText(outcome.out + outcome.err, tinted: tinted, form: outcome.form)
  }

  /// Replaces each expression with its value. An expression without a value stays as written.
  package func filled(_ parts: [Inline]) -> [Inline] {
    parts.map { part in
      guard case .live(let expression) = part else { return part }
      return .text(value(of: expression) ?? "{{\(expression)}}")
    }
  }

  /// The value of an expression: a variable such as `points`, or else a command's output. Nil if
  /// the variable has no value or the command fails.
  package func value(of expression: String) -> String? {
    let words = expression.split(separator: " ").map(String.init)
    guard let first = words.first else { return nil }
    let stepID = words.count > 1 ? words[1] : step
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
    case "answer": return score.steps.first { $0.id == stepID }.map { $0.answer ?? "-" }
    case "truth": return score.steps.first { $0.id == stepID }.map { $0.truth ?? "-" }
    case "tries": return score.steps.first { $0.id == stepID }.map { String($0.attempts) }
    case "count": return count(of: words.dropFirst().joined(separator: " "))
    default:
      let found = judged.output(of: expression)
      return found.exit == 0 ? found.out.trimmed : nil
    }
  }

  private func count(of line: String) -> String? {
    let found = judged.output(of: line.forCounting)
    return found.exit == 0 ? String(found.out.lineCount) : nil
  }
}
