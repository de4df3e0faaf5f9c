import Tree

/// A set of paths to fields in the shape of FieldsV1 (structured-merge-diff's `fieldpath.Set`).
///
/// The set is a trie of path steps, which are named as in FieldsV1: `f:` for a field, `k:` for a
/// list element by its keys, and `v:` for a list element by its value.
struct FieldSet: Hashable, Sendable {
  /// True when this path itself is in the set.
  var isMember = false
  /// The steps to `children`, at the same indexes, in byte order.
  private(set) var steps: [String] = []
  private(set) var children: [FieldSet] = []

  init(isMember: Bool = false) { self.isMember = isMember }

  var isEmpty: Bool { !isMember && children.allSatisfy(\.isEmpty) }

  subscript(step: String) -> FieldSet? {
    get { steps.firstIndex(of: step).map { children[$0] } }
    set {
      let child = newValue.flatMap { $0.isEmpty ? nil : $0 }
      if let index = steps.firstIndex(of: step) {
        if let child {
          children[index] = child
        } else {
          steps.remove(at: index)
          children.remove(at: index)
        }
      } else if let child {
        let index = steps.firstIndex { step.precedes($0) } ?? steps.count
        steps.insert(step, at: index)
        children.insert(child, at: index)
      }
    }
  }

  func union(_ other: FieldSet) -> FieldSet {
    var result = self
    result.isMember = isMember || other.isMember
    for (step, child) in zip(other.steps, other.children) {
      result[step] = (result[step] ?? FieldSet()).union(child)
    }
    return result
  }

  func intersection(_ other: FieldSet) -> FieldSet {
    var result = FieldSet(isMember: isMember && other.isMember)
    for (step, child) in zip(steps, children) {
      if let same = other[step] { result[step] = child.intersection(same) }
    }
    return result
  }

  /// The set without the other's paths. Their descendants stay, unless the other set has them too.
  func subtracting(_ other: FieldSet) -> FieldSet {
    var result = FieldSet(isMember: isMember && !other.isMember)
    for (step, child) in zip(steps, children) {
      result[step] = other[step].map(child.subtracting) ?? child
    }
    return result
  }

  /// Removes a path and all of its descendants.
  mutating func removeAll(below path: ArraySlice<String>) {
    guard let step = path.first else { return self = FieldSet() }
    guard var child = self[step] else { return }
    child.removeAll(below: path.dropFirst())
    self[step] = child
  }

  /// All paths, formatted as in conflict messages: `.spec.containers[name="web"].image`.
  func paths(below prefix: String = "") -> [String] {
    var found = isMember ? [prefix] : []
    for (step, child) in zip(steps, children) {
      found += child.paths(below: prefix + FieldStep.text(step))
    }
    return found
  }
}

extension FieldSet {
  /// The tree of `fieldsV1`.
  var value: Value {
    var members = zip(steps, children).map { ($0, $1.value) }
    if isMember, !members.isEmpty { members.append((".", .emptyObject)) }
    return .object(Fields(members))
  }

  init(fieldsV1 value: Value) { self.init(value, isRoot: true) }

  private init(_ value: Value, isRoot: Bool) {
    let members = value.object ?? Fields()
    isMember = !isRoot && (members.isEmpty || members["."] != nil)
    for (name, child) in members where name != "." {
      self[name] = FieldSet(child, isRoot: false)
    }
  }
}

/// Encodes and formats the steps of a `FieldSet`.
enum FieldStep {
  static func field(_ name: String) -> String { "f:" + name }
  static func key(_ keys: Fields) -> String { "k:" + Value.object(keys).json() }
  static func value(_ value: Value) -> String { "v:" + value.json() }

  /// Formats a step as part of a path: `.image`, `[name="web"]` or `[="value"]`.
  static func text(_ step: String) -> String {
    let rest = String(step.dropFirst(2))
    switch step.first {
    case "k":
      let keys = (try? Value(json: rest))?.object ?? Fields()
      return "[" + keys.map { "\($0.key)=\($0.value.json())" }.joined(separator: ",") + "]"
    case "v": return "[=\(rest)]"
    default: return "." + rest
    }
  }
}
