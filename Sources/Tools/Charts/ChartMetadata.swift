import GoTemplates
import Sprig
import Tree

/// Reads and validates Chart.yaml.
package enum ChartMetadata {
  private enum Shape {
    case string, bool, strings, stringMap, anyList
    case records(String, [Field])
  }

  /// The key in YAML, the name in templates, and the type.
  private typealias Field = (key: String, name: String, shape: Shape)

  private static let maintainer: [Field] = [
    ("name", "Name", .string), ("email", "Email", .string), ("url", "URL", .string),
  ]
  private static let dependency: [Field] = [
    ("name", "Name", .string), ("version", "Version", .string),
    ("repository", "Repository", .string),
    ("condition", "Condition", .string), ("tags", "Tags", .strings), ("enabled", "Enabled", .bool),
    ("import-values", "ImportValues", .anyList), ("alias", "Alias", .string),
  ]
  private static let chart: [Field] = [
    ("name", "Name", .string), ("home", "Home", .string), ("sources", "Sources", .strings),
    ("version", "Version", .string), ("description", "Description", .string),
    ("keywords", "Keywords", .strings),
    ("maintainers", "Maintainers", .records("Maintainer", maintainer)),
    ("icon", "Icon", .string), ("apiVersion", "APIVersion", .string),
    ("condition", "Condition", .string),
    ("tags", "Tags", .string), ("appVersion", "AppVersion", .string),
    ("deprecated", "Deprecated", .bool),
    ("annotations", "Annotations", .stringMap), ("kubeVersion", "KubeVersion", .string),
    ("dependencies", "Dependencies", .records("Dependency", dependency)), ("type", "Type", .string),
  ]

  package static func parse(_ text: String) throws(ChartFailure) -> Value {
    try record(Decoding.object(Decoding.yaml(text), "v2.Metadata"), chart, path: "Metadata")
  }

  /// Fails unless Helm has a loader for the API version in a Chart.yaml.
  package static func checkAPIVersion(in text: String) throws(ChartFailure) {
    let version: String
    do throws(ChartFailure) {
      let fields: Fields = try Decoding.object(Decoding.yaml(text), "loader.chartBase")
      version = try Decoding.string(
        Decoding.member("apiVersion", of: fields), field: "chartBase.apiVersion")
    } catch {
      throw error.prefixed("cannot load Chart.yaml: ")
    }
    if !["", "v1", "v2", "v3"].contains(version) { throw .helm("unsupported chart version") }
  }

  /// The first key that strict decoding rejects.
  package static func unknownKey(in source: Value) -> String? { unknownKey(in: source, chart) }

  private static func unknownKey(in record: Value, _ fields: [Field]) -> String? {
    for key in record.object?.names.sortedByBytes() ?? [] {
      guard let field = fields.first(where: { $0.key.lowercased() == key.lowercased() }) else {
        return key
      }
      guard case .records(_, let inner) = field.shape else { continue }
      let keys: [String] = (record[key]?.array ?? []).compactMap { unknownKey(in: $0, inner) }
      if let first: String = keys.first { return first }
    }
    return nil
  }

  private static func record(_ source: Fields, _ fields: [Field], path: String) throws(ChartFailure)
    -> Value
  {
    var result = Fields()
    for (key, _, shape) in fields {
      let value: Value? = Decoding.member(key, of: source)
      let decoded: Value = try decode(value, as: shape, field: path + "." + key)
      if key == "repository" || TemplateValue(decoded).isTrue { result[key] = decoded }
    }
    return .object(result)
  }

  private static func decode(_ value: Value?, as shape: Shape, field: String) throws(ChartFailure)
    -> Value
  {
    var items: [Value] = []
    switch shape {
    case .string:
      return .string(
        String(try Decoding.string(value, field: field).map { $0.isWhitespace ? " " : $0 }))
    case .bool:
      guard let value, !value.isNull, value.bool == nil else { return value ?? .null }
      throw .helm(Decoding.yamlPrefix + Decoding.mismatch(value, "bool", field: field))
    case .stringMap:
      var members = Fields()
      for (key, member) in try Decoding.object(value, "map[string]string", field: field) {
        members[key] = .string(try Decoding.string(member, field: field))
      }
      return .object(members)
    case .anyList: items = try Decoding.array(value, TemplateList.plain, field: field)
    case .strings:
      for item in try Decoding.array(value, "[]string", field: field) {
        items.append(try decode(item, as: .string, field: field))
      }
    case .records(let type, let fields):
      for item in try Decoding.array(value, "[]*v2.\(type)", field: field) {
        let members: Fields = try Decoding.object(item, "v2.\(type)", field: field)
        items.append(item.isNull ? .null : try record(members, fields, path: field))
      }
    }
    return .array(items)
  }

  /// The first reason why Helm rejects the metadata.
  static func problem(in metadata: Value) -> String? {
    guard let name: String = metadata["name"]?.string else {
      return "chart.metadata.name is required"
    }
    if name == "." || name == ".." { return "chart.metadata.name \(goQuoted(name)) is not allowed" }
    if name != name.baseName { return "chart.metadata.name \(goQuoted(name)) is invalid" }
    guard let version: String = metadata["version"]?.string else {
      return "chart.metadata.version is required"
    }
    if SemanticVersion(version) == nil {
      return "chart.metadata.version \(goQuoted(version)) is invalid"
    }
    if let type: String = metadata["type"]?.string, type != "application", type != "library" {
      return "chart.metadata.type must be application or library"
    }
    for key in ["maintainers", "dependencies"] where metadata[key]?.array?.contains(.null) == true {
      return "\(key) must not contain empty or null nodes"
    }
    var seen: Set<String> = []
    for entry in metadata["dependencies"]?.array ?? [] {
      let name: String = entry["name"]?.string ?? ""
      let alias: String? = entry["alias"]?.string
      if alias?.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "-_".contains($0)) })
        == false
      {
        return "dependency \(goQuoted(name)) has disallowed characters in the alias"
      }
      guard seen.insert(alias ?? name).inserted else {
        return "more than one dependency with name or alias \(goQuoted(alias ?? name))"
      }
    }
    return nil
  }

  /// The `.Chart` object of templates.
  static func templateValue(_ metadata: Value, isRoot: Bool) -> TemplateValue {
    TemplateValue(members: members(metadata, chart) + [("IsRoot", .bool(isRoot))])
  }

  private static func members(_ record: Value, _ fields: [Field]) -> [(String, TemplateValue)] {
    fields.map { key, name, shape in
      let value: Value? = record[key]
      switch shape {
      case .string: return (name, .string(value?.string ?? ""))
      case .bool: return (name, .bool(value?.bool ?? false))
      case .strings, .anyList: return (name, TemplateValue(value ?? .array([])))
      case .stringMap:
        let entries: [(String, TemplateValue)] = (value?.object ?? Fields()).map {
          ($0.key, TemplateValue($0.value))
        }
        return (name, TemplateValue(members: entries, type: .strings))
      case .records(_, let inner):
        return (
          name,
          TemplateValue(
            items: (value?.array ?? []).map { TemplateValue(members: members($0, inner)) })
        )
      }
    }
  }
}
