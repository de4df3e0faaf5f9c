import AppSupport
import Assignments
import Driver
import Platform
import Submissions

/// The roster that applies to every assignment in its folder.
package struct ClassRoster {
  package static let fileName: String = "class-roster.csv"

  package let roster: Roster
  package let enrollment: Enrollment

  /// - Parameter path: names the file in errors.
  package init(bytes: [UInt8], path: String, encoding: TextEncoding? = .declared) throws {
    roster = try Roster.reading(path) {
      let roster = try Roster(bytes: bytes, encoding: encoding)
      if let problem = roster.invalidAccommodations.first { throw problem }
      return roster
    }
    enrollment = Enrollment([roster])
  }

  /// Nil if the folder of an assignment file has no roster.
  package init?(besideAssignment file: String) throws {
    let path: String = AssignmentFile.resolve(Self.fileName, relativeTo: file)
    guard Disk.isRegularFile(path) else { return nil }
    try self.init(bytes: Disk.bytes(path, limit: Roster.maximumBytes), path: path)
  }
}

extension Enrollment {
  /// Rows of different rosters are one student if they match each other and no other row.
  package init(_ rosters: [Roster]) {
    self.init()
    for (index, roster) in rosters.enumerated() {
      let links: [String?] = roster.students.map { student in
        rosters[..<index].lazy.compactMap { [self] earlier in
          earlier.student(matching: student, of: roster).flatMap {
            earlier.exclusiveIDs(of: $0).first
          }.map(key)
        }.first
      }
      let counts: [String?: Int] = Dictionary(links.map { ($0, 1) }, uniquingKeysWith: +)
      for (student, link) in zip(roster.students, links) {
        let ids: [String] = roster.exclusiveIDs(of: student)
        let entry = Student(
          id: ids.first ?? student.id, name: student.name,
          extraTime: (try? roster.extraTime(of: student)) ?? 0,
          extraDays: (try? roster.extraDays(of: student)) ?? 0)
        add(entry, ids: ids, knownAs: counts[link] == 1 ? link : nil)
      }
    }
  }
}

extension Roster {
  /// The IDs in a student's row that match no other student.
  fileprivate func exclusiveIDs(of student: Student) -> [String] {
    ids(of: student).filter { self.student(id: $0) == student }
  }
}
