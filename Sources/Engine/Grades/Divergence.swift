import Scoring
import TranscriptFormat

/// An input whose replay differs from the recording.
package struct Divergence: Hashable, Codable, Sendable {
  /// The input's number, counted from 1.
  package let number: Int
  package let line: String
  package let expected: String
  package let found: String

  package init(number: Int, line: String, expected: String, found: String) {
    self.number = number
    self.line = line
    self.expected = expected
    self.found = found
  }
}

extension Divergence {
  /// Compares points and exit codes; nil if they match.
  package init?(number: Int, recorded: LineRecord, replayed: LineRecord) {
    guard recorded.items != replayed.items || recorded.isComplete != replayed.isComplete else {
      self.init(number: number, exitOf: recorded, replayed: replayed.exit)
      return
    }
    self.init(
      number: number, line: recorded.line, expected: Self.earned(recorded),
      found: Self.earned(replayed))
  }

  /// Compares exit codes; nil if they match.
  package init?(number: Int, exitOf recorded: LineRecord, replayed: Int32) {
    guard recorded.exit != replayed else { return nil }
    self.init(
      number: number, line: recorded.line, expected: "exit status \(recorded.exit)",
      found: "exit status \(replayed)")
  }

  /// Compares screen output and keeps the first rows that differ; nil if it matches.
  package init?(number: Int, line: String, recorded: String, replayed: String) {
    guard recorded != replayed else { return nil }
    let old = Array(recorded.utf8).split(separator: 10, omittingEmptySubsequences: false)
    let new = replayed.utf8.filter { $0 != 13 }.split(
      separator: 10, omittingEmptySubsequences: false)
    guard old != new else { return nil }
    let index = zip(old, new).prefix { $0 == $1 }.count
    let text = { (rows: [ArraySlice<UInt8>]) in
      index < rows.count
        ? "‘\(String(decoding: rows[index].prefix(300), as: UTF8.self))’" : "nothing more"
    }
    self.init(number: number, line: line, expected: text(old), found: text(new))
  }

  /// Describes the items that a record changed.
  private static func earned(_ record: LineRecord) -> String {
    let items = record.items.map {
      "\($0.id) \($0.outcome.rawValue) \($0.score.points)/\($0.maximum.points)"
    }
    let all = items + (record.isComplete ? ["complete"] : [])
    return all.isEmpty ? "nothing earned" : all.joined(separator: ", ")
  }
}
