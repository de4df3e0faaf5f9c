import Tree

/// A subject that covers all cases of a behavior, such as all clients or all paths, where a request tests only one.
package protocol ComputedSubject: Sendable {
  /// Nil if the subject does not exist.
  func tree(in scene: Check.Scene) -> Value?
}

extension StateCheck {
  static let computedSubjects: [String] = [
    "ingress", "egress", "routes", "sourceRanges", "grantsOnlyTo",
  ]

  /// - Parameter head: one of `computedSubjects`.
  init(computed entry: Entry, head: String) throws(LessonProblem) {
    let subject: any ComputedSubject
    // A subject without `matches` lists violations.
    var pattern: ValuePattern = .empty
    switch head {
    case "routes":
      try entry.only(head, "host", "under", "except", "matches")
      subject = try RouteResponses(entry)
      pattern = .every(try ValuePattern(entry.required("matches")))
    case "sourceRanges":
      try entry.only(head, "matches")
      subject = SourceRanges(service: try entry.required(head).string())
      pattern = try ValuePattern(entry.required("matches"))
    case "grantsOnlyTo":
      try entry.only(head)
      subject = try UnexpectedGrantees(entry.required(head))
    default:
      try entry.only(head, "namespace", "exactly", "atLeast", "atMost")
      subject = try TrafficViolations(entry, head: head)
    }
    self = .matches(.computed(subject), path: nil, pattern, isForEvery: false)
  }
}
