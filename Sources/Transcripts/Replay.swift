import Console

/// A session played again from its inputs, and where it first came out differently.
package struct Replay: Sendable {
  /// The first line that does not come to what was recorded.
  package struct Divergence: Hashable, Sendable {
    /// Counted from 1.
    package let number: Int
    package let line: String
    package let expected: String
    package let found: String
  }

  package private(set) var session: any Session
  package private(set) var divergence: Divergence?
  /// How many lines have been played.
  package private(set) var played = 0
  private let lines: [Transcript.Line]
  private var tally = Tally()
  /// The screen output of the last line played: its prompt, the line and its output.
  package private(set) var screen: String

  package init(_ transcript: Transcript, session: any Session) {
    self.session = session
    lines = transcript.lines
    screen = self.session.drain().map(\.text).joined()
  }

  /// Plays the next line and gives back what it printed; nil when there is none, or when `isStopped` says so.
  package mutating func next(unless isStopped: () -> Bool = { false }) -> String? {
    guard played < lines.count else { return nil }
    let line = lines[played]
    let record = line.record
    played += 1
    if played > 1 { screen = "" }
    if let surroundings = record.surroundings { session.surroundings = surroundings }
    session.pass(to: record.asked)
    screen += session.prompt + record.line + "\n"
    session.pass(to: record.time)
    if record.isAbandoned {
      screen = line.screen
      compare(line)
      return ""
    }
    session.submit(record.line)
    var text = ""
    guard run(record, &text, isStopped) else {
      played -= 1
      return nil
    }
    // Files that a transcript names are never written to disk.
    _ = session.drainFiles()
    screen += text
    compare(line)
    return text
  }

  /// Carries the line on with the files, the edits and the interrupt that were recorded; no file and no editor is opened.
  private mutating func run(
    _ record: LineRecord, _ text: inout String, _ isStopped: () -> Bool
  ) -> Bool {
    var files = record.files[...]
    var edits = record.edits[...]
    while true {
      let left = record.interrupted.map { $0 - session.rounds } ?? 2_000
      let state = session.advance(events: min(2_000, max(1, left)))
      text += printed()
      if case .finished = state { return true }
      if isStopped() { return false }
      if let stop = record.interrupted, session.rounds >= stop {
        session.interrupt()
        text += printed()
        return true
      }
      switch state {
      case .running, .finished: continue
      case .wantsFile(let path):
        if let place = files.firstIndex(where: { $0.path == path }) {
          let file = files.remove(at: place)
          session.supply(file: path, file.text, problem: file.problem)
        } else {
          session.supply(file: path, nil, problem: "error: the recording has no file \(path)")
        }
      case .wantsEdit:
        let edit = edits.popFirst()
        session.supply(edited: edit?.text, problem: edit?.problem ?? "")
      }
    }
  }

  private mutating func printed() -> String { session.drain().map(\.text).joined() }

  /// Plays all that is left; false when `isStopped` has ended it.
  @discardableResult
  package mutating func finish(unless isStopped: () -> Bool = { false }) -> Bool {
    while next(unless: isStopped) != nil {}
    return played == lines.count
  }

  // MARK: Differences

  private mutating func compare(_ line: Transcript.Line) {
    let record = line.record
    var again = record
    again.take(session, &tally)
    guard divergence == nil else { return }
    let expected: String
    let found: String
    if again.items != record.items || again.isComplete != record.isComplete {
      (expected, found) = (Self.earned(record), Self.earned(again))
    } else if again.exit != record.exit {
      (expected, found) = ("exit status \(record.exit)", "exit status \(again.exit)")
    } else if let (old, new) = Self.difference(line.screen, screen) {
      (expected, found) = (old, new)
    } else {
      return
    }
    divergence = Divergence(
      number: played, line: record.line, expected: expected, found: found)
  }

  private static func earned(_ record: LineRecord) -> String {
    let items = record.items.map {
      "\($0.id) \($0.outcome.rawValue) \($0.score.points)/\($0.maximum.points)"
    }
    let all = items + (record.isComplete ? ["complete"] : [])
    return all.isEmpty ? "nothing earned" : all.joined(separator: ", ")
  }

  /// The first lines on the screen that differ.
  private static func difference(_ recorded: String, _ printed: String) -> (String, String)? {
    let old = Array(recorded.utf8)
    let new = printed.utf8.filter { $0 != 13 }
    guard old != new else { return nil }
    let left = old.split(separator: 10, omittingEmptySubsequences: false)
    let right = new.split(separator: 10, omittingEmptySubsequences: false)
    let place = zip(left, right).prefix { $0 == $1 }.count
    let text = { (lines: [ArraySlice<UInt8>]) in
      place < lines.count
        ? "‘\(String(decoding: lines[place].prefix(300), as: UTF8.self))’" : "nothing more"
    }
    return (text(left), text(right))
  }
}
