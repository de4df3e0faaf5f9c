import Lessons
import Shell
import Tree

/// The recent inputs and output of a session, as the tutor's page shows them.
package struct SessionLog {
  /// An input with its output, or output alone. See `TutorTurn` in `Data/js/types/tutor.d.ts`.
  private struct Turn {
    let number: Int
    var revision: Int
    var prompt: String = ""
    var input: String?
    var blocks: [Value] = []
    /// Preformatted text after the last block.
    var runs: [(style: Span.Style, text: String)] = []
    /// The size of the turn's text, which counts against the limits below.
    var bytes: Int = 0
    var isTruncated: Bool = false
    var clearsScreen: Bool = false
    var hasFailed: Bool = false
    /// The part of the output that the page draws itself.
    var picture: String = ""
  }

  /// The most turns that a reloaded page shows. Older ones are only in the transcript.
  private static let turnLimit: Int = 100
  /// The most bytes of preformatted text in one turn, and in all turns.
  private static let bytesPerTurn: Int = 256 << 10
  private static let byteLimit: Int = 2 << 20

  private var turns: [Turn] = [Turn(number: 0, revision: 1)]
  /// Increases with every change, so that a page can request only the turns that have changed.
  package private(set) var revision: Int = 1

  package init() {}

  static func blocks(of spans: [Span]) -> Value {
    var log = SessionLog()
    for span in spans { log.add(span) }
    return .array(log.turns[0].blocks + preformatted(log.turns[0].runs))
  }

  package mutating func beginTurn(prompt: String = "", input: String? = nil) {
    revision += 1
    let number: Int = (turns.last?.number ?? 0) + 1
    turns.append(Turn(number: number, revision: revision, prompt: prompt, input: input))
    while turns.count > Self.turnLimit || turns.reduce(0, { $0 + $1.bytes }) > Self.byteLimit {
      turns.removeFirst()
    }
  }

  /// Adds a continuation line to the last input, and drops the note that asked for it.
  package mutating func continueInput(with line: String) {
    update { turn in
      turn.input?.append("\n" + line)
      turn.blocks = []
      turn.runs = []
    }
  }

  /// Empties the last turn, whose input is incomplete, and returns that input.
  package mutating func retractInput() -> String {
    let input: String = turns.last?.input ?? ""
    update { $0 = Turn(number: $0.number, revision: $0.revision) }
    return input
  }

  package mutating func add(_ span: Span) {
    switch span.source {
    case .partOfPassage, .endOfPassage(.omitted): break
    case .endOfPassage(.drawing(let text)) where text.utf8.count > Self.bytesPerTurn:
      add(Span(.output, text))
    case .endOfPassage(let passage):
      update { turn in
        turn.blocks += Self.preformatted(turn.runs) + [passage.tree]
        turn.runs = []
        turn.bytes += span.text.utf8.count
      }
    case .verbatim: update { Self.append(span, to: &$0) }
    }
  }

  package mutating func markPicture(_ text: String) { update { $0.picture = text } }
  package mutating func markFailed() { update { $0.hasFailed = true } }

  /// The turns that changed after a revision.
  package func turns(after revision: Int) -> Value {
    .array(
      turns.filter { $0.revision > revision }.map { turn in
        [
          "n": .int(Int64(turn.number)), "prompt": .sanitized(turn.prompt),
          "input": turn.input.map(Value.sanitized) ?? .null,
          "blocks": .array(turn.blocks + Self.preformatted(turn.runs)),
          "isTruncated": .bool(turn.isTruncated), "clearsScreen": .bool(turn.clearsScreen),
          "picture": .sanitized(turn.picture), "hasFailed": .bool(turn.hasFailed),
        ]
      })
  }

  private mutating func update(_ change: (inout Turn) -> Void) {
    revision += 1
    turns[turns.count - 1].revision = revision
    change(&turns[turns.count - 1])
  }

  private static func append(_ span: Span, to turn: inout Turn) {
    var text: String = span.text
    // Each frame of `watch` replaces the one before it.
    if text.utf8.contains(0x1B), let last = text.ranges(of: Shell.clearing).last {
      turn.clearsScreen = text == Shell.clearing
      text = String(text[last.upperBound...])
      turn.blocks = []
      turn.runs = []
      turn.bytes = 0
      turn.isTruncated = false
    }
    if turn.bytes + text.utf8.count > bytesPerTurn {
      text = String(decoding: text.utf8.prefix(max(0, bytesPerTurn - turn.bytes)), as: UTF8.self)
      turn.isTruncated = true
    }
    guard !text.isEmpty else { return }
    turn.bytes += text.utf8.count
    if turn.runs.last?.style == span.style {
      turn.runs[turn.runs.count - 1].text += text
    } else {
      turn.runs.append((span.style, text))
    }
  }

  /// One block, or none for the blank lines that separate passages in a terminal.
  private static func preformatted(_ runs: [(style: Span.Style, text: String)]) -> [Value] {
    let isBlank = { (run: (style: Span.Style, text: String)) in
      run.text.utf8.allSatisfy { $0 == 10 }
    }
    var shown: ArraySlice<(style: Span.Style, text: String)> = runs.drop(while: isBlank)
    while shown.last.map(isBlank) == true { shown.removeLast() }
    guard !shown.isEmpty else { return [] }
    return [
      [
        "kind": "output",
        "runs": .array(shown.map { [.string($0.style.rawValue), .sanitized($0.text)] }),
        "wide": .wideCharacters(among: shown.lazy.flatMap(\.text.unicodeScalars)),
      ]
    ]
  }
}
