/// Splits and joins lines at the newline byte. Splitting by `Character` would miss CRLF, which
/// Swift treats as one character.
package enum Lines {
  /// Splits text at newlines: one more part than there are newlines.
  package static func parts(_ text: String) -> [String] {
    text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map {
      String(decoding: $0, as: UTF8.self)
    }
  }

  /// Splits text into lines. A final line without a newline is included.
  package static func split(_ text: String) -> [String] {
    var lines = parts(text)
    if lines.last?.isEmpty == true { lines.removeLast() }
    return lines
  }

  /// Joins lines, ending each with a newline.
  package static func join(_ lines: some Sequence<String>) -> String {
    var text = ""
    for line in lines { text += line + "\n" }
    return text
  }
}
