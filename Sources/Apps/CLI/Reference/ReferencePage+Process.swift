import AppSupport
import Messages

extension ReferencePage {
  mutating func addExitCodes() {
    heading(2, localized("Exit codes", "退出码"))
    table(
      localized("Code", "退出码"), rows(of: "exit-codes.txt"))
    paragraph(
      localized(
        "`kubestep sandbox` returns the exit code of its last command.",
        "`kubestep sandbox` 返回最后一条命令的退出码。"))
  }

  mutating func addEnvironment() {
    heading(2, localized("Environment variables", "环境变量"))
    table(
      localized("Variable", "变量"), rows(of: "environment.txt"))
  }

  /// Each row of the file is a name, its English text and its Chinese text.
  private func rows(of file: String) -> [(String, String)] {
    RowFile(file, text: EmbeddedFiles.text).read(into: []) { rows, row in
      let cells: [String] = try row.cells("|", count: 3...3).map(\.text)
      rows.append((cells[0], localized(cells[1], cells[2])))
    }
  }
}
