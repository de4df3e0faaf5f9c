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

  /// The maximum number of pieces. At the limit the older half is dropped, much as the kubelet
  /// rotates a log at 10 MB.
  private static let limit = 10_000

  package init() {}

  package mutating func append(_ piece: OutputPiece) {
    if current.count >= Self.limit {
      var rest = PagedArray<OutputPiece>()
      for index in (current.count / 2)..<current.count { rest.append(current[index]) }
      current = rest
    }
    current.append(piece)
  }

  /// Starts a new run, keeping the current output as `previous`.
  package mutating func rotate() {
    previous = current
    current = PagedArray()
  }

  /// Reassembles pieces into lines, separately for each stream. A line has the time of the piece
  /// that completes it.
  ///
  /// - Parameter isGrowing: True to omit an unfinished last line, which a client that follows the
  ///   log would treat as complete.
  package static func lines(_ pieces: PagedArray<OutputPiece>, isGrowing: Bool = false)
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
        lines.append(OutputPiece(stream: piece.stream, text: part, at: piece.at))
      }
      if !rest.isEmpty { unfinished.append((piece.stream, rest, piece.at)) }
    }
    for part in unfinished where !isGrowing {
      lines.append(OutputPiece(stream: part.stream, text: part.text, at: part.at))
    }
    return lines
  }
}
