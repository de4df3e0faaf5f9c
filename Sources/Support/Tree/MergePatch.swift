/// JSON merge patches (RFC 7386), as github.com/evanphx/json-patch applies and makes them.
public enum MergePatch {
  /// The document after the patch: objects are merged, nulls delete, everything else replaces.
  public static func applied(_ patch: Value, to document: Value?) -> Value {
    guard case .object(let changes) = patch else { return patch.withoutNulls }
    guard case .object(var fields)? = document else { return patch.withoutNulls }
    for (name, change) in changes {
      if change == .null {
        fields[name] = nil
      } else if let current = fields[name], current != .null {
        fields[name] = applied(change, to: current)
      } else {
        fields[name] = change.withoutNulls
      }
    }
    return .object(fields)
  }

  /// The patch that transforms one document into another.
  public static func difference(from original: Value, to modified: Value) -> Value {
    guard case .object(let old) = original, case .object(let new) = modified else {
      return modified
    }
    var patch = Fields()
    for (name, value) in new {
      guard let before = old[name] else {
        patch[name] = value
        continue
      }
      if case .object = before, case .object = value {
        let inner = difference(from: before, to: value)
        if inner != .emptyObject { patch[name] = inner }
      } else if before != value {
        patch[name] = value
      }
    }
    for (name, _) in old where new[name] == nil { patch[name] = .null }
    return .object(patch)
  }

  /// The patch that `kubectl apply` sends for kinds without a schema, after
  /// `jsonmergepatch.CreateThreeWayJSONMergePatch`: additions and changes against the live object, deletions against
  /// what was applied last.
  public static func threeWay(
    lastApplied: Value, modified: Value, current: Value
  ) throws(PatchError) -> Value {
    let changes = filtered(difference(from: current, to: modified), keepingNulls: false)
    let deletions = filtered(difference(from: lastApplied, to: modified), keepingNulls: true)
    if conflicts(changes, deletions) {
      throw PatchError(
        "patch:\n\(changes.yaml())\nconflicts with changes made from original to current:\n"
          + "\(deletions.yaml())\n")
    }
    return applied(changes, to: deletions)
  }

  /// Keeps only a patch's deletions if `keepingNulls` is true, and otherwise everything else.
  private static func filtered(_ patch: Value, keepingNulls: Bool) -> Value {
    guard case .object(let fields) = patch else { return patch }
    var kept = Fields()
    for (name, value) in fields {
      switch value {
      case .null: if keepingNulls { kept[name] = .null }
      case .object(let inner) where !inner.isEmpty:
        let rest = filtered(value, keepingNulls: keepingNulls)
        if rest != .emptyObject { kept[name] = rest }
      default: if !keepingNulls { kept[name] = value }
      }
    }
    return .object(kept)
  }

  /// True when two patches set the same member to different values.
  private static func conflicts(_ left: Value, _ right: Value) -> Bool {
    switch (left, right) {
    case (.object(let a), .object(let b)):
      a.contains { name, value in b[name].map { conflicts(value, $0) } ?? false }
    case (.array(let a), .array(let b)):
      a.count != b.count || zip(a, b).contains { conflicts($0, $1) }
    default: left != right
    }
  }
}
