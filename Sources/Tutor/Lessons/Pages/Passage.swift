import Markdown

/// A block of the tutor's text before it is wrapped for a terminal. Web pages typeset it.
package indirect enum Passage: Hashable, Sendable {
  /// The heading of a step, question or task, with its position such as `selectors 4/15`.
  case heading(position: String, title: String)
  /// A paragraph, or with a marker such as `1.` a list item.
  case paragraph(marker: String, [Inline], Span.Style)
  case choice(letter: String, [Inline], question: String)
  case verdict(Verdict, remark: String, truth: String, question: String)
  /// A visible change, with the simulated time since the walk began.
  case change(time: String, sentence: String)
  /// The sentences of a picture, for a page that draws the picture itself.
  case picture(String)
  case table(MarkdownTable)
  case code([String])
  case scorecard(Scorecard.Kind, Scorecard)
  case command(String)
}
