/// Maps keys to students. A key can belong to several of them.
struct StudentIndex: Sendable {
  /// Enough to name in a message, and few enough to keep every lookup fast.
  private static let maximumMatches: Int = 8

  private var matches: [String: [Roster.Student]] = [:]

  subscript(key: String) -> [Roster.Student]? { matches[key] }

  mutating func add(_ student: Roster.Student, keys: [String]) {
    for key in keys where !key.isEmpty && matches[key]?.last != student {
      if matches[key, default: []].count < Self.maximumMatches {
        matches[key, default: []].append(student)
      }
    }
  }
}

extension [Roster.Student] {
  /// The student, if the list names exactly one.
  var only: Roster.Student? { Set(self).count == 1 ? first : nil }
}
