import Messages
import Narration

/// The result of a line: output, error output and exit status.
package struct Outcome: Hashable, Sendable {
  package var out = ""
  package var err = ""
  package var exit: Int32 = 0
  /// The tutor's notes on what is not simulated.
  package var notes: [String] = []
  /// The commands that `out` suggests. They are not wrapped, so that they can be pasted.
  package var commands: [String] = []
  /// The colored version of `out`, before line wrapping.
  package var tinted: TintedText?
  package var form: PrintedText.Form?

  package init(out: String = "", err: String = "", exit: Int32 = 0, notes: [String] = []) {
    self.out = out
    self.err = err
    self.exit = exit
    self.notes = notes
  }

  package init(picture: TintedText, err: String = "") {
    self.init(out: picture.plain, err: err)
    tinted = picture
  }

  /// A message on standard error with its exit status.
  package static func refused(_ message: String, exit: Int32 = 2) -> Outcome {
    Outcome(err: message + "\n", exit: exit)
  }
}

extension Snapshot {
  /// The error for a misused tutor command: the problem, and the first line of the usage.
  package func misused(_ usage: Text, _ problem: Text) -> Outcome {
    let hint =
      Text("Usage: ", "用法：")[language]
      + (usage[language].split(separator: "\n").first.map(String.init) ?? "")
    return .refused(problem[language] + "\n" + hint)
  }
}

extension Outcome {
  package init(_ reasoning: Reasoning) {
    self.init(out: reasoning.text)
    form = .reasoning(reasoning)
  }
}
