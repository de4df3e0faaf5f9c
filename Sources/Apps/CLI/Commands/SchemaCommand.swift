import AppSupport
import ArgumentParser
import Manifest
import Messages
import Terminal
import Tree

/// `kubestep schema [NAME]`: the JSON Schemas in `Data/schemas.yaml`.
struct SchemaCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "schema",
    abstract: localized(
      "Print the JSON Schema of a course file, for your editor.", "输出课程文件的 JSON Schema，供编辑器使用。"))

  private static let source: Value =
    (try? StrictYAML.document(EmbeddedFiles.text("schemas.yaml") ?? "").value) ?? .null

  @Argument(help: .localized("The kind of file (default: list the kinds).", "文件的种类（默认列出所有种类）。"))
  var name: String?
  @Option(help: .language) var lang: String?

  func run() throws {
    _ = try Languages.chosen(lang)
    let names: [String] = (Self.source["files"]?.array ?? []).compactMap(\.string)
    guard let name else { return Output.write(names.map { $0 + "\n" }.joined()) }
    guard names.contains(name) else {
      throw ExitError(unknown: Text("schema", "Schema"), name, choices: names)
    }
    Output.write(Self.schema(name))
  }

  /// Returns a JSON Schema with every definition that it refers to, one per line.
  static func schema(_ name: String) -> String {
    var names: [String] = [name]
    var rows: [String] = []
    while rows.count < names.count {
      let next: String = names[rows.count]
      rows.append(
        "\"\(next)\": "
          + expand(source["types"]?[next] ?? .null, at: [next], &names).json(escapingHTML: false))
    }
    return """
      {"$schema": "http://json-schema.org/draft-07/schema#", "title": "kubestep \(name)",
      "allOf": [{"$ref": "#/definitions/\(name)"}], "definitions": {
      \(rows.joined(separator: ",\n"))
      }}

      """
  }

  /// Expands the short forms that the data file describes, and collects the names that they refer to.
  ///
  /// - Parameter path: the name of a type, and then the fields that lead from it to `type`.
  private static func expand(_ type: Value, at path: [String], _ names: inout [String]) -> Value {
    if let name = type.string {
      let bounds: [Int64] = name.split(separator: "..").compactMap { Int64($0) }
      if bounds.count == 2 {
        return ["type": "integer", "minimum": .int(bounds[0]), "maximum": .int(bounds[1])]
      }
      guard source["types"]?[name] != nil else { return ["type": type] }
      if !names.contains(name) { names.append(name) }
      return ["$ref": .string("#/definitions/" + name)]
    }
    if let item = type.array?.first {
      return ["type": "array", "items": expand(item, at: path, &names)]
    }
    if let schema = type["$schema"] { return schema }
    if let values = type["$enum"] { return ["enum": values] }
    if let types = type["$any"]?.array {
      return ["anyOf": .array(types.map { expand($0, at: path, &names) })]
    }
    if let value = type["$map"] {
      return ["type": "object", "additionalProperties": expand(value, at: path, &names)]
    }
    var properties: Value = .emptyObject
    var required: [Value] = []
    for key in type.object?.names ?? [] {
      let field = String(key.prefix { $0 != "!" })
      properties[field] = expand(type[key] ?? .null, at: path + [field], &names)
      properties[field]?["description"] = description(at: path + [field])
      if field != key { required.append(.string(field)) }
    }
    return [
      "type": "object", "properties": properties, "required": .array(required),
      "additionalProperties": false,
    ]
  }

  /// The description of the field at a path such as `["pause", "inspect", "command"]`.
  private static func description(at path: [String]) -> Value? {
    let field: String = path.dropFirst().joined(separator: ".")
    return source["descriptions"]?[path[0]]?[field]
  }
}
