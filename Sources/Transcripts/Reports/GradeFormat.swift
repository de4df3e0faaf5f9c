import Tree

/// How grades are written down: one after the other, each as soon as it is there.
package enum GradeFormat: String, CaseIterable, Sendable {
  case text, json, csv, markdown, junit

  /// The text before the first grade.
  package var opening: String {
    switch self {
    case .text: ""
    case .json: "["
    case .csv: Grade.columns.joined(separator: ",") + "\r\n"
    case .markdown:
      "| " + Grade.columns.joined(separator: " | ") + " |\n"
        + String(repeating: "|---", count: Grade.columns.count) + "|\n"
    case .junit: "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"kubestep\">\n"
    }
  }

  package func entry(_ grade: Grade, isFirst: Bool) -> String {
    switch self {
    case .text: grade.text
    case .json:
      (isFirst ? "\n" : ",\n")
        + grade.tree.indentedJSON(by: 2, escapingHTML: false).split(separator: "\n")
        .map { "  " + $0 }.joined(separator: "\n")
    case .csv: grade.row.map(\.csvField).joined(separator: ",") + "\r\n"
    case .markdown: "| " + grade.row.map(\.markdownCell).joined(separator: " | ") + " |\n"
    case .junit: grade.testSuite
    }
  }

  /// The text after the last grade.
  package func closing(isEmpty: Bool) -> String {
    switch self {
    case .text:
      isEmpty
        ? ""
        : "These recordings are not signed: a grade is what their lines earn on the model; who typed them, and when, they cannot prove.\n"
    case .json: isEmpty ? "]\n" : "\n]\n"
    case .csv, .markdown: ""
    case .junit: "</testsuites>\n"
    }
  }
}
