import Narration

/// Text that a line has written to one stream.
package struct PrintedText: Sendable {
  /// The structure behind the text, for a web page that can show it better than as plain text.
  package enum Form: Hashable, Sendable {
    case reasoning(Reasoning)
    case drawing
  }

  package let isError: Bool
  package let text: String
  /// The colored version of `text`, before line wrapping.
  package let tinted: TintedText?
  package let form: Form?

  package init(_ text: String, isError: Bool = false, tinted: TintedText? = nil, form: Form? = nil)
  {
    self.text = text
    self.isError = isError
    self.tinted = tinted
    self.form = form
  }
}
