import CourseFormat
import Tree

/// An exam task that takes the setup of another task, its application, and injects two of that
/// task's faults at once.
package struct Combination: Sendable {
  /// The combination's YAML. Its `title` and `ask` replace the application's, which may hint at
  /// where to look.
  let entry: Entry
  let applicationID: String
  /// The pairs of faults, of which the seed picks one. The first fault's symptom appears first.
  let pairs: [[Entry]]

  init(_ entry: Entry, of application: Template) throws(LessonProblem) {
    self.entry = try entry.only("id", "combines", "title", "ask", "pairs", "fails")
    _ = try entry.required("title")
    applicationID = application.id
    let list: Entry = try entry.required("pairs")
    pairs = try list.list().mapping { item throws(LessonProblem) in
      try Self.pair(item, of: application)
    }
    if list.items.isEmpty { throw list.problem("expected at least one pair of faults") }
  }

  private static func pair(_ item: Entry, of application: Template) throws(LessonProblem) -> [Entry]
  {
    let ids: [String] = item.items.map(\.value.brief)
    guard ids.count == 2, ids[0] != ids[1] else {
      throw item.problem("expected the IDs of two different faults")
    }
    let known: [Template] = application.faults
    let faults: [Entry] = try ids.mapping { id throws(LessonProblem) in
      guard let fault = known.first(where: { $0.id == id })?.variant.fault else {
        throw item.problem("\(application.id) has no fault \(id)")
      }
      return fault
    }
    let names: [[String]] = faults.map { ($0["vars"]?.members ?? []).map(\.name) }
    if let name = names[0].first(where: names[1].contains) {
      throw item.problem("both faults define the variable \(name)")
    }
    return faults
  }
}

extension Practice {
  /// The IDs of the templates, and of every task and fault that has the same application and
  /// therefore shares solutions with them.
  package func idsSharingSolutions(with templates: [Template]) -> Set<String> {
    let applications = Set(templates.map(\.applicationID))
    let related: [Template] = templates + tasks.filter { applications.contains($0.applicationID) }
    return Set((related + related.flatMap(\.faults)).map(\.id))
  }
}

extension Template {
  fileprivate var applicationID: String { combination?.applicationID ?? id }
}
