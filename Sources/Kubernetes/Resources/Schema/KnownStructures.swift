import Messages
import Tree

/// Structs of the API that the model keeps as trees: a line each, with its fields and their types (`[x]` is a list, `{x}` a map).
///
/// After the OpenAPI document of 1.32.
private enum KnownStructures {
  private static let rows = [RowFile.Row](RowFile("structures.txt", text: EmbeddedFiles.text))
  private static let names = Set<String>(rows.map { String($0.text.prefix { $0 != " " }) })

  static let all: [String: Structure] =
    rows
    .read(into: [:]) { found, row in
      let words: [RowFile.Row] = try row.cells()
      let fields: [FieldShape] = try words.dropFirst().map { word in
        let parts: [RowFile.Row] = try word.cells(":", count: 2...2)
        return FieldShape(parts[0].text, try parts[1].value("type") { shape($0[...]) })
      }
      found[words[0].text] = Structure(words[0].text, .none, fields)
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
