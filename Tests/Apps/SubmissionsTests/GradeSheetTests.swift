import Submissions
import Testing

@Suite struct GradeSheetTests {
  private static let phrases: String = """
    unsubmitted: No submission
    submitted: Submitted for grading | 已提交请评分
    draft: Draft (not submitted)
    remark: Graded
    yes: Yes
    no: No
    """
  private static let date: String = "\"Sunday, 20 December 2026, 11:45 PM\""

  /// The status, the time submitted, whether the grade can be changed, and what they mean.
  private static let statuses: [(String, String, String, String)] = [
    ("Submitted for grading", date, "Yes", ""),
    ("Submitted for grading - Graded -  - ", date, "Yes", ""),
    ("Submitted for grading - Extension granted until: 1 May 2027 9:00", date, "Yes", ""),
    ("Submitted for grading - 2 hours late - Graded", date, "Yes", "late"),
    ("已提交请评分 - 迟2 小时", date, "Yes", "late"),
    ("Draft (not submitted) - 1 day late", date, "Yes", "late draft"),
    ("Submitted for grading", date, "No", "locked"),
    ("No submission - Assignment is overdue by: 2 days", "-", "Yes", ""),
    ("Nul depo - Tro lat: 2 tag", "-", "Yes", ""),
    ("Depo fet", date, "Yes", "unknown"),
    ("Depo fet - 2 tag tard", date, "Yes", "late unknown"),
    ("Submitted for grading - Withdrawn", date, "Yes", "unknown"),
    ("", date, "Yes", "unknown"),
    ("Submitted for grading", date, "Nop", "unknown"),
  ]

  /// The cells between the identifier and the grade, and those after the maximum. `#` is the row's number.
  private static let layouts: [(String, String, Bool)] = [
    ("Ann Lee,s0#,p#@example.edu,Nul depo", "Yes,-,-,", true),
    ("آن لي,user#,s0#,p#@example.edu,Physics,Nul depo", "Yes,-,<p>Text</p>,-,", true),
    ("Ann Lee,s0#@example.edu,Nul depo - Nov,\(date),\(date),,Team A,Bo Wu", "Nov,Yes,-,-,", true),
    ("Ann Lee,s0#,", "Yes,-,", true),
    ("Ann Lee,s0#,Nov", "Nov,Yes,\(date),", true),
    ("Nul depo", "Yes,-,-,", false),
  ]

  private func sheet(_ text: String, column: String? = nil, names: [String] = []) throws
    -> GradeSheet
  {
    try GradeSheet(
      Roster(bytes: Array(text.utf8)), column: column, names: names, phrases: Self.phrases)
  }

  /// A worksheet whose headers and identifiers are in no known language.
  private func worksheet(_ rows: [String]) -> String {
    let width: Int = rows[0].replacing(Self.date, with: "").count { $0 == "," } + 2
    let header: String = (0..<width).map { String(repeating: "ж", count: $0 + 1) }
      .joined(separator: ",")
    let lines: [String] = rows.enumerated().map { index, row in
      "Kursan 50\(index + 1),"
        + row.replacing("#,", with: "\(index + 1),").replacing("#@", with: "\(index + 1)@")
    }
    return ([header] + lines).joined(separator: "\n")
  }

  private func meaning(_ entry: GradeSheet.Entry) -> String {
    [
      entry.status?.isLate == true ? "late" : nil, entry.isDraft ? "draft" : nil,
      entry.isLocked ? "locked" : nil, entry.unknownStatus.map { _ in "unknown" },
    ].compactMap(\.self).joined(separator: " ")
  }

  @Test(arguments: statuses)
  func readsStatuses(status: String, time: String, answer: String, expected: String) throws {
    let sheet: GradeSheet = try sheet(
      worksheet([
        "Ann Lee,s0#,\(status),,20.00,\(answer),\(time),-,",
        "Bo Wu,s0#,Submitted for grading,,20.00,Yes,\(Self.date),-,",
      ]))
    #expect(sheet.roster.students.map { meaning(sheet.entry(for: $0)) } == [expected, ""])
  }

