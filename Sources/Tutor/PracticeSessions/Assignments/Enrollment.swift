/// What a class's roster adds to every assignment: the IDs that mean one student, and standing
/// accommodations.
package struct Enrollment: Sendable {
  package struct Student: Sendable {
    package let id: String
    package let name: String
    /// A percentage of each exam's minutes.
    package let extraTime: Int
    /// Calendar days that are added to the deadline and the closing time of each lesson and quiz.
    package let extraDays: Int

    package init(id: String, name: String, extraTime: Int, extraDays: Int) {
      self.id = id
      self.name = name
      self.extraTime = extraTime
      self.extraDays = extraDays
    }
  }

  package private(set) var students: [Student] = []
  private var indices: [String: Int] = [:]

  package init() {}

  /// - Parameter ids: the other IDs that can mean only this student.
  package mutating func add(_ student: Student, ids: [String]) {
    for id in ids + [student.id] { indices[Self.normalized(id)] = students.count }
    students.append(student)
  }

  package func student(_ id: String) -> Student? {
    indices[Self.normalized(id)].map { students[$0] }
  }

  /// The same for every ID of a student.
  package func key(_ id: String) -> String { Self.normalized(student(id)?.id ?? id) }

  /// Like a roster, this ignores the leading zeros of a numeric ID.
  private static func normalized(_ learner: String) -> String {
    let id: String = AssignmentFile.normalized(learner: learner)
    return id.allSatisfy { $0.isASCII && $0.isNumber } ? String(id.drop { $0 == "0" }) : id
  }
}
