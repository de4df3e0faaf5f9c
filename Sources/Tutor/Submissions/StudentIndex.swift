/// Maps keys to students and remembers which keys are shared by several of them.
struct StudentIndex: Sendable {
  enum Match: Equatable {
    case unique(Roster.Student)
    case ambiguous

    var student: Roster.Student? {
      if case .unique(let student) = self { student } else { nil }
    }
  }

  private var matches: [String: Match] = [:]

  subscript(key: String) -> Match? { matches[key] }

  mutating func add(_ student: Roster.Student, keys: [String]) {
    let match = Match.unique(student)
    for key in keys where !key.isEmpty {
      matches[key] = matches[key, default: match] == match ? match : .ambiguous
    }
  }
}
