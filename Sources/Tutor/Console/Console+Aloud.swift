import Messages

extension Console {
  /// In accessible mode, replaces the arrows and prompt signs in the tutor's output with words that
  /// a screen reader can speak. Otherwise returns the text unchanged.
  package func forScreenReader(_ text: String) -> String {
    guard settings.isAccessible else { return text }
    let nothing = Text("nothing", "无")[language]
    return text.split(separator: "\n", omittingEmptySubsequences: false).map { original in
      var line = String(original)
      if line.hasPrefix("  $ ") {
        return Text("  the command ", "  命令 ")[language] + line.dropFirst(4)
      }
      if line.hasPrefix("  -> ") { line = Text("  then ", "  然后，")[language] + line.dropFirst(5) }
      if line.hasSuffix(" -> -") { line = line.dropLast() + nothing }
      return line.replacing(" - -> ", with: " \(nothing) -> ")
        .replacing(" -> ", with: Text(" to ", " 到 ")[language])
    }
    .joined(separator: "\n")
  }
}
