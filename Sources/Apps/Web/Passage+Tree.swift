import Lessons
import Markdown
import Narration
import Tree
import Typography

extension Passage {
  /// The passage as a `ProseBlock` of `Data/js/types/prose.d.ts`.
  var tree: Value {
    switch self {
    case .heading(let position, let title):
      ["kind": "heading", "marker": .sanitized(position), "text": .sanitized(title)]
    case .paragraph(let marker, let parts, let style, let commands, let role):
      [
        "kind": "paragraph", "marker": .sanitized(marker), "style": .string(style.rawValue),
        "parts": parts.tree(commands: commands), "role": .string(role.rawValue),
      ]
    case .choice(let letter, let parts, let question):
      [
        "kind": "choice", "marker": .sanitized(letter), "parts": parts.tree,
        "of": .string(question),
      ]
    case .verdict(let verdict, let remark, let truth, let question):
      [
        "kind": "verdict", "style": .string(verdict.style.rawValue), "remark": .sanitized(remark),
        "truth": .sanitized(truth), "form": .string(verdict.form.rawValue), "of": .string(question),
        "given": .array((verdict.given ?? []).map(Value.sanitized)),
        "right": .array(verdict.right.map(Value.sanitized)),
      ]
    case .change(let time, let sentence):
      ["kind": "change", "marker": .sanitized(time), "text": .sanitized(sentence)]
    case .picture(let sentences):
      ["kind": "picture", "text": .sanitized(sentences), "isPause": .bool(true)]
    case .drawing(let text):
      [
        "kind": "drawing", "text": .sanitized(text),
        "wide": .wideCharacters(among: text.unicodeScalars),
      ]
    case .why(let rows): ["kind": "why", "rows": .array(rows.map(\.tree))]
    case .failure(let text): ["kind": "failure", "text": .sanitized(text)]
    case .omitted: ["kind": "omitted"]
    case .subheading(let level, let parts):
      ["kind": "subheading", "level": .int(Int64(level)), "parts": parts.tree]
    case .rule: ["kind": "rule"]
    case .image(let image):
      ["kind": "image", "text": .sanitized(image.description), "url": .string(image.dataURL ?? "")]
    case .details(let summary, let spans):
      ["kind": "details", "parts": summary.tree, "blocks": SessionLog.blocks(of: spans)]
    case .annotated(let passage, let depth, let actions):
      [
        "kind": "annotated", "block": passage.tree, "depth": .int(Int64(depth)),
        "actions": .array(actions.map(\.tree)),
      ]
    case .table(let table, let commands):
      [
        "kind": "table", "rows": .array(table.rows.map { Self.tree(ofRow: $0, commands) }),
        "alignments": .array(
          table.alignments.map { alignment -> Value in
            switch alignment {
            case .left: "left"
            case .right: "right"
            case .center: "center"
            }
          }),
      ]
    case .scorecard(let kind, let card):
      ["kind": "scorecard", "of": .string(kind.rawValue), "card": card.tree]
    case .code(let lines): ["kind": "code", "text": .sanitized(lines.joined(separator: "\n"))]
    case .command(let line): ["kind": "command", "text": .sanitized(line)]
    }
  }

  private static func tree(ofRow cells: [[Inline]], _ commands: [String]) -> Value {
    .array(cells.map { $0.tree(commands: commands) })
  }
}

extension CodeAction {
  fileprivate var tree: Value {
    ["kind": .string(kind.rawValue), "code": .sanitized(code), "line": .sanitized(line)]
  }
}

extension Reasoning.Row {
  fileprivate var tree: Value {
    // Reasons quote code in backticks, but a command or a file's text may contain literal ones.
    let pieces: [Substring] = text.split(separator: "`", omittingEmptySubsequences: false)
    let isLiteral: Bool =
      role == .preformatted || pieces.count.isMultiple(of: 2)
      || commands.contains { $0.contains("`") }
    var parts: [Inline] = []
    for (index, piece) in (isLiteral ? [text[...]] : pieces).enumerated() {
      let words = String(piece)
      parts += index.isMultiple(of: 2) ? [Inline](words, commands: commands) : [Inline.code(words)]
    }
    return [
      "role": .string(role.rawValue), "label": .sanitized(label), "detail": .sanitized(detail),
      "parts": parts.tree(commands: commands), "things": .array(things.map(Value.sanitized)),
    ]
  }
}

extension [Inline] {
  var tree: Value { tree(commands: []) }

  func tree(commands: [String]) -> Value {
    .array(
      map { part in
        switch part {
        case .text(let text), .live(let text): ["text", .sanitized(text)]
        case .link(let text, let url): ["link", .sanitized(text), .sanitized(url)]
        case .emphasis(let text): ["emphasis", .sanitized(text)]
        case .code(let text) where commands.contains(text): ["command", .sanitized(text)]
        case .code(let text): ["code", .sanitized(text)]
        }
      })
  }
}

extension Value {
  /// A string with its control characters made visible.
  static func sanitized(_ text: String) -> Value { .string(TerminalSanitizer.text(text)) }

  /// The distinct double-width characters among the scalars, as one sorted string.
  static func wideCharacters(among scalars: some Sequence<Unicode.Scalar>) -> Value {
    let wide: [Unicode.Scalar] = Set(scalars.lazy.filter { !$0.isASCII }).sorted()
      .filter { DisplayWidth.of(Character($0)) == 2 }
    return .string(String(String.UnicodeScalarView(wide)))
  }
}
