import Messages
import Tree

/// Descriptions, enumerations and type names for the fields of built-in kinds, by `GoType.field`.
///
/// Each file in `Data/explain` lists groups of Go `types` with the `fields` that they share. A
/// description is `[English, Chinese]`. A table is parsed on first use.
enum FieldTables {
  typealias Row = (key: String, value: Value)

  /// The raw value is the prefix of the paths of a table's files.
  enum Table: String, CaseIterable {
    case descriptions = "explain/descriptions/"
    case enumerations = "explain/enumerations.yaml"
    case typeNames = "explain/type-names.yaml"
  }

  static func text(of key: String) -> Text { Text(row: descriptions[key]) }

  static func values(of key: String) -> [String] {
    enumerations[key]?.array?.compactMap(\.string) ?? []
  }

  static func typeName(of key: String) -> String? { typeNames[key]?.string }

  /// One row for each field of each type.
  static func rows(of table: Table) -> [Row] {
    EmbeddedFiles.paths.filter { $0.hasPrefix(table.rawValue) }.flatMap(rows(inFile:))
  }

  private static let descriptions: [String: Value] = index(.descriptions)
  private static let enumerations: [String: Value] = index(.enumerations)
  private static let typeNames: [String: Value] = index(.typeNames)

  private static func index(_ table: Table) -> [String: Value] {
    Dictionary(rows(of: table).map { ($0.key, $0.value) }) { _, last in last }
  }

  static func rows(inFile path: String) -> [Row] {
    (EmbeddedFiles.document(path).array ?? []).flatMap { group -> [Row] in
      guard let types = group["types"]?.array, let fields = group["fields"]?.object else {
        preconditionFailure("\(path): each group needs types and fields")
      }
      return types.compactMap(\.string).flatMap { type -> [Row] in
        fields.map { ("\(type).\($0.key)", $0.value) }
      }
    }
  }
}
