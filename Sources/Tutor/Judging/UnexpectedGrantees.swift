import Cluster
import CourseFormat
import Tree

/// The subjects of bindings, other than the expected ones, that have gained a permission since the task began.
struct UnexpectedGrantees: ComputedSubject {
  private let expected: [User]

  init(_ entry: Entry) throws(LessonProblem) {
    expected = try entry.list().mapping { item throws(LessonProblem) in
      guard let user = User(subject: try item.string()) else {
        throw item.problem("expected user/NAME, group/NAME or NAMESPACE:sa/NAME")
      }
      return user
    }
  }

  func tree(in judged: JudgedState) -> Value? {
    judged.console.grants(since: judged.beginning.console).map { grants in
      .array(grants.filter { !expected.contains(where: $0.isFor) }.map { .string($0.subject) })
    }
  }
}
