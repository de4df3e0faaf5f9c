extension String {
  /// The text escaped as HTML, without the tabs, line breaks and double quotes that are special in
  /// Anki's import files.
  package var escapingHTML: String {
    var result = ""
    for scalar in unicodeScalars {
      switch scalar {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      case "\"": result += "&quot;"
      case "\n": result += "<br>"
      case "\t": result += "    "
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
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
