import Markdown
import Narration
import Snapshots

/// A block of the tutor's text before it is wrapped for a terminal. Web pages typeset it.
package indirect enum Passage: Hashable, Sendable {
  /// The heading of a step, question or task, with its position such as `selectors 4/15`.
  case heading(position: String, title: String)
  /// A paragraph, or with a marker such as `1.` a list item. `commands` is its code that can be run.
  case paragraph(
    marker: String, [Inline], Span.Style, commands: [String] = [], role: Message.Role = .statement)
  case choice(letter: String, [Inline], question: String)
  case verdict(Verdict, remark: String, truth: String, question: String)
  /// A visible change, with the simulated time since the walk began.
  case change(time: String, sentence: String)
  /// The sentences of a pause's picture, for a page that draws the picture itself.
  case picture(String)
  case table(MarkdownTable, commands: [String])
  case code([String])
  case subheading(level: Int, [Inline])
  case rule
  case image(MarkdownImage)
  /// A `<details>` element: its summary and its content.
  case details([Inline], [Span])
  /// A passage inside list items, or with code that a click runs or copies.
  case annotated(Passage, depth: Int, [CodeAction])
  case scorecard(Scorecard.Kind, Scorecard)
  case command(String)
  /// A diagram that `map` or `picture` has drawn with characters.
  case drawing(String)
  case why([Reasoning.Row])
  /// A failed command's standard error in a recording, which has only one stream.
  case failure(String)
  /// Text that only a terminal needs.
  case omitted

  /// Nil for ordinary output.
  init?(_ output: PrintedText) {
    switch output.form {
    case .reasoning(let reasoning)?: self = .why(reasoning.rows)
    case .drawing?: self = .drawing(output.text)
    case nil: return nil
    }
  }
}
