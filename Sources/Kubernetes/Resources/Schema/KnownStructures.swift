import Messages
import Tree

/// The shapes of the API structs that are stored as JSON trees rather than as Swift structs, from
/// `Data/structures.txt`. Each row has a struct's name and its `field:type` pairs, where `[x]` is a
/// list and `{x}` a map.
///
/// The data follows the OpenAPI document of Kubernetes 1.32.
private enum KnownStructures {
  private static let rows = [RowFile.Row](RowFile("structures.txt", text: EmbeddedFiles.text))
  private static let names = Set<String>(rows.map { String($0.text.prefix { $0 != " " }) })

  static let all: [String: Structure] =
    rows
    .read(into: [:]) { found, row in
      let cells: [RowFile.Row] = try row.cells()
      let fields: [FieldShape] = try cells.dropFirst().map { cell in
        let parts: [RowFile.Row] = try cell.cells(":", count: 2...2)
        return FieldShape(parts[0].text, try parts[1].value("type") { shape($0[...]) })
      }
      found[cells[0].text] = Structure(cells[0].text, .none, fields)
    }

  private static func shape(_ text: Substring) -> Shape? {
    if text.first == "[" { return shape(text.dropFirst().dropLast()).map(Shape.list) }
    if text.first == "{" { return shape(text.dropFirst().dropLast()).map(Shape.map) }
    switch String(text) {
    case "string": return .string
    case "bool": return .bool
    case "int32": return .int32
    case "int64": return .int64
    case "quantity": return .quantity
    case "time": return .time
    case "any": return .any
    case "LabelSelector": return LabelSelector.shape
    case "LabelSelectorRequirement": return LabelSelectorRequirement.shape
    case "APIServiceReference":
      return .structure {
        let fields = all["ServiceReference"]?.fields ?? []
        return Structure("ServiceReference", .none, fields.filter { $0.name != "path" })
      }
    case "PersistentVolumeSpec": return .structure { PersistentVolumeSpec.schema.structure }
    case "Toleration": return .structure { Toleration.schema.structure }
    default: return names.contains(String(text)) ? .known(String(text)) : nil
    }
  }
}

extension Shape {
  /// A struct of the API by the name of its Go type.
  static func known(_ name: String) -> Shape {
    .structure { KnownStructures.all[name] ?? Structure(name, .none, []) }
  }
}
