import Messages
import Tree

/// The structural schema of a custom kind (`JSONSchemaProps` in `apiextensions.k8s.io/v1`).
public struct CustomSchema: Sendable {
  let tree: Value

  public init(_ tree: Value) { self.tree = tree }

  private var type: String { tree["type"]?.string ?? "" }
  private static let preserving: String = "x-kubernetes-preserve-unknown-fields"
  var keepsUnknown: Bool {
    tree[Self.preserving]?.bool == true || tree["additionalProperties"]?.bool == true
  }
  /// The fields that an embedded resource has without declaring them.
  private var implied: [String] {
    tree["x-kubernetes-embedded-resource"]?.bool == true ? ["apiVersion", "kind", "metadata"] : []
  }
  private var isIntOrString: Bool { tree["x-kubernetes-int-or-string"]?.bool == true }
  private var properties: Fields { tree["properties"]?.object ?? Fields() }
  private var items: CustomSchema? {
    guard var items = tree["items"] else { return nil }
    if keepsUnknown { items[Self.preserving] = true }
    return CustomSchema(items)
  }
  private var additional: CustomSchema? {
    tree["additionalProperties"].flatMap { $0.object == nil ? nil : CustomSchema($0) }
  }

  // MARK: Pruning and defaulting

  /// The value without the members that the schema does not declare.
  func pruned(_ value: Value) -> Value {
    switch value {
    case .object(let members):
      var kept = Fields()
      for (name, member) in members {
        if implied.contains(name) {
          kept[name] = member
        } else if let property = properties[name] {
          if member.isNull, property["nullable"]?.bool != true { continue }
          kept[name] = CustomSchema(property).pruned(member)
        } else if let additional {
          kept[name] = additional.pruned(member)
        } else if keepsUnknown {
          kept[name] = member
        }
      }
      return .object(kept)
    case .array(let elements):
      guard let items else { return value }
      return .array(elements.map(items.pruned))
    default: return value
    }
  }

  /// The value with defaults for its missing members.
  func defaulted(_ value: Value) -> Value {
    switch value {
    case .object(let members):
      var filled = members
      for (name, property) in properties {
        let schema = CustomSchema(property)
        if filled[name] == nil || filled[name] == .null, let value = property["default"] {
          filled[name] = value
        }
        if let member = filled[name] { filled[name] = schema.defaulted(member) }
      }
      if let additional {
        for (name, member) in members where properties[name] == nil {
          filled[name] = additional.defaulted(member)
        }
      }
      return .object(filled)
    case .array(let elements):
      guard let items else { return value }
      return .array(elements.map(items.defaulted))
    default: return value
    }
  }

  // MARK: The shape for explain and strict decoding

  public var shape: Shape {
    if isIntOrString { return .intOrString }
    switch type {
    case "string": return .string
    case "boolean": return .bool
    case "integer": return .int64
    case "array": return .list(items?.shape ?? .any)
    case "object":
      if let additional { return .map(additional.shape) }
      if properties.isEmpty, keepsUnknown { return .any }
      let all: [FieldShape] =
        implied.map { FieldShape($0, $0 == "metadata" ? Metadata.shape : .string) }
        + fields.filter { !implied.contains($0.name) }
      let structure = Structure("Object", .none, all, newer: [], isOpen: keepsUnknown)
      return .structure { structure }
    default: return .any
    }
  }

  var merging: Merging {
    switch tree["x-kubernetes-list-type"]?.string {
    case "set": .set
    case "map": .byKey(tree["x-kubernetes-list-map-keys"]?.array?.compactMap(\.string) ?? [])
    default: .atomic
    }
  }

  var fields: [FieldShape] {
    let required = tree["required"]?.array?.compactMap(\.string) ?? []
    return properties.map { name, property in
      let text = property["description"]?.string ?? ""
      var field = FieldShape(name, CustomSchema(property).shape, Text(text, text))
      field.merging = CustomSchema(property).merging
      field.required = required.contains(name)
      field.values = property["enum"]?.array?.compactMap(\.string) ?? []
      field.defaultText = property["default"].map { $0.string ?? $0.json() }
      return field
    }
  }
}
