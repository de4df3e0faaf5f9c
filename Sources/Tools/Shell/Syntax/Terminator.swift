/// The end of a here-document or a quoted string, without which a text stays incomplete.
package enum Terminator: Sendable {
  case delimiter(String, stripsTabs: Bool)
  case quote(Unicode.Scalar)

  /// False if the construct is still open after this line, whatever else the line holds.
  package func mayEnd(in line: String) -> Bool {
    switch self {
    case .delimiter(let word, let stripsTabs):
      line.unicodeScalars.split(separator: "\n", omittingEmptySubsequences: false).contains { row in
        row.drop { stripsTabs && $0 == "\t" }.elementsEqual(word.unicodeScalars)
      }
    case .quote(let mark): line.unicodeScalars.contains(mark)
    }
  }
}
