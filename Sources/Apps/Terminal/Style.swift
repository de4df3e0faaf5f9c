/// Emphasis and color of text, as SGR parameters.
package enum Style: Int, Sendable {
  case bold = 1
  case dim = 2
  case reversed = 7
  case red = 31
  case green = 32
  case yellow = 33
  case magenta = 35
  case cyan = 36
}

/// The set of shades that is used for the colors of `Style`.
package enum Palette: Sendable {
  /// The colors of the terminal's theme, whose yellow, cyan and green are often too pale for white.
  case theme
  /// Shades from the 256-color table with a contrast of at least 3:1 on both white and black.
  case midtones
  /// The same with a lighter green, which the table lacks.
  case trueColor

  init(environment: (String) -> String?) {
    let term: String = environment("TERM") ?? ""
    let has256Colors: Bool =
      term.contains("256") || !["linux", "vt", "ansi", "cons"].contains { term.hasPrefix($0) }
    // Some terminals export their foreground and background as color numbers, where 0 is black.
    let isDark: Bool = environment("COLORFGBG")?.hasSuffix(";0") ?? false
    let hasRGB: Bool =
      ["truecolor", "24bit"].contains(environment("COLORTERM")) && !term.hasPrefix("screen")
    if !has256Colors || isDark {
      self = .theme
    } else {
      self = hasRGB ? .trueColor : .midtones
    }
  }

  func parameters(of style: Style) -> String {
    guard self != .theme else { return String(style.rawValue) }
    return switch style {
    case .green: self == .trueColor ? "38;2;40;160;70" : "38;5;28"
    case .yellow: "38;5;136"
    case .magenta: "38;5;134"
    case .cyan: "38;5;32"
    default: String(style.rawValue)
    }
  }
}

extension TerminalProfile {
  /// Applies the styles to the text, or leaves it plain if color is disabled.
  package func styled(_ text: String, _ styles: Style...) -> StyledText {
    guard hasColor && !styles.isEmpty && !text.isEmpty else { return StyledText(text) }
    let parameters: String = styles.map(palette.parameters).joined(separator: ";")
    return StyledText(text, between: "\u{1B}[\(parameters)m", and: "\u{1B}[0m")
  }
}
