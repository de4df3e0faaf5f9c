import Simulation
import Tree

/// The saved progress of a part of a program. On the tape, it replaces the results of all calls
/// that the part has made.
package struct FinishedPart: Sendable {
  let outcome: any Sendable
  /// Paged, because every copy of the world that is made during the part holds its output so far.
  let printed: PagedArray<Printed>

  struct Printed: Sendable {
    let sink: Sink
    var bytes: Bytes
  }
}

/// A *part* is a section of a program that a replay skips: the replay takes the saved outcome,
/// prints the saved output, and continues from there. Parts cannot be nested.
///
/// A loop that waits for the world needs no parts: see `Lookahead`. They are for loops that read
/// the real disk, which no run can look past, and for steps that each need their own effort limit.
extension System {
  /// Begins a part, and returns its starting position on the tape. The part must not capture
  /// output.
  package mutating func beginPart() -> Int {
    assert(printedInPart == nil, "a part of a program began within another")
    printedInPart = PagedArray()
    // A replay skips the part's calls, and must agree with the run that made them.
    hasWaited = true
    return tape.position
  }

  /// Returns the outcome that an earlier run saved for the part that has just begun, and prints the
  /// part's output again. Returns nil if nothing was saved.
  package mutating func keptOutcome() -> (any Sendable)? {
    guard case .part(let part)? = tape.next else { return nil }
    _ = tape.perform(at: { .part(part) })
    for piece in part.printed { write(piece.bytes, to: piece.sink) }
    return part.outcome
  }

  /// Saves a part's outcome and output so far, in place of its results on the tape.
  package mutating func keep(_ outcome: any Sendable, ofPartFrom start: Int) {
    let part = FinishedPart(outcome: outcome, printed: printedInPart ?? PagedArray())
    tape.fold(from: start, into: .part(part))
  }

  package mutating func endPart() { printedInPart = nil }

  private static let shortPiece = 1_000

  /// Records the output of the current part. Short pieces are merged, except for writes to a file,
  /// each of which counts as a separate change.
  mutating func notePrinted(_ bytes: Bytes, to sink: Sink) {
    guard let count = printedInPart?.count else { return }
    var isFile = false
    if case .file = sink { isFile = true }
    if !isFile, count > 0, let last = printedInPart?[count - 1], last.sink == sink,
      last.bytes.count < Self.shortPiece
    {
      printedInPart?[count - 1].bytes += bytes
    } else {
      printedInPart?.append(FinishedPart.Printed(sink: sink, bytes: bytes))
    }
  }
}
