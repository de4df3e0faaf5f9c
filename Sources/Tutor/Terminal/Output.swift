import Glibc
import Typography

/// Writing all of it, to standard output and standard error: the one way out of the program for text, which makes it
/// harmless to terminals.
package enum Output {
  /// Writes to standard output. When nobody reads it any more, the process ends quietly, with the
  /// status that a shell shows for SIGPIPE.
  package static func write(_ text: String) { write(StyledText(text)) }
  package static func write(_ text: StyledText) { send(text.sequence, to: STDOUT_FILENO) }

  /// Writes what a recording shows: of all sequences only its colours pass.
  package static func replay(_ text: String) {
    send(Harmless.text(text, keepingColors: true), to: STDOUT_FILENO)
  }

  /// Writes a message to standard error. When nobody reads it, it is lost.
  package static func message(_ text: String) { message(StyledText(text)) }
  package static func message(_ text: StyledText) { send(text.sequence, to: STDERR_FILENO) }

  /// Empties the screen, as `clear` does.
  package static func clearScreen() { send("\u{1B}[H\u{1B}[2J", to: STDOUT_FILENO) }

  /// Waits long enough for the screen to be seen before it is redrawn.
  package static func holdFrame() { usleep(300_000) }

  /// Draws over the last line of standard error; an empty text takes it away.
  static func overdraw(_ text: String) {
    send("\r\u{1B}[K" + Harmless.line(text), to: STDERR_FILENO)
  }

  /// Makes writing to a closed pipe an error instead of the process's silent end.
  package static func ignoreBrokenPipes() { signal(SIGPIPE, SIG_IGN) }

  /// Writes every byte, through interruptions, short writes and a full pipe; false: it failed, and
  /// `errno` says why.
  package static func writeAll(_ bytes: some Collection<UInt8>, to file: Int32) -> Bool {
    let all: Bool? = bytes.withContiguousStorageIfAvailable { writeAll($0, to: file) }
    return all ?? Array(bytes).withUnsafeBufferPointer { writeAll($0, to: file) }
  }

  private static func writeAll(_ bytes: UnsafeBufferPointer<UInt8>, to file: Int32) -> Bool {
    var rest = UnsafeRawBufferPointer(bytes)[...]
    while let address = UnsafeRawBufferPointer(rebasing: rest).baseAddress, !rest.isEmpty {
      let count = Glibc.write(file, address, rest.count)
      if count >= 0 {
        rest = rest.dropFirst(count)
      } else if errno == EAGAIN {
        var ready = pollfd(fd: file, events: Int16(POLLOUT), revents: 0)
        poll(&ready, 1, 1000)
      } else if errno != EINTR {
        return false
      }
    }
    return true
  }

  private static func send(_ text: String, to file: Int32) {
    // Output that other code has buffered in stdio goes first.
    if file == STDOUT_FILENO { fflush(nil) }
    if writeAll(text.utf8, to: file) { return }
    guard file == STDOUT_FILENO else { return }
    if errno == EPIPE { exit(128 + SIGPIPE) }
    // A full disk, for example: output was lost, and the user must be told.
    send("kubestep: standard output: \(String(cString: strerror(errno)))\n", to: STDERR_FILENO)
    exit(2)
  }
}
