/// Emphasis and colour of text, as SGR parameters.
package enum Style: Int, Sendable {
  case bold = 1
  case dim = 2
  case red = 31
  case green = 32
  case yellow = 33
  case cyan = 36
}

extension TerminalProfile {
  /// The text in styles, or as it is where there is no colour.
  package func styled(_ text: String, _ styles: Style...) -> StyledText {
    guard hasColor && !styles.isEmpty && !text.isEmpty else { return StyledText(text) }
    let parameters = styles.map { String($0.rawValue) }.joined(separator: ";")
    return StyledText(text, between: "\u{1B}[\(parameters)m", and: "\u{1B}[0m")
  }
}
