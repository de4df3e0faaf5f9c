import Narration
import Snapshots

/// A styled piece of a session's output. The terminal decides how each style looks. Joining the
/// texts gives the plain output.
package struct Span: Hashable, Sendable {
  package enum Style: String, Sendable {
    case text, rule, emphasis, code, command, output, question, quote, right, wrong, hint, note
    case error, keyLine
    /// A note in the sandbox on what is not simulated.
    case limitation
  }

  /// How the span relates to the `Passage` that it was wrapped from.
  package enum Source: Hashable, Sendable {
    /// Preformatted text, such as a program's output.
    case verbatim
    case partOfPassage
    /// The passage's last span.
    case endOfPassage(Passage)
  }

  package let style: Style
  package let text: String
  package var source: Source = .verbatim
  /// The colored version of `text`.
  package var tinted: TintedText?

  package init(_ style: Style, _ text: String) {
    self.style = style
    self.text = text
  }

  package init(_ piece: PrintedText) {
    self.init(piece.isError ? .error : .output, piece.text)
    tinted = piece.tinted
    if let passage = Passage(piece) { source = .endOfPassage(passage) }
  }
}
