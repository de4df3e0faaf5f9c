import CEditShim
import Platform

/// Reads lines from a file, a pipe or any other input, without line editing.
///
/// Lines may have any length and end in LF or CR LF, which is optional on the last line. Invalid
/// UTF-8 is replaced by U+FFFD, with one warning on standard error.
@MainActor package final class PlainReader: LineSource {
  package let isInteractive = false
  package let lastLineWasPasted = false

  /// The reader for standard input. The whole program shares it, because it buffers input that the
  /// next caller needs.
  package static let standard = PlainReader()

  private var input: LineBuffer
  private let warn: (String) -> Void
  private var isAtEnd = false
  private var lineNumber = 0
  private var hasWarned = false

  package init(
    file: FileDescriptor = .standardInput, warn: @escaping (String) -> Void = { Output.message($0) }
  ) {
    input = LineBuffer(file)
    self.warn = warn
    if file === FileDescriptor.standardInput { TypeAhead.discardAtExit() }
  }

  /// Returns the next line. If `Interrupts` is installed, Ctrl-C interrupts the wait.
  package func readLine(prompt: StyledText = StyledText("")) -> LineRead {
    while true {
      if let line = input.next() { return .line(decode(line[...])) }
      if isAtEnd { return .endOfInput }
      if Interrupts.take() { return .interrupted }
      if ce_interrupts_installed() && ce_wait_readable(input.file.rawValue) == 0 { continue }
      isAtEnd = !input.fill()
      if let error = input.error { warn("standard input: \(error.message)\n") }
    }
  }

  private func decode(_ part: ArraySlice<UInt8>) -> String {
    lineNumber += 1
    let bytes = part.last == 13 ? part.dropLast() : part
    if let text = String(validating: bytes, as: UTF8.self) { return text }
    if !hasWarned { warn("line \(lineNumber): not UTF-8; the bytes that are not were replaced\n") }
    hasWarned = true
    return String(decoding: bytes, as: UTF8.self)
  }
}
