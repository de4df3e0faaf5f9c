import Messages
import Tree

package enum GradeFormat: String, CaseIterable, Sendable {
  case text, json, csv
  case csvExcel = "csv-excel"
  case junit, gradescope, markdown, html

  /// True for the formats that people read. Programs get an entry for each file.
  var listsStudents: Bool { ![.json, .junit, .gradescope].contains(self) }
}

/// Formats a report one grade at a time, so that memory use does not grow with the class. For
/// `html`, whose pages come from `ClassReport`, it produces only the closing summary.
package struct GradeReport: Sendable {
  private let format: GradeFormat
  private let language: Language
  private let isDetailed: Bool
  /// Nil if the report has an entry for each file.
  private let tally: ClassTally?
  private var count: Int = 0
  private var passed: Int = 0
  private var ungraded: Int = 0
  private var statuses: [Grade.Status: Int] = [:]
  private var flags: [GradeFlag.Code: Int] = [:]
  private var gradescope: GradescopeResults

  /// - Parameter tally: the totals of the class, if one assignment is graded.
  package init(
    _ format: GradeFormat, language: Language = .english, isDetailed: Bool = false,
    tally: ClassTally? = nil
  ) {
    self.tally = format.listsStudents ? tally : nil
    self.format = format
    self.language = language
    self.isDetailed = isDetailed
    gradescope = GradescopeResults(language: language, isDetailed: isDetailed)
  }

  /// The text before the first grade.
  package var opening: String {
    let columns = Grade.columns(isDetailed: isDetailed)
    switch format {
    case .text, .html: return tally?.headline[language] ?? ""
    case .json: return "["
    // Scripts find columns by name, so CSV headers are not translated.
    case .csv: return Self.csv(columns.map(\.english))
    case .csvExcel: return "\u{FEFF}" + Self.csv(columns.map(\.english))
    case .markdown:
      return "| " + columns.map { $0[language] }.joined(separator: " | ") + " |\n"
        + String(repeating: "|---", count: columns.count) + "|\n"
    case .junit:
      return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"kubestep\">\n"
    case .gradescope: return GradescopeResults.opening
    }
  }

  /// Counts a grade for the summary, and returns its text.
  package mutating func entry(_ grade: Grade) -> String {
    let byStudent: Bool = tally != nil
    if byStudent, !grade.isCounted { return "" }
    let separator = count == 0 ? "\n" : ",\n"
    count += 1
    if grade.isUngraded { ungraded += 1 } else { statuses[grade.status, default: 0] += 1 }
    for code in Set(grade.flags.map(\.code)) { flags[code, default: 0] += 1 }
    if grade.hasPassed == true { passed += 1 }
    switch format {
    case .text: return grade.text(in: language, isDetailed: isDetailed, byStudent: byStudent)
    case .json:
      // Format a one-element array and strip its brackets, to get an element's indentation.
      let array = Value.array([grade.tree]).indentedJSON(by: 2, escapingHTML: false).trimmed
      return separator + array.dropFirst(2).dropLast(2)
    case .csv, .csvExcel:
      return grade.rows(isDetailed: isDetailed, byStudent: byStudent).map(Self.csv).joined()
    case .markdown:
      return grade.rows(isDetailed: isDetailed, byStudent: byStudent)
        .map { "| " + $0.map(\.markdownCell).joined(separator: " | ") + " |\n" }.joined()
    case .html: return ""
    case .junit: return grade.testSuite(in: language, isDetailed: isDetailed)
    case .gradescope: return gradescope.entry(grade)
    }
  }

  /// The text after the last grade.
  package var closing: String {
    switch format {
    case .text, .html: count == 0 ? "" : summary
    case .json: count == 0 ? "]\n" : "\n]\n"
    case .csv, .csvExcel, .markdown: ""
    case .junit: "</testsuites>\n"
    case .gradescope: gradescope.closing
    }
  }

  private var summary: String {
    var counts = Grade.Status.allCases.compactMap { status in
      statuses[status].map {
        Text("\($0) \(status.label.english)", "\(status.label.chinese) \($0)")[language]
      }
    }
    if let working = flags[.inProgress] {
      counts.append(Text("\(working) in progress", "进行中 \(working)")[language])
    }
    if ungraded > 0 { counts.append(Text("\(ungraded) not graded", "未评分 \(ungraded)")[language]) }
    let total: Text =
      tally?.total
      ?? Text(
        "\n\(passed) of \(count) passed (\(counts.joined(separator: ", "))).\n",
        "\n共 \(count) 份，通过 \(passed) 份（\(counts.joined(separator: "，"))）。\n")
    let late = flags[.late] ?? 0
    let duplicate = flags[.duplicate] ?? 0
    let others = GradeFlag.Code.allCases
      .filter {
        $0.needsDecision && $0.status == .verified
          && ![.late, .duplicate, .inProgress].contains($0)
      }
      .compactMap { code in
        flags[code].map { Text(", \($0) \(code.rawValue)", "，\(code.rawValue) \($0) 份")[language] }
      }.joined()
    let flagged =
      late + duplicate == 0 && others.isEmpty
      ? Text.none
      : Text(
        "To review: \(late) late, \(duplicate) duplicate\(others).\n",
        "需复核：迟交 \(late) 份，重复 \(duplicate) 份\(others)。\n")
    let caveat = Text(
      "A transcript proves what its inputs earn, but not who typed them or when, unless a class server recorded it.\n",
      "记录只能证明这些输入应得多少分，不能证明由谁输入、何时输入（班级服务器上的记录除外）。\n")
    return (count > 1 ? total[language] + flagged[language] : "") + caveat[language]
  }

  private static func csv(_ row: [String]) -> String {
    row.map(\.csvField).joined(separator: ",") + "\r\n"
  }
}
