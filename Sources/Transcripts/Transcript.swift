import Console
import Tree

/// Why a file is no transcript, or one that cannot be replayed, with the place.
package struct TranscriptError: Error, Hashable, Sendable {
  /// Counted from 1.
  package let line: Int
  package let problem: String
  package var message: String { "line \(line): \(problem)" }
}

/// A recorded session: what was seen, and what was put in.
package struct Transcript: Sendable {
  /// A line that was typed.
  package struct Line: Sendable {
    package let record: LineRecord
    /// The screen output since the previous line, prompt included, without carriage returns.
    package let screen: String
  }

  package let header: CastHeader
  package private(set) var events: [CastEvent] = []
  /// nil for a recording that is not kubestep's.
  package private(set) var start: SessionStart?
  package private(set) var lines: [Line] = []
  /// True when the file's last line is truncated, as after a machine crash.
  package private(set) var isTorn = false
  /// True when the session was ended and not cut off.
  package private(set) var isComplete = false
  /// The first place in the file that is not as it was recorded, counted from 1.
  package private(set) var changedAt: Int?
  /// How many bytes of the file come before what follows the last whole line of the session.
  package private(set) var wholeBytes = 0
  /// The chain's end at that place.
  private(set) var chain: Chain
  /// The chain as it is while the file is read.
  private var reading: Chain
  private var problem: TranscriptError?

  /// Reads a file; a last line that is torn is no error.
  package init(parsing text: String) throws(TranscriptError) {
    // The mark that some editors put before a text.
    let mark = text.unicodeScalars.first == "\u{FEFF}" ? 3 : 0
    let rows = text.utf8.dropFirst(mark).split(separator: 10, omittingEmptySubsequences: false)
    guard let first = rows.first, let tree = try? Value(json: Self.text(first)) else {
      throw TranscriptError(
        line: 1, problem: "this is no asciicast: the first line is not a JSON object")
    }
    guard let header = CastHeader(tree) else {
      let version = tree["version"]?.int.map { " (this is version \($0))" } ?? ""
      throw TranscriptError(
        line: 1, problem: "an asciicast header of version 3 was expected here\(version)")
    }
    self.header = header
    chain = Chain(header)
    reading = chain
    var bytes = mark + first.count + 1
    for (index, row) in rows.enumerated().dropFirst() {
      let text = Self.text(row)
      bytes += row.count + 1
      if text.first == "#" || text.utf8.allSatisfy({ $0 == 32 || $0 == 9 }) { continue }
      guard let value = try? Value(json: text), let event = CastEvent(value) else {
        if index == rows.count - 1 {
          isTorn = true
          break
        }
        throw TranscriptError(
          line: index + 1, problem: "an event [seconds, code, text] was expected here")
      }
      events.append(event)
      try take(event, place: index + 1, bytes)
    }
  }

  private static func text(_ row: Substring.UTF8View.SubSequence) -> String {
    String(decoding: row.last == 13 ? row.dropLast() : row, as: UTF8.self)
  }

  private mutating func take(
    _ event: CastEvent, place: Int, _ bytes: Int
  ) throws(TranscriptError) {
    if event.code == "o" { return reading.show(event.data) }
    guard event.code == "k" else { return }
    guard let tree = try? Value(json: event.data), tree.object != nil else {
      throw TranscriptError(line: place, problem: "the record of this event is not JSON")
    }
    let (screen, isWhole) = reading.take(tree)
    if !isWhole, changedAt == nil { changedAt = place }
    isComplete = false
    switch tree["what"]?.string {
    case "start" where start == nil && lines.isEmpty:
      start = SessionStart(tree)
      if start == nil { refuse(tree, place) }
      keep(bytes)
    case "line":
      guard let record = LineRecord(tree) else { return refuse(tree, place) }
      lines.append(Line(record: record, screen: screen))
      keep(bytes)
    case "end": isComplete = true
    default: refuse(tree, place)
    }
  }

  private mutating func keep(_ bytes: Int) {
    wholeBytes = bytes
    chain = reading
  }

  /// A record that this version makes nothing of.
  private mutating func refuse(_ tree: Value, _ place: Int) {
    guard problem == nil else { return }
    let format = tree["format"]?.int
    let text =
      switch format {
      case 1?:
        "it was recorded by kubestep 0.2, whose recordings can be played but not replayed; record the session anew"
      case let newer? where newer > SessionStart.format:
        "it was recorded by a newer kubestep (format \(newer))"
      default: "this record cannot be read"
      }
    problem = TranscriptError(line: place, problem: text)
  }

  /// The scored items at the end of the session, as recorded.
  package var items: [ScoredItem] {
    var items: [ScoredItem] = []
    for item in lines.flatMap(\.record.items) {
      if let place = items.firstIndex(where: { $0.id == item.id }) {
        items[place] = item
      } else {
        items.append(item)
      }
    }
    return items
  }

  /// The beginning of the session, where all of it can be played again.
  package func replayable() throws(TranscriptError) -> SessionStart {
    if let problem { throw problem }
    guard let start else {
      throw TranscriptError(
        line: 1, problem: "this is a recording, but not one of kubestep's: it can be played only")
    }
    return start
  }
}
