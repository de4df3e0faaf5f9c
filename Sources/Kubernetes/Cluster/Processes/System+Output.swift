import Files
import Tree

/// The destination of an output stream.
package enum Sink: Hashable, Sendable {
  case screen(Process.Stream)
  /// The capture buffer at this index, for a pipe or a command substitution.
  case buffer(Int)
  /// Appended to a file.
  case file(FileLocation)
  case nowhere
  indirect case both(Sink, Sink)

  var isFile: Bool { if case .file = self { true } else { false } }
}

/// A run's screen output. A replay prints everything again, so this type counts bytes and keeps
/// only the output that has not been shown yet.
struct Pieces: Sendable {
  private var unseen: [(stream: Process.Stream, text: String)] = []
  /// The bytes that this run has written to each stream, including replayed ones.
  private var outputs = 0
  private var errors = 0
  /// The bytes of each stream that this run, an earlier one or a pipe's preview has shown.
  private(set) var shown: (output: Int, error: Int)

  init(after progress: Process.Progress) { shown = (progress.output, progress.error) }

  mutating func append(_ stream: Process.Stream, _ bytes: Bytes) {
    let alreadyShown = stream == .output ? shown.output - outputs : shown.error - errors
    if stream == .output { outputs += bytes.count } else { errors += bytes.count }
    guard alreadyShown < bytes.count else { return }
    shown = (max(shown.output, outputs), max(shown.error, errors))
    unseen.append((stream, bytes.dropFirst(alreadyShown).text))
  }

  /// Continues after output that an earlier run has shown.
  mutating func skip(to counts: (output: Int, error: Int)) {
    outputs = counts.output
    errors = counts.error
  }

  /// Shows what a preview appended to a copy. The program prints the same bytes later.
  mutating func include(preview: Pieces) {
    unseen = preview.unseen
    shown = preview.shown
  }

  mutating func drain() -> [(stream: Process.Stream, text: String)] {
    defer { unseen = [] }
    return unseen
  }

  /// The bytes written to a stream. Progress is counted in bytes rather than pieces, because a
  /// pipe's preview shows line by line what the program later prints at once.
  func count(_ stream: Process.Stream) -> Int { stream == .output ? outputs : errors }
}

extension System {
  package mutating func print(_ text: String, terminator: String = "\n") {
    write((text + terminator).bytes, to: outputSink)
  }

  package mutating func printError(_ text: String, terminator: String = "\n") {
    write((text + terminator).bytes, to: errorSink)
  }

  package mutating func write(_ bytes: Bytes) { write(bytes, to: outputSink) }

  /// Writes to a sink; drops the bytes when the program has exceeded its effort limit and is about to be ended.
  package mutating func write(_ bytes: Bytes, to sink: Sink) {
    if case .both(let first, let second) = sink {
      write(bytes, to: first)
      return write(bytes, to: second)
    }
    if sink.isFile { spend(storing: bytes) } else { effort.spend(bytes: bytes.count) }
    if effort.isSpent { return }
    notePrinted(bytes, to: sink)
    switch sink {
    case .screen(let stream): pieces.append(stream, bytes)
    case .buffer(let number): buffers[number] += bytes
    case .file(let location): if !bytes.isEmpty { append(bytes, to: location) }
    case .nowhere, .both: break
    }
  }

  /// Redirects standard output to a new buffer, until `endCapture` returns its contents.
  package mutating func beginCapture() {
    captured.append(outputSink)
    buffers.append([])
    outputSink = .buffer(buffers.count - 1)
  }

  package mutating func endCapture() -> Bytes {
    guard let before = captured.popLast() else { return [] }
    outputSink = before
    return buffers.popLast() ?? []
  }

  /// The output in the innermost capture so far.
  package var capturedSoFar: Bytes { buffers.last ?? [] }
}

extension System {
  /// The sink of the innermost capture.
  package var innermostBuffer: Sink { .buffer(buffers.count - 1) }
  /// Where output went before the innermost capture began.
  package var sinkBelowCapture: Sink { captured.last ?? outputSink }

  /// Prints a line of a pipe's preview to `sink`, unless that is a file.
  package mutating func show(_ line: String, beside sink: Sink) {
    if sink.isFile { return }
    write((line + "\n").bytes, to: sink)
  }
}
