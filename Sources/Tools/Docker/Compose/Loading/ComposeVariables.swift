import Cluster
import Files
import Resources
import Simulation
import Tree

/// A project's variables, with the env file statements that they come from.
///
/// A `.env` file on the real disk may hold unrelated secrets. Looking up a variable therefore
/// records in the transcript only the statements that its value depends on.
struct ComposeVariables {
  /// A statement in an env file on the real disk.
  struct Statement: Hashable {
    let file: DeferredFile
    let range: Range<Int>

    func use() { file.use(range) }
  }

  private var values: StringMap
  /// The statements that each value depends on.
  private(set) var statements: [String: Set<Statement>] = [:]

  /// For `why`: the env files that were read, and their statements in order of precedence.
  var files: [String: FileNode.Content] = [:]
  var assignments: [DockerSources.Assignment] = []

  init(_ values: StringMap = StringMap()) { self.values = values }

  subscript(name: String) -> String? {
    for statement in statements[name] ?? [] { statement.use() }
    return values[name]
  }

  /// Every variable. This records all their statements in the transcript.
  var all: StringMap { filter { _ in true } }

  /// The variables whose names match. This records their statements in the transcript.
  func filter(_ isIncluded: (String) -> Bool) -> StringMap {
    StringMap(values.keys.filter(isIncluded).map { ($0, self[$0] ?? "") })
  }

  /// A copy whose lookups record nothing.
  var untracked: ComposeVariables { ComposeVariables(values) }

  mutating func set(_ name: String, to value: String?, from sources: Set<Statement> = []) {
    values[name] = value
    statements[name] = sources
  }

  /// Merges two sets of variables. Those of `other` take precedence.
  func merging(_ other: ComposeVariables) -> ComposeVariables {
    var result: ComposeVariables = self
    result.files.merge(other.files) { $1 }
    result.assignments += other.assignments
    for (name, value) in other.values {
      result.set(name, to: value, from: other.statements[name] ?? [])
    }
    return result
  }
}
