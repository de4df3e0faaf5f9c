import Cluster
import Console
import Resources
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

  func tree(in scene: Check.Scene) -> Value? {
    let beginning: Console = scene.beginning.console
    var grantees: [Value] = []
    for subject in Self.boundSubjects(in: scene.console) {
      guard let user = User(subject: subject),
        !expected.contains(where: { $0.name == user.name && $0.groups == user.groups })
      else { continue }
      guard let now = scene.console.permissions(of: user),
        let before = beginning.permissions(of: user)
      else { return nil }
      if now != before, !before.cover(now) { grantees.append(.string(subject)) }
    }
    return .array(grantees)
  }

  private static func boundSubjects(in console: Console) -> [String] {
    let bindings: [any Record] = ["clusterrolebindings", "rolebindings"].flatMap {
      console.records(ObjectSelection(kind: $0, namespace: "*", selector: "")) ?? []
    }
    let subjects: [String] = bindings.flatMap { binding in
      binding.tree.list("subjects").map { subject -> String in
        let kind: String = subject.text("kind").lowercased()
        guard kind == "serviceaccount" else { return kind + "/" + subject.text("name") }
        let namespace: String = subject.text("namespace")
        return "\(namespace.isEmpty ? binding.namespace : namespace):sa/\(subject.text("name"))"
      }
    }
    return Set(subjects).sorted()
  }
}
