import Submissions
import Testing

@Suite struct RosterTests {
  private static let submitters: [(String, String?)] = [
    ("Ann Lee_20002_assignsubmission_file/20002.cast", "20001"),
    ("class.zip/伟 张_7_assignsubmission_file_a.cast", "20002"),
    ("Nobody_20001_assignsubmission_file_/20001.cast", nil),
    ("Bo Wu_7_assignsubmission_file/20003.cast", nil),
    ("leeann_LATE_20002_99_a.zip/张伟.cast", "20001"),
    ("wubo_20003_99_a.cast", "20003"),
    ("nobody_20001_99_a.cast", nil),
    ("homework_2026_12_25/张伟/20001.cast", "20002"),
    ("20001.zip/a.cast", "20001"),
    ("Bo Wu/20001.cast", nil),
    ("1.cast", nil),
    ("00001.cast", nil),
  ]

  private func parse(_ text: String) throws -> Roster { try Roster(bytes: Array(text.utf8)) }

  @Test(arguments: [
    "id,name\n007,Ann Lee",
    "\u{FEFF}sep=;\r\nClass 1, fall;\r\n;\r\n Student_ID ;NAME\r\n\"007\";\"Ann\nLee\"\r\n;\r\n",
    "姓 名\t学号\rAnn Lee\t=\"007\"\r",
    "Email,teacher@example.com\nFirst name,Surname,ID number,Username\nAnn,Lee,,007",
    "Student,ID,SIS User ID\n  Points Possible,,\nAnn Lee,007,a\n\"Student, Test\",9,",
  ])
  func readsSpreadsheetExports(text: String) throws {
    let roster = try parse(text)
    #expect(roster.students == [Roster.Student(id: "007", name: "Ann Lee")])
    #expect(roster.warnings.isEmpty)
  }

  @Test(arguments: [
    ("id\n\n2.02E+11", 3, "a spreadsheet rounded"), ("Title,\nname,age\nAnn,3", 2, "no ID column"),
    ("id\n\"a\nb", 2, "a quotation mark"), ("PK\u{3}\u{4}", nil, "the roster is a workbook"),
    ("id\n", nil, "the roster lists no students"),
  ])
  func reportsErrors(text: String, line: Int?, message: String) throws {
    let error = try #require(throws: RosterError.self) { try parse(text) }
    #expect(error.line == line)
    #expect(error.message.english.hasPrefix(message))
  }

  @Test func warnsAboutIgnoredRows() throws {
    let roster = try parse("id,name\na,Ann\nA,Al\n,Bo")
    #expect(roster.students.count == 1)
    #expect(roster.warnings.map { $0.english.prefix(6) } == ["line 3", "line 4"])
  }

  @Test func matchesIdentifiers() throws {
    let roster = try parse("id,username\ns1,ann\n42,shared\n07,shared\n007,s1")
    let found = [" Ｓ１ ", "ANN", "0042", "07", "7", "shared", ""].map { roster.student(id: $0)?.id }
    #expect(found == [nil, "s1", "42", nil, nil, nil, nil])
  }

  @Test(arguments: submitters) func findsSubmitter(path: String, id: String?) throws {
    let roster = try parse("id,name\n20001,Ann Lee\n20002,张伟\n20003,Bo Wu\n1,Bo Wu")
    #expect(roster.submitter(of: SubmissionPath(path, allowsCanvas: true)).student?.id == id)
  }

  @Test func usesUserIDsFromACanvasRoster() throws {
    let roster = try parse("Student,ID,SIS User ID\n张伟,12,20001")
    let path = SubmissionPath("_12_99_a.cast", allowsCanvas: true)
    #expect(roster.submitter(of: path).student?.name == "张伟")
  }
}
