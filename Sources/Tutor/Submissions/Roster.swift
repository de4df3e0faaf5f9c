import Resources

/// The students of a class, read from a CSV file.
package struct Roster: Sendable {
  package struct Student: Hashable, Sendable {
    package let id: String
    /// Empty if the roster gives no name.
    package let name: String

    package init(id: String, name: String) {
      self.id = id
      self.name = name
    }
  }

  package let students: [Student]
  /// Problems that leave the roster usable. Each names its line.
  package let warnings: [Text]
  private let directory: StudentDirectory

  package init(bytes: [UInt8]) throws(RosterError) {
    let table = try RosterTable(bytes: bytes)
    var students: [Student] = []
    var warnings: [Text] = []
    var directory = StudentDirectory()
    var firstLines: [String: Int] = [:]
    for row in table.rows {
      func warn(_ english: String, _ chinese: String) {
        warnings.append(Text("line \(row.line): \(english)", "第 \(row.line) 行：\(chinese)"))
      }
      let ids = table.columns.identifiers.map { SpreadsheetID.clean(row[$0]) }
        .filter { !$0.alphanumericKey.isEmpty }
      guard let id = ids.first else {
        warn("ignored a row without an ID", "没有学号，已忽略该行")
        continue
      }
      if let rounded = ids.first(where: SpreadsheetID.isScientific) {
        throw RosterError(line: row.line, message: Self.roundedIDMessage(rounded))
      }
      if let line = firstLines[id.folded] {
        warn(
          "ignored duplicate ID \(id), first seen on line \(line)", "学号 \(id) 与第 \(line) 行重复，已忽略")
        continue
      }
      firstLines[id.folded] = row.line
      let names = table.columns.names(in: row)
      let student = Student(id: id, name: names.first ?? "")
      let canvasID = table.columns.canvasID.map { SpreadsheetID.clean(row[$0]) }
      students.append(student)
      directory.add(student, identifiers: ids, names: names, canvasID: canvasID)
    }
    if students.isEmpty {
      throw RosterError(line: nil, message: Text("the roster lists no students", "名单中没有学生"))
    }
    self.students = students
    self.warnings = warnings
    self.directory = directory
  }

  /// Finds a student by any identifier column, ignoring case, surrounding blanks, full-width forms
  /// and leading zeros. Returns nil if several students match equally well.
  package func student(id: String) -> Student? {
    directory.student(id: id)
  }

  /// The student who handed in the file at a `Submission.pathInCollection`, if that is unambiguous.
  package func submitter(ofPath path: String) -> Student? {
    directory.submitter(ofPath: path)
  }

  private static func roundedIDMessage(_ id: String) -> Text {
    Text(
      "a spreadsheet rounded an ID to \(id); format the column as text and export the IDs again",
      "学号被电子表格转成了科学记数法（\(id)），请将该列设为文本格式后重新导出")
  }
}
