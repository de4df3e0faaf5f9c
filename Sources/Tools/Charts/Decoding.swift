import Manifest
import Tree

/// Reads YAML and JSON with the error messages of sigs.k8s.io/yaml and encoding/json.
package enum Decoding {
  package static let yamlPrefix: String = "error unmarshaling JSON: while decoding JSON: "

  /// The first document.
  package static func yaml(_ text: String) throws(ChartFailure) -> Value {
    do throws(YAMLError) { return try Value(firstYAMLDocumentOf: text) } catch {
      if error.isTooDeep {
        throw .notSimulated("YAML nested more than 100 levels deep")
      }
      throw .helm("error converting YAML to JSON: \(error.description)")
    }
  }

  static func json(_ text: String) throws(ChartFailure) -> Value {
    do throws(JSONError) { return try Value(json: text) } catch { throw .helm(error.message) }
  }

  static func mismatch(_ value: Value, _ type: String, field: String? = nil) -> String {
    "json: cannot unmarshal \(value.typeName) into Go "
      + (field.map { "struct field \($0)" } ?? "value") + " of type \(type)"
  }

  /// The member for a Go struct field, whose name is matched without regard to case.
  package static func member(_ key: String, of object: Fields) -> Value? {
    object[key] ?? object.first { $0.key.lowercased() == key.lowercased() }?.value
  }

  /// A field of type string, which accepts any scalar.
  package static func string(_ value: Value?, field: String) throws(ChartFailure) -> String {
    switch value ?? .null {
    case .null: return ""
    case .decimal(let text): return DecimalText(text.utf8)?.general ?? text
    case .array, .object: throw .helm(yamlPrefix + mismatch(value ?? .null, "string", field: field))
    case let scalar: return scalar.goPrinted
    }
  }

  package static func object(_ value: Value?, _ type: String, field: String? = nil)
    throws(ChartFailure)
    -> Fields
  {
    guard let value, !value.isNull else { return Fields() }
    guard let fields: Fields = value.object else {
      throw .helm(yamlPrefix + mismatch(value, type, field: field))
    }
    return fields
  }

  static func array(_ value: Value?, _ type: String, field: String) throws(ChartFailure) -> [Value]
  {
    guard let value, !value.isNull else { return [] }
    guard let items: [Value] = value.array else {
      throw .helm(yamlPrefix + mismatch(value, type, field: field))
    }
    return items
  }
}
