/// The token that must still appear to close a here-document or a quoted string.
package enum Terminator: Sendable {
  case delimiter(String, stripsTabs: Bool)
  case quote(Unicode.Scalar)

  /// A cheap test before parsing again. False means that `line` cannot close the construct.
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
