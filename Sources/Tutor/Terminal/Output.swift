import Platform
import Typography

/// Writing all of it, to standard output and standard error: the one way out of the program for text, which makes it
/// harmless to terminals.
package enum Output {
  /// Writes to standard output. When nobody reads it any more, the process ends quietly, with the
  /// status that a shell shows for SIGPIPE.
  package static func write(_ text: String) { write(StyledText(text)) }
  package static func write(_ text: StyledText) { send(text.sequence, to: .standardOutput) }

  /// Writes what a recording shows: of all sequences only its colours pass.
  package static func replay(_ text: String) {
    send(TerminalSanitizer.text(text, keepingColors: true), to: .standardOutput)
  }

  /// Writes a message to standard error. When nobody reads it, it is lost.
  package static func message(_ text: String) { message(StyledText(text)) }
  package static func message(_ text: StyledText) { send(text.sequence, to: .standardError) }

  /// Empties the screen, as `clear` does.
  package static func clearScreen() { send("\u{1B}[H\u{1B}[2J", to: .standardOutput) }

  /// Waits long enough for the screen to be seen before it is redrawn.
  package static func holdFrame() { SystemClock.sleep(seconds: 0.3) }

  /// Draws over the last line of standard error; an empty text takes it away.
  static func overdraw(_ text: String) {
    send("\r\u{1B}[K" + TerminalSanitizer.line(text), to: .standardError)
  }

  private static func send(_ text: String, to file: FileDescriptor) {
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
