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

  /// How many pieces are kept, as the kubelet keeps ten megabytes.
  private static let limit = 10_000

  package init() {}

  package mutating func append(_ piece: OutputPiece) {
    if current.count >= Self.limit {
      var rest = PagedArray<OutputPiece>()
      for place in (current.count / 2)..<current.count { rest.append(current[place]) }
      current = rest
    }
    current.append(piece)
  }

  /// A new run begins.
  package mutating func rotate() {
    previous = current
    current = PagedArray()
  }

  /// The lines of a run with the moment and the stream of each; a piece without its newline ends a line late.
  ///
  /// - Parameter isGrowing: true to leave out an unfinished last line, which a follower would take for complete.
  package static func lines(_ pieces: PagedArray<OutputPiece>, isGrowing: Bool = false)
    -> [OutputPiece]
  {
    var lines: [OutputPiece] = []
    var open: [(stream: OutputPiece.Stream, text: String, at: Instant)] = []
    for piece in pieces {
      var text = piece.text
      if let place = open.firstIndex(where: { $0.stream == piece.stream }) {
        text = open[place].text + text
        open.remove(at: place)
      }
      var parts = Lines.parts(text)
      let rest = parts.removeLast()
      for part in parts {
        lines.append(OutputPiece(stream: piece.stream, text: part, at: piece.at))
      }
      if !rest.isEmpty { open.append((piece.stream, rest, piece.at)) }
    }
    for part in open where !isGrowing {
      lines.append(OutputPiece(stream: part.stream, text: part.text, at: part.at))
    }
    return lines
  }
}
