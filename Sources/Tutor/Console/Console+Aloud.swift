import Messages

extension Console {
  /// A text of the tutor's own with words for its arrows, where it is read aloud.
  package func aloud(_ text: String) -> String {
    guard settings.isAccessible else { return text }
    let nothing = Text("nothing", "无")[language]
    return text.split(separator: "\n", omittingEmptySubsequences: false).map { whole in
      var line = String(whole)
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
