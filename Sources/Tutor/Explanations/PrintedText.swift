/// Text that a line has written to one stream.
package struct PrintedText: Sendable {
  package let isError: Bool
  package let text: String
  /// The picture that `text` is a layout of.
  package let tinted: TintedText?

  package init(_ text: String, isError: Bool = false, tinted: TintedText? = nil) {
    self.text = text
    self.isError = isError
    self.tinted = tinted
  }
}
