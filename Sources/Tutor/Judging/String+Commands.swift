import Tree
import Wire

extension String {
  /// The parsed value if the text is a JSON object or array; nil otherwise.
  var jsonDocument: Value? { hasPrefix("{") || hasPrefix("[") ? try? Value(json: self) : nil }

  /// True for the tutor commands that run on a copy of the world and only print a report.
  package var isReportCommand: Bool {
    (hasPrefix("load ") || hasPrefix("trace --list ")) && !contains(where: "|>".contains)
  }

  /// The command to run when counting output lines. It omits the header of `trace --list`, because
  /// lessons written for 0.2.0, which printed none, do not count it.
  package var forCounting: String {
    hasPrefix("trace --list ") && !contains("|") ? "trace --no-headers" + dropFirst(5) : self
  }

  package var withoutContinuations: String {
    utf8.contains(UInt8(ascii: "\n")) ? replacing("\\\n", with: "") : self
  }

  /// The number of lines that are not blank.
  package var lineCount: Int { split(separator: "\n").count { !$0.allSatisfy(\.isWhitespace) } }
}

extension String {
  /// The host of a URL or of `HOST:PORT`.
  package var requestHost: String { URLParts(self).host }
}

extension String {
  /// True for one short command that a person would type, as opposed to a check's script.
  package var isSimpleCommand: Bool {
    isReadableAsGoal && count <= 100 && !contains(where: ";&$<>{\n".contains)
  }

  /// False for text with JSONPath, a regular expression or a pipe.
  package var isReadableAsGoal: Bool {
    let signs: [String] = [
      "|", "\\", "^", "{.", "[?(", "[*]", "].", ".*", ".+", "(?", "[0-9]", "[a-z]", "$'",
      "jsonpath=",
    ]
    let roots: [String] = [".spec", ".status", ".metadata", ".data", ".items"]
    let words: [Substring] = split {
      !$0.isASCII || !($0.isLetter || $0.isNumber || $0 == ".")
    }
    return !signs.contains { contains($0) }
      && !words.contains { word in roots.contains { word == $0 || word.hasPrefix($0 + ".") } }
  }
}