  @Test(arguments: [
    ("2 days 1 hour late", 176_401, false), ("1 day  late - Graded", 86_401, false),
    ("5 mins 2 secs late", 303, false), ("迟2 天 3 小时", 183_601, false),
    ("2 Tage später", nil, false),
    ("3 hours late - Extension granted until: 1 May 2027 9:00", 10_801, true),
    ("Extension granted until: 1 May 2027 9:00", nil, true),
  ])
  func readsDelaysAndExtensions(remarks: String, delay: Int64?, hasExtension: Bool) throws {
    let row = "Ann Lee,s0#,Submitted for grading - \(remarks),,20.00,Yes,\(Self.date),-,"
    let sheet = try sheet(worksheet([row, row]))
    let status = try #require(sheet.entry(for: sheet.roster.students[0]).status)
    #expect(status.delay == delay && status.hasExtension == hasExtension)
  }

  @Test(arguments: layouts)
  func findsColumnsByShape(before: String, after: String, hasIDs: Bool) throws {
    let row: String = "\(before),,20.00,\(after)"
    var sheet: GradeSheet = try sheet(worksheet([row, row]))
    let student: Roster.Student = sheet.roster.students[1]
    #expect(sheet.roster.student(id: "s02") == (hasIDs ? student : nil))
    #expect(meaning(sheet.entry(for: student)) == "")
    sheet.setGrade(sheet.scaled(1, of: 2, for: student), for: student)
    sheet.setNote("<b>]", for: student)
    let filled: String = "\(before),10.00,20.00,\(after)\"[kubestep: &#60;b&#62;&#93;]\""
    #expect(sheet.text == worksheet([row, filled]))
  }

  @Test func holdsUnknownWordsThatDifferBetweenRows() throws {
    for (first, second) in [("Nul,,9,Si,-", "Nul,,9,Nop,-"), ("Nul,,9,Yes,-", "Fet,,9,Yes,-")] {
      let sheet: GradeSheet = try sheet(worksheet([first, second].map { "Ann,s0#,\($0),-," }))
      #expect(sheet.roster.students.allSatisfy { sheet.entry(for: $0).unknownStatus != nil })
    }
  }

  @Test(arguments: [
    ("s07", "S07"), ("007", "7"), ("ann", "ann@example.edu"), ("ann@a.example", "ann@b.example"),
  ])
  func sharedIDsMatchNobody(first: String, second: String) throws {
    let rows: [String] = [first, second].map { "Ann Lee,\($0),No submission,,9,Yes,-,-," }
    let roster: Roster = try sheet(worksheet(rows)).roster
    let id = String(first.prefix { $0 != "@" })
    #expect(roster.students(id: id).count == 2 && roster.student(id: id) == nil)
  }

  @Test(arguments: [
    (["lab-1-2"], "Lab 1.2 (1)"), (["x", "Lab 12"], "Lab 12 (2)"), (["quiz"], nil),
    (["lab-3"], nil), (["lab-12", "Lab 1.2"], nil), ([], nil),
  ])
  func choosesCanvasColumns(names: [String], expected: String?) {
    let text: String = """
      Student,ID,SIS User ID,Lab 1.2 (1),Lab 12 (2),Quiz (3),Quiz (4)
      Points Possible,,,5,5,5,5
      Ann,1,a,,,,
      """
    #expect((try? sheet(text, names: names))?.columnName == expected)
  }

  @Test func warnsAboutWhatCanvasCannotImport() throws {
    let text: String = "Student,ID,SIS User ID,Lab (1)\nPoints Possible,,,5\nAnn,1,a,"
    let advice = { (text: String) in try sheet(text, column: "1").advice.map(\.english).joined() }
    #expect(try advice(text) == "")
    #expect(try advice("Fall\n" + text).contains("row 1"))
    #expect(try advice(text.replacing(",", with: "\t")).contains("commas and semicolons"))
  }
}
