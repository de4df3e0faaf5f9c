import Simulation
import Tree

/// One condition of an etcd transaction.
package struct KeyComparison: Sendable {
  package enum Target: Sendable {
    case value(String)
    case version(Int64)
    case createRevision(Int64)
    case modRevision(Int64)
  }

  package enum Relation: String, Sendable {
    case equal = "="
    case notEqual = "!="
    case less = "<"
    case greater = ">"
  }

  let key: String
  let relation: Relation
  let target: Target

  package init(_ key: String, _ relation: Relation, _ target: Target) {
    self.key = key
    self.relation = relation
    self.target = target
  }

  /// Evaluates the condition. A missing key has version and revisions 0, and fails every comparison
  /// of its value.
  func holds(for stored: StoredKey?) -> Bool {
    let order: Int64
    switch target {
    case .value(let text):
      guard let value = stored?.value else { return false }
      if value.precedes(text) {
        order = -1
      } else {
        order = text.precedes(value) ? 1 : 0
      }
    case .version(let number): order = (stored?.version ?? 0) -| number
    case .createRevision(let number): order = (stored?.createRevision ?? 0) -| number
    case .modRevision(let number): order = (stored?.modRevision ?? 0) -| number
    }
    switch relation {
    case .equal: return order == 0
    case .notEqual: return order != 0
    case .less: return order < 0
    case .greater: return order > 0
    }
  }
}
