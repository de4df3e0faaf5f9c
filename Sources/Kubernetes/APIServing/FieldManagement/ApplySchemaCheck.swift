import ClusterAPI
import Resources
import Tree

/// Checks an applied configuration against its kind's schema, as structured-merge-diff does before any decoding.
struct ApplySchemaCheck {
  private let minor: Int
  private var problems: [String] = []

  /// Throws for undeclared fields, wrong types and duplicate list keys, whatever the request's `fieldValidation`.
  static func run(_ tree: Value, _ structure: Structure, title: String, minor: Int) throws(Status) {
    var check = ApplySchemaCheck(minor: minor)
    var content: Value = tree
    for name in ["apiVersion", "kind", "metadata"] { content[name] = nil }
    check.visit(tree["metadata"] ?? .null, SchemaNode(shape: Metadata.shape), ".metadata")
    check.visit(content, SchemaNode(shape: .structure { structure }), "")
    if check.problems.isEmpty { return }
    let lines: [String] = (check.problems.count > 1 ? ["errors:"] : []) + check.problems
    throw Status(
      500, "", "failed to create typed patch object (\(title)): " + lines.joined(separator: "\n  "))
  }

  /// `isOpen` is true below an object that keeps unknown fields: there, undeclared ones are pruned without an error.
  private mutating func visit(
    _ value: Value, _ schema: SchemaNode, _ path: String, isOpen: Bool = false
  ) {
    func expected(_ text: String) { problems.append("\(path): expected \(text)") }
    switch (schema.shape, value) {
    case (_, .null), (.string, .string), (.bytes, .string), (.bool, .bool): break
    case (.int32, .int), (.int64, .int), (.int32, .decimal), (.int64, .decimal): break
    case (.list(let inner), .array(let items)):
      visit(items, of: inner, schema, path, isOpen: isOpen)
    case (.map(let inner), .object(let members)):
      for (name, member) in members {
        visit(member, SchemaNode(shape: inner), path + "." + name, isOpen: isOpen)
      }
    case (.structure(let make), .object(let members)):
      let structure: Structure = make()
      let isOpen: Bool = isOpen || structure.isOpen || structure.fields.isEmpty && !path.isEmpty
      for (name, member) in members {
        if let field = structure.field(name, in: minor) {
          let inner = SchemaNode(shape: field.shape, merging: field.merging)
          visit(member, inner, path + "." + name, isOpen: isOpen)
        } else if !isOpen {
          return problems.append("\(path).\(name): field not declared in schema")
        }
      }
    case (.string, _), (.bytes, _):
      expected("string, got &value.valueUnstructured{Value:\(value.goSyntax)}")
    case (.int32, _), (.int64, _): expected("numeric (int or float), got \(value.goType)")
    case (.bool, _): expected("boolean, got &{\(value.goPrinted)}")
    case (.list, _): expected("list, got &{\(value.goPrinted)}")
    case (.map, _), (.structure, _): expected("map, got &{\(value.goPrinted)}")
    default: break
    }
  }

  private mutating func visit(
    _ items: [Value], of shape: Shape, _ schema: SchemaNode, _ path: String, isOpen: Bool
  ) {
    var seen = Set<String>()
    for (index, item) in items.enumerated() {
      if case .byKey = schema.merging, item.object == nil {
        let what: String = item.isNull ? "a null element" : "non-map elements"
        return problems.append(
          "\(path): element \(index): associative list with keys may not have \(what)")
      }
      let step: String =
        schema.element == nil ? "[\(index)]" : FieldStep.text(schema.step(to: item))
      if !seen.insert(step).inserted {
        problems.append("\(path): duplicate entries for key \(step)")
      }
      visit(item, SchemaNode(shape: shape), path + step, isOpen: isOpen)
    }
  }
}
