import Files

/// Where a stream goes.
package enum Sink: Hashable, Sendable {
  case screen(Process.Stream)
  /// Kept for a pipe or a substitution, by number.
  case buffer(Int)
  /// Appended to a file.
  case file(FileLocation)
  case nowhere
  indirect case both(Sink, Sink)
}

/// The output of a run that the world has not seen yet, in order, each piece with its stream.
struct Pieces: Sendable {
  private var unseen: [(stream: Process.Stream, text: String)] = []
  private var outputs = 0
  private var errors = 0
  /// The bytes of each stream that this run, an earlier one or a pipe's preview has shown.
  private(set) var shown: (output: Int, error: Int)

  init(after progress: Process.Progress) { shown = (progress.output, progress.error) }

  mutating func append(_ stream: Process.Stream, _ text: String) {
    let known = stream == .output ? shown.output - outputs : shown.error - errors
    if stream == .output { outputs += text.utf8.count } else { errors += text.utf8.count }
    guard known < text.utf8.count else { return }
    shown = (max(shown.output, outputs), max(shown.error, errors))
    unseen.append(
      (stream, known == 0 ? text : String(decoding: text.utf8.dropFirst(known), as: UTF8.self)))
  }

  /// Continues after output that an earlier run has shown.
  mutating func skip(to counts: (output: Int, error: Int)) { (outputs, errors) = counts }

  /// Shows what a preview appended to a copy. The program prints the same bytes later.
  mutating func include(preview: Pieces) {
    unseen = preview.unseen
    shown = preview.shown
  }

  mutating func drain() -> [(stream: Process.Stream, text: String)] {
    defer { unseen = [] }
    return unseen
  }

  /// How many bytes went to a stream: what a pipe shows line by line is later printed at once.
  func count(_ stream: Process.Stream) -> Int { stream == .output ? outputs : errors }
}

extension System {
  package mutating func print(_ text: String, terminator: String = "\n") {
    write(text + terminator, to: outputSink)
  }

  package mutating func printError(_ text: String, terminator: String = "\n") {
    write(text + terminator, to: errorSink)
  }

  /// Writes text to a sink; drops it when the program has exceeded its effort limit and is about to be ended.
  package mutating func write(_ text: String, to sink: Sink) {
    if case .both(let first, let second) = sink {
      write(text, to: first)
      return write(text, to: second)
    }
    effort.spend(bytes: text.utf8.count)
    if effort.isSpent { return }
    notePrinted(text, to: sink)
    switch sink {
    case .screen(let stream): pieces.append(stream, text)
    case .buffer(let number): buffers[number] += text
    case .file(let spot): if !text.isEmpty { append(text, to: spot) }
    case .nowhere, .both: break
    }
  }

  /// From here on, standard output is kept; `endCapture` gives it back.
  package mutating func beginCapture() {
    captured.append(outputSink)
    buffers.append("")
    outputSink = .buffer(buffers.count - 1)
  }

  package mutating func endCapture() -> String {
    guard let before = captured.popLast() else { return "" }
    outputSink = before
    return buffers.popLast() ?? ""
  }

  /// The output in the innermost capture so far.
  package var capturedSoFar: String { buffers.last ?? "" }
}

extension System {
  /// The sink of the innermost capture.
  package var innermostBuffer: Sink { .buffer(buffers.count - 1) }
  /// Where output went before the innermost capture began.
  package var sinkBelowCapture: Sink { captured.last ?? outputSink }

  /// Prints a line past the innermost capture, for a pipe whose start still waits.
  package mutating func show(_ line: String, beside sink: Sink) {
    if case .file = sink { return }
    write(line + "\n", to: sink)
  }
}
