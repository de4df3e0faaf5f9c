import Lessons
import Tree

/// Finds a replay's passages in the recorded screen, so that a transcript page can typeset them.
/// Only lines that match the recording exactly are replaced; the rest stays terminal text.
struct PageProse {
  /// For each turn, triples of a first line, a line count and the passage.
  private(set) var turns: [Value] = []
  private var budget: Int

  /// - Parameter budget: the bytes that the passages may take.
  init(budget: Int) { self.budget = budget }

  mutating func add(_ printed: [Span], recorded: String, hasFailed: Bool = false) {
    let spans: [Span] = hasFailed ? Self.markingErrors(printed) : printed
    let lines: [Substring] = Self.lines(of: recorded)
    // The indices at which each distinct line occurs in the recording.
    var occurrences: [Substring: ArraySlice<Int>] = [:]
    if spans.contains(where: { $0.source != .verbatim }) {
      for (index, line) in lines.enumerated() { occurrences[line, default: []].append(index) }
    }
    var found: [Value] = []
    var text: String = ""
    var next: Int = 0
    for span in spans where span.source != .verbatim {
      text += span.text
      guard case .endOfPassage(let passage) = span.source else { continue }
      let passageLines: ArraySlice<Substring> = Self.lines(of: text).dropLast()
      text = ""
      guard let first = passageLines.first else { continue }
      occurrences[first] = occurrences[first]?.drop { $0 < next }
      guard let start = occurrences[first]?.first, lines[start...].starts(with: passageLines) else {
        continue
      }
      found.append([.int(Int64(start)), .int(Int64(passageLines.count)), passage.tree])
      next = start + passageLines.count
    }
    budget -= Value.array(found).json(escapingHTML: true).utf8.count
    if budget >= 0 { turns.append(.array(found)) }
  }

  /// Merges each run of error spans, and marks it as a failure passage if it ends a line.
  private static func markingErrors(_ spans: [Span]) -> [Span] {
    let isError = { (span: Span) in span.style == .error && span.source == .verbatim }
    var rest: ArraySlice<Span> = spans[...]
    var marked: [Span] = []
    while let first = rest.first {
      let errors: ArraySlice<Span> = rest.prefix(while: isError)
      var failure = Span(.error, errors.map(\.text).joined())
      if failure.text.hasSuffix("\n") { failure.source = .endOfPassage(.failure(failure.text)) }
      marked.append(errors.isEmpty ? first : failure)
      rest = rest.dropFirst(max(1, errors.count))
    }
    return marked
  }

  private static func lines(of text: String) -> [Substring] {
    text.utf8.split(separator: 10, omittingEmptySubsequences: false).map(Substring.init)
  }
}
