import Tree

extension String {
  /// The text escaped as HTML, without the tabs, line breaks and double quotes that are special in
  /// Anki's import files.
  package var escapingHTML: String {
    htmlEscaped.replacing("\t", with: "    ").utf8Lines.map(\.text).joined(separator: "<br>")
  }

  package var escapingMarkdown: String {
    var result = ""
    for character in self {
      switch character {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case "\\", "`", "*": result += "\\\(character)"
      case "_" where result.unicodeScalars.last?.isASCIIAlphanumeric != true,
        "#" where result.isEmpty:
        result += "\\\(character)"
      default: result.append(character)
      }
    }
    return result
  }
}

extension Unicode.Scalar {
  fileprivate var isASCIIAlphanumeric: Bool {
    isASCII && (properties.isAlphabetic || properties.numericType != nil)
  }
}
