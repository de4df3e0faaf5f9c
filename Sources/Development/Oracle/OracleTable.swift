import Tree

/// A table of a real function's inputs and results, with the code that checks the simulation
/// against it.
package struct OracleTable: Sendable {
  /// The file's name without `.json`.
  package var name: String
  /// The cases that must disagree. Every other case must agree.
  package var exceptions: [KnownException]
  /// Describes how the simulation's result for one case differs; nil if it agrees. `table` is the
  /// whole file, for data that the cases share.
  package var disagreement: @Sendable (_ testCase: Value, _ table: Value) -> String?

  package init(
    _ name: String, exceptions: [KnownException] = [],
    disagreement: @escaping @Sendable (_ testCase: Value, _ table: Value) -> String?
  ) {
    self.name = name
    self.exceptions = exceptions
    self.disagreement = disagreement
  }
}

/// Collects the differences between the simulation's results and the expected ones.
struct Differences {
  private(set) var text = ""

  mutating func expect<T: Equatable>(_ what: String, _ ours: T, is theirs: T) {
    if ours != theirs { text += "\(what): got \(ours), expected \(theirs); " }
  }

  /// The differences and the case that caused them; nil if there are none.
  func summary(of testCase: Value) -> String? {
    text.isEmpty ? nil : "\(text)in \(testCase.json(escapingHTML: false))"
  }
}
