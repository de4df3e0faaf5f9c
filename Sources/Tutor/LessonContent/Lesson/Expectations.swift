import CourseFormat
import Timeline

/// The oddities that a step, question or task declares as intended, so that `kubestep check` does
/// not report them.
package struct Expectations: Sendable {
  /// The command lines that are meant to fail, with `*` as a wildcard.
  private var failures: [String] = []
  /// True if a count of output lines is meant to include a table's header.
  package private(set) var countsHeader: Bool = false

  package init() {}

  /// - Parameter others: entries whose declarations add to the item's, such as its faults.
  package init(_ item: Entry?, adding others: [Entry?] = []) throws(LessonProblem) {
    for case let entry? in [item] + others {
      failures += try entry["fails"]?.lines() ?? []
      if try entry["countsHeader"]?.flag() == true { countsHeader = true }
    }
  }

  package func allowsFailure(of line: String) -> Bool {
    failures.contains { line.squeezed == $0.squeezed || line.squeezed.isLike($0.squeezed) }
  }
}
