import Tree

/// A Go value in a template. Unlike in `Value`, maps are references, which `set` changes in place.
package enum TemplateValue {
  /// No value (Go's invalid `reflect.Value`). A pipeline converts nil to this.
  case missing
  /// A nil `interface {}`, such as a key that a map lacks.
  case null
  case bool(Bool)
  case int(Int64)
  case int64(Int64)
  case float(String)
  case string(String)
  case bytes(String)
  case time(Timestamp)
  case list(TemplateList)
  case map(TemplateMap)

  package init(_ value: Value) {
    switch value {
    case .null: self = .null
    case .bool(let flag): self = .bool(flag)
    case .int(let number): self = .int64(number)
    case .decimal(let text): self = .float(text)
    case .string(let text): self = .string(text)
    case .array(let items): self.init(items: items.map(TemplateValue.init))
    case .object(let fields): self = .map(TemplateMap(fields: fields))
    }
  }

  package init(items: [TemplateValue], type: String = TemplateList.plain) {
    self = .list(TemplateList(items, type: type))
  }

  package init(
    members: [(String, TemplateValue)], type: TemplateMap.GoType = .plain, text: String = ""
  ) {
    self = .map(TemplateMap(members, type: type, text: text))
  }

  package var string: String? { if case .string(let text) = self { text } else { nil } }
  package var map: TemplateMap? { if case .map(let map) = self { map } else { nil } }
  package var items: [TemplateValue]? { if case .list(let list) = self { list.items } else { nil } }

  package var integer: Int64? {
    switch self {
    case .int(let number), .int64(let number): number
    default: nil
    }
  }

  package var isNil: Bool {
    switch self {
    case .missing, .null: true
    default: false
    }
  }

  /// The value as stored in a map or list, where a missing value becomes null.
  package var stored: TemplateValue { isNil ? .null : self }

  /// Whether two values are known to be equal. Maps inside a map must be the same object.
  func isSame(as other: TemplateValue, isInner: Bool = false) -> Bool {
    switch (self, other) {
    case (.map(let left), .map(let right)) where left !== right && !isInner:
      left.entries.elementsEqual(right.entries) {
        $0.0 == $1.0 && $0.1.isSame(as: $1.1, isInner: true)
      }
    case (.map(let left), .map(let right)): left === right
    case (.list(let left), .list(let right)): left === right
    case (.string(let left), .string(let right)): left == right
    default: isNil && other.isNil || integer != nil && integer == other.integer
    }
  }

  package var isTrue: Bool {
    switch self {
    case .missing, .null: false
    case .bool(let flag): flag
    case .int(let number), .int64(let number): number != 0
    case .float(let text): Double(text) != 0
    case .string(let text), .bytes(let text): !text.isEmpty
    case .time: true
    case .list(let list): !list.items.isEmpty
    case .map(let map): map.count > 0
    }
  }

  package var goType: String {
    switch self {
    case .missing, .null: "<nil>"
    case .bytes: "[]uint8"
    case .time: "time.Time"
    case .list(let list): list.type
    case .map(let map): map.type.name
    default: kind
    }
  }

  /// The name of the `reflect.Kind`.
  package var kind: String {
    switch self {
    case .missing, .null: "invalid"
    case .bool: "bool"
    case .int: "int"
    case .int64: "int64"
    case .float: "float64"
    case .string: "string"
    case .time: "struct"
    case .bytes, .list: "slice"
    case .map(let map) where map.type.isStruct: map.type.name.hasPrefix("*") ? "ptr" : "struct"
    case .map: "map"
    }
  }
}

/// A Go slice, which no template function changes.
package final class TemplateList {
  package static let plain: String = "[]interface {}"
  package static let strings: String = "[]string"

  package let items: [TemplateValue]
  package let type: String
  /// The depth of directly nested lists.
  let depth: Int

  init(_ items: [TemplateValue], type: String) {
    self.items = items
    self.type = type
    var deepest: Int = 0
    for case .list(let inner) in items { deepest = max(deepest, inner.depth) }
    depth = deepest + 1
  }
}
