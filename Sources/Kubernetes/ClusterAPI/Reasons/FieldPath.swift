import Tree

/// The path of a field. It can locate the same field in another version of the object, or in its
/// manifest.
public struct FieldPath: Hashable, Sendable {
  public enum Step: Hashable, Sendable {
    case member(String)
    /// The element at an index, in a list that has `count` elements. `identity`, such as a
    /// container's name, finds the element if it has moved.
    case item(Int, count: Int, identity: Value)
  }

  public typealias Field = (path: FieldPath, value: Value)

  public var steps: [Step]

  public init(steps: some Sequence<Step>) { self.steps = Array(steps) }
  public init(_ names: [String] = []) { steps = names.map(Step.member) }

  public static func + (left: FieldPath, right: FieldPath) -> FieldPath {
    FieldPath(steps: left.steps + right.steps)
  }

  /// The member names, without the list elements.
  public var names: [String] {
    steps.compactMap { if case .member(let name) = $0 { name } else { nil } }
  }

  /// As in API errors: `spec.containers[0].image`.
  public var text: String {
    steps.reduce(into: "") { text, step in
      switch step {
      case .member(let name): text += text.isEmpty ? name : "." + name
      case .item(let index, _, _): text += "[\(index)]"
      }
    }
  }

  public func starts(with other: FieldPath) -> Bool { steps.starts(with: other.steps) }

  /// The value at this path. Nil if it is missing, null, or an empty struct or list.
  public func value(in tree: Value) -> Value? {
    let (path, value): Field = nearest(in: tree)
    let isEmpty: Bool = value.object?.isEmpty ?? value.array?.isEmpty ?? false
    let isUnset: Bool = value.isNull || isEmpty
    return path.steps.count == steps.count && !isUnset ? value : nil
  }

  /// The longest prefix of this path that exists in a tree, using that tree's list indexes, and the
  /// value there.
  public func nearest(in tree: Value) -> Field {
    var found: Field = (FieldPath(), tree)
    for step in steps {
      switch step {
      case .member(let name):
        guard let member = found.value[name] else { return found }
        found.path.steps.append(step)
        found.value = member
      case .item(let index, let count, let identity):
        let items: [Value] = found.value.array ?? []
        let matching: [Int] = items.indices.filter { Self.identity(of: items[$0]) == identity }
        // An element whose identity is gone keeps its index if the list's length is unchanged.
        let isInPlace: Bool = matching.contains(index) || (matching.isEmpty && items.count == count)
        guard let position = isInPlace ? index : matching.first else { return found }
        found.path.steps.append(.item(position, count: items.count, identity: identity))
        found.value = items[position]
      }
    }
    return found
  }

  /// Every field below a value, parents first, apart from `managedFields`.
  public static func fields(of tree: Value, at path: FieldPath = FieldPath()) -> [Field] {
    var children: [Field] = []
    for (name, member) in tree.object ?? Fields() where name != "managedFields" {
      children.append((path + FieldPath([name]), member))
    }
    let items: [Value] = tree.array ?? []
    for (index, item) in items.enumerated() {
      let step = Step.item(index, count: items.count, identity: identity(of: item))
      children.append((path + FieldPath(steps: [step]), item))
    }
    return children.flatMap { [$0] + fields(of: $0.value, at: $0.path) }
  }

  /// The fields whose whole path matches a typed query or, if there are none, those whose path ends
  /// with it. The query may omit list indexes, or give an element's name instead.
  public static func matches(_ query: String, among fields: [Field]) -> [Field] {
    let queryParts: [Substring] = parts(of: query)
    var whole: [Field] = []
    var ending: [Field] = []
    // Match each path against the query backward, from the last step.
    for field in fields where !queryParts.isEmpty {
      var unmatched: ArraySlice<Substring> = queryParts[...]
      var steps: ArraySlice<Step> = field.path.steps[...]
      scan: while !unmatched.isEmpty, let step = steps.popLast() {
        switch step {
        case .member(let name):
          let nameParts: [Substring] = parts(of: name)
          guard unmatched.suffix(nameParts.count).elementsEqual(nameParts) else { break scan }
          unmatched.removeLast(nameParts.count)
        case .item(let index, _, let identity):
          if unmatched.count > 1,
            unmatched.last == "\(index)" || unmatched.last == identity.string?[...]
          {
            unmatched.removeLast()
          } else if unmatched.count == queryParts.count {
            break scan
          }
        }
      }
      guard unmatched.isEmpty else { continue }
      if steps.isEmpty { whole.append(field) } else { ending.append(field) }
    }
    return whole.isEmpty ? ending : whole
  }

  /// Splits a typed path into its names and indexes.
  public static func parts(of query: String) -> [Substring] {
    query.split { $0 == "." || $0 == "[" || $0 == "]" || $0 == "\\" || $0 == "*" }
  }

  private static func identity(of item: Value) -> Value {
    guard let members = item.object else { return item }
    let keys: [String] = ["mountPath", "name", "containerPort", "port", "key"]
    return keys.lazy.compactMap { members[$0] }.first ?? .null
  }
}
