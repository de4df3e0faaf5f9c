import Typography

/// Sanitized text. Its only escape sequences are the styles that kubestep added after sanitizing.
package struct StyledText: Equatable, Sendable {
  /// The text with its escape sequences, as written to the terminal.
  package let sequence: String

  package init(_ text: String) { sequence = TerminalSanitizer.text(text) }

  package init(joining parts: [StyledText]) { sequence = parts.map(\.sequence).joined() }

  init(_ text: String, between start: String, and end: String) {
    sequence = start + TerminalSanitizer.text(text) + end
  }
}
