import Messages
import Simulation

/// A piece of a process's output, with the time at which it was written.
package struct OutputPiece: Hashable, Sendable {
  package enum Stream: Hashable, Sendable { case output, error }

  package let stream: Stream
  package let text: String
  package let at: Instant

  package init(stream: Stream, text: String, at: Instant) {
    self.stream = stream
    self.text = text
    self.at = at
  }
}

/// A container's output, from its current run and the previous one.
package struct ContainerLog: Sendable {
  package private(set) var current = PagedArray<OutputPiece>()
  package private(set) var previous: PagedArray<OutputPiece>?

  /// The number of pieces in all runs, including dropped ones. A client that follows the log keeps
  /// such a count as its position.
  package private(set) var count: Int = 0
  /// The position after the last piece that ends a line.
  package private(set) var wholeCount: Int = 0
  /// The position after the last piece that was dropped.
  package private(set) var droppedCount: Int = 0
  private var startOfRun: Int = 0

  /// At the limit the older half is dropped, much as the kubelet rotates a log at 10 MB.
  package static let limit = Limit(10_000, "writes in a container's log", "次写入（容器日志）")
  /// Newer pieces stay, because a client may still have to read them.
  private static let leastAge: Milliseconds = .seconds(5)

  package init() {}

  package mutating func append(_ piece: OutputPiece) {
    if current.count >= Self.limit.count, piece.at - current[current.count / 2].at > Self.leastAge {
      var rest = PagedArray<OutputPiece>()
      for index in (current.count / 2)..<current.count { rest.append(current[index]) }
      current = rest
      droppedCount = count - rest.count
    }
    // An unfinished line gets a piece of its own, so that `wholeCount` is between two lines.
    let bytes: String.UTF8View = piece.text.utf8
    let end: String.Index =
      bytes.lastIndex(of: UInt8(ascii: "\n")).map(bytes.index(after:)) ?? bytes.startIndex
    for part in [bytes[..<end], bytes[end...]] where !part.isEmpty {
      let text: String =
        part.count == bytes.count ? piece.text : String(decoding: part, as: UTF8.self)
      current.append(OutputPiece(stream: piece.stream, text: text, at: piece.at))
      count += 1
      if part.endIndex == end { wholeCount = count }
    }
  }

  /// Starts a new run, keeping the current output as `previous`.
  package mutating func rotate() {
    previous = current
    current = PagedArray()
    startOfRun = count
    wholeCount = count
  }

  /// The pieces of the current run after a position.
  package func pieces(after position: Int) -> [OutputPiece] {
    Array(current.suffix(max(0, count - position)))
  }

  /// The lines of both runs between two positions.
  package func lines(after position: Int, upTo end: Int) -> [OutputPiece] {
    Self.lines(previous?.suffix(max(0, startOfRun - position)).map { $0 } ?? [])
      + Self.lines(pieces(after: position).dropLast(count - end))
  }

  /// Reassembles pieces into lines, separately for each stream. A line has the time of the piece
  /// that completes it.
  /// - Parameter terminator: follows each line that is complete.
  package static func lines(_ pieces: some Sequence<OutputPiece>, terminator: String = "")
    -> [OutputPiece]
  {
    var lines: [OutputPiece] = []
    var unfinished: [(stream: OutputPiece.Stream, text: String, at: Instant)] = []
    for piece in pieces {
      var text = piece.text
      if let index = unfinished.firstIndex(where: { $0.stream == piece.stream }) {
        text = unfinished[index].text + text
        unfinished.remove(at: index)
      }
      var parts = Lines.parts(text)
      let rest = parts.removeLast()
      for part in parts {
        lines.append(OutputPiece(stream: piece.stream, text: part + terminator, at: piece.at))
      }
      if !rest.isEmpty { unfinished.append((piece.stream, rest, piece.at)) }
    }
    for part in unfinished {
      lines.append(OutputPiece(stream: part.stream, text: part.text, at: part.at))
    }
    return lines
  }
}
