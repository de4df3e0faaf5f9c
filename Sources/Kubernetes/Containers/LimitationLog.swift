import Messages
import Simulation

/// The limitations that a world has run into, in order and once per subject.
package struct LimitationLog: Sendable {
  package private(set) var entries = PagedArray<Limitation>()
  private var subjects = PagedSet<String>()
  /// The limitations that have affected a pod, by UID, or a Docker container, by ID.
  private var affected = PagedDictionary<String, [Limitation]>()

  package init() {}

  /// The limitations that have affected a pod or a Docker container.
  package func affecting(_ id: String) -> [Limitation] { affected[id] ?? [] }

  /// Reports a limitation, and remembers for `why` which pod or Docker container it affects.
  package mutating func report(_ limitation: Limitation, affecting id: String) {
    report(limitation)
    let known: [Limitation] = affecting(id)
    if known.count < 8, !known.contains(limitation) { affected[id] = known + [limitation] }
  }

  /// Returns false if the subject is already in the log.
  @discardableResult
  package mutating func report(_ limitation: Limitation) -> Bool {
    guard subjects.insert(limitation.subject.english) else { return false }
    entries.append(limitation)
    return true
  }
}
