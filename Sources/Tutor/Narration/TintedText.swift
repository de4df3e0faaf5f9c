import Typography

/// The role of a piece of text, from which the terminal chooses a color. The text must be
/// understandable without color.
package enum Tint: Hashable, Sendable {
  case health(Health)
  /// The component or machine that made a change or a decision.
  case actor
  case changed
  case command
  /// Generated hashes, connecting lines and other context.
  case faint
}

/// Text whose parts have tints. Tints are stored beside the plain text rather than as escape
/// sequences, so they never reach pipes, checks or transcripts, and no input can forge one.
package struct TintedText: Hashable, Sendable {
  package struct Run: Hashable, Sendable {
    package var text: String
    package let tint: Tint?
  }

  package private(set) var runs: [Run] = []

  package init(_ text: String, _ tint: Tint?) { append(text, tint) }

  /// A sentence that may begin with its actor.
  init(_ sentence: String, actor: String) {
    let length: Int = sentence.hasPrefix(actor) ? actor.count : 0
    append(String(sentence.prefix(length)), .actor)
    append(String(sentence.dropFirst(length)), nil)
  }

  package var plain: String { runs.map(\.text).joined() }
  package var isEmpty: Bool { runs.isEmpty }
  package var displayWidth: Int { plain.displayWidth }

  package mutating func append(_ text: String, _ tint: Tint?) {
    guard !text.isEmpty else { return }
    if let last = runs.indices.last, runs[last].tint == tint {
      runs[last].text += text
    } else {
      runs.append(Run(text: text, tint: tint))
    }
  }

  package mutating func append(_ other: TintedText) {
    for run in other.runs { append(run.text, run.tint) }
  }

  package func padded(to width: Int) -> TintedText {
    "\(self)\(String(repeating: " ", count: max(0, width - displayWidth)))"
  }

  /// The lines of the wrapped text, each with its newline.
  package func wrapped(width: Int, indent: TintedText = "", continuation: String) -> TintedText {
    let lines: [String] = plain.wrapped(
      width: width, indent: indent.plain, continuation: continuation)
    return [indent, self].concatenated().laidOut(as: lines.map { $0 + "\n" }.joined())
  }

  /// Applies this text's tints to `layout`, a reformatted copy of the plain text. The copy may
  /// change whitespace, insert characters and be truncated.
  package func laidOut(as layout: String) -> TintedText { laidOut(asPieces: [layout])[0] }

  /// Like `laidOut(as:)`, for a layout that is split into pieces such as lines.
  package func laidOut(asPieces pieces: [String]) -> [TintedText] {
    if pieces == [plain] { return [self] }
    var rest: ArraySlice<Glyph> = glyphs.filter { !$0.character.isWhitespace }[...]
    return pieces.map { (piece: String) -> TintedText in
      var result: TintedText = ""
      var last: Tint?
      for character in piece {
        if character == rest.first?.character {
          last = rest.removeFirst().tint
        } else if character != " " || last != rest.first?.tint {
          // An inserted character has no tint, except for a space inside a tinted run.
          last = nil
        }
        result.append(String(character), last)
      }
      return result
    }
  }
}

extension TintedText {
  package typealias Glyph = (character: Character, tint: Tint?)

  package var glyphs: [Glyph] { runs.flatMap { run in run.text.map { ($0, run.tint) } } }

  package init(glyphs: some Sequence<Glyph>) {
    for glyph in glyphs { append(String(glyph.character), glyph.tint) }
  }
}

extension TintedText: ExpressibleByStringInterpolation {
  package struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var text = TintedText("", nil)

    package init(literalCapacity: Int, interpolationCount: Int) {}
    package mutating func appendLiteral(_ literal: String) { text.append(literal, nil) }
    package mutating func appendInterpolation(_ part: TintedText) { text.append(part) }
    package mutating func appendInterpolation(_ part: String) { text.append(part, nil) }
    package mutating func appendInterpolation(_ part: String, _ tint: Tint?) {
      text.append(part, tint)
    }
  }

  package init(stringLiteral text: String) { self.init(text, nil) }
  package init(stringInterpolation: StringInterpolation) { self = stringInterpolation.text }
}

extension [TintedText] {
  /// The parts that are not empty, with a separator between them.
  package func concatenated(by separator: String = "") -> TintedText {
    var result: TintedText = ""
    for part in self where !part.isEmpty {
      if !result.isEmpty { result.append(separator, nil) }
      result.append(part)
    }
    return result
  }

  /// Each part with a newline after it.
  package var asLines: TintedText {
    map { (line: TintedText) -> TintedText in "\(line)\n" }.concatenated()
  }
}
