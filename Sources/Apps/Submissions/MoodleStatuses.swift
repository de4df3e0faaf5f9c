import Messages

/// Reads from a Moodle worksheet whether each row is late, a draft or locked.
struct MoodleStatuses: Sendable {
  /// The units of a delay in English and Chinese.
  private static let units: [(names: [String], seconds: Int64)] = [
    (["year", "年"], 365 * 86_400), (["day", "天"], 86_400), (["hour", "小时"], 3_600),
    (["min", "分"], 60), (["sec", "秒"], 1),
  ]

  /// The `alphanumericKey`s of the known phrases, by meaning, such as `draft` or `yes`.
  private let phrases: [String: Set<String>]
  // Column indices; nil if the worksheet lacks the column.
  private var status: Int?
  private var workflow: Int?
  private var canChange: Int?
  private var timeSubmitted: Int?
  /// True if all rows without a submission time have the same first status part. That part then
  /// means "No submission", even in an unknown language.
  private var hasOneUnsubmittedStatus: Bool = false
  /// The word that all rows have for "Grade can be changed", if it is not a known one.
  private(set) var assumedYes: String?

  /// - Parameter text: lines of `meaning: phrase | phrase`.
  /// - Parameter dates: the columns with times after the maximum.
  init(_ table: RosterTable, grade: Int, maximum: Int, dates: [Int], phrases text: String) {
    phrases = RowFile("moodle-phrases.txt") { _ in text }.read(into: [:]) { phrases, row in
      let cells: [RowFile.Row] = try row.cells(":", count: 2...2, joinsRest: true)
      let meaning: String = try cells[0].name(
        "meaning", among: ["unsubmitted", "submitted", "draft", "remark", "yes", "no"])
      phrases[meaning, default: []].formUnion(try cells[1].cells("|").map(\.text.alphanumericKey))
    }
    let rows: [CSVReader.Row] = table.rows
    let named: Int? = table.header.cells.firstIndex { $0.folded == "grade can be changed" }
    canChange =
      named ?? [maximum + 1, maximum + 2].first { column in
        rows.contains { means($0[column], "yes", "no") }
      }
      ?? dates.first.flatMap { $0 - 1 > maximum ? $0 - 1 : nil }
    workflow = canChange == maximum + 2 ? maximum + 1 : nil
    timeSubmitted = dates.count > 1 ? dates.first : nil
    status = statusColumn(table, before: grade)
    hasOneUnsubmittedStatus = Set(rows.filter(hasNoTime).map { parts(of: $0).first }).count == 1
    let answers: Set<String> = Set(rows.map { $0[optional: canChange] })
    assumedYes = answers.first { answers.count == 1 && !$0.isEmpty && !means($0, "yes", "no") }
  }

  func read(_ row: CSVReader.Row, into entry: inout GradeSheet.Entry) {
    let text: String = row[optional: status]
    let answer: String = row[optional: canChange]
    let parts: [String] = parts(of: row)
    let first: String = parts.first ?? ""
    let isKnown: Bool = means(first, "submitted", "draft")
    // Without a submission, the rest can only say how long it is overdue.
    let isUnsubmitted: Bool =
      means(first, "unsubmitted") || !isKnown && hasNoTime(row) && hasOneUnsubmittedStatus
      || first.isEmpty && timeSubmitted == nil
    // In the remaining parts, a number can only be the delay of a late submission.
    let remarks: [String] = parts.dropFirst().filter { !$0.contains(where: \.isNumber) }
    let isUnderstood: Bool = isUnsubmitted || isKnown && remarks.allSatisfy { means($0, "remark") }
    entry.isLocked = means(answer, "no")
    entry.isDraft = means(first, "draft")
    if status != nil, isUnderstood || remarks.count < parts.count - 1 {
      let delay: String? = parts.dropFirst().first { $0.contains(where: \.isNumber) }
      entry.status = GradeSheet.Status(
        text: text, isSubmitted: !isUnsubmitted, isLate: !isUnsubmitted && delay != nil,
        delay: delay.flatMap(Self.seconds), hasExtension: Self.hasYear(text.prefix(1_000)))
    }
    if status != nil, !isUnderstood {
      entry.unknownStatus = text
    } else if canChange != nil, assumedYes == nil, !means(answer, "yes", "no") {
      entry.unknownStatus = answer
    }
  }

  /// Reads a delay such as `2 days 1 hour late`; nil if a unit is unknown. Moodle leaves out the
  /// smaller units, so the real delay is a little longer.
  private static func seconds(in text: String) -> Int64? {
    var rest: Substring = text.folded.drop { !$0.isNumber }
    var total: Int64 = 1
    while !rest.isEmpty {
      let digits: Substring = rest.prefix(while: \.isNumber)
      rest = rest.dropFirst(digits.count).drop(while: \.isWhitespace)
      guard digits.count < 4, let count = Int64(digits),
        let unit = units.first(where: { $0.names.contains(where: rest.hasPrefix) })
      else { return nil }
      total += count * unit.seconds
      rest = rest.drop { !$0.isNumber }
    }
    return total
  }

  /// Detects the date of an extension, which is the only part of a status with a four-digit number.
  private static func hasYear(_ text: some StringProtocol) -> Bool {
    text.split { !$0.isNumber }.contains { $0.count == 4 }
  }

  /// Whether the text is a known phrase for any of the meanings.
  private func means(_ text: String, _ meanings: String...) -> Bool {
    let key: String = text.prefix(200).alphanumericKey
    return meanings.contains { phrases[$0]?.contains(key) == true }
  }

  private func hasNoTime(_ row: CSVReader.Row) -> Bool { row[optional: timeSubmitted] == "-" }

  /// The parts of the status, without the workflow state and the date of an extension.
  private func parts(of row: CSVReader.Row) -> [String] {
    row[optional: status].prefix(1_000).split(separator: " - ").map(\.trimmed)
      .prefix { !Self.hasYear($0) }
      .filter { !$0.alphanumericKey.isEmpty && $0 != row[optional: workflow] }
  }

  /// Finds the status column by its header, then by known phrases, and last by the shape of its
  /// cells.
  private func statusColumn(_ table: RosterTable, before grade: Int) -> Int? {
    let isStatus = { (header: String) in ["status", "状态"].contains(header.folded) }
    if let named = table.header.cells.prefix(grade).lastIndex(where: isStatus) { return named }
    // A worksheet that serves as a roster may have its columns in any order.
    if let named = table.header.cells.firstIndex(where: isStatus) { return named }
    let columns: [Int] = (0..<grade).dropFirst().filter { !table.columns.identifiers.contains($0) }
    let cells = { (column: Int) -> Set<String> in Set(table.rows.map { $0[column] }) }
    let known: Int? = columns.last { column in
      cells(column).contains {
        means(String($0.split(separator: " - ").first ?? ""), "unsubmitted", "submitted", "draft")
      }
    }
    if let known { return known }
    // Skip the name column, which comes first. The status is empty only if the assignment takes no
    // submissions.
    let others: ArraySlice<Int> = columns.dropFirst(table.columns.identifiers.isEmpty ? 0 : 1)
    let likely: [Int] = others.filter { cells($0).contains("") == (timeSubmitted == nil) }
    return likely.first { cells($0).contains { $0.contains(" - ") } }
      ?? likely.min { cells($0).count < cells($1).count } ?? others.last
  }
}
