import Messages
import Platform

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

  /// The student who submitted a file, according to its path.
  package enum Submitter: Equatable, Sendable {
    case student(Student)
    /// The path names someone, but no single student on the roster. These students have that name.
    case candidates([Student])
    /// The path contains no name or ID.
    case unnamed

    package var student: Student? {
      if case .student(let student) = self { student } else { nil }
    }
  }

  package static let maximumBytes: Int = 16 << 20
  private static let maximumCellBytes: Int = 1_000

  package let students: [Student]
  /// Problems that leave the roster usable.
  package let warnings: [Text]
  let table: RosterTable
  private let directory: StudentDirectory
  private let rows: [String: CSVReader.Row]

  /// False for Moodle's worksheet under anonymous marking, which has only participant numbers.
  package var hasLearnerIDs: Bool { !table.columns.identifiers.isEmpty }

  /// True for a gradebook that Canvas exported.
  package var isCanvas: Bool { directory.hasCanvasIDs }

  /// - Parameter encoding: that of the file, if it is not UTF-8.
  package init(bytes: [UInt8], encoding: TextEncoding? = nil) throws(RosterError) {
    let table = try RosterTable(bytes: bytes, encoding: encoding)
    var students: [Student] = []
    var warnings: [Text] = []
    if let line = table.totalLine {
      warnings.append(Text("line \(line): ignored a row of totals", "第 \(line) 行：已忽略合计行"))
    }
    var directory = StudentDirectory()
    var rows: [String: CSVReader.Row] = [:]
    for row in table.rows {
      func warn(_ english: String, _ chinese: String) {
        warnings.append(Text("line \(row.line): \(english)", "第 \(row.line) 行：\(chinese)"))
      }
      guard table.columns.longestCell(in: row) <= Self.maximumCellBytes else {
        let limit = Self.maximumCellBytes
        throw RosterError(
          line: row.line,
          message: Text("an ID or a name is longer than \(limit) bytes", "学号或姓名超过 \(limit) 字节"))
      }
      let ids = Self.identifiers(in: row, table.columns)
      let identifier = table.columns.moodleID.map { row[$0] }
      let participant = identifier.flatMap(MoodleShape.participant)
      guard var id = ids.first ?? (participant == nil ? nil : identifier) else {
        warn("ignored a row without an ID", "没有学号，已忽略该行")
        continue
      }
      if let rounded = ids.first(where: SpreadsheetID.isScientific) {
        throw RosterError(line: row.line, message: Self.roundedIDMessage(rounded))
      }
      // If two rows share only some of their IDs, both stay, and the shared ones are ambiguous.
      if let first = rows[id.folded] {
        let known: [String] = Self.identifiers(in: first, table.columns) + first.cells
        let keys: Set<String> = Set(known.map(\.folded))
        id = (ids + [identifier].compactMap(\.self)).last { !keys.contains($0.folded) } ?? id
      }
      if let line = rows[id.folded]?.line {
        warn(
          "ignored duplicate ID \(id), first seen on line \(line)", "学号 \(id) 与第 \(line) 行重复，已忽略")
        continue
      }
      rows[id.folded] = row
      let names = table.columns.names(in: row)
      let student = Student(id: id, name: names.first ?? "")
      let canvasID = table.columns.canvasID.map { SpreadsheetID.clean(row[$0]) }
      students.append(student)
      directory.add(
        student, identifiers: ids, names: names, canvasID: canvasID, participant: participant)
    }
    if students.isEmpty {
      throw RosterError(line: nil, message: Text("the roster lists no students", "名单中没有学生"))
    }
    self.students = students
    self.warnings = warnings
    self.directory = directory
    self.table = table
    self.rows = rows
  }

  /// Finds a student by any identifier column, ignoring case, surrounding blanks, full-width forms,
  /// leading zeros and the domain of an email address. Returns nil if several students match.
  package func student(id: String) -> Student? {
    students(id: id).only
  }

  /// The students that match an ID, up to a small limit.
  package func students(id: String) -> [Student] { directory.students(id: id) }

  /// Every ID in a student's row except Canvas's internal one, then the local parts of the email
  /// addresses, and last the student's primary ID.
  package func ids(of student: Student) -> [String] {
    guard let row = row(of: student) else { return [] }
    let ids: [String] = Self.identifiers(in: row, table.columns)
    let canvasID: [String] = table.columns.canvasID.map { [SpreadsheetID.clean(row[$0])] } ?? []
    return ids.filter { !canvasID.contains($0) } + ids.compactMap(StudentDirectory.mailbox)
      + [student.id]
  }

  /// Finds a student through any ID that another roster has for them.
  package func student(id: String, via other: Roster) -> Student? {
    other.student(id: id).flatMap { student(matching: $0, of: other) }
  }

  /// Finds the student who has an ID from a row of another roster.
  package func student(matching listed: Student, of other: Roster) -> Student? {
    guard let row = other.row(of: listed) else { return nil }
    return Self.identifiers(in: row, other.table.columns).compactMap(student(id:)).only
  }

  /// Finds the student who submitted a file.
  ///
  /// - Parameter requiresNumber: true if the roster is this assignment's own worksheet. Otherwise,
  ///   a name can match instead of a participant number, because Moodle assigns new numbers for
  ///   each assignment.
  package func submitter(of path: SubmissionPath, requiresNumber: Bool = false) -> Submitter {
    directory.submitter(of: path, requiresNumber: requiresNumber)
  }

  /// The students whose ID or name is part of a file's or a folder's name, as in `30001_week3.cast`.
  package func students(mentionedIn path: String) -> [Student] {
    directory.students(mentionedIn: path)
  }

  package func student(participant: String) -> Student? {
    directory.student(participant: participant)
  }

  /// Normalizes an ID's case, full-width forms and leading zeros.
  package static func canonical(id: String) -> String {
    SpreadsheetID.unpadded(id.folded) ?? id.folded
  }

  /// The file, decoded.
  package var text: String { String(decoding: table.text, as: UTF8.self) }

  func row(of student: Student) -> CSVReader.Row? { rows[student.id.folded] }

  private static func identifiers(in row: CSVReader.Row, _ columns: RosterColumns) -> [String] {
    columns.identifiers.map { SpreadsheetID.clean(row[$0]) }.filter { !$0.alphanumericKey.isEmpty }
  }

  private static func roundedIDMessage(_ id: String) -> Text {
    Text(
      "a spreadsheet rounded an ID to \(id); format the column as text and export the IDs again",
      "学号被电子表格转成了科学记数法（\(id)），请将该列设为文本格式后重新导出")
  }
}
