import Messages
import Resources
import Tree

/// Descriptions for the Gateway API. They are not in its CRDs, which could hold only one language.
enum GatewayFields {
  static let group: String = "gateway.networking.k8s.io"
  static let file: String = "explain/gateway-api.yaml"

  private static let rows = [String: Value](
    FieldTables.rows(inFile: file).map { ($0.key, $0.value) }
  ) { _, last in last }

  /// Adds a description to each field that the kind's CRD does not describe.
  static func described(_ kind: Structure) -> Structure {
    let path: [String] = ["API", kind.name]
    return Structure(kind.name, text(at: path) ?? kind.text, fields(of: kind, at: path))
  }

  private static func fields(of owner: Structure, at path: [String]) -> [FieldShape] {
    owner.fields.map { field in
      let fieldPath: [String] = path + [field.name]
      var copy = FieldShape(field.name, described(field.shape, at: fieldPath), field.text)
      copy.required = field.required
      copy.values = field.values
      if field.text.english.isEmpty { copy.text = text(at: fieldPath) ?? field.text }
      return copy
    }
  }

  private static func described(_ shape: Shape, at path: [String]) -> Shape {
    if case .list(let item) = shape { return .list(described(item, at: path)) }
    guard let inner = shape.structure else { return shape }
    return .inline(inner.name, fields(of: inner, at: path))
  }

  /// Returns the description whose key matches the longest suffix of the path.
  private static func text(at path: [String]) -> Text? {
    let row: Value? = path.indices.compactMap { rows[path[$0...].joined(separator: ".")] }.first
    return row.map { Text(row: $0) }
  }
}
