import Tree

/// Lists the fields in which two objects differ, one `PATH: OLD -> NEW` line each. It ignores
/// `resourceVersion` and `managedFields`.
package enum TreeDifference {
  package static func lines(_ old: Value, _ new: Value, at path: String = "") -> [String] {
    if old == new || path == ".metadata.resourceVersion" || path == ".metadata.managedFields" {
      return []
    }
    switch (old, new) {
    case (.object(let left), .object(let right)):
      let names = (left.names + right.names.filter { left[$0] == nil }).sortedByBytes()
      return names.flatMap { lines(left[$0] ?? .null, right[$0] ?? .null, at: path + "." + $0) }
    case (.array(let left), .array(let right)):
      return (0..<max(left.count, right.count)).flatMap { index in
        lines(
          index < left.count ? left[index] : .null, index < right.count ? right[index] : .null,
          at: "\(path)[\(index)]")
      }
    default: return ["\(path): \(old.isNull ? "-" : old.brief) -> \(new.isNull ? "-" : new.brief)"]
    }
  }
}
