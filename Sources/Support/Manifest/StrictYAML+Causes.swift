import Tree

// Diagnoses common causes of syntax errors that libyaml's messages do not explain.
extension StrictYAML {
  package static func encodingProblem(in text: String) -> StrictYAMLError? {
    if text.isValidUTF8, !text.utf8.contains(0) { return nil }
    let index = text.scannedLines.firstIndex { !$0.isValidUTF8 || $0.utf8.contains(0) }
    return StrictYAMLError(
      line: index.map { $0 + 1 },
      problem:
        "this line is not UTF-8 text: save the file as UTF-8, or name its encoding, such as --encoding gb18030 or --encoding windows-1252"
    )
  }

  static let fullWidthColon: String = "this key ends with a full-width colon: use `:` and a space"

  static func hasFullWidthColon(_ line: String) -> Bool {
    line.first { !$0.isASCII || !($0.isLetter || " -".contains($0)) } == "："
  }

  /// Looks for a character that resembles YAML syntax but is not, on or next to the line of a
  /// syntax error.
  static func typingProblem(in text: String, near line: Int?) -> StrictYAMLError? {
    for (index, content) in text.scannedLines.enumerated() where abs(index + 1 - (line ?? 1)) <= 1 {
      let indent = content.prefix { $0.isWhitespace }
      let problem: String? =
        if indent.contains("\t") {
          "this line is indented with a tab: use spaces"
        } else if !indent.allSatisfy(\.isASCII) {
          "this line is indented with a full-width or no-break space: use ordinary spaces"
        } else if hasFullWidthColon(content) {
          fullWidthColon
        } else if content.contains(":\u{A0}") || content.contains(":\u{3000}") {
          "a full-width or no-break space follows the colon: use an ordinary space"
        } else if content.hasPrefix("```") {
          "this line is a Markdown code fence: remove it"
        } else {
          nil
        }
      if let problem { return StrictYAMLError(line: index + 1, problem: problem) }
    }
    return nil
  }
}
