import Typography

/// Text with our own styles: whatever else would steer a terminal has been made harmless before they came to it.
package struct StyledText: Equatable, Sendable {
  /// As the terminal gets it.
  package let sequence: String

  package init(_ text: String) { sequence = TerminalSanitizer.text(text) }

  package init(joining parts: [StyledText]) { sequence = parts.map(\.sequence).joined() }

  init(_ text: String, between start: String, and end: String) {
    sequence = start + TerminalSanitizer.text(text) + end
  }
}
