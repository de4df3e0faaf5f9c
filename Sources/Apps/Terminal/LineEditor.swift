import CEditShim
import Typography

/// A line editor for the process's terminal, with history and completion, built on libedit.
///
/// Editors form a stack: the newest one is active, and closing it reactivates the previous one.
/// From the creation of the first editor until its `close()`, or until the process exits for any
/// reason, the terminal stays in one mode: Ctrl-C always sends SIGINT, and nothing is echoed while
/// a command runs.
@MainActor package final class LineEditor: LineSource {
  /// Returns the completions of the word before the cursor, given a line and a UTF-8 offset in it.
  package typealias Completer = (_ line: String, _ cursorByteOffset: Int) -> [Completion]

  package let isInteractive = true
  package private(set) var history: LineHistory
  package private(set) var lastLineWasPasted = false
  package private(set) var lastLineWasEmpty = false
  /// The commands that the next prompt may suggest, oldest first.
  package var suggestions: [String] = []
  /// True if the next line continues the last command, and so joins its history entry.
  package var continuesCommand: Bool = false
  /// Tells whether a command is complete. Only then is it saved before it runs.
  package var isWhole: (_ command: String, _ lastLine: String) -> Bool = { _, _ in true }
  /// The label that precedes the text of a Ctrl-R search.
  package var searchLabel: String = "search: "
  package var noMatchLabel: String = "no match: "

  private let profile: TerminalProfile
  private let complete: Completer
  /// The line and cursor after the previous TAB. A second TAB there lists the candidates.
  private var lastTab: (line: String, cursor: Int)?
  /// The lines of the last command so far.
  private var command: String = ""

  /// Returns nil if standard input and output are not a terminal.
  package init?(
    profile: TerminalProfile, historyFile: String? = nil,
    complete: @escaping Completer = { _, _ in [] }
  ) {
    self.profile = profile
    self.complete = complete
    history = LineHistory(path: historyFile)
    let context = Unmanaged.passUnretained(self).toOpaque()
    guard
      ce_open(
        "kubestep", profile.isDumb, profile.hasColor, completeForEditor, suggestForEditor, context)
        == 0
    else { return nil }
    for line in history.lines { ce_history_add(line) }
  }

  isolated deinit { close() }

  /// Restores the terminal's original modes, or reactivates the previous editor. This editor must
  /// not be used afterward.
  package func close() {
    _ = history.append(command)
    ce_close(Unmanaged.passUnretained(self).toOpaque())
  }

  /// Draws the prompt (SGR sequences in it are allowed) and waits for a line.
  package func readLine(prompt: StyledText) -> LineRead {
    // A command that was abandoned halfway can be recalled too.
    if !continuesCommand { saveCommand() }
    let result: LineRead = read(prompt: prompt)
    if case .line(let line) = result { return .line(remember(line)) }
    return result
  }

  /// Reads the reply to a question that interrupts a command. Type-ahead is set aside so that it is
  /// not taken as the reply, and is discarded unless the caller then calls `restoreTypeAhead`.
  /// Returns nil if there is too much type-ahead to set aside.
  package func readReply(prompt: StyledText) -> LineRead? {
    guard ce_input_set_aside() else { return nil }
    suggestions = []
    return read(prompt: prompt)
  }

  package func restoreTypeAhead() { ce_input_restore() }

  private func read(prompt: StyledText) -> LineRead {
    lastTab = nil
    // Wrapped rows are laid out from the left margin.
    if !profile.isDumb { Output.finishLine() }
    var status: Int32 = 0
    guard let text = ce_read(Prompt.forEditor(prompt.sequence), searchLabel, noMatchLabel, &status)
    else { return .endOfInput }
    lastLineWasPasted = ce_line_was_pasted()
    lastLineWasEmpty = ce_line_was_empty()
    switch status {
    case 0: return .line(String(cString: text))
    case 1: return .interrupted
    default: return .endOfInput
    }
  }

  private func remember(_ line: String) -> String {
    command = continuesCommand ? command + "\n" + line : line
    if !command.isEmpty, isWhole(command, line) { saveCommand() }
    return line
  }

  private func saveCommand() {
    if history.append(command) { ce_history_add(command) }
  }

  /// Suggests the rest of the newest one-line command that starts with the text.
  fileprivate func suggest(after typed: String) {
    let match: String? = suggestions.last {
      $0.utf8.starts(with: typed.utf8) && !$0.utf8.contains(10)
    }
    guard let match else { return }
    ce_suggest(String(decoding: match.utf8.dropFirst(typed.utf8.count), as: UTF8.self))
  }

  /// Handles TAB. Returns true if the bell should ring because nothing was inserted or listed.
  fileprivate func tab(line: String, cursor: Int) -> Bool {
    let isSecondTab = lastTab.map { $0.line == line && $0.cursor == cursor } ?? false
    lastTab = (line, cursor)
    let offset = line.utf8.index(line.startIndex, offsetBy: cursor)
    let step = CompletionStep(
      before: String(line[..<offset]), after: String(line[offset...]),
      candidates: complete(line, cursor))
    if let insertion = step.insertion {
      ce_replace(Int32(insertion.replaced.unicodeScalars.count), insertion.text)
      if insertion.skipsBlank { ce_move(1) }
      if !step.isUnique {
        let completed = step.before.dropLast(insertion.replaced.count) + insertion.text
        lastTab = (completed + step.after, completed.utf8.count)
      }
      return false
    }
    guard isSecondTab && step.candidates.count > 1 else { return true }
    var listing = TerminalSanitizer.text(step.listing(columns: profile.columns, rows: profile.rows))
    listing.withUTF8 { bytes in
      bytes.withMemoryRebound(to: CChar.self) { ce_write_below($0.baseAddress, $0.count) }
    }
    return false
  }
}

/// The C callback for TAB. It cannot capture values, so `context` points to the `LineEditor`.
private func completeForEditor(
  context: UnsafeMutableRawPointer?, line: UnsafePointer<CChar>?, length: Int, cursor: Int
) -> Bool {
  guard let context, let line else { return true }
  let bytes = UnsafeRawBufferPointer(start: line, count: length)
  let text = String(decoding: bytes, as: UTF8.self)
  let address = UInt(bitPattern: context)
  return MainActor.assumeIsolated {
    guard let context = UnsafeRawPointer(bitPattern: address) else { return true }
    let editor = Unmanaged<LineEditor>.fromOpaque(context).takeUnretainedValue()
    return editor.tab(line: text, cursor: min(cursor, text.utf8.count))
  }
}

private func suggestForEditor(context: UnsafeMutableRawPointer?, typed: UnsafePointer<CChar>?) {
  guard let context, let typed else { return }
  let editor: LineEditor = Unmanaged<LineEditor>.fromOpaque(context).takeUnretainedValue()
  let text = String(cString: typed)
  MainActor.assumeIsolated { editor.suggest(after: text) }
}
