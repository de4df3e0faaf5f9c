import PracticeSessions
import Submissions

/// The roster that applies to every assignment in its folder.
struct ClassRoster {
  static let fileName: String = "class-roster.csv"

  let roster: Roster
  private(set) var enrollment = Enrollment()

  /// - Parameter path: names the file in errors.
  init(bytes: [UInt8], path: String) throws {
    let roster: Roster = try Roster.reading(path) { try Roster(bytes: bytes) }
    self.roster = roster
    for student in roster.students {
      let ids: [String] = roster.ids(of: student).filter { roster.student(id: $0) == student }
      let entry: Enrollment.Student = try Roster.reading(path) {
        try Enrollment.Student(
          id: ids.first ?? student.id, name: student.name, extraTime: roster.extraTime(of: student),
          extraDays: roster.extraDays(of: student))
      }
      enrollment.add(entry, ids: ids)
    }
  }

  /// Nil if the folder of an assignment file has no roster.
  init?(besideAssignment file: String) throws {
    let path: String = AssignmentFile.resolve(Self.fileName, relativeTo: file)
    guard Disk.isRegularFile(path) else { return nil }
    try self.init(bytes: Disk.bytes(path, limit: Roster.maximumBytes), path: path)
  }
}
