import Tree

/// A table of inputs and answers of a real function, and how to give ours.
package struct OracleTable: Sendable {
  /// The file's name without `.json`.
  package var name: String
  /// The cases that must disagree. Every other case must agree.
  package var exceptions: [KnownException]
  /// Describes how our answer to one case differs; nil when it agrees.
  package var disagreement: @Sendable (_ oneCase: Value, _ table: Value) -> String?

  package init(
    _ name: String, exceptions: [KnownException] = [],
    disagreement: @escaping @Sendable (_ oneCase: Value, _ table: Value) -> String?
  ) {
    self.name = name
    self.exceptions = exceptions
    self.disagreement = disagreement
  }
}

/// Collects what differs between our answer and the one expected.
struct Differences {
  private(set) var text = ""

  mutating func expect<T: Equatable>(_ what: String, _ ours: T, is theirs: T) {
    if ours != theirs { text += "\(what): got \(ours), expected \(theirs); " }
  }

  /// nil when nothing differs.
  func summary(of oneCase: Value) -> String? {
    text.isEmpty ? nil : "\(text)in \(oneCase.json(escapingHTML: false))"
  }
}
