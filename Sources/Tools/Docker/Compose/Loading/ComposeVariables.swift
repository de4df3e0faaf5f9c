import Cluster
import Files
import Resources
import Simulation
import Tree

/// A project's variables. Looking one up puts its statements in `.env` into the transcript, and no others.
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

  /// Looks up every variable.
  var all: StringMap { filter { _ in true } }

  /// Looks up the variables whose names match.
  func filter(_ isIncluded: (String) -> Bool) -> StringMap {
    StringMap(values.keys.filter(isIncluded).map { ($0, self[$0] ?? "") })
  }

  /// A copy whose lookups record nothing.
  var untracked: ComposeVariables { ComposeVariables(values) }

  mutating func set(_ name: String, to value: String?, from sources: Set<Statement> = []) {
    values[name] = value
    statements[name] = sources
  }

  /// The other's variables take precedence.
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
