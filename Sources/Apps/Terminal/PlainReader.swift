import CEditShim
import Platform

/// Lines out of a file, a pipe, or anything else that is no terminal.
///
/// Lines may be of any length and end in LF or CR LF; the last may lack it. What is not UTF-8 is
/// replaced by U+FFFD, with one warning on standard error.
@MainActor package final class PlainReader: LineSource {
  package let isInteractive = false
  package let lastLineWasPasted = false

  /// Standard input: one for the whole program, since what it has read ahead is for whoever asks next.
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

  /// The next line. With `Interrupts` installed, Ctrl-C ends the waiting.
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
