import Messages

/// The optional columns with a student's standing accommodations.
extension Roster {
  /// The student's extra time as a percentage of an exam's duration. The cell is written as `50%`
  /// or `1.5x`.
  package func extraTime(of student: Student) throws(RosterError) -> Int {
    guard let (line, cell) = cell(of: student, in: table.columns.extraTime) else { return 0 }
    // A unit is required, because a bare number could be minutes, a percentage or a factor.
    if let number = SheetNumber(cell.dropLast().trimmed)?.hundredths {
      if cell.last == "%", number <= 40_000 { return (number + 99) / 100 }
      if ["x", "×", "倍"].contains(cell.last), (100...500).contains(number) { return number - 100 }
    }
    throw RosterError(
      line: line,
      message: Text(
        "expected extra time such as 50% or 1.5x, up to 400%, but found \"\(cell.prefix(40))\"",
        "额外时间应写成 50% 或 1.5x 的形式，最多 400%，实际为“\(cell.prefix(40))”"))
  }

  package func extraDays(of student: Student) throws(RosterError) -> Int {
    guard let (line, cell) = cell(of: student, in: table.columns.extraDays) else { return 0 }
    if let days = Double(cell.replacing(",", with: ".")).flatMap({ Int(exactly: $0) }),
      (0...365).contains(days)
    {
      return days
    }
    throw RosterError(
      line: line,
      message: Text(
        "expected 0 to 365 whole extra days, but found \"\(cell.prefix(40))\"",
        "延期天数应为 0 到 365 的整数，实际为“\(cell.prefix(40))”"))
  }

  /// The errors for all cells that `extraTime` or `extraDays` rejects.
  package var invalidAccommodations: [RosterError] {
    students.flatMap { student in
      [extraTime, extraDays].compactMap { read in
        do { _ = try read(student) } catch { return error as? RosterError }
        return nil
      }
    }
  }

  /// A warning for each column that is not read. A platform's export has many such columns, so
  /// there only those whose header resembles an accommodation header get a warning.
  package var ignoredColumns: [Text] {
    let known: [String] = RosterColumns.timeHeaders + RosterColumns.dayHeaders
    let isExport: Bool = table.columns.moodleID != nil || table.columns.canvasID != nil
    let unread: [Int] = table.header.ranges.indices.filter { !table.columns.used.contains($0) }
    return unread.map { table.header[$0] }.filter { header in
      let key: String = Self.key(of: header)
      guard !key.isEmpty else { return false }
      return !isExport
        || key.count < 40
          && known.contains { key.contains($0) || Spelling.distance(key, $0) <= $0.count / 4 }
    }.prefix(20).map {
      Text(
        "The column \"\($0.prefix(40))\" is ignored. For an accommodation, name it \"extra time\" or \"extra days\".",
        "“\($0.prefix(40))”列会被忽略。如需特殊安排，请把列名写成“额外时间”或“延期天数”。")
    }
  }

  private static func key(of header: String) -> String {
    header.folded.prefix { $0 != "(" }.alphanumericKey
  }

  /// Returns nil if the column is missing or the cell grants no accommodation.
  private func cell(of student: Student, in column: Int?) -> (line: Int, text: String)? {
    guard let column, let row = row(of: student), case let text = row[column].folded,
      !["", "-", "0", "n/a", "none", "无"].contains(text)
    else { return nil }
    return (row.line, text)
  }
}
