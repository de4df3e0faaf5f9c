import Kubectl
import Messages
import Narration
import Resources
import Tree

/// The reason why a path can never select anything.
struct PathError: Error {
  let text: Text
}

/// A place in a schema, to which a path has led.
struct SchemaCursor {
  /// A place without a schema, from which every path is valid.
  static let anything = SchemaCursor([.any])

  /// The types that the value can have. Never empty.
  let shapes: [Shape]
  /// True where containers have the fields of a `ResolvedContainer`.
  let isResolved: Bool
  /// The last field of the path, for messages.
  private var name: String?

  init(_ shapes: [Shape], isResolved: Bool = false) {
    self.shapes = shapes
    self.isResolved = isResolved
  }

  private func moved(to shapes: [Shape], name: String? = nil) -> SchemaCursor {
    var cursor = SchemaCursor(isResolved ? shapes.map(\.resolved) : shapes, isResolved: isResolved)
    cursor.name = name ?? self.name
    return cursor
  }

  // MARK: Steps

  func field(_ name: String) throws(PathError) -> SchemaCursor {
    let found: [Shape] = shapes.compactMap { $0.member(name) }
    guard !found.isEmpty else { throw PathError(text: explanation(ofMissing: name)) }
    return moved(to: found, name: name)
  }

  func element() throws(PathError) -> SchemaCursor {
    let found: [Shape] = shapes.compactMap(\.element)
    guard !found.isEmpty else {
      throw PathError(text: Text("\(title.english) is not a list", "\(title.chinese) 不是列表"))
    }
    return moved(to: found)
  }

  /// The elements of a list, or the values of a mapping.
  var children: SchemaCursor {
    let found: [Shape] = shapes.flatMap(\.children)
    return found.isEmpty ? .anything : moved(to: found)
  }

  /// A list of the values at this place.
  var list: SchemaCursor { moved(to: shapes.map(Shape.list)) }

  /// The fields of this name at any depth. Any other name may be a key of a map such as `labels`,
  /// so it is an error only if it misspells a field that is written in camel case.
  private func descendant(_ name: String) throws(PathError) -> SchemaCursor {
    var seen: [Structure] = []
    var fields: [FieldShape] = []
    var pending: [Shape] = shapes
    while let shape = pending.popLast() {
      guard let structure = shape.innermostStructure, !seen.contains(where: { $0 === structure })
      else {
        continue
      }
      seen.append(structure)
      fields += structure.fields
      pending += structure.fields.map(\.shape)
    }
    let found: [Shape] = fields.filter { $0.name == name }.map(\.shape)
    guard found.isEmpty else { return moved(to: found, name: name) }
    let meant: FieldShape? = fields.first {
      $0.name.contains(where: \.isUppercase) && $0.name.first == name.first
        && Spelling.distance($0.name.lowercased(), name.lowercased())
          <= (name.contains(where: \.isUppercase) ? 1 : 0)
    }
    guard let meant else { return .anything }
    throw PathError(text: Self.unknown(name, meant: meant.name))
  }

  // MARK: Paths

  func following(_ steps: [PathStep]) throws(PathError) -> SchemaCursor {
    var cursor: SchemaCursor = self
    for step in steps {
      switch step {
      case .field(let name): cursor = try cursor.field(name)
      case .index: cursor = try cursor.element()
      }
    }
    return cursor
  }

  func following(_ path: CheckPath) throws(PathError) -> SchemaCursor {
    switch path {
    case .plain(let text): return try following(PathStep.all(in: text))
    case .query(let query):
      let end: SchemaCursor = try following(nodes: query.nodes)
      return path.isPlural ? end.list : end
    case .invalid(let error):
      throw PathError(text: Text("invalid JSONPath: \(error)", "JSONPath 无效：\(error)"))
    }
  }

  /// Follows each action of a template. Between `range` and `end`, they start at the range's items.
  func validate(_ template: JSONPath) throws(PathError) {
    var scopes: [SchemaCursor] = []
    for case .list(let nodes) in template.nodes {
      let end: SchemaCursor = try (scopes.last ?? self).following(nodes: nodes)
      if nodes.first == .identifier("range") { scopes.append(end) }
      if nodes.first == .identifier("end") { _ = scopes.popLast() }
    }
  }

  private func following(nodes: [JSONPath.Node]) throws(PathError) -> SchemaCursor {
    var cursor: SchemaCursor = self
    var rest: ArraySlice<JSONPath.Node> = nodes[...]
    while let node = rest.popFirst() {
      if node == .recursive, case .field(let name)? = rest.first {
        cursor = try cursor.descendant(name)
        rest.removeFirst()
      } else {
        cursor = try cursor.following(node: node)
      }
    }
    return cursor
  }

  private func following(node: JSONPath.Node) throws(PathError) -> SchemaCursor {
    switch node {
    case .list(let nodes): return try following(nodes: nodes)
    case .identifier, .field(""): return self
    case .field(let name): return try field(name)
    case .array: return try element()
    case .wildcard: return children
    case .text, .literal, .recursive: return .anything
    case .filter(let left, _, let right):
      let item: SchemaCursor = try element()
      for side in [left, right] { _ = try item.following(nodes: side) }
      return item
    case .union(let branches):
      var found: [Shape] = []
      for branch in branches { found += try following(nodes: branch).shapes }
      return moved(to: found)
    }
  }

  // MARK: Messages

  private var title: Text { name.map { Text($0, $0) } ?? Text("the subject", "检查对象") }

  private func explanation(ofMissing field: String) -> Text {
    let structures: [Structure] = shapes.compactMap(\.structure)
    if let owner = structures.first {
      let names: [String] = structures.flatMap(\.fields).map(\.name)
      let nearest: String? = Spelling.nearest(to: field, among: names.map { $0.lowercased() })
      return Self.unknown(field, in: owner.name, meant: names.first { $0.lowercased() == nearest })
    }
    if shapes.contains(where: { $0.element != nil }) {
      return Text(
        "unknown field \(field): \(title.english) is a list, so select an element first",
        "未知字段 \(field)：\(title.chinese) 是列表，请先选择其中的元素")
    }
    return Text(
      "unknown field \(field): \(title.english) has no fields; in a path, write a dot in a key as \\.",
      "未知字段 \(field)：\(title.chinese) 没有子字段；在路径中，键名里的点要写成 \\.")
  }

  private static func unknown(_ field: String, in owner: String? = nil, meant: String?) -> Text {
    Text(
      "unknown field \(field)" + (owner.map { " in \($0)" } ?? "")
        + (meant.map { "; did you mean \($0)?" } ?? ""),
      (owner.map { "\($0) 中没有字段 \(field)" } ?? "未知字段 \(field)")
        + (meant.map { "；是否想写 \($0)？" } ?? ""))
  }
}

extension Shape {
  fileprivate func member(_ name: String) -> Shape? {
    switch self {
    case .any: return .any
    case .map(let inner): return inner
    default:
      guard let structure else { return nil }
      if let field = structure[name] { return field.shape }
      // A struct without fields is one that the schema does not describe.
      let isUndescribed: Bool = structure.isOpen || structure.fields.isEmpty
      return isUndescribed || structure.hasUnsimulatedField(name) ? .any : nil
    }
  }

  fileprivate var element: Shape? {
    switch self {
    case .any: .any
    case .list(let inner): inner
    default: nil
    }
  }

  fileprivate var children: [Shape] {
    switch self {
    case .any: [.any]
    case .list(let inner), .map(let inner): [inner]
    default: structure?.fields.map(\.shape) ?? []
    }
  }
}
