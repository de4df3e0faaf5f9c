import Assignments
import Grades
import Messages
import Scoring
import Tree
import Typography

/// The gradebook of a whole term: a table of students by assignments, with totals. Each assignment
/// is worth 100.
@MainActor
package struct TermGradebook {
  private struct Row {
    let id: String
    let student: Enrollment.Student?
    let records: [GradeRecord]

    var total: Int { records.compactMap(\.points?.percent).reduce(0, +) }
    var maximum: Int { records.count { $0.state != .excused } * 100 }
    /// The columns that are not in the total, because their grades are not final.
    var pending: [Int] {
      records.indices.filter { ![.final, .excused].contains(records[$0].state) }
    }
  }

  /// By deadline. An archived assignment stays for as long as it has work or a decision.
  package let columns: [(file: AssignmentFile, entries: [ClassGrades.Entry])]
  /// By assignment ID: its accommodations, decisions and credit that have no effect.
  package let unmatched: [String: [(id: String, problem: Text)]]
  private let rows: [Row]
  private let hasRoster: Bool

  package init(_ grades: ClassGrades, _ assignments: [AssignmentFolder.Assignment]) throws {
    let due = { (item: AssignmentFolder.Assignment) -> Int64 in
      item.file.schedule.deadline?.unixSeconds ?? .max
    }
    var unmatched: [String: [(id: String, problem: Text)]] = [:]
    let columns: [(file: AssignmentFile, entries: [ClassGrades.Entry])] =
      try assignments.sorted { due($0) < due($1) }.compactMap { assignment in
        let entries: [ClassGrades.Entry]
        (entries, unmatched[assignment.file.id]) = try grades.graded(assignment)
        let isUsed: Bool = entries.contains(where: \.record.hasContent)
        return assignment.file.archived == nil || isUsed ? (assignment.file, entries) : nil
      }
    let enrollment: Enrollment = grades.assignments.enrollment
    self.columns = columns
    self.unmatched = unmatched
    hasRoster = !enrollment.students.isEmpty
    rows = grades.learners.enumerated().map { index, id in
      Row(
        id: id, student: enrollment.student(id), records: columns.map { $0.entries[index].record })
    }.sorted { $0.id < $1.id }
  }

  /// A grade that is not final is blank, and the last column says why.
  package var csv: String {
    let grades: [[String]] = table(headers: ["student", "name", "total"]) {
      $0 == .excused ? "EX" : ""
    }
    let notes: [[String]] = rows.map { row in
      let pending: [String] = row.pending.map {
        "\(columns[$0].file.id): \(row.records[$0].state.rawValue)"
      }
      return [String(row.maximum), pending.joined(separator: "; ")]
    }
    return zip(grades, [["maximum", "incomplete"]] + notes).map { $0 + $1 }
      .map { $0.map(\.csvField).joined(separator: ",") + "\r\n" }.joined()
  }

  /// The table, and the reason for each zero, each adjusted grade and each held one.
  package func text(in language: Language) -> String {
    let headers: [Text] = [Text("STUDENT", "学号"), Text("NAME", "姓名"), Text("TOTAL", "总分")]
    var cells: [[String]] = table(headers: headers.map { $0[language] }) { $0.label[language] }
      .map { $0.map(\.inOneLine) }
    let maximum: Int = columns.count * 100
    for (index, row) in rows.enumerated() {
      cells[index + 1][columns.count + 2] +=
        (row.maximum < maximum ? "/\(row.maximum)" : "") + (row.pending.isEmpty ? "" : "*")
    }
    let widths: [Int] = cells[0].indices.map { column in
      cells.map(\.[column].displayWidth).max() ?? 0
    }
    var lines: [String] = cells.map { row in
      row.indices.map { column -> String in
        let padding = String(repeating: " ", count: widths[column] - row[column].displayWidth)
        return column < 2 ? row[column] + padding : padding + row[column]
      }.joined(separator: "  ")
    }
    lines += [
      "",
      Text(
        "Grades are percentages. The total adds the final ones, out of \(maximum).",
        "成绩为百分制。总分为已确定成绩之和，满分 \(maximum)。")[language],
    ]
    if rows.contains(where: { !$0.pending.isEmpty }) {
      lines.append(
        Text("* The total is incomplete: some grades are not final.", "* 总分不完整：部分成绩尚未确定。")[language]
      )
    }
    for row in rows {
      for (column, record) in zip(columns, row.records)
      where record.state == .held
        || record.state == .final && (record.isAdjusted || record.points?.score == 0)
      {
        let prefix = Text("\(row.id), \(column.file.id): ", "\(row.id)，\(column.file.id)：")
        lines.append((prefix[language] + record.reason[language]).inOneLine)
      }
    }
    return lines.map { $0 + "\n" }.joined()
  }

  /// `TeacherGradebook` in `types/teacher.d.ts`, without the progress.
  package func tree(in language: Language, cell: (GradeRecord) -> Value) -> Value {
    let assignments: [Value] = columns.map(\.file).map {
      [
        "id": .string($0.id), "title": .string($0.title?[language] ?? $0.id),
        "archived": .bool($0.archived != nil),
      ]
    }
    let students: [Value] = rows.map { row in
      var grades: Value = .emptyObject
      for (column, record) in zip(columns, row.records) { grades[column.file.id] = cell(record) }
      return [
        "id": .string(row.id), "name": .string(row.student?.name ?? ""),
        "onRoster": .bool(!hasRoster || row.student != nil), "grades": grades,
        "total": row.total.pointsTree, "maximum": .int(Int64(row.maximum)),
        "incomplete": .bool(!row.pending.isEmpty),
      ]
    }
    return [
      "assignments": .array(assignments), "students": .array(students),
      "maximum": .int(Int64(columns.count * 100)),
    ]
  }

  /// - Parameter headers: the titles of the two columns before the grades, and of the one after
  ///   them.
  /// - Parameter blank: the text of a cell that has no grade.
  private func table(headers: [String], blank: (GradeRecord.State) -> String) -> [[String]] {
    var table: [[String]] = [Array(headers.prefix(2)) + columns.map(\.file.id) + headers.suffix(1)]
    for row in rows {
      let grades: [String] = row.records.map { $0.points?.percent?.points ?? blank($0.state) }
      table.append([row.id, row.student?.name ?? ""] + grades + [row.total.points])
    }
    return table
  }
}

extension GradeRecord {
  /// True if there is work or a decision, which archiving must not hide.
  package var hasContent: Bool { !attempts.isEmpty || work.decision != nil }
}
