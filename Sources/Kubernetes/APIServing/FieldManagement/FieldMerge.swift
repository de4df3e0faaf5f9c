import Tree

/// The two steps of server-side apply: merging a configuration into the live object, and pruning
/// the fields that its manager no longer sets.
enum FieldMerge {
  static func merge(_ live: Value, _ desired: Value, _ schema: SchemaNode) -> Value {
    if schema.hasMembers, case .object(var members) = live, case .object(let changes) = desired {
      for (name, value) in changes {
        guard let inner = schema.member(name), let old = members[name] else {
          members[name] = value
          continue
        }
        members[name] = merge(old, value, inner)
      }
      return .object(members)
    }
    if let inner = schema.element, case .array(let items) = live, case .array(let changes) = desired
    {
      return .array(merge(items, changes, schema, inner))
    }
    return desired
  }

  /// Merges lists. Elements that `desired` lacks keep their position, and the others follow the
  /// order of `desired`.
  private static func merge(
    _ live: [Value], _ desired: [Value], _ schema: SchemaNode, _ inner: SchemaNode
  ) -> [Value] {
    let liveSteps = live.map(schema.step)
    var rest = desired.map { (step: schema.step(to: $0), value: $0) }[...]
    var result: [Value] = []
    for (step, item) in zip(liveSteps, live) {
      guard let match = rest.first(where: { $0.step == step }) else {
        if !desired.contains(where: { schema.step(to: $0) == step }) { result.append(item) }
        continue
      }
      while let next = rest.first, next.step != step {
        if let old = liveSteps.firstIndex(of: next.step) {
          result.append(merge(live[old], next.value, inner))
        } else {
          result.append(next.value)
        }
        rest.removeFirst()
      }
      result.append(merge(item, match.value, inner))
      rest.removeFirst()
    }
    return result + rest.map(\.value)
  }

  /// Removes the fields that are in `dropped` but not in `kept`. Returns nil if that empties a
  /// container that is not itself kept.
  static func prune(
    _ tree: Value, _ dropped: FieldSet, kept: FieldSet, _ schema: SchemaNode
  ) -> Value? {
    switch tree {
    case .object(let members) where schema.hasMembers:
      var result = Fields()
      for (name, value) in members {
        let step = FieldStep.field(name)
        guard let inner = schema.member(name), let lost = dropped[step] else {
          result[name] = value
          continue
        }
        result[name] = remainder(of: value, lost, kept[step] ?? FieldSet(), inner)
      }
      return result.isEmpty && !members.isEmpty && !kept.isMember ? nil : .object(result)
    case .array(let items):
      guard let inner = schema.element else { return tree }
      let remaining = items.compactMap { item -> Value? in
        let step = schema.step(to: item)
        guard let lost = dropped[step] else { return item }
        return remainder(of: item, lost, kept[step] ?? FieldSet(), inner)
      }
      return remaining.isEmpty && !items.isEmpty && !kept.isMember ? nil : .array(remaining)
    default: return tree
    }
  }

  private static func remainder(
    of value: Value, _ lost: FieldSet, _ kept: FieldSet, _ schema: SchemaNode
  ) -> Value? {
    if lost.isMember, kept.isEmpty { return nil }
    return prune(value, lost, kept: kept, schema)
  }
}
