import Messages
import Tree

/// Structs of the API that the model keeps as trees: a line each, with its fields and their types (`[x]` is a list, `{x}` a map).
///
/// After the OpenAPI document of 1.32.
private enum KnownStructures {
  static let all: [String: Structure] = RowFile("structures.txt", text: EmbeddedFiles.text)
    .read(into: [:]) { found, row in
      let words: [RowFile.Row] = try row.cells()
      let fields: [FieldShape] = try words.dropFirst().map { word in
        let parts: [RowFile.Row] = try word.cells(":", count: 2...2)
        return FieldShape(parts[0].text, shape(parts[1].text[...]))
      }
      found[words[0].text] = Structure(words[0].text, .none, fields)
    }

  private static func shape(_ text: Substring) -> Shape {
    if text.first == "[" { return .list(shape(text.dropFirst().dropLast())) }
    if text.first == "{" { return .map(shape(text.dropFirst().dropLast())) }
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
    default: return .known(String(text))
    }
  }
}

extension Shape {
  /// A struct of the API by the name of its Go type.
  static func known(_ name: String) -> Shape {
    .structure { KnownStructures.all[name] ?? Structure(name, .none, []) }
  }
}
