import Assignments
import Testing

@Suite struct WindowTests {
  private static let zone = ClassTimeZone(name: "Asia/Shanghai") { _ in 8 * 3_600 }

  private func assignment(_ fields: String) throws -> AssignmentFile {
    try AssignmentFile(parsing: "format: 1\nid: week\n" + fields, zone: Self.zone)
  }

  @Test(arguments: [
    ("2027-03-01", "2027-03-01 23:59:59 +08:00"),
    ("2027-03-01 18:00", "2027-03-01 18:00:59 +08:00"),
    ("2027-03-01T18:00:00Z", "2027-03-01 18:00:00 +00:00"),
    ("２０２７/3/1 9:30 -05:00", "2027-03-01 09:30:59 -05:00"),
  ])
  func aDeadlineCountsToTheEndOfItsUnit(written: String, meant: String) {
    #expect(Deadline(written, zone: Self.zone)?.text == meant)
  }

  @Test(arguments: ["2027-02-29", "2027-03-01 24:00", "2027-03-01 18:00 +15:00", "tomorrow"])
  func anImpossibleTimeIsRefused(_ written: String) {
    #expect(Deadline(written, zone: Self.zone) == nil)
  }

  @Test func anExtensionIsForOneStudentAndNeverEarlier() throws {
    let file = try assignment(
      """
      lesson: etcd
      due: 2027-03-01
      accommodations:
        - {learner: s1, due: 2027-03-05}
        - {learner: s2, due: 2027-02-20}
      """)
    let days = ["S1", "s2", "s3"].map { file.window(for: $0).schedule.due?.text.prefix(10) }
    #expect(days == ["2027-03-05", "2027-03-01", "2027-03-01"])
  }

  @Test func extraMinutesAddUp() throws {
    let file = try assignment(
      """
      exam: {tasks: 4}
      accommodations:
        - {learner: s1, extraMinutes: 10}
        - {learner: s1, extraMinutes: 5}
      """)
    #expect(["s1", "s2"].map { file.window(for: $0).minutes() } == [43, 28])
  }

  @Test func aSeedIgnoresHowAnIDIsTyped() throws {
    let file = try assignment("quiz: {count: 3}")
    #expect(file.seed(for: " Ｓ1 ") == file.seed(for: "s1"))
    #expect(file.seed(for: "s1", attempt: 2) != file.seed(for: "s1"))
  }
}
