import Console
import LessonContent
import Markdown
import Messages
import Snapshots
import Typography

/// Prints the output of the commands that a lesson runs for the learner.
///
/// A walk is a step that pauses such a command midway, so its output can span several screens.
/// `walkState.earlyLines` holds the lines that were shown ahead of time and must not be repeated.
/// `pendingSpans` is the lesson's output buffer.
extension Walkthrough {
  /// A command's output as consecutive pieces of standard output and standard error.
  private typealias Output = [(isError: Bool, text: String)]

  /// Prints the console's pending output, indented and without the lines that were shown early.
  /// Returns the full output.
  @discardableResult
  mutating func collectIndented() -> String {
    let printed: [PrintedText] = console.drainPieces()
    let whole: Output = Self.merged(printed.map { ($0.isError, $0.text) })
    var unseen: Output = []
    for piece in whole {
      var text: String = piece.text
      while let line = walkState.earlyLines.first, let range = text.firstRange(of: line) {
        text.removeSubrange(range)
        walkState.earlyLines.removeFirst()
      }
      if !text.isEmpty { unseen.append((piece.isError, text)) }
    }
    let start: Int = pendingSpans.count
    show(output: unseen)
    // Tag the text with its structured form, which a web page renders instead.
    if printed.count == 1, let passage = Passage(printed[0]) {
      pendingSpans.mark(from: start, as: passage)
    }
    return whole.map(\.text).joined()
  }

  /// A walk pauses at a write, just before the client gets its response. This prints the response
  /// early, so that it appears below its command instead of after the pause.
  mutating func showPendingOutput(at pause: Int, _ walk: Walk) {
    guard !isHeadless, walkState.earlyLines.isEmpty else { return }
    let next: EventPattern? = walk.pauses.dropFirst(pause + 1).first?.event
    let output: Output = Self.merged(console.pendingOutput(before: next))
    // An error or a warning may be what the learner has to predict.
    guard walk.pauses[pause].prediction == nil || !output.contains(where: { $0.isError }),
      output.allSatisfy({ $0.text.hasSuffix("\n") })
    else { return }
    show(output: output)
    walkState.earlyLines = output.map(\.text).joined()
      .split(separator: "\n", omittingEmptySubsequences: false).dropLast().map { $0 + "\n" }
  }

  private mutating func show(output: Output) {
    // If the command line was on an earlier screen, say which command this output belongs to.
    if !output.isEmpty, currentPause != nil,
      !pendingSpans.contains(where: { $0.style == .command }),
      let walk = currentWalk,
      let line = (walk.run + walk.then).dropLast(walkState.remainingLines.count).last
    {
      introduceOutput(of: line)
    }
    for piece in output { page { $0.output(piece.text, isError: piece.isError) } }
  }

  /// Labels the output of a command that was still running at the last pause.
  private mutating func introduceOutput(of line: String) {
    let words: [Substring] = line.split(whereSeparator: \.isWhitespace)
    let isSubcommand: Bool = words.dropFirst().first?.first?.isLetter ?? false
    let name: String = words.prefix(isSubcommand ? 2 : 1).joined(separator: " ")
    say(.note, Text("\(name) continues:", "\(name) 继续执行："))
  }

  /// Joins adjacent pieces of the same stream, because a program may print a line in several
  /// pieces.
  private static func merged(_ pieces: Output) -> Output {
    pieces.reduce(into: []) { whole, piece in
      if whole.last?.isError == piece.isError {
        whole[whole.count - 1].text += piece.text
      } else {
        whole.append(piece)
      }
    }
  }
}
