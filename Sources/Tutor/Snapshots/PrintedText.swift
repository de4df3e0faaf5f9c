import Narration

/// Text that a line has written to one stream.
package struct PrintedText: Sendable {
  /// What the text stands for, where a page has a better way to show it.
  package enum Form: Hashable, Sendable {
    case reasoning(Reasoning)
    case drawing
  }

  package let isError: Bool
  package let text: String
  /// The picture that `text` is a layout of.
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
