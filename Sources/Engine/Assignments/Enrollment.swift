/// The roster data that applies to every assignment of a class: which IDs belong to the same
/// student, and each student's permanent accommodations.
package struct Enrollment: Sendable {
  package struct Student: Sendable {
    package let id: String
    package let name: String
    /// The percentage that is added to each exam's time limit.
    package fileprivate(set) var extraTime: Int
    /// Calendar days that are added to the deadline and the closing time of each lesson and quiz.
    package fileprivate(set) var extraDays: Int

    package init(id: String, name: String, extraTime: Int = 0, extraDays: Int = 0) {
      self.id = id
      self.name = name
      self.extraTime = extraTime
      self.extraDays = extraDays
    }
  }

  package private(set) var students: [Student] = []
  /// Indexes into `students`, by normalized ID.
  private var indices: [String: Int] = [:]

  package init() {}

  /// Adds a student, or merges them with an existing one. An ID that is already in use keeps its
  /// first owner.
  ///
  /// - Parameters:
  ///   - ids: other IDs that identify only this student.
  ///   - known: an ID under which another roster has listed the student. The larger accommodation
  ///     applies.
  package mutating func add(_ student: Student, ids: [String], knownAs known: String? = nil) {
    let unused: [String] = ([student.id] + ids).filter { indices[Self.normalized($0)] == nil }
    let index: Int = known.flatMap { indices[Self.normalized($0)] } ?? students.count
    if index == students.count {
      guard let id = unused.first else { return }
      students.append(Student(id: id, name: student.name, extraTime: 0, extraDays: 0))
    }
    students[index].extraTime = max(students[index].extraTime, student.extraTime)
    students[index].extraDays = max(students[index].extraDays, student.extraDays)
    for id in unused { indices[Self.normalized(id)] = index }
  }

  package func student(_ id: String) -> Student? {
    indices[Self.normalized(id)].map { students[$0] }
  }

  /// A canonical key that is the same for every ID of a student.
  package func key(_ id: String) -> String { Self.normalized(student(id)?.id ?? id) }

  /// Like a roster, this ignores the leading zeros of a numeric ID.
  private static func normalized(_ learner: String) -> String {
    let id: String = AssignmentFile.normalized(learner: learner)
    return id.allSatisfy { $0.isASCII && $0.isNumber } ? String(id.drop { $0 == "0" }) : id
  }
}
