/// The result of reading a line.
package enum LineRead: Equatable, Sendable {
  /// A line without its newline, or all the lines of a recalled command.
  case line(String)
  /// Ctrl-C: the line was abandoned, but the session continues.
  case interrupted
  /// Ctrl-D on an empty line, or the end of the input.
  case endOfInput
}

/// A source of input lines: a person at a terminal, a file or a pipe.
@MainActor package protocol LineSource: AnyObject {
  /// True when a person may be typing, so that prompts and hints make sense.
  var isInteractive: Bool { get }
  /// True when the last line was pasted, in whole or in part.
  var lastLineWasPasted: Bool { get }
  /// True if the line was empty when Ctrl-C was pressed.
  var lastLineWasEmpty: Bool { get }
  /// Waits for the next line. Only an interactive source draws the prompt.
  func readLine(prompt: StyledText) -> LineRead
}

extension LineSource {
  package var lastLineWasEmpty: Bool { false }
  package func readLine(prompt: String) -> LineRead { readLine(prompt: StyledText(prompt)) }
}

/// Returns a line editor if standard input and output are a terminal, and otherwise a plain reader.
@MainActor package func standardLineSource(
  profile: TerminalProfile, history: String?,
  complete: @escaping LineEditor.Completer = { _, _ in [] }
) -> any LineSource {
  guard profile.isInputTerminal && profile.isOutputTerminal else {
    return PlainReader.standard
  }
  return LineEditor(profile: profile, historyFile: history, complete: complete)
    ?? PlainReader.standard
}
