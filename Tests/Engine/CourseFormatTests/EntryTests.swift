import CourseFormat
import Testing

@Suite struct EntryTests {
  private func root(_ text: String) throws(LessonProblem) -> Entry {
    try DataFile("lesson.yaml", in: LessonFiles(root: "demo") { _ in text }).root
  }

  @Test func anUnknownFieldHasItsPlace() {
    let problem = #expect(throws: LessonProblem.self) {
      try root("id: a\nminuts: 3\n").only("id", "minutes")
    }
    #expect(problem?.file == "demo/lesson.yaml")
    #expect(problem?.line == 2)
    #expect(problem?.message.contains("expected one of id, minutes") == true)
  }

  @Test(arguments: ["0", "61", "soon", "[3]"])
  func aNumberOutsideItsRangeIsRefused(_ value: String) {
    let problem = #expect(throws: LessonProblem.self) {
      try root("id: a\nminutes: \(value)\n").required("minutes").integer(in: 1...60)
    }
    #expect(problem?.line == 2)
  }

  @Test func aWindowsFileReadsTheSame() throws {
    let entry = try root("\u{FEFF}id: a\r\nrun: |\r\n  ls\r\n")
    #expect(try entry.required("id").identifier() == "a")
    #expect(try entry.required("run").string() == "ls\n")
  }

  @Test func aMissingFileIsNamed() {
    let files = LessonFiles(root: "demo") { _ in nil }
    let problem = #expect(throws: LessonProblem.self) { try files.text("en.md") }
    #expect(problem?.file == "demo/en.md")
  }
}
