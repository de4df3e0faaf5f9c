import Platform
import Synchronization
import Typography

/// Writes to standard output and standard error. All of the program's text goes through this type,
/// which makes control characters harmless to terminals.
package enum Output {
  /// True if the last text did not end its line.
  private static let isMidLine = Atomic<Bool>(false)

  /// Writes to standard output. On a broken pipe, the process exits silently with status 141, which
  /// a shell reports for SIGPIPE.
  package static func write(_ text: String) { write(StyledText(text)) }
  package static func write(_ text: StyledText) { send(text.sequence, to: .standardOutput) }

  /// Writes recorded output. Color sequences are kept, and all other escape sequences are
  /// sanitized.
  package static func replay(_ text: String) {
    send(TerminalSanitizer.text(text, keepingColors: true), to: .standardOutput)
  }

  /// Writes a message to standard error, ignoring write errors.
  package static func message(_ text: String) { message(StyledText(text)) }
  package static func message(_ text: StyledText) { send(text.sequence, to: .standardError) }

  /// Clears the screen, as `clear` does.
  package static func clearScreen() {
    send("\u{1B}[H\u{1B}[2J", to: .standardOutput)
    isMidLine.store(false, ordering: .relaxed)
  }

  /// Waits long enough for the screen to be seen before it is redrawn.
  package static func holdFrame() { SystemClock.sleep(seconds: 0.3) }

  /// Replaces the current line of standard error. An empty string erases the line.
  static func overdraw(_ text: String) {
    send("\r\u{1B}[K" + TerminalSanitizer.line(text), to: .standardError)
  }

  /// Replaces the current line of standard output, and leaves the cursor at its start.
  static func drawStatus(_ text: StyledText) {
    send("\r\u{1B}[K" + text.sequence + "\r", to: .standardOutput)
  }

  /// Starts a new line if the last output left one unfinished.
  static func finishLine() {
    if isMidLine.load(ordering: .relaxed) { write("\n") }
  }

  /// The last byte before any trailing escape sequences.
  private static func lastByte(of text: String) -> UInt8? {
    var rest: Substring.UTF8View = text[...].utf8
    while let escape = rest.suffix(32).lastIndex(of: 0x1B),
      rest[escape...].dropFirst(2).dropLast().allSatisfy({ $0 < 0x40 })
    {
      rest = rest[..<escape]
    }
    return rest.last
  }

  private static func send(_ text: String, to file: FileDescriptor) {
    if let last = lastByte(of: text) {
      isMidLine.store(last != 10 && last != 13, ordering: .relaxed)
    }
    let isOutput: Bool = file === FileDescriptor.standardOutput
    if isOutput { CurrentProcess.flushStandardStreams() }
    do { try file.write(text) } catch {
      guard isOutput else { return }
      if error == .brokenPipe { CurrentProcess.exit(141) }
      // A full disk, for example: output was lost, and the user must be told.
      send("kubestep: standard output: \(error.message)\n", to: .standardError)
      CurrentProcess.exit(2)
    }
  }
}
