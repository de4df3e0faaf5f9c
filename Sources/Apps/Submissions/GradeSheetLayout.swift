import Messages

/// The columns of a Moodle grading worksheet or a Canvas gradebook that grading reads or fills in.
struct GradeSheetLayout: Sendable {
  // Moodle's headers, compared by `alphanumericKey`.
  private static let gradeHeaders: [String] = ["grade", "成绩", "成績"]
  private static let maximumHeaders: [String] = ["maximumgrade", "最高成绩", "最高分"]
  private static let scaleHeaders: [String] = ["scale", "量表"]
  private static let feedbackHeaders: [String] = ["feedbackcomments", "反馈意见", "评语"]

  let grade: Int
  /// The column of the maximum grade, which is in the student's row for Moodle, and in the Points
  /// Possible row for Canvas.
  let maximum: Int
  private(set) var feedback: Int?
  private(set) var statuses: MoodleStatuses?
  /// In a Canvas gradebook: the other assignments, which an import would overwrite too.
  private(set) var otherAssignments: [Int] = []

  init(_ table: RosterTable, column: String?, names: [String], phrases: String) throws(RosterError)
  {
    let headers = table.header.cells
    guard table.columns.moodleID != nil else {
      grade = try Self.canvasColumn(table, named: column, names: names)
      maximum = grade
      otherAssignments = Self.canvasAssignments(table).filter { [grade] in $0 != grade }
      return
    }
    let keys = headers.map { $0.prefix(100).alphanumericKey }
    func find(_ names: [String]) -> Int? { keys.lastIndex(where: names.contains) }
    guard let found = find(Self.maximumHeaders) ?? MoodleShape.maximum(in: table.rows), found > 0,
      find(Self.scaleHeaders) == nil
    else {
      let message = Text(
        "the worksheet has no Maximum Grade column; in Moodle, set the assignment's grade type to Point instead of a scale, and download it again",
        "评分表中没有“最高分”列；请在 Moodle 中将作业的成绩类型设为分数而不是量表，然后重新下载")
      throw RosterError(line: table.header.line, message: message)
    }
    let gradeColumn = find(Self.gradeHeaders) ?? found - 1
    if let column, column.folded != headers[gradeColumn].folded {
      let message = Text(
        "Moodle imports only the column \"\(headers[gradeColumn])\"; remove --column",
        "Moodle 只导入“\(headers[gradeColumn])”列，请去掉 --column")
      throw RosterError(line: table.header.line, message: message)
    }
    grade = gradeColumn
    maximum = found
    let dates: [Int] = Self.dateColumns(table, after: found)
    statuses = MoodleStatuses(table, grade: grade, maximum: found, dates: dates, phrases: phrases)
    feedback =
      find(Self.feedbackHeaders) ?? dates.last.flatMap { $0 + 1 < headers.count ? $0 + 1 : nil }
  }

  /// Returns nil unless the table is a Moodle worksheet. Unlike `init`, this also accepts a
  /// worksheet whose grades cannot be filled in, such as one with a scale.
  static func statuses(in table: RosterTable, phrases: String) -> MoodleStatuses? {
    guard table.columns.moodleID != nil else { return nil }
    let keys: [String] = table.header.cells.map { $0.prefix(100).alphanumericKey }
    let named: Int? = keys.lastIndex(where: (maximumHeaders + scaleHeaders).contains)
    let maximum: Int = named ?? MoodleShape.maximum(in: table.rows) ?? keys.count
    let hasStatus: Bool = keys.contains { ["status", "状态"].contains($0) }
    guard maximum < keys.count || hasStatus else { return nil }
    let lastBeforeMaximum: Int = maximum < keys.count ? max(0, maximum - 1) : maximum
    return MoodleStatuses(
      table, grade: keys.lastIndex(where: gradeHeaders.contains) ?? lastBeforeMaximum,
      maximum: maximum, dates: dateColumns(table, after: maximum), phrases: phrases)
  }

  /// The columns after the maximum grade in which every row has a date.
  private static func dateColumns(_ table: RosterTable, after maximum: Int) -> [Int] {
    table.header.cells.indices.prefix(100).filter { column in
      column > maximum && table.rows.allSatisfy { MoodleShape.isDate($0[column]) }
    }
  }

  /// The assignment columns. Totals and read-only columns have a word in place of their points.
  private static func canvasAssignments(_ table: RosterTable) -> [Int] {
    guard let points = table.pointsPossible else { return [] }
    return table.header.ranges.indices.filter { column in
      SheetNumber(points[column]) != nil
        || points[column].isEmpty && RosterColumns.canvasAssignment(table.header[column]) != nil
    }
  }

  private static func canvasColumn(_ table: RosterTable, named name: String?, names: [String])
    throws(RosterError) -> Int
  {
    guard table.columns.canvasID != nil, table.pointsPossible != nil else {
      let message = Text(
        "expected a Moodle grading worksheet (with an Identifier column) or a Canvas gradebook (with a Points Possible row); for a list of students, use --roster",
        "应为 Moodle 评分表（含“标识符”列）或 Canvas 成绩册（含 Points Possible 行）；学生名单请使用 --roster")
      throw RosterError(line: table.header.line, message: message)
    }
    let headers = table.header.cells
    let assignments: [Int] = canvasAssignments(table)
    let matches = assignments.filter { column in
      let parts = RosterColumns.canvasAssignment(headers[column])
      let title = parts?.title ?? headers[column]
      if let name {
        return [headers[column].folded, title.folded, parts?.id].contains(name.folded)
      }
      return names.isEmpty && assignments.count == 1
        || names.contains { titleKey($0) == titleKey(title) }
    }
    if matches.count == 1 { return matches[0] }
    let choices: [String] = (matches.isEmpty ? assignments : matches).map { headers[$0] }
    let list: String = choices.map { "\"\($0)\"" }.joined(separator: ", ")
    let problem: Text =
      (name ?? names.first).map {
        matches.isEmpty
          ? Text("no assignment is named \"\($0)\"", "没有名为“\($0)”的作业")
          : Text("several assignments match \"\($0)\"", "有多个作业与“\($0)”匹配")
      }
      ?? Text(
        "without --assignment, the column to fill in is unknown", "没有 --assignment，无法确定要填写哪一列")
    let message =
      assignments.isEmpty
      ? Text(
        "the gradebook has no assignment; publish one in Canvas and export it again",
        "成绩册中没有作业；请在 Canvas 中发布作业后重新导出")
      : Text(
        "\(problem.english); choose one with --column: \(list)",
        "\(problem.chinese)；请用 --column 选择：\(list)")
    throw RosterError(line: table.header.line, message: message, columns: choices)
  }

  /// Ignores case and punctuation, but tells `Lab 1.2` from `Lab 12`.
  private static func titleKey(_ title: String) -> [String] {
    [title.alphanumericKey] + title.folded.split { !$0.isNumber }.map(String.init)
  }
}
