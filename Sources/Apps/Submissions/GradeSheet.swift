import Messages
import Platform

/// A Moodle grading worksheet or a Canvas gradebook. Filling it in changes only the grade and
/// feedback cells, and preserves all other bytes.
package struct GradeSheet: Sendable {
  private static let noteStart: String = "[kubestep: "

  /// A student's existing grade and submission status on the platform.
  package struct Entry: Sendable {
    /// Nil if the cell is blank. It can be a word, such as Canvas's `EX` for an excused student.
    package let grade: String?
    package var isLocked: Bool = false
    package var isDraft: Bool = false
    /// Nil unless Moodle's status says whether the submission was late.
    package var status: Status?
    /// The text of a Moodle status that kubestep could not interpret.
    package var unknownStatus: String?
  }

  package struct Status: Sendable {
    package let text: String
    package let isSubmitted: Bool
    package let isLate: Bool
    /// Seconds after the student's due date; nil if the status gives none in a known language.
    package let delay: Int64?
    package let hasExtension: Bool
  }

  package let roster: Roster
  /// True to leave the other assignments of a Canvas gradebook out of the result. Canvas imports
  /// every cell that differs from its own, so a blank one erases a grade that was given after the export.
  package var omitsOtherAssignments: Bool = true
  private let layout: GradeSheetLayout
  /// The maximum grade, by student ID.
  private var maximums: [String: SheetNumber] = [:]
  /// New contents, by line and column.
  private var changes: [Int: [Int: String]] = [:]

  /// - Parameters:
  ///   - column: the Canvas assignment to fill in, by header, title or number.
  ///   - names: the assignment's ID and titles, which pick the Canvas assignment without `column`.
  ///   - phrases: the translations of Moodle's statuses; see `MoodleStatuses`.
  package init(_ roster: Roster, column: String?, names: [String], phrases: String)
    throws(RosterError)
  {
    self.roster = roster
    layout = try GradeSheetLayout(roster.table, column: column, names: names, phrases: phrases)
    for student in roster.students {
      guard let row = roster.row(of: student) else { continue }
      let source = roster.table.pointsPossible ?? row
      let cell = source[layout.maximum]
      guard let maximum = SheetNumber(cell), maximum.hundredths > 0 else {
        let message = Text(
          "expected a maximum grade above 0 in column \(layout.maximum + 1), but found \"\(cell.prefix(40))\"",
          "第 \(layout.maximum + 1) 列应为大于 0 的满分值，实际为“\(cell.prefix(40))”")
        throw RosterError(line: source.line, message: message)
      }
      maximums[student.id] = maximum
    }
  }

  /// The header of the column that receives the grades.
  package var columnName: String { roster.table.header[layout.grade] }

  /// The grade that marks a student as excused; nil for Moodle, whose worksheet has no such grade.
  package var excusedGrade: String? { isMoodle ? nil : "EX" }

  package var isMoodle: Bool { layout.statuses != nil }

  package func entry(for student: Roster.Student) -> Entry {
    guard let row = roster.row(of: student) else { return Entry(grade: nil) }
    var entry = Entry(grade: ["", "-"].contains(row[layout.grade]) ? nil : row[layout.grade])
    layout.statuses?.read(row, into: &entry)
    return entry
  }

  /// Warnings to show the teacher before they import the file.
  package var advice: [Text] {
    let table: RosterTable = roster.table
    var advice: [Text] = []
    if let word = layout.statuses?.assumedYes {
      advice.append(
        Text(
          "Every row says \"\(word)\" for whether the grade can be changed, which was taken as yes. Moodle does not import locked grades.",
          "每一行的“允许更改成绩”都是“\(word)”，已按“是”处理。Moodle 不会导入已锁定的成绩。"))
    }
    if layout.statuses != nil, table.header[layout.grade].folded != "grade" {
      advice.append(
        Text(
          "When you upload this, select \"Allow updating records that have been modified more recently in Moodle than in the spreadsheet\". Moodle reads only English dates, and may otherwise skip rows.",
          "上传时请勾选“若在Moodle上的变更比在计分评价表上的新，则允许更新记录”。Moodle 只能识别英文日期，否则可能跳过一些行。"))
    }
    if !omitsOtherAssignments, !layout.otherAssignments.isEmpty {
      advice.append(
        Text(
          "This file also has other assignments. Importing it undoes every change to their grades since the export. To leave them out, omit --no-only-column.",
          "此文件中还有其他作业。导入后，这些作业的成绩会恢复到导出时的状态。如需去掉这些列，请不要使用 --no-only-column。"))
    }
    if table.header.line > 1 {
      advice.append(
        Text(
          "Delete the lines above the header (line \(table.header.line)) before you import this: the header must be in row 1.",
          "导入前请删除表头（第 \(table.header.line) 行）之前的内容：表头必须在第 1 行。"))
    }
    if layout.statuses == nil,
      ![",", ";"].contains(String(decoding: table.delimiter, as: UTF8.self))
    {
      advice.append(
        Text(
          "Canvas reads only commas and semicolons as separators; save this as CSV before you import it.",
          "Canvas 只接受逗号或分号作为分隔符；导入前请另存为 CSV。"))
    }
    return advice
  }

  /// Scales `score / total` to the student's maximum grade, in the platform's number format.
  package func scaled(_ score: Int, of total: Int, for student: Roster.Student) -> String {
    maximums[student.id]?.scaled(score, of: total).text ?? ""
  }

  /// False for a word, such as `EX`.
  package static func isNumber(_ cell: String) -> Bool { SheetNumber(cell) != nil }

  /// Whether two cells hold the same number.
  package static func isSame(_ grade: String, _ other: String) -> Bool {
    SheetNumber(grade)?.hundredths == SheetNumber(other)?.hundredths
  }

  package mutating func setGrade(_ grade: String, for student: Roster.Student) {
    guard let row = roster.row(of: student) else { return }
    changes[row.line, default: [:]][layout.grade] = grade
  }

  /// Removes the note that 0.6.0 and earlier wrote for a held grade.
  package mutating func removeHoldNote(for student: Roster.Student) {
    guard let column = layout.feedback, let cell = roster.row(of: student)?[column],
      ["held for review", "待教师复核"].contains(where: { cell.contains(Self.noteStart + $0) })
    else { return }
    setNote(nil, for: student)
  }

  /// Appends a note to the teacher's feedback, replacing the note of an earlier run.
  package mutating func setNote(_ note: String?, for student: Roster.Student) {
    guard let column = layout.feedback, let row = roster.row(of: student) else { return }
    let old = row.content(of: column)
    var text = old
    if let start = text.firstRange(of: Self.noteStart)?.lowerBound,
      let end = text[start...].firstIndex(of: "]")
    {
      let before = text[..<start]
      text = String(before.dropLast(before.last == " " ? 1 : 0) + text[end...].dropFirst())
    }
    if let note {
      text += (text.isEmpty ? "" : " ") + Self.noteStart + html(note) + "]"
    }
    if text != old { changes[row.line, default: [:]][column] = text }
  }

  /// The filled-in file, without its byte order mark.
  package var text: String {
    let filled: [UInt8] = filledText
    let omitted = Set(omitsOtherAssignments ? layout.otherAssignments : [])
    guard !omitted.isEmpty else { return String(decoding: filled, as: UTF8.self) }
    let delimiter: [UInt8] = roster.table.delimiter
    var reader = CSVReader(
      text: filled, delimiter: Character(String(decoding: delimiter, as: UTF8.self)))
    var result: [UInt8] = []
    var copied: Int = 0
    while let row = try? reader.next() {
      for column in row.ranges.indices.dropFirst() where omitted.contains(column) {
        result += filled[copied..<row.ranges[column - 1].upperBound]
        copied = row.ranges[column].upperBound
      }
    }
    return String(decoding: result + filled[copied...], as: UTF8.self)
  }

  private var filledText: [UInt8] {
    let table = roster.table
    var result: [UInt8] = []
    var copied = 0
    for row in table.rows {
      guard let cells = changes[row.line], let last = row.ranges.last else { continue }
      var width = row.ranges.count
      for column in [layout.grade, layout.feedback].compactMap({ $0 }).sorted() {
        guard let content = cells[column] else { continue }
        let range =
          column < row.ranges.count ? row.ranges[column] : last.upperBound..<last.upperBound
        result += table.text[copied..<range.lowerBound]
        // A spreadsheet can drop the empty cells at the end of a row.
        while width <= column {
          result += table.delimiter
          width += 1
        }
        result += field(content, isQuoted: table.text[range].first == UInt8(ascii: "\""))
        copied = range.upperBound
      }
    }
    return result + table.text[copied...]
  }

  /// The filled-in file in its original encoding.
  package func bytes() throws(RosterError) -> [UInt8] {
    let encoding = roster.table.encoding
    if let bytes = encoding.encode(text) { return bytes }
    let message = Text(
      "cannot write the file back as \(encoding.name); save it as CSV UTF-8",
      "无法以 \(encoding.name) 编码写回文件，请另存为 CSV UTF-8")
    throw RosterError(line: nil, message: message)
  }

  /// Escapes a note, because Moodle shows feedback as HTML. Characters that the file's encoding
  /// lacks become character references too.
  private func html(_ note: String) -> String {
    let isEncodable: Bool = roster.table.encoding.encode(note) != nil
    return note.unicodeScalars.map { scalar -> String in
      let isPlain: Bool =
        !"&<>[]".unicodeScalars.contains(scalar) && (isEncodable || scalar.isASCII)
      return isPlain ? String(scalar) : "&#\(scalar.value);"
    }.joined()
  }

  /// Encodes a CSV field, with quotes if the old cell had them or the content needs them.
  private func field(_ content: String, isQuoted: Bool) -> [UInt8] {
    let quote = UInt8(ascii: "\"")
    let special: [UInt8] = [quote, 10, 13, 32] + roster.table.delimiter.prefix(1)
    guard isQuoted || content.utf8.contains(where: special.contains) else {
      return Array(content.utf8)
    }
    return [quote] + content.utf8.flatMap { $0 == quote ? [quote, quote] : [$0] } + [quote]
  }
}
